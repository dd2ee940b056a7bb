import { plainProblem, wrong, type Call, type CallOutcome, type Row } from '#harness/suite';
import type {
  LogEnd,
  LogEntry,
  NodeId,
  RaftState,
  RequestVote,
  RequestVoteReply,
  Term,
} from '#tasks/task-05-election-restriction';

export type Log = readonly LogEntry[];

export const logEndOf = (log: Log): LogEnd => ({ lastLogTerm: log.at(-1)?.term ?? 0, lastLogIndex: log.length });

/** Builds the RequestVote of a candidate with this log. */
export function voteRequest(candidateId: NodeId, term: Term, log: Log): RequestVote {
  return { type: 'RequestVote', term, candidateId, ...logEndOf(log) };
}

export const deliverRequest = (message: RequestVote): Call => ({ call: 'onRequestVote', with: message });

export const campaign: Call = { call: 'startElection', mayWait: true };

/** Delivers a pre-vote reply, granted by default. */
export function deliverPreVoteReply(
  from: NodeId,
  request: RequestVote,
  reply: RequestVoteReply = { term: request.term - 1, voteGranted: true },
): Call {
  return { call: 'onVoteReply', with: { from, request: { ...request, preVote: true }, reply }, mayWait: true };
}

export const asksForPreVotes = ({ effects }: Pick<CallOutcome, 'effects'>): boolean =>
  effects.some((effect) => effect.kind === 'send' && (effect.message as RequestVote).preVote === true);

/**
 * Makes the row fail unless the code requests pre-votes. Diagnosis swaps in the reference's `startElection`, which has
 * no PreVote. Without this check, that swap would appear to fix the failure.
 */
export const requirePreVotes = (baseRow: Row): Row => ({
  ...baseRow,
  check: (outcomes) =>
    outcomes.some(asksForPreVotes)
      ? baseRow.check?.(outcomes)
      : plainProblem(
          'it requested no pre-votes, although it does in other elections',
          wrong.missing('send', { type: 'RequestVote', preVote: true }),
        ),
});

export function expectedVote(candidate: LogEnd, voter: LogEnd): readonly [returns: boolean, because: string] {
  if (candidate.lastLogTerm !== voter.lastLogTerm) {
    const hasHigherTerm = candidate.lastLogTerm > voter.lastLogTerm;
    return [
      hasHigherTerm,
      `The last terms differ, so the lengths don't matter: the candidate's last term ${candidate.lastLogTerm} is ${hasHigherTerm ? 'later' : 'earlier'} than the voter's ${voter.lastLogTerm}.`,
    ];
  }
  if (candidate.lastLogIndex === voter.lastLogIndex)
    return [true, "Both logs have the same last index and term, so the candidate's log is at least as up-to-date."];
  const isLonger = candidate.lastLogIndex > voter.lastLogIndex;
  return [
    isLonger,
    `The last terms are equal, so the longer log is more up-to-date. Here the ${isLonger ? 'candidate' : 'voter'}'s log is longer.`,
  ];
}

export const formatLogEnd = ({ lastLogTerm, lastLogIndex }: LogEnd): string =>
  `index ${lastLogIndex}, term ${lastLogTerm}`;

/**
 * Returns how far the candidate's log is ahead of the voter's, as `inputs` for a row. `Evidence.wrongVotes` reads them.
 */
export function logDifference(candidate: LogEnd, voter: LogEnd): Record<string, number> {
  return { byTerm: candidate.lastLogTerm - voter.lastLogTerm, byLength: candidate.lastLogIndex - voter.lastLogIndex };
}

/**
 * Builds a row that calls `isUpToDate`. The harness passes a row's state as the first argument, so here `state` holds
 * the end of the candidate's log.
 */
export function compareRow(candidate: LogEnd, voter: LogEnd): Row {
  const [returns, because] = expectedVote(candidate, voter);
  return {
    name: `the candidate's log ends at ${formatLogEnd(candidate)}; the voter's at ${formatLogEnd(voter)}`,
    inputs: logDifference(candidate, voter),
    state: candidate as Partial<RaftState>,
    calls: [{ call: 'isUpToDate', with: voter }],
    shown: [`isUpToDate(candidate ${JSON.stringify(candidate)}, voter ${JSON.stringify(voter)})`],
    returns,
    because,
  };
}
