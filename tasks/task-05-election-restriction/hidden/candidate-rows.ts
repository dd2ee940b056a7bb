import { logOf, plainProblem, results, table, wrong } from '#harness/suite';
import type { Call, CallOutcome, Row, Table } from '#harness/suite';
import type { NodeId, RaftState, RequestVote, Term } from '#tasks/task-05-election-restriction';
import { AFTER_STICKINESS_MS, campaign, candidateInTerm5, commonLog, deliverPreVoteReply } from './calls.ts';
import { deliverReply, deliverRequest, followerOfS3, rejectionInTerm5, voteInTerm5, voteRequest } from './calls.ts';
import { asksForPreVotes, checkRequests, clearsOldLeader, doesNotLead, persistsOwnVote } from './checks.ts';
import { usesPreVote } from './design-checks.ts';

/** Returns the term in which the row's server campaigned, if any. */
function candidacyTermOf({ state, calls }: Row): Term | undefined {
  if (state?.role === 'candidate' || state?.role === 'leader') return state.currentTerm;
  const args = calls.find(({ call }) => call === 'onVoteReply')?.with as { readonly request: RequestVote } | undefined;
  return args?.request.term;
}

export const hasCandidacy = (one: Row): boolean => candidacyTermOf(one) !== undefined;

/** Returns calls that grant the row's server just enough pre-votes for a majority in `term`. */
function preVotes({ self = 'S1', servers = ['S1', 'S2', 'S3', 'S4', 'S5'], state }: Row, term: Term): readonly Call[] {
  const voters = servers.filter((id) => id !== self).slice(0, Math.floor(servers.length / 2));
  return voters.map((from) => deliverPreVoteReply(from, voteRequest(self, term, state?.log ?? [])));
}

/**
 * Makes a row start its candidacy by calling the solution's `startElection`, because that function may initialise
 * `state.own`.
 */
function withCandidacy(baseRow: Row, hasPreVote: boolean): Row {
  const term = candidacyTermOf(baseRow);
  if (term === undefined) return baseRow;
  const sets = { role: 'follower', ...baseRow.state };
  const campaignIn = (next: Term): readonly Call[] => [campaign, ...(hasPreVote ? preVotes(baseRow, next) : [])];
  const remainingCalls = baseRow.calls.flatMap((call) => (call === campaign ? campaignIn(term + 1) : [call]));
  const calls = [...campaignIn(term), ...remainingCalls.map((call, i) => (i === 0 ? { ...call, sets } : call))];
  return {
    ...baseRow,
    state: { currentTerm: term - 1, log: baseRow.state?.log ?? [] },
    calls: calls.map((call) => ({ ...call, mayWait: true })),
  };
}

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

interface CandidacyTable {
  readonly rule: Table['rule'];
  readonly rows: readonly Row[];
  /** Rows that run only if the solution uses PreVote. They call `startElection` themselves. */
  readonly preVoteRows?: readonly Row[];
}

/** Runs rows as the tests do from step 4 on, with a real candidacy wherever a row presets one. */
export async function tableWithCandidacies({ rule, rows, preVoteRows = [] }: CandidacyTable): Promise<void> {
  const hasPreVote = await usesPreVote();
  await table({
    rule,
    rows: [
      ...rows.map((baseRow) => withCandidacy(baseRow, hasPreVote)),
      ...(hasPreVote ? preVoteRows.map(requirePreVotes) : []),
    ],
  });
}

/**
 * Steps 1 and 2 have no `startElection`, so their rows preset the role. If the code throws in such a row, it may need
 * its own data from that function. The row is then left to step 4.
 */
export async function tableWithPresetRoles({ rule, rows }: CandidacyTable): Promise<void> {
  const runnable: Row[] = [];
  for (const one of rows) {
    const { self = 'S1', state = {}, calls } = one;
    const canRun =
      !hasCandidacy(one) ||
      (await results({ rule, self, state, calls }).then(
        () => true,
        () => false,
      ));
    if (canRun) runnable.push(one);
  }
  await table({ rule, rows: runnable });
}

