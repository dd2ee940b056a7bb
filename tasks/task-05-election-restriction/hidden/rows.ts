import { figure7, logOf, persistsBeforeReply, tagged, type Check, type Row } from '#harness/suite';
import type { LogEnd, RaftState, RequestVote, Term } from '#tasks/task-05-election-restriction';
import { AFTER_STICKINESS_MS, commonLog, deliverRequest, followerOfS3 } from './calls.ts';
import { formatLogEnd, logEndOf, voteRequest } from './calls.ts';
import type { Log } from './calls.ts';
import { clearsOldLeader, expectedVote, grantsOneVotePerTerm } from './checks.ts';
import { repliesWithTerm, staysLeaderOrStepsDown } from './checks.ts';

/**
 * Returns how far the candidate's log is ahead of the voter's, as `inputs` for a row.
 */
function logDifference(candidate: LogEnd, voter: LogEnd): Record<string, number> {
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

const logEnds: readonly LogEnd[] = [
  { lastLogTerm: 0, lastLogIndex: 0 },
  { lastLogTerm: 1, lastLogIndex: 1 },
  { lastLogTerm: 1, lastLogIndex: 3 },
  { lastLogTerm: 1, lastLogIndex: 5_000_000 },
  { lastLogTerm: 2, lastLogIndex: 2 },
  { lastLogTerm: 2, lastLogIndex: 3 },
  { lastLogTerm: 3, lastLogIndex: 2 },
  { lastLogTerm: 9, lastLogIndex: 10 },
  { lastLogTerm: 10, lastLogIndex: 9 },
  { lastLogTerm: 10, lastLogIndex: 10 },
];

/** Compares each of these log ends with each other, and with itself. */
export const comparisonRows = logEnds.flatMap((candidate) =>
  logEnds.map((voter) => tagged('comparison', compareRow(candidate, voter))),
);

/** Whether step 1's comparison of lengths and step 5's comparison agree on these logs, in both directions. */
export function isDecidedByLength({ inputs }: Row): boolean {
  const [byTerm, byLength] = [Number(inputs?.['byTerm']), Number(inputs?.['byLength'])];
  return byTerm === 0 || byTerm * byLength > 0;
}

interface VoteCase extends Pick<Row, 'name' | 'tags' | 'inputs' | 'leaves' | 'explains' | 'because'> {
  /** The initial state of S2, which has had no contact with a leader. */
  readonly state: Partial<RaftState>;
  readonly message: RequestVote;
  readonly voteGranted: boolean;
  readonly check?: Check;
}

/** Given its state, S2 must answer the request with `voteGranted`. */
export function voteRow({ message, voteGranted, leaves, check, ...row }: VoteCase): Row {
  return {
    ...row,
    self: 'S2',
    calls: [deliverRequest(message)],
    returns: { voteGranted },
    ...(leaves && { leaves }),
    ...(check && { check }),
    reasons: {
      currentTerm:
        'A server adopts the term of a request if it is higher, whether or not it grants its vote. Otherwise it keeps its term.',
      term: "Every reply carries the server's currentTerm, after the server has adopted any higher term.",
      ...(check === persistsBeforeReply && {
        voteGranted:
          'A server grants one vote per term, and only to a candidate whose log is at least as up-to-date as its own.',
      }),
    },
  };
}

const figure7Terms = { leader: 7, a: 7, b: 7, c: 6, d: 7, e: 4, f: 3 } as const;
export const figure7Names = ['leader', 'a', 'b', 'c', 'd', 'e', 'f'] as const;

/** A server of Raft Fig. 7 must vote for another in term 8 exactly if that one's log is at least as up-to-date. */
export function figure7Row(candidate: (typeof figure7Names)[number], voter: (typeof figure7Names)[number]): Row {
  const log = figure7[voter];
  const ends = [logEndOf(figure7[candidate]), logEndOf(log)] as const;
  const [voteGranted, because] = expectedVote(...ends);
  return voteRow({
    name: `candidate (${candidate}) and voter (${voter}) of Raft Fig. 7: the candidate's log ends at ${formatLogEnd(ends[0])}; the voter's at ${formatLogEnd(ends[1])}`,
    inputs: logDifference(...ends),
    state: { currentTerm: figure7Terms[voter], log: [...log] },
    message: voteRequest('S1', 8, figure7[candidate]),
    voteGranted,
    because,
  });
}

/** A voter in `currentTerm` must grant its vote for `term` exactly if the candidate's log is at least as long. */
export function lengthRow(candidate: Log, voter: Log, currentTerm: Term, term: Term): Row {
  return voteRow({
    name: `a candidate whose log has length ${candidate.length} requests a vote in term ${term}; the voter's log has length ${voter.length}`,
    inputs: logDifference(logEndOf(candidate), logEndOf(voter)),
    state: { currentTerm, log: [...voter] },
    message: voteRequest('S1', term, candidate),
    voteGranted: candidate.length >= voter.length,
    because: `This server has not voted in term ${term}, so the logs decide. The candidate ${candidate.length >= voter.length ? 'has every entry' : 'lacks an entry'} that the voter has. The voter's log ends at ${formatLogEnd(logEndOf(voter))}.`,
  });
}

/** Builds a row in which S3's request arrives while the write for S1's request of term 5 is pending. */
export const requestDuringWriteRow = (term: Term): Row => ({
  name: `S1 requests a vote in term 5; during the write, S3 requests one in term ${term}`,
  tags: ['during-write'],
  self: 'S2',
  state: { currentTerm: 4, log: commonLog },
  calls: [
    { ...deliverRequest(voteRequest('S1', 5, commonLog)), mayWait: true, defersWrites: true },
    deliverRequest(voteRequest('S3', term, commonLog)),
  ],
  ...(term > 5 && { leaves: { currentTerm: term, votedFor: 'S3' } }),
  check: grantsOneVotePerTerm(term),
  because: "Each term's vote goes to one candidate of that term. Other requests are handled during an await.",
});

/** A server has one vote per term. Step 1 runs these rows, and step 4 repeats those with a real candidacy. */
export const oneVoteRows: readonly Row[] = [
  voteRow({
    name: 'this server voted for S3 in term 5, and S1 requests a vote in term 5',
    tags: ['second-candidate'],
    state: { currentTerm: 5, votedFor: 'S3', log: commonLog },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S3' },
    because: 'A server votes at most once per term, and this server has already voted in term 5.',
  }),
  voteRow({
    name: 'this server voted for S3 in term 5, and S1 requests a vote in term 5 with a longer log',
    state: { currentTerm: 5, votedFor: 'S3', log: commonLog },
    message: voteRequest('S1', 5, logOf(1, 2, 3, 4)),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S3' },
    because: 'A server never changes its vote within a term, even for a candidate with a more up-to-date log.',
  }),
  voteRow({
    name: 'this server voted for S3 in term 5, and S1 requests a vote in term 5 with a shorter log',
    state: { currentTerm: 5, votedFor: 'S3', log: commonLog },
    message: voteRequest('S1', 5, logOf(1)),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S3' },
    because: "This server must keep its vote for S3 in term 5. S1's log is also too short to get a vote.",
  }),
  voteRow({
    name: 'this server voted for S1 in term 5, and S1 repeats its request',
    tags: ['vote-initially-available'],
    state: { currentTerm: 5, votedFor: 'S1', log: commonLog },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: true,
    leaves: { currentTerm: 5, votedFor: 'S1' },
    because: "This server has already voted for S1 in this term, so it grants S1's repeated request too.",
  }),
  voteRow({
    name: 'this server has not voted in term 4, and S1 requests a vote in term 4',
    tags: ['vote-initially-available', 'vote-in-current-term'],
    state: { currentTerm: 4, log: commonLog },
    message: voteRequest('S1', 4, commonLog),
    voteGranted: true,
    because: 'The request is from the current term, the vote is still free, and the logs are equal.',
  }),
  voteRow({
    name: 'this server voted for S3 in term 4, and S1 requests a vote in term 5',
    tags: ['vote-initially-available', 'vote-in-later-term'],
    state: { currentTerm: 4, votedFor: 'S3', log: commonLog },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: true,
    leaves: { currentTerm: 5, votedFor: 'S1' },
    because: 'A server can vote again in each new term, so this server must adopt term 5 and vote for S1.',
  }),
  voteRow({
    name: 'this server voted for S3 in term 5, and S1 requests a vote in term 4',
    tags: ['old-term-request'],
    state: { currentTerm: 5, votedFor: 'S3', log: commonLog },
    message: voteRequest('S1', 4, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S3' },
    because: 'Term 4 is stale, so this server must reject the request and keep its vote.',
  }),
  voteRow({
    name: 'this server has not voted in term 5, and S1 requests a vote in term 4',
    tags: ['vote-initially-available', 'old-term-request'],
    state: { currentTerm: 5, log: commonLog },
    message: voteRequest('S1', 4, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: null },
    because: "S1's request is from the stale term 4, so it must not get this server's vote for term 5.",
  }),
  voteRow({
    name: 'a candidate in term 5 gets a RequestVote from another candidate in term 5',
    state: { currentTerm: 5, role: 'candidate', votedFor: 'S2', votesGranted: ['S2'], log: commonLog },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S2' },
    because: 'A candidate has already voted for itself, so it must reject other candidates in the same term.',
  }),
  voteRow({
    name: 'a server that lost the election in term 5 gets a RequestVote for term 5',
    state: { currentTerm: 5, role: 'follower', votedFor: 'S2', log: commonLog },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S2' },
    because: 'This server voted for itself in term 5. Becoming a follower in the same term does not clear that vote.',
  }),
  voteRow({
    name: 'the leader of term 5 gets a RequestVote for term 5',
    state: {
      currentTerm: 5,
      role: 'leader',
      votedFor: 'S2',
      votesGranted: ['S2', 'S3', 'S4'],
      log: commonLog,
    },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, role: 'leader', votedFor: 'S2' },
    explains: ['voteGranted', 'votedFor'],
    because: 'The leader voted for itself in term 5. S1 may not know yet that the election is over.',
  }),
  {
    name: 'S1 and then S3 request a vote in term 5',
    tags: ['vote-initially-available'],
    self: 'S2',
    state: { currentTerm: 4, log: commonLog },
    calls: [deliverRequest(voteRequest('S1', 5, commonLog)), deliverRequest(voteRequest('S3', 5, commonLog))],
    returns: { term: 5, voteGranted: false },
    leaves: { currentTerm: 5, votedFor: 'S1' },
    because: "S1 asks first, so it must get this term's only vote. The server must then reject S3.",
  },
  {
    name: 'in term 5, S1 requests a vote with an outdated log, and then S3 with an up-to-date log',
    tags: ['vote-initially-available'],
    self: 'S2',
    state: { currentTerm: 4, log: commonLog },
    calls: [deliverRequest(voteRequest('S1', 5, logOf(1))), deliverRequest(voteRequest('S3', 5, commonLog))],
    returns: { term: 5, voteGranted: true },
    leaves: { currentTerm: 5, votedFor: 'S3' },
    because:
      'This server must reject S1 for its outdated log. Its vote for term 5 is then still free, and must go to S3.',
  },
  voteRow({
    name: 'this server voted for S1 in term 4, and S1 requests a vote in term 5 with a shorter log',
    tags: ['vote-initially-available'],
    state: { currentTerm: 4, votedFor: 'S1', log: commonLog },
    message: voteRequest('S1', 5, logOf(1)),
    voteGranted: false,
    because: "A vote from an earlier term does not carry over, and S1's log is now too short to get one.",
  }),
  voteRow({
    name: "this server voted for S1 in term 5, and S1's request from term 4 arrives late",
    tags: ['old-term-request'],
    state: { currentTerm: 5, votedFor: 'S1', log: commonLog },
    message: voteRequest('S1', 4, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S1' },
    because: 'The vote for S1 belongs to term 5. Term 4 is stale, so this server must reject the request.',
  }),
];

interface OutdatedCandidateCase extends Pick<VoteCase, 'name' | 'state' | 'because'> {
  /** The candidate's term. */
  readonly term: Term;
  readonly candidateLog: Log;
}

/**
 * Builds a row in which the voter must adopt the candidate's higher term, but reject the candidate because its log is
 * outdated.
 */
function adoptsTermRow({ term, candidateLog, ...row }: OutdatedCandidateCase): Row {
  return voteRow({
    ...row,
    message: voteRequest('S1', term, candidateLog),
    voteGranted: false,
    leaves: { currentTerm: term, role: 'follower', votedFor: null },
    check: repliesWithTerm(term),
  });
}

/**
 * Builds a row in which a leader gets a vote request with a higher term. With leader stickiness, the leader may ignore
 * that term instead of stepping down.
 */
function requestToLeaderRow(hasStickiness: boolean): Row {
  const state: Partial<RaftState> = {
    currentTerm: 3,
    role: 'leader',
    votedFor: 'S2',
    votesGranted: ['S2', 'S3', 'S4'],
    log: commonLog,
  };
  const name = 'the leader of term 3 gets a RequestVote for term 5 with an outdated log';
  if (!hasStickiness)
    return adoptsTermRow({
      name,
      state,
      term: 5,
      candidateLog: logOf(1),
      because: 'A request with a higher term makes the leader step down, even if it does not grant the vote.',
    });
  return voteRow({
    name,
    state,
    message: voteRequest('S1', 5, logOf(1)),
    voteGranted: false,
    check: staysLeaderOrStepsDown,
    because:
      'With leader stickiness, a leader may reject the request and change nothing. If it adopts term 5, it must become a follower and clear votedFor.',
  });
}

/**
 * A request's term must be adopted if it is higher. Step 2 runs these rows, and step 4 repeats those with a real
 * candidacy.
 */
export const requestTermRows = (hasStickiness: boolean): readonly Row[] => [
  adoptsTermRow({
    name: 'a follower in term 9 gets a RequestVote for term 10 with an outdated log',
    state: { currentTerm: 9, log: commonLog },
    term: 10,
    candidateLog: logOf(1),
    because:
      'The server must adopt term 10 and reply with it, even though it rejects the candidate for its outdated log.',
  }),
  adoptsTermRow({
    name: 'a follower that voted in term 3 gets a RequestVote for term 5 with an outdated log',
    state: { currentTerm: 3, votedFor: 'S3', log: commonLog },
    term: 5,
    candidateLog: logOf(1),
    because: 'The server must adopt term 5, clear its vote from term 3, and reject the candidate for its outdated log.',
  }),
  adoptsTermRow({
    name: 'a candidate in term 3 gets a RequestVote for term 4 with an outdated log',
    state: { currentTerm: 3, role: 'candidate', votedFor: 'S2', votesGranted: ['S2'], log: commonLog },
    term: 4,
    candidateLog: logOf(1),
    because: 'A request from term 4 makes the candidate in term 3 step down and clear votedFor.',
  }),
  requestToLeaderRow(hasStickiness),
  voteRow({
    name: 'a follower in term 3 gets a RequestVote for term 5 with an equal log',
    state: { currentTerm: 3, votedFor: 'S3', log: commonLog },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: true,
    leaves: { currentTerm: 5, role: 'follower', votedFor: 'S1' },
    check: repliesWithTerm(5),
    because: 'The server must adopt term 5, vote for S1, and reply with term 5.',
  }),
  voteRow({
    name: 'a candidate in term 3 gets a RequestVote for term 4 with an equal log',
    state: { currentTerm: 3, role: 'candidate', votedFor: 'S2', votesGranted: ['S2'], log: commonLog },
    message: voteRequest('S1', 4, commonLog),
    voteGranted: true,
    leaves: { currentTerm: 4, role: 'follower', votedFor: 'S1' },
    check: repliesWithTerm(4),
    explains: ['voteGranted', 'votedFor'],
    because: 'The candidate voted for itself in term 3. In a higher term, the same server may vote again.',
  }),
  voteRow({
    name: 'a follower in term 10 gets a RequestVote for term 9',
    state: { currentTerm: 10, log: commonLog },
    message: voteRequest('S1', 9, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 10 },
    check: repliesWithTerm(10),
    because: 'Term 9 is stale. The rejection must carry the current term, so that the candidate can adopt it.',
  }),
  {
    name: 'S3 led term 3; a candidate with an outdated log requests a vote in term 5',
    self: 'S2',
    state: followerOfS3,
    calls: [{ ...deliverRequest(voteRequest('S1', 5, logOf(1))), atMs: AFTER_STICKINESS_MS }],
    check: clearsOldLeader,
    because:
      "S3 led term 3, and the leader of term 5 is unknown. Clear leaderId so that clients aren't redirected to S3.",
  },
  {
    name: 'the last message from S3, the leader of term 3, was 160 ms ago; a candidate with an equal log requests a vote in term 4',
    self: 'S2',
    state: { ...followerOfS3, heardAtMs: AFTER_STICKINESS_MS - 160 },
    calls: [{ ...deliverRequest(voteRequest('S1', 4, commonLog)), atMs: AFTER_STICKINESS_MS }],
    returns: { term: 4, voteGranted: true },
    because:
      'Leader stickiness lasts only for the minimum election timeout, 150 ms. After that, the leader may really have failed.',
  },
];
