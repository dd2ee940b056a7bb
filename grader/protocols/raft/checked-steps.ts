import { isEqual } from '../../harness/kernel/plain.ts';
import { describeDifferences } from '../../harness/protocol/value-differences.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import { toJudgeResult } from '../../harness/suite/mismatch.ts';
import { describeRow, type Row, type StepOutcome as AnyStepOutcome } from '../../harness/suite/row.ts';
import { findWrongStep, inSteps } from '../../harness/suite/steps.ts';
import { freshRaftState, type LogEntry, type RaftState } from './state.ts';

export type StepOutcome = AnyStepOutcome<RaftState>;

/** @deprecated Use `RowStep`. */
export interface CheckedStep {
  readonly calls: readonly Call[];
  readonly check: (outcome: StepOutcome) => string | undefined;
}

/** @deprecated Use `inSteps`. */
export function checkedSteps(
  state: Partial<RaftState>,
  // oxlint-disable-next-line typescript/no-deprecated
  steps: readonly CheckedStep[],
): Required<Pick<Row<RaftState>, 'state' | 'calls' | 'judge' | 'shown'>> {
  const { calls } = inSteps(steps);
  return {
    state,
    calls,
    // oxlint-disable-next-line typescript/no-deprecated
    judge: (outcomes) => toJudgeResult(findWrongStep(steps, { ...freshRaftState(), ...state }, outcomes)),
    shown: describeRow({ name: '', because: '', self: 'the server starts', state, calls, steps }),
  };
}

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

function compare(name: string, got: unknown, wanted: unknown): string | undefined {
  return isEqual(got, wanted) ? undefined : describeDifferences(name, got, wanted);
}

/** Allows extra fields in an entry. */
function compareLogs(got: readonly (LogEntry | undefined)[], wanted: readonly LogEntry[]): string | undefined {
  if (got.length !== wanted.length) return compare('the log’s length', got.length, wanted.length);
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
