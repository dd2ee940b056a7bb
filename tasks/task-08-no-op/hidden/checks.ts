import { isEqual, plainProblem, wrong, type CallOutcome, type Check } from '#harness/suite';
import type { LogEntry, Term } from '#tasks/task-08-no-op';
import type { Log } from './calls.ts';

/** Returns the entries appended after `log`. They may be malformed. */
export function appendedEntries(log: Log, outcomes: readonly CallOutcome[]): readonly Partial<LogEntry>[] {
  return (outcomes.at(-1)?.state.log ?? []).slice(log.length);
}

const formatTerms = (log: readonly Partial<LogEntry>[]): string => `[${log.map(({ term }) => term ?? '?').join(' ')}]`;

/** Requires exactly one new entry, of `term`, and no change to the existing entries. */
export function appendsOneEntry(term: Term, log: Log): Check {
  return (outcomes) => {
    const after = outcomes.at(-1)?.state.log ?? [];
    const added = appendedEntries(log, outcomes);
    if (log.some((entry, i) => !isEqual(after[i], entry)))
      return {
        kind: 'log-rewritten',
        message: `the log ${formatTerms(log)} became ${formatTerms(after)}`,
        wrong: wrong.state('log'),
      };
    if (added.length === 0)
      return { kind: 'no-entry', message: 'it added no entry to the log', wrong: wrong.state('log', log.length) };
    if (added.length > 1)
      return {
        kind: 'several-entries',
        message: `${added.length} entries were added, with the terms ${formatTerms(added)}; expected only one`,
        wrong: wrong.state('log', log.length + 1),
      };
    return added[0]?.term === term
      ? undefined
      : {
          kind: 'entry-term',
          message: `entry ${log.length + 1} has term ${String(added[0]?.term)}; expected the current term, ${term}`,
          wrong: wrong.state('log', log.length, 'term'),
        };
  };
}

/** Requires a write. A row cannot see what the write contains. */
export const persistsState: Check = (outcomes) =>
  outcomes.some(({ effects }) => effects.some(({ kind }) => kind === 'persist'))
    ? undefined
    : plainProblem('nothing was written to disk', wrong.disk('log'));

/** Requires the new entry to affect neither the state machine nor the sessions. Extra fields are allowed. */
export function appendsNoop(log: Log): Check {
  return (outcomes) => {
    for (const [i, entry] of appendedEntries(log, outcomes).entries()) {
      const { op, clientId, seq } = (entry.command ?? {}) as {
        readonly op?: unknown;
        readonly clientId?: unknown;
        readonly seq?: unknown;
      };
      if (op !== 'noop')
        return {
          kind: 'not-a-no-op',
          message: `the new entry's command is ${JSON.stringify(entry.command)}; expected op "noop"`,
          wrong: wrong.state('log', log.length + i, 'command'),
        };
      if (clientId !== undefined && seq !== undefined)
        return {
          kind: 'not-a-no-op',
          message: `the no-op has a clientId and a seq, which would open a session: ${JSON.stringify(entry.command)}`,
          wrong: wrong.state('log', log.length + i, 'command'),
        };
    }
    return appendedEntries(log, outcomes).length === 0
      ? plainProblem('it added no entry to the log', wrong.state('log', log.length))
      : undefined;
  };
}

export const appliesNothing: Check = (outcomes) =>
  outcomes.some(({ effects }) => effects.some(({ kind }) => kind === 'apply'))
    ? {
        kind: 'applied',
        message: 'it applied an entry, although nothing new is committed',
        wrong: wrong.action('apply'),
      }
    : undefined;

/** The checkers of the cluster tests: one no-op per term, and the safety properties of the earlier tasks. */
export const safetyCheckers = [
  'NO-OP',
  'DUR',
  'COMMIT-MONO',
  'LM',
  'MAJORITY',
  'LC',
  'SMS',
  'APPLY-ORDER',
  'RESULT',
  'REPLICAS',
] as const;
