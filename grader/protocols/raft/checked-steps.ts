import { isEqual } from '../../harness/kernel/plain.ts';
import { describeDifferences } from '../../harness/protocol/value-differences.ts';
import type { StepOutcome as AnyStepOutcome } from '../../harness/suite/row.ts';
import { plainProblem, type Problem } from '../../harness/suite/problem.ts';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import type { LogEntry, RaftState } from './state.ts';

export type StepOutcome = AnyStepOutcome<RaftState>;

/** Describes the first of the expected fields that has another value in a state or message. */
export function findWrongField(actual: unknown, expected: object, reason: string, prefix = ''): string | undefined {
  for (const [field, wanted] of Object.entries(expected)) {
    const got = (actual as Record<string, unknown> | undefined)?.[field];
    const problem =
      field === 'log' && Array.isArray(got) ? compareLogs(got, wanted as LogEntry[]) : compare(field, got, wanted);
    if (problem !== undefined) return `${prefix}${problem}, because ${reason}`;
  }
  return undefined;
}

/**
 * Like `findWrongField`, but also states the fact. `whole` names the checked value, such as `wrong.state()` or
 * `wrong.result()`, and is narrowed to the wrong field.
 */
export function checkFields(
  whole: WrongFact,
  actual: unknown,
  expected: object,
  reason: string,
  prefix = '',
): Problem | undefined {
  for (const [field, wanted] of Object.entries(expected) as [string, unknown][]) {
    const message = findWrongField(actual, { [field]: wanted }, reason, prefix);
    if (message === undefined) continue;
    if (!('path' in whole)) return plainProblem(message, whole.kind === 'action' ? { field, ...whole } : whole);
    const got = (actual as Record<string, unknown> | undefined)?.[field];
    return plainProblem(message, { ...whole, path: [...whole.path, field, ...firstWrongItem(got, wanted)] });
  }
  return undefined;
}

/** Returns the path to the first position in which two arrays differ, or an empty path for other values. */
function firstWrongItem(got: unknown, wanted: unknown): readonly number[] {
  if (!Array.isArray(got) || !Array.isArray(wanted)) return [];
  const position = wanted.findIndex((item, i) => !isEqual(got[i], item));
  return [position < 0 ? wanted.length : position];
}

function compare(name: string, got: unknown, wanted: unknown): string | undefined {
  return isEqual(got, wanted) ? undefined : describeDifferences(name, got, wanted);
}

/** Allows extra fields in an entry. */
function compareLogs(got: readonly (LogEntry | undefined)[], wanted: readonly LogEntry[]): string | undefined {
  if (got.length !== wanted.length) return compare("the log's length", got.length, wanted.length);
  const at = wanted.findIndex(({ term, command }, i) => got[i]?.term !== term || !isEqual(got[i].command, command));
  return at < 0 ? undefined : `in the log at index ${at + 1}, ${compare('entry', got[at], wanted[at])}`;
}

/** Requires a write, before any reply, if the step changed one of these persistent fields. */
export function findMissingWrite(
  { before, state, effects }: StepOutcome,
  fields: readonly ('currentTerm' | 'votedFor' | 'log')[],
): string | undefined {
  const changed = fields.find((field) => !isEqual(before[field], state[field]));
  if (changed === undefined) return undefined;
  const kinds = effects.map(({ kind }) => kind);
  if (!kinds.includes('persist'))
    return `it changed ${changed} without calling ctx.persist(), so a crash would lose the change`;
  return kinds.slice(0, kinds.indexOf('persist')).includes('answer')
    ? `it replied before ${changed} was on disk, so a crash could lose state that the reply relies on`
    : undefined;
}

/** Like `findMissingWrite`, but also states the fact. */
export function checkPersisted(
  outcome: StepOutcome,
  fields: readonly ('currentTerm' | 'votedFor' | 'log')[],
): Problem | undefined {
  for (const field of fields) {
    const message = findMissingWrite(outcome, [field]);
    if (message !== undefined) return plainProblem(message, wrong.disk(field));
  }
  return undefined;
}