interface TimeoutCase extends Pick<Row, 'name' | 'tags' | 'explains'> {
  readonly state: Partial<RaftState>;
  readonly peers: readonly NodeId[];
  /** How often the timer fires. Defaults to once. */
  readonly elections?: number;
  /** Replaces the general reason. */
  readonly because?: string;
}

/** S1's timer fires. It must become a candidate in the next term, persist its own vote, and then ask every peer. */
export function candidacyRow({ state, peers, elections = 1, ...row }: TimeoutCase): Row {
  const term = (state.currentTerm ?? 0) + elections;
  return {
    servers: ['S1', ...peers],
    state,
    calls: Array.from({ length: elections }, (_, i) => ({ ...campaign, atMs: AFTER_STICKINESS_MS + 200 * i })),
    leaves: { currentTerm: term, role: 'candidate', votedFor: 'S1' },
    // A later election's effects may include retries of the earlier one's requests.
    check: (outcomes) => {
      const problem = checkRequests(
        outcomes[0] as CallOutcome,
        peers,
        voteRequest('S1', term - elections + 1, state.log ?? []),
      );
      return (
        persistsOwnVote(outcomes) ?? (problem && { ...problem, wrong: problem.wrong && { ...problem.wrong, call: 1 } })
      );
    },
    because:
      'A server that times out becomes a candidate in the next term, persists its own vote, and asks every peer. It leads only with votes from more than half of all servers.',
    ...row,
  };
}

interface RepliesCase extends Pick<Row, 'name'> {
  /** The calls that deliver the replies to S1's requests. */
  readonly replies: readonly Call[];
}

/**
 * Builds a row in which a candidate in term 5 receives too few votes for a majority, so it must not become the leader.
 */
export function noMajorityRow({ replies, ...row }: RepliesCase & Pick<Row, 'tags' | 'servers' | 'because'>): Row {
  return {
    ...row,
    state: candidateInTerm5,
    calls: replies,
    check: doesNotLead,
  };
}

/** Builds a row in which the smallest majority votes for the candidate. */
export function majorityRow(size: number): Row {
  const servers = Array.from({ length: size }, (_, i) => `S${i + 1}`);
  const majority = Math.floor(size / 2) + 1;
  return {
    name: `${majority} of ${size} servers vote for the candidate, itself included`,
    servers,
    state: { currentTerm: 5, votedFor: 'S1', log: commonLog, role: 'candidate' },
    calls: servers.slice(1, majority).map((from) => deliverReply(from, 5, voteInTerm5, commonLog)),
    leaves: { currentTerm: 5, role: 'leader' },
    because: 'A candidate becomes the leader as soon as more than half of all servers have voted for it.',
  };
}

/**
 * Builds a row in which S1 has voted for itself in term 5. After it receives `replies`, it must still reject S3's
 * request in that term.
 */
function alreadyVotedRow({
  name,
  extraState,
  replies,
}: RepliesCase & { readonly extraState: Partial<RaftState> }): Row {
  return {
    name,
    tags: ['after-replies'],
    state: { currentTerm: 5, votedFor: 'S1', log: commonLog, ...extraState },
    calls: [...replies, deliverRequest(voteRequest('S3', 5, commonLog))],
    returns: { voteGranted: false },
    leaves: { currentTerm: 5, votedFor: 'S1' },
    because: 'S1 voted for itself in term 5. Only a higher term clears that vote; a reply in term 5 does not.',
  };
}

