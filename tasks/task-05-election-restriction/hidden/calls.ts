import { logOf, type Call } from '#harness/suite';
import type { LogEnd, LogEntry, NodeId, RaftState } from '#tasks/task-05-election-restriction';
import type { RequestVote, RequestVoteReply, Term } from '#tasks/task-05-election-restriction';

export type Log = readonly LogEntry[];

/** The log of most voters and candidates. */
export const commonLog = logOf(1, 2);

/**
 * With leader stickiness, a server may reject all vote requests just after startup. That period is over by this time.
 */
export const AFTER_STICKINESS_MS = 1000;

/** The state of a follower of S3 in term 3. Rows make their calls after leader stickiness has expired. */
export const followerOfS3: Partial<RaftState> = { currentTerm: 3, votedFor: 'S3', leaderId: 'S3', log: commonLog };

/** The state of S1 when it has only its own vote. */
export const candidateInTerm5: Partial<RaftState> = {
  currentTerm: 5,
  votedFor: 'S1',
  log: commonLog,
  role: 'candidate',
  votesGranted: ['S1'],
};

export const rejectionInTerm5: RequestVoteReply = { term: 5, voteGranted: false };
export const voteInTerm5: RequestVoteReply = { term: 5, voteGranted: true };

export const logEndOf = (log: Log): LogEnd => ({ lastLogTerm: log.at(-1)?.term ?? 0, lastLogIndex: log.length });

export const formatLogEnd = ({ lastLogTerm, lastLogIndex }: LogEnd): string =>
  `index ${lastLogIndex}, term ${lastLogTerm}`;

/** Builds the RequestVote of a candidate with this log. */
export function voteRequest(candidateId: NodeId, term: Term, log: Log): RequestVote {
  return { type: 'RequestVote', term, candidateId, ...logEndOf(log) };
}

export const deliverRequest = (message: RequestVote): Call => ({ call: 'onRequestVote', with: message });

/** The call that the server makes when its election timer fires. */
export const campaign: Call = { call: 'startElection', mayWait: true };

/** Delivers the reply from `from` to the vote request that S1 sent in `requestTerm`. */
export function deliverReply(from: NodeId, requestTerm: Term, reply: RequestVoteReply, log: Log = []): Call {
  return { call: 'onVoteReply', with: { from, request: voteRequest('S1', requestTerm, log), reply } };
}

/** Delivers a pre-vote reply, granted by default. */
export function deliverPreVoteReply(
  from: NodeId,
  request: RequestVote,
  reply: RequestVoteReply = { term: request.term - 1, voteGranted: true },
): Call {
  return { call: 'onVoteReply', with: { from, request: { ...request, preVote: true }, reply }, mayWait: true };
}

export const preVotesForTerm5 = (...voters: readonly NodeId[]): readonly Call[] =>
  voters.map((from) => deliverPreVoteReply(from, voteRequest('S1', 5, commonLog)));
