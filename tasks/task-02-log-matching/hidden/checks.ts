import { checkFields, checkPersisted, plainProblem, wrong } from '#harness/suite';
import type { Check, Problem, StepOutcome } from '#harness/suite';
import type { AppendEntries, AppendEntriesReply, Index, LogEntry, RaftState } from '#tasks/task-02-log-matching';
import type { Log } from './calls.ts';

type MaybeLog = readonly (LogEntry | undefined)[];

export const formatTerms = (log: MaybeLog): string => `[${log.map((entry) => entry?.term ?? '?').join(' ')}]`;

/** Requires `log` to be unchanged, except that entries from index `conflict` on may be truncated. */
export function preservesLog(log: Log, conflict: Index | undefined): Check {
  return (outcomes) => {
    const after: MaybeLog = outcomes.at(-1)?.state.log ?? [];
    const minLength = conflict === undefined ? log.length : conflict - 1;
    const isPrefix = after.every((entry, i) => entry?.term === log[i]?.term);
    if (isPrefix && after.length >= minLength) return undefined;
    return plainProblem(
      `the log ${formatTerms(log)} became ${formatTerms(after)}, although the message was rejected`,
      wrong.state('log'),
    );
  };
}

/**
 * Rejects only hints that can make a leader repeat the rejected message for ever. A conflictIndex that is too low only
 * costs bandwidth, and a conflictTerm below 1 may stand for "none".
 */
export function hintsLeadBack(log: Log, prevLogIndex: Index): Check {
  const ownTerm = log[prevLogIndex - 1]?.term;
  return ([outcome]) => {
    const { success, conflictIndex = 0, conflictTerm = 0 } = (outcome?.result ?? {}) as Partial<AppendEntriesReply>;
    if (success !== false) return undefined;
    if (conflictIndex > prevLogIndex)
      return plainProblem(
        `conflictIndex is ${conflictIndex}; expected at most ${prevLogIndex}`,
        wrong.result('conflictIndex'),
      );
    if (ownTerm !== undefined && conflictTerm > ownTerm)
      return plainProblem(`conflictTerm is ${conflictTerm}; expected ${ownTerm}`, wrong.result('conflictTerm'));
    return undefined;
  };
}

/** Checks one call against the steps for an AppendEntries receiver in Raft Fig. 2. */
export function checkReceiver(message: AppendEntries, outcome: StepOutcome): Problem | undefined {
  const { before, state, result } = outcome;
  const { currentTerm, votedFor, role, log, commitIndex, leaderId } = before;
  const { term, prevLogIndex, prevLogTerm } = message;
  const checkReply = (expected: object, reason: string): Problem | undefined =>
    checkFields(wrong.result(), result, expected, reason, "the reply's ");
  if (term < currentTerm) {
    const reason = `a message from term ${term} is stale in term ${currentTerm}, so it must be rejected and change nothing`;
    return (
      checkReply({ term: currentTerm, success: false }, reason) ??
      checkFields(wrong.state(), state, { currentTerm, votedFor, role, log, commitIndex, leaderId }, reason)
    );
  }
  const localPrevTerm = prevLogIndex === 0 ? 0 : log[prevLogIndex - 1]?.term;
  const success = localPrevTerm === prevLogTerm;
  return (
    checkFields(wrong.state(), state, { currentTerm: term, role: 'follower' }, `the sender leads term ${term}`) ??
    checkFields(
      wrong.state(),
      state,
      { votedFor: term > currentTerm ? null : votedFor },
      'votedFor is cleared when the term rises, and only then',
    ) ??
    checkReply({ term }, 'a reply carries currentTerm') ??
    checkReply(
      { success },
      `this log has ${localPrevTerm === undefined ? 'no entry' : `term ${localPrevTerm}`} at prevLogIndex`,
    ) ??
    (success ? checkAccepted(message, outcome) : checkRejected(message, outcome)) ??
    checkPersisted(outcome, success ? ['currentTerm', 'log'] : ['currentTerm'])
  );
}

function checkAccepted(
  { prevLogIndex, entries, leaderCommit }: AppendEntries,
  { before, state }: StepOutcome,
): Problem | undefined {
  const firstNew = entries.findIndex(({ term }, i) => before.log[prevLogIndex + i]?.term !== term);
  const [log, reason] =
    firstNew < 0
      ? [before.log, 'the message has no new or conflicting entry']
      : [
          [...before.log.slice(0, prevLogIndex), ...entries],
          `from index ${prevLogIndex + firstNew + 1} on, the log must hold only the message's entries`,
        ];
  const lastVerifiedIndex = prevLogIndex + entries.length;
  return (
    checkFields(wrong.state(), state, { log }, reason) ??
    checkFields(
      wrong.state(),
      state,
      { commitIndex: Math.max(before.commitIndex, Math.min(leaderCommit, lastVerifiedIndex)) },
      `commitIndex was ${before.commitIndex}, leaderCommit is ${leaderCommit}, and the message verifies the log up to index ${lastVerifiedIndex}`,
    )
  );
}

/**
 * Checks the state after a failed consistency check. The follower may delete the mismatched entry and all later
 * entries, because they conflict with the leader's log.
 */
function checkRejected({ prevLogIndex }: AppendEntries, { before, state }: StepOutcome): Problem | undefined {
  const log = before.log.slice(0, Math.max(prevLogIndex - 1, (state as Partial<RaftState>).log?.length ?? 0));
  return checkFields(
    wrong.state(),
    state,
    { log, commitIndex: before.commitIndex },
    'the message failed the consistency check',
  );
}