/** No reply of term 5 or earlier frees the vote that S1 gave itself in term 5, whatever S1's role is by then. */
export const alreadyVotedRows: readonly Row[] = [
  alreadyVotedRow({
    name: 'a candidate in term 5 gets a rejection, and then a RequestVote',
    extraState: candidateInTerm5,
    replies: [deliverReply('S2', 5, rejectionInTerm5, commonLog)],
  }),
  alreadyVotedRow({
    name: 'a candidate in term 5 is rejected by a majority, and then gets a RequestVote',
    extraState: candidateInTerm5,
    replies: ['S2', 'S3', 'S4'].map((from) => deliverReply(from, 5, rejectionInTerm5, commonLog)),
  }),
  alreadyVotedRow({
    name: 'a candidate in term 5 gets a stale vote from term 4, and then a RequestVote',
    extraState: candidateInTerm5,
    replies: [deliverReply('S2', 4, { term: 4, voteGranted: true }, commonLog)],
  }),
  alreadyVotedRow({
    name: 'a candidate in term 5 gets a vote, and then a RequestVote',
    extraState: candidateInTerm5,
    replies: [deliverReply('S2', 5, voteInTerm5, commonLog)],
  }),
  alreadyVotedRow({
    name: 'a candidate in term 5 wins a majority, and then gets a RequestVote',
    extraState: candidateInTerm5,
    replies: ['S2', 'S4'].map((from) => deliverReply(from, 5, voteInTerm5, commonLog)),
  }),
  alreadyVotedRow({
    name: 'the leader of term 5 gets a late vote, and then a RequestVote',
    extraState: { role: 'leader', votesGranted: ['S1', 'S2', 'S4'] },
    replies: [deliverReply('S5', 5, voteInTerm5, commonLog)],
  }),
  alreadyVotedRow({
    name: 'the leader of term 5 gets a late rejection, and then a RequestVote',
    extraState: { role: 'leader', votesGranted: ['S1', 'S2', 'S4'] },
    replies: [deliverReply('S5', 5, rejectionInTerm5, commonLog)],
  }),
  alreadyVotedRow({
    name: 'a server that lost in term 5 gets a late vote, and then a RequestVote',
    extraState: { role: 'follower' },
    replies: [deliverReply('S2', 5, voteInTerm5, commonLog)],
  }),
  alreadyVotedRow({
    name: 'a server that lost in term 5 gets a late rejection, and then a RequestVote',
    extraState: { role: 'follower' },
    replies: [deliverReply('S2', 5, rejectionInTerm5, commonLog)],
  }),
];

/** A reply's higher term must be adopted in every role, even if the request was from an earlier term. */
export const replyTermRows: readonly Row[] = [
  {
    name: 'a candidate in term 5 gets a rejection with term 7',
    state: candidateInTerm5,
    calls: [deliverReply('S2', 5, { term: 7, voteGranted: false }, commonLog)],
    leaves: { currentTerm: 7, role: 'follower', votedFor: null },
    because: 'The reply carries the higher term 7, so the candidate must adopt it, step down and clear votedFor.',
  },
  {
    name: 'a follower in term 9 gets a rejection with term 10 for its old request from term 5',
    state: { currentTerm: 9, votedFor: 'S3', log: commonLog },
    calls: [deliverReply('S2', 5, { term: 10, voteGranted: false }, commonLog)],
    leaves: { currentTerm: 10, role: 'follower', votedFor: null },
    because: 'A server must adopt a higher term from any message, even from a reply to an old request.',
  },
  {
    name: 'the leader of term 5 gets a late rejection with term 7',
    state: { currentTerm: 5, role: 'leader', votedFor: 'S1', votesGranted: ['S1', 'S2', 'S4'], log: commonLog },
    calls: [deliverReply('S5', 5, { term: 7, voteGranted: false }, commonLog)],
    leaves: { currentTerm: 7, role: 'follower', votedFor: null },
    because: 'A reply with a higher term makes a leader step down, even after the leader has won its election.',
  },
  {
    name: 'S3 led term 3; a reply carries term 7',
    state: { ...followerOfS3, log: logOf(1) },
    calls: [{ ...deliverReply('S2', 2, { term: 7, voteGranted: false }, logOf(1)), atMs: AFTER_STICKINESS_MS }],
    check: clearsOldLeader,
    because: 'S3 led term 3, and the leader of term 7 is unknown, so leaderId must be cleared.',
  },
];
