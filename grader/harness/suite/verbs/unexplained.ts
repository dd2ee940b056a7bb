import { isRecord } from '../../kernel/plain.ts';
import type { WrongFact } from '../../trace/wrong-fact.ts';
import type { RowFacts } from '../failure-facts.ts';
import type { Mismatch } from '../problem.ts';
import type { CallOutcome, Row } from '../row.ts';

/** A row whose outcome is wrong, and its table. */
export interface WrongRowInTable {
  readonly row: Row;
  readonly mismatch: Mismatch | undefined;
  /** The call that the failed check faults, if it names one. */
  readonly callNumber: number | undefined;
  readonly rows: readonly Row[];
  /** The outcomes of each failing row's calls. */
  readonly outcomes: ReadonlyMap<Row, readonly CallOutcome[]>;
}

const NEUTRAL_SUMMARY = 'The code does not behave as this example requires.';

/**
 * Returns a summary to use instead of the row's reason, if that reason is not about the check that failed. Reports then
 * leave out the table's rule too.
 */
export function summarizeUnexplained(
  wrong: WrongRowInTable,
): Pick<RowFacts, 'summary' | 'isSummaryNeutral'> | undefined {
  const { row, mismatch, callNumber, outcomes } = wrong;
  if (neverReturnsResult(wrong))
    return { summary: `${row.calls.at(-1)?.call} returns nothing where a result is required.` };
  const stringified = describeStringifiedNumber(row, outcomes.get(row)?.slice(0, callNumber) ?? []);
  if (stringified !== undefined) return { summary: stringified };
  const names = namesOf(mismatch);
  return row.explains?.some((name) => names.includes(name)) === false
    ? { summary: NEUTRAL_SUMMARY, isSummaryNeutral: true }
    : undefined;
}

/** Returns the reason for the check that failed: its own, or else the row's. */
export function reasonFor(row: Row, mismatch: Mismatch | undefined, fact: WrongFact | undefined): string {
  if (row.explains || !row.reasons) return row.because;
  const subject = fact && ('path' in fact ? fact.path[0] : 'action' in fact && fact.action.kind);
  const names = [...namesOf(mismatch), subject];
  return Object.entries(row.reasons).find(([name]) => names.includes(name))?.[1] ?? row.because;
}

/** Returns the names by which a row can refer to the failed check. */
function namesOf({ kind, field, details = {} }: Mismatch = { kind: '' }): readonly unknown[] {
  return [kind, field?.split('.')[0], ...Object.values(details)];
}

/** Whether several rows expect a result and none gets one, so that no row's particular situation is the reason. */
function neverReturnsResult({ row, rows, outcomes }: WrongRowInTable): boolean {
  const expecting = rows.filter(({ returns }) => returns !== undefined);
  const returnedNothing = (one: Row): boolean => {
    const last = outcomes.get(one)?.[one.calls.length - 1];
    return last !== undefined && last.result === undefined;
  };
  return expecting.length > 1 && expecting.includes(row) && expecting.every(returnedNothing);
}

/** Finds a sent message with a field such as `slot: "1"`, where the row's inputs have only numbers in that field. */
function describeStringifiedNumber(row: Row, outcomes: readonly CallOutcome[]): string | undefined {
  const inputs = fieldsWithin([row.state, row.calls]);
  const isNumeric = (name: string): boolean => {
    const values = inputs.filter(([other]) => other === name);
    return values.length > 0 && values.every(([, value]) => typeof value === 'number');
  };
  const isConverted = (value: unknown): boolean =>
    typeof value === 'string' && /^\d+$/.test(value) && !inputs.some(([, input]) => input === value);
  for (const [i, { effects }] of outcomes.entries()) {
    for (const effect of effects) {
      if (effect.kind !== 'send') continue;
      const [name, value] =
        Object.entries(effect.message).find(([field, item]) => isConverted(item) && isNumeric(field)) ?? [];
      if (name !== undefined)
        return `${row.calls[i]?.call} sends ${effect.message.type} with ${name} "${value}", a string instead of the number ${value}.`;
    }
  }
  return undefined;
}

function fieldsWithin(value: unknown): readonly (readonly [string, unknown])[] {
  if (Array.isArray(value)) return value.flatMap(fieldsWithin);
  return isRecord(value) ? Object.entries(value).flatMap((field) => [field, ...fieldsWithin(field[1])]) : [];
}
