import type { Call, CallOutcome, Row } from '#harness/suite';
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

export const endOf = (log: Log): LogEnd => ({ lastLogTerm: log.at(-1)?.term ?? 0, lastLogIndex: log.length });

/** Builds the RequestVote of a candidate with this log. */
export function voteRequest(candidateId: NodeId, term: Term, log: Log): RequestVote {
  return { type: 'RequestVote', term, candidateId, ...endOf(log) };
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
 * Fails the row unless pre-votes were requested. Otherwise the reference's `startElection`, which has no PreVote, would
 * appear to fix the failure when diagnosis swaps it in.
 */
export const requirePreVotes = (baseRow: Row): Row => ({
  ...baseRow,
  check: (outcomes) =>
    outcomes.some(asksForPreVotes)
      ? baseRow.check?.(outcomes)
      : 'it requested no pre-votes, although it does in other elections',
});

export function expectedVote(candidate: LogEnd, voter: LogEnd): readonly [returns: boolean, because: string] {
  if (candidate.lastLogTerm !== voter.lastLogTerm) {
    const isLater = candidate.lastLogTerm > voter.lastLogTerm;
    return [
      isLater,
      `The last terms differ, so the lengths don’t matter: the candidate’s last term ${candidate.lastLogTerm} is ${isLater ? 'later' : 'earlier'} than the voter’s ${voter.lastLogTerm}.`,
    ];
  }
  if (candidate.lastLogIndex === voter.lastLogIndex)
    return [true, 'Both logs have the same last index and term, so the candidate’s log is at least as up-to-date.'];
  const isLonger = candidate.lastLogIndex > voter.lastLogIndex;
  return [
    isLonger,
    `The last terms are equal, so the longer log is more up-to-date. Here the ${isLonger ? 'candidate' : 'voter'}’s log is longer.`,
  ];
}

export const formatLogEnd = ({ lastLogTerm, lastLogIndex }: LogEnd): string =>
  `index ${lastLogIndex}, term ${lastLogTerm}`;

/** How far the candidate's log is ahead of the voter's. `Evidence.wrongVotes` reads these inputs. */
export function leadOf(candidate: LogEnd, voter: LogEnd): Record<string, number> {
  return { byTerm: candidate.lastLogTerm - voter.lastLogTerm, byLength: candidate.lastLogIndex - voter.lastLogIndex };
}

/** A row's state is passed as the first argument, so here it holds the end of the candidate's log. */
export function compareRow(candidate: LogEnd, voter: LogEnd): Row {
  const [returns, because] = expectedVote(candidate, voter);
  return {
    name: `the candidate’s log ends at ${formatLogEnd(candidate)}; the voter’s at ${formatLogEnd(voter)}`,
    inputs: leadOf(candidate, voter),
    state: candidate as Partial<RaftState>,
    calls: [{ call: 'isUpToDate', with: voter }],
    returns,
    because,
  };
}
