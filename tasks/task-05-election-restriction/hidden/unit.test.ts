import {
  figure7,
  logOf,
  persistsBeforeReply,
  plainProblem,
  raftRules,
  results,
  sample,
  simulate,
  simulateAll,
  table,
  tagged,
  test,
  wrong,
  type CallOutcome,
  type CheckResult,
  type Row,
} from '#harness/suite';
import type {
  LogEnd,
  NodeId,
  RaftState,
  RequestVote,
  RequestVoteReply,
  Term,
} from '#tasks/task-05-election-restriction';
import { candidateCrashes, crashVoterAfterEachWrite, voterCrashes } from './durability.ts';
import { checkRequests } from './election-script.ts';
import { logComparisons, usesPreVote, winsInUnitTest } from './fuzz.ts';
import {
  campaign,
  compareRow,
  deliverPreVoteReply,
  deliverRequest,
  expectedVote,
  formatLogEnd,
  logDifference,
  logEndOf,
  requirePreVotes,
  voteRequest,
  type Log,
} from './votes.ts';

type Call = Row['calls'][number];

/** Delivers the reply from `from` to the vote request that S1 sent in `requestTerm`. */
function deliverReply(from: NodeId, requestTerm: Term, reply: RequestVoteReply, log: Log = []): Call {
  return { call: 'onVoteReply', with: { from, request: voteRequest('S1', requestTerm, log), reply } };
}

// From step 4 on, rows start each candidacy by calling the solution's `startElection`, because that function may
// initialise `state.own`.

/** Returns the term in which the row's server campaigned, if any. */
function candidacyTermOf({ state, calls }: Row): Term | undefined {
  if (state?.role === 'candidate' || state?.role === 'leader') return state.currentTerm;
  const args = calls.find(({ call }) => call === 'onVoteReply')?.with as { readonly request: RequestVote } | undefined;
  return args?.request.term;
}

const hasCandidacy = (one: Row): boolean => candidacyTermOf(one) !== undefined;

/** Returns calls that grant the row's server just enough pre-votes for a majority in `term`. */
function preVotes({ self = 'S1', servers = ['S1', 'S2', 'S3', 'S4', 'S5'], state }: Row, term: Term): readonly Call[] {
  const voters = servers.filter((id) => id !== self).slice(0, Math.floor(servers.length / 2));
  return voters.map((from) => deliverPreVoteReply(from, voteRequest(self, term, state?.log ?? [])));
}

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

interface CandidacyTable {
  readonly rule: Parameters<typeof table>[0]['rule'];
  readonly rows: readonly Row[];
  /** Rows that run only if the solution uses PreVote. They call `startElection` themselves. */
  readonly preVoteRows?: readonly Row[];
}

async function tableWithCandidacies({ rule, rows, preVoteRows = [] }: CandidacyTable): Promise<void> {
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
async function tableWithPresetRoles({ rule, rows }: CandidacyTable): Promise<void> {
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

// Log comparison.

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

const comparisonRows = logEnds.flatMap((candidate) =>
  logEnds.map((voter) => tagged('comparison', compareRow(candidate, voter))),
);

test('compares logs by last term first, then by length', async () => {
  await table({
    rule: raftRules.upToDate,
    rows: comparisonRows,
  });
  await sample(logComparisons, 80);
});

// Voting with the logs of Figures 7 and 8.

interface VoteExample {
  readonly name: string;
  /** The initial state of S2, which has had no contact with a leader. */
  readonly initialState: Partial<RaftState>;
  readonly message: RequestVote;
  readonly voteGranted: boolean;
  readonly leaves?: Partial<RaftState>;
  readonly check?: NonNullable<Row['check']>;
  readonly because: string;
  readonly explains?: readonly string[];
}

function row({ name, initialState, message, voteGranted, leaves, check, ...reason }: VoteExample): Row {
  return {
    name,
    self: 'S2',
    state: initialState,
    calls: [deliverRequest(message)],
    returns: { voteGranted },
    ...(leaves && { leaves }),
    ...(check && { check }),
    ...reason,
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
const figure7Names = ['leader', 'a', 'b', 'c', 'd', 'e', 'f'] as const;

function figure7Row(candidate: (typeof figure7Names)[number], voter: (typeof figure7Names)[number]): Row {
  const log = figure7[voter];
  const logEnds = [logEndOf(figure7[candidate]), logEndOf(log)] as const;
  const [voteGranted, because] = expectedVote(...logEnds);
  return {
    ...row({
      name: `candidate (${candidate}) and voter (${voter}) of Raft Fig. 7: the candidate's log ends at ${formatLogEnd(logEnds[0])}; the voter's at ${formatLogEnd(logEnds[1])}`,
      initialState: { currentTerm: figure7Terms[voter], log: [...log] },
      message: voteRequest('S1', 8, figure7[candidate]),
      voteGranted,
      because,
    }),
    inputs: logDifference(...logEnds),
  };
}

const figure8Rows: readonly Row[] = [
  ...['S2', 'S3'].map((voter) =>
    row({
      name: `S5 with log [1 3] requests a vote from ${voter} with log [1 2] (Raft Fig. 8d)`,
      initialState: { currentTerm: 4, votedFor: 'S1', log: logOf(1, 2) },
      message: voteRequest('S5', 5, logOf(1, 3)),
      voteGranted: true,
      because:
        "S5's last term 3 is higher than the voter's last term 2, so S5 gets the vote. The voter can't know that its own entry 2 is stored on three servers.",
    }),
  ),
  ...['S2', 'S3'].map((voter) =>
    row({
      name: `S5 with log [1 3] requests a vote from ${voter} with log [1 2 4] (Raft Fig. 8e)`,
      initialState: { currentTerm: 4, votedFor: 'S1', log: logOf(1, 2, 4) },
      message: voteRequest('S5', 5, logOf(1, 3)),
      voteGranted: false,
      because:
        "The voter's last term 4 is higher than S5's last term 3, so S5 gets no vote. As leader, S5 could overwrite committed entries.",
    }),
  ),
  row({
    name: 'S5 with log [1 3] requests a vote from S4 with log [1] (Raft Fig. 8e)',
    initialState: { currentTerm: 3, votedFor: 'S5', log: logOf(1) },
    message: voteRequest('S5', 5, logOf(1, 3)),
    voteGranted: true,
    because:
      "S5's log is more up-to-date than S4's, so S4 grants its vote. S5 still can't win, because a majority has newer entries.",
  }),
];

const sameTermRows: readonly Row[] = [
  tagged(
    'term-already-led',
    row({
      name: 'the voter has log [1 2 4]; a candidate with log [1 3] requests a vote in term 4',
      initialState: { currentTerm: 4, log: logOf(1, 2, 4) },
      message: voteRequest('S5', 4, logOf(1, 3)),
      voteGranted: false,
      because:
        "The candidate's last entry has term 3, and the voter's has term 4, so the voter must reject the request.",
    }),
  ),
  tagged(
    ['longer-stale-log', 'term-already-led'],
    row({
      name: 'the voter has log [1 2 4]; a candidate with log [1 3 3 3] requests a vote in term 4',
      initialState: { currentTerm: 4, log: logOf(1, 2, 4) },
      message: voteRequest('S5', 4, logOf(1, 3, 3, 3)),
      voteGranted: false,
      because:
        "The candidate's log is longer, but its last entry has term 3, and the voter's has term 4. So the voter must reject the request.",
    }),
  ),
  row({
    name: 'both logs are empty',
    initialState: {},
    message: voteRequest('S1', 1, []),
    voteGranted: true,
    because: "Two empty logs both end at index 0, term 0, so the candidate's log is at least as up-to-date.",
  }),
];

test('votes only for a candidate whose log is at least as up-to-date', () =>
  table({
    rule: raftRules.upToDate,
    rows: [
      ...figure7Names.flatMap((candidate) => figure7Names.map((voter) => figure7Row(candidate, voter))),
      ...figure8Rows,
      ...sameTermRows,
    ],
  }));

// One vote per term.

const commonLog = logOf(1, 2);

/**
 * Builds a row in which S1 has voted for itself in term 5. After it receives `replies`, it must still reject S3's
 * request in that term.
 */
function alreadyVotedRow(name: string, state: Partial<RaftState>, replies: readonly Call[]): Row {
  return {
    name,
    tags: ['after-replies'],
    state: { currentTerm: 5, votedFor: 'S1', log: commonLog, ...state },
    calls: [...replies, deliverRequest(voteRequest('S3', 5, commonLog))],
    returns: { voteGranted: false },
    leaves: { currentTerm: 5, votedFor: 'S1' },
    because: 'S1 voted for itself in term 5. Only a higher term clears that vote; a reply in term 5 does not.',
  };
}

const candidateInTerm5: Partial<RaftState> = { role: 'candidate', votesGranted: ['S1'] };
const rejectionInTerm5: RequestVoteReply = { term: 5, voteGranted: false };
const voteInTerm5: RequestVoteReply = { term: 5, voteGranted: true };

const alreadyVotedRows: readonly Row[] = [
  alreadyVotedRow('a candidate in term 5 gets a rejection, and then a RequestVote', candidateInTerm5, [
    deliverReply('S2', 5, rejectionInTerm5, commonLog),
  ]),
  alreadyVotedRow(
    'a candidate in term 5 is rejected by a majority, and then gets a RequestVote',
    candidateInTerm5,
    ['S2', 'S3', 'S4'].map((from) => deliverReply(from, 5, rejectionInTerm5, commonLog)),
  ),
  alreadyVotedRow('a candidate in term 5 gets a stale vote from term 4, and then a RequestVote', candidateInTerm5, [
    deliverReply('S2', 4, { term: 4, voteGranted: true }, commonLog),
  ]),
  alreadyVotedRow('a candidate in term 5 gets a vote, and then a RequestVote', candidateInTerm5, [
    deliverReply('S2', 5, voteInTerm5, commonLog),
  ]),
  alreadyVotedRow(
    'a candidate in term 5 wins a majority, and then gets a RequestVote',
    candidateInTerm5,
    ['S2', 'S4'].map((from) => deliverReply(from, 5, voteInTerm5, commonLog)),
  ),
  alreadyVotedRow(
    'the leader of term 5 gets a late vote, and then a RequestVote',
    { role: 'leader', votesGranted: ['S1', 'S2', 'S4'] },
    [deliverReply('S5', 5, voteInTerm5, commonLog)],
  ),
  alreadyVotedRow(
    'the leader of term 5 gets a late rejection, and then a RequestVote',
    { role: 'leader', votesGranted: ['S1', 'S2', 'S4'] },
    [deliverReply('S5', 5, rejectionInTerm5, commonLog)],
  ),
  alreadyVotedRow('a server that lost in term 5 gets a late vote, and then a RequestVote', { role: 'follower' }, [
    deliverReply('S2', 5, voteInTerm5, commonLog),
  ]),
  alreadyVotedRow('a server that lost in term 5 gets a late rejection, and then a RequestVote', { role: 'follower' }, [
    deliverReply('S2', 5, rejectionInTerm5, commonLog),
  ]),
];

const preVotesForTerm5 = (...voters: readonly NodeId[]): readonly Call[] =>
  voters.map((from) => deliverPreVoteReply(from, voteRequest('S1', 5, commonLog)));

/**
 * With leader stickiness, a server may reject all vote requests just after startup. That period is over by this time.
 */
const AFTER_STICKINESS_MS = 1000;

const votedDuringPreVote: Row = {
  name: "S1 requests pre-votes for term 5; S4's RequestVote for term 5 arrives before the pre-votes",
  tags: ['vote-initially-available'],
  state: { currentTerm: 4, log: commonLog },
  calls: [campaign, deliverRequest(voteRequest('S4', 5, commonLog)), ...preVotesForTerm5('S2', 'S3')].map((call) => ({
    ...call,
    atMs: AFTER_STICKINESS_MS,
    mayWait: true,
  })),
  check: (outcomes) => {
    const { currentTerm, votedFor } = (outcomes.at(-1) as CallOutcome).state;
    const hasVoted = outcomes[1]?.state.votedFor === 'S4';
    return hasVoted && currentTerm === 5 && votedFor !== 'S4'
      ? plainProblem(`it voted for S4 in term 5, and now votedFor is ${votedFor}`, wrong.state('votedFor'))
      : undefined;
  },
  because:
    "This server voted in term 5 while its pre-votes were in flight, so it can't also vote for itself in that term.",
};

const oneVoteRows: readonly Row[] = [
  tagged(
    'second-candidate',
    row({
      name: 'this server voted for S3 in term 5, and S1 requests a vote in term 5',
      initialState: { currentTerm: 5, votedFor: 'S3', log: commonLog },
      message: voteRequest('S1', 5, commonLog),
      voteGranted: false,
      leaves: { currentTerm: 5, votedFor: 'S3' },
      because: 'A server votes at most once per term, and this server has already voted in term 5.',
    }),
  ),
  row({
    name: 'this server voted for S3 in term 5, and S1 requests a vote in term 5 with a longer log',
    initialState: { currentTerm: 5, votedFor: 'S3', log: commonLog },
    message: voteRequest('S1', 5, logOf(1, 2, 3, 4)),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S3' },
    because: 'A server never changes its vote within a term, even for a candidate with a more up-to-date log.',
  }),
  row({
    name: 'this server voted for S3 in term 5, and S1 requests a vote in term 5 with a shorter log',
    initialState: { currentTerm: 5, votedFor: 'S3', log: commonLog },
    message: voteRequest('S1', 5, logOf(1)),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S3' },
    because: "This server must keep its vote for S3 in term 5. S1's log is also too short to get a vote.",
  }),
  tagged(
    'vote-initially-available',
    row({
      name: 'this server voted for S1 in term 5, and S1 repeats its request',
      initialState: { currentTerm: 5, votedFor: 'S1', log: commonLog },
      message: voteRequest('S1', 5, commonLog),
      voteGranted: true,
      leaves: { currentTerm: 5, votedFor: 'S1' },
      because: "This server has already voted for S1 in this term, so it grants S1's repeated request too.",
    }),
  ),
  tagged(
    ['vote-initially-available', 'vote-in-current-term'],
    row({
      name: 'this server has not voted in term 4, and S1 requests a vote in term 4',
      initialState: { currentTerm: 4, log: commonLog },
      message: voteRequest('S1', 4, commonLog),
      voteGranted: true,
      because: 'The request is from the current term, the vote is still free, and the logs are equal.',
    }),
  ),
  tagged(
    ['vote-initially-available', 'vote-in-later-term'],
    row({
      name: 'this server voted for S3 in term 4, and S1 requests a vote in term 5',
      initialState: { currentTerm: 4, votedFor: 'S3', log: commonLog },
      message: voteRequest('S1', 5, commonLog),
      voteGranted: true,
      leaves: { currentTerm: 5, votedFor: 'S1' },
      because: 'A server can vote again in each new term, so this server must adopt term 5 and vote for S1.',
    }),
  ),
  tagged(
    'old-term-request',
    row({
      name: 'this server voted for S3 in term 5, and S1 requests a vote in term 4',
      initialState: { currentTerm: 5, votedFor: 'S3', log: commonLog },
      message: voteRequest('S1', 4, commonLog),
      voteGranted: false,
      leaves: { currentTerm: 5, votedFor: 'S3' },
      because: 'Term 4 is stale, so this server must reject the request and keep its vote.',
    }),
  ),
  tagged(
    ['vote-initially-available', 'old-term-request'],
    row({
      name: 'this server has not voted in term 5, and S1 requests a vote in term 4',
      initialState: { currentTerm: 5, log: commonLog },
      message: voteRequest('S1', 4, commonLog),
      voteGranted: false,
      leaves: { currentTerm: 5, votedFor: null },
      because: "S1's request is from the stale term 4, so it must not get this server's vote for term 5.",
    }),
  ),
  row({
    name: 'a candidate in term 5 gets a RequestVote from another candidate in term 5',
    initialState: { currentTerm: 5, role: 'candidate', votedFor: 'S2', votesGranted: ['S2'], log: commonLog },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S2' },
    because: 'A candidate has already voted for itself, so it must reject other candidates in the same term.',
  }),
  row({
    name: 'a server that lost the election in term 5 gets a RequestVote for term 5',
    initialState: { currentTerm: 5, role: 'follower', votedFor: 'S2', log: commonLog },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, votedFor: 'S2' },
    because: 'This server voted for itself in term 5. Becoming a follower in the same term does not clear that vote.',
  }),
  row({
    name: 'the leader of term 5 gets a RequestVote for term 5',
    initialState: {
      currentTerm: 5,
      role: 'leader',
      votedFor: 'S2',
      votesGranted: ['S2', 'S3', 'S4'],
      log: commonLog,
    },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: false,
    leaves: { currentTerm: 5, role: 'leader', votedFor: 'S2' },
    because: 'The leader voted for itself in term 5. S1 may not know yet that the election is over.',
    explains: ['voteGranted', 'votedFor'],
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
  tagged(
    'vote-initially-available',
    row({
      name: 'this server voted for S1 in term 4, and S1 requests a vote in term 5 with a shorter log',
      initialState: { currentTerm: 4, votedFor: 'S1', log: commonLog },
      message: voteRequest('S1', 5, logOf(1)),
      voteGranted: false,
      because: "A vote from an earlier term does not carry over, and S1's log is now too short to get one.",
    }),
  ),
  tagged(
    'old-term-request',
    row({
      name: "this server voted for S1 in term 5, and S1's request from term 4 arrives late",
      initialState: { currentTerm: 5, votedFor: 'S1', log: commonLog },
      message: voteRequest('S1', 4, commonLog),
      voteGranted: false,
      leaves: { currentTerm: 5, votedFor: 'S1' },
      because: 'The vote for S1 belongs to term 5. Term 4 is stale, so this server must reject the request.',
    }),
  ),
];

/** Whether step 1's comparison of lengths and step 5's comparison agree on these logs, in both directions. */
function isDecidedByLength({ inputs }: Row): boolean {
  const [byTerm, byLength] = [Number(inputs?.['byTerm']), Number(inputs?.['byLength'])];
  return byTerm === 0 || byTerm * byLength > 0;
}

const shortLogs: readonly Log[] = [logOf(1, 2), logOf(1, 2, 2), logOf(1), []];
const lengthRule = "In this example the lengths decide: the candidate's log must be at least as long as the voter's.";

function lengthRow(candidate: Log, voter: Log, currentTerm: Term, term: Term): Row {
  return {
    ...row({
      name: `a candidate whose log has length ${candidate.length} requests a vote in term ${term}; the voter's log has length ${voter.length}`,
      initialState: { currentTerm, log: [...voter] },
      message: voteRequest('S1', term, candidate),
      voteGranted: candidate.length >= voter.length,
      because: `This server has not voted in term ${term}, so the logs decide. The candidate ${candidate.length >= voter.length ? 'has every entry' : 'lacks an entry'} that the voter has. The voter's log ends at ${formatLogEnd(logEndOf(voter))}.`,
    }),
    inputs: logDifference(logEndOf(candidate), logEndOf(voter)),
  };
}

const lengthRows: readonly Row[] = [
  ...comparisonRows.filter(isDecidedByLength).map((one) => ({ ...one, because: lengthRule })),
  ...shortLogs.flatMap((candidate) => shortLogs.map((voter) => lengthRow(candidate, voter, 3, 4))),
  tagged('term-already-led', lengthRow(logOf(1), commonLog, 2, 2)),
];

/** Builds a row in which S3's request arrives while the write for S1's request of term 5 is pending. */
const requestDuringWriteRow = (term: Term): Row => ({
  name: `S1 requests a vote in term 5; during the write, S3 requests one in term ${term}`,
  tags: ['during-write'],
  self: 'S2',
  state: { currentTerm: 4, log: commonLog },
  calls: [
    { ...deliverRequest(voteRequest('S1', 5, commonLog)), mayWait: true, defersWrites: true },
    deliverRequest(voteRequest('S3', term, commonLog)),
  ],
  ...(term > 5 && { leaves: { currentTerm: term, votedFor: 'S3' } }),
  check: (outcomes) => {
    const replies = outcomes.flatMap(({ effects }) => effects.filter((effect) => effect.kind === 'answer'));
    const votes = replies.filter(({ reply }) => (reply as RequestVoteReply | undefined)?.voteGranted);
    return term === 5 && new Set(votes.map(({ id }) => id)).size > 1
      ? {
          kind: 'vote-during-write',
          message: 'it granted both requests',
          wrong: wrong.action('reply', { voteGranted: true }, 'voteGranted'),
        }
      : undefined;
  },
  because: "Each term's vote goes to one candidate of that term. Other requests are handled during an await.",
});

const rejectedInHigherTermRow = row({
  name: 'a follower that voted in term 3 gets a RequestVote for term 4 with a shorter log',
  initialState: { currentTerm: 3, votedFor: 'S3', log: commonLog },
  message: voteRequest('S1', 4, logOf(1)),
  voteGranted: false,
  leaves: { currentTerm: 4, votedFor: null },
  because: 'The server must adopt term 4 and clear its vote, even though it rejects the candidate for its shorter log.',
});

test('votes only for the first acceptable candidate of each term', async () => {
  await table({ rule: raftRules.upToDate, rows: lengthRows });
  await tableWithPresetRoles({ rule: raftRules.oneVote, rows: oneVoteRows });
  await table({ rule: raftRules.terms, rows: [tagged('rejected-in-higher-term', rejectedInHigherTermRow)] });
});

// Higher terms.

/**
 * Builds a row in which the voter must adopt the candidate's higher term, but reject the candidate because its log is
 * outdated.
 */
function adoptsTermRow(name: string, initialState: Partial<RaftState>, term: Term, log: Log, because: string): Row {
  return row({
    name,
    initialState,
    message: voteRequest('S1', term, log),
    voteGranted: false,
    leaves: { currentTerm: term, role: 'follower', votedFor: null },
    check: repliesWithTerm(term),
    because,
  });
}

/** The state of a follower of S3 in term 3. Rows make their calls after leader stickiness has expired. */
const followerOfS3: Partial<RaftState> = { currentTerm: 3, votedFor: 'S3', leaderId: 'S3', log: commonLog };

function clearsOldLeader(outcomes: readonly CallOutcome[]): CheckResult {
  const state = outcomes.at(-1)?.state;
  return state?.currentTerm !== 3 && state?.leaderId === 'S3'
    ? {
        kind: 'stale-leader',
        message: `leaderId is still S3 in term ${state.currentTerm}, but S3 was the leader of term 3`,
        wrong: wrong.state('leaderId'),
      }
    : undefined;
}

function termNeverDecreases(outcomes: readonly CallOutcome[]): CheckResult {
  const terms = outcomes.map(({ state }) => state.currentTerm);
  const [highest, last = 0] = [Math.max(...terms), terms.at(-1)];
  return last < highest
    ? plainProblem(`currentTerm went back from ${highest} to ${last}`, wrong.state('currentTerm'))
    : undefined;
}

/** Requires the last call's reply to carry `term`. */
function repliesWithTerm(term: Term): NonNullable<Row['check']> {
  return (outcomes) => {
    const reply = outcomes.at(-1)?.result as RequestVoteReply | undefined;
    return reply?.term === term
      ? undefined
      : plainProblem(`the reply has term ${String(reply?.term)}; expected ${term}`, wrong.result('term'));
  };
}

/**
 * Returns whether the solution has leader stickiness: a follower that recently heard from its leader ignores a vote
 * request with a higher term (thesis §4.2.3).
 */
async function isSticky(): Promise<boolean> {
  const [outcome] = await results({
    rule: raftRules.terms,
    self: 'S2',
    state: { ...followerOfS3, heardAtMs: AFTER_STICKINESS_MS - 1 },
    calls: [{ ...deliverRequest(voteRequest('S1', 5, commonLog)), atMs: AFTER_STICKINESS_MS }],
  });
  return outcome?.state.currentTerm === 3;
}

/**
 * Builds a row in which a leader gets a vote request with a higher term. With leader stickiness, the leader may ignore
 * that term instead of stepping down.
 */
function requestToLeaderRow(hasStickiness: boolean): Row {
  const initialState: Partial<RaftState> = {
    currentTerm: 3,
    role: 'leader',
    votedFor: 'S2',
    votesGranted: ['S2', 'S3', 'S4'],
    log: commonLog,
  };
  const name = 'the leader of term 3 gets a RequestVote for term 5 with an outdated log';
  if (!hasStickiness)
    return adoptsTermRow(
      name,
      initialState,
      5,
      logOf(1),
      'A request with a higher term makes the leader step down, even if it does not grant the vote.',
    );
  return row({
    name,
    initialState,
    message: voteRequest('S1', 5, logOf(1)),
    voteGranted: false,
    check: (outcomes) => {
      const { role, currentTerm, votedFor } = (outcomes.at(-1) as CallOutcome).state;
      const staysLeader = role === 'leader' && currentTerm === 3 && votedFor === 'S2';
      const stepsDown = role === 'follower' && currentTerm === 5 && votedFor === null;
      const roleOrVote = role === (currentTerm === 3 ? 'leader' : 'follower') ? 'votedFor' : 'role';
      return staysLeader || stepsDown
        ? repliesWithTerm(currentTerm)(outcomes)
        : plainProblem(
            `the server is a ${role} in term ${currentTerm} with votedFor ${votedFor}; expected either no change, or a follower in term 5 with votedFor null`,
            wrong.state(currentTerm === 3 || currentTerm === 5 ? roleOrVote : 'currentTerm'),
          );
    },
    because:
      'With leader stickiness, a leader may reject the request and change nothing. If it adopts term 5, it must become a follower and clear votedFor.',
  });
}

const requestTermRows = (hasStickiness: boolean): readonly Row[] => [
  adoptsTermRow(
    'a follower in term 9 gets a RequestVote for term 10 with an outdated log',
    { currentTerm: 9, log: commonLog },
    10,
    logOf(1),
    'The server must adopt term 10 and reply with it, even though it rejects the candidate for its outdated log.',
  ),
  adoptsTermRow(
    'a follower that voted in term 3 gets a RequestVote for term 5 with an outdated log',
    { currentTerm: 3, votedFor: 'S3', log: commonLog },
    5,
    logOf(1),
    'The server must adopt term 5, clear its vote from term 3, and reject the candidate for its outdated log.',
  ),
  adoptsTermRow(
    'a candidate in term 3 gets a RequestVote for term 4 with an outdated log',
    { currentTerm: 3, role: 'candidate', votedFor: 'S2', votesGranted: ['S2'], log: commonLog },
    4,
    logOf(1),
    'A request from term 4 makes the candidate in term 3 step down and clear votedFor.',
  ),
  requestToLeaderRow(hasStickiness),
  row({
    name: 'a follower in term 3 gets a RequestVote for term 5 with an equal log',
    initialState: { currentTerm: 3, votedFor: 'S3', log: commonLog },
    message: voteRequest('S1', 5, commonLog),
    voteGranted: true,
    leaves: { currentTerm: 5, role: 'follower', votedFor: 'S1' },
    check: repliesWithTerm(5),
    because: 'The server must adopt term 5, vote for S1, and reply with term 5.',
  }),
  row({
    name: 'a candidate in term 3 gets a RequestVote for term 4 with an equal log',
    initialState: { currentTerm: 3, role: 'candidate', votedFor: 'S2', votesGranted: ['S2'], log: commonLog },
    message: voteRequest('S1', 4, commonLog),
    voteGranted: true,
    leaves: { currentTerm: 4, role: 'follower', votedFor: 'S1' },
    check: repliesWithTerm(4),
    because: 'The candidate voted for itself in term 3. In a higher term, the same server may vote again.',
    explains: ['voteGranted', 'votedFor'],
  }),
  row({
    name: 'a follower in term 10 gets a RequestVote for term 9',
    initialState: { currentTerm: 10, log: commonLog },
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

const replyTermRows: readonly Row[] = [
  {
    name: 'a candidate in term 5 gets a rejection with term 7',
    state: { currentTerm: 5, votedFor: 'S1', log: commonLog, ...candidateInTerm5 },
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

const higherTermDuringPreVote: Row = {
  name: 'S1 requests pre-votes for term 5; S4 rejects with term 7, and then two other servers grant them',
  state: { currentTerm: 4, log: commonLog },
  calls: [
    campaign,
    deliverPreVoteReply('S4', voteRequest('S1', 5, commonLog), { term: 7, voteGranted: false }),
    ...preVotesForTerm5('S2', 'S3'),
  ],
  check: termNeverDecreases,
  because: 'currentTerm never decreases. After adopting term 7, ignore pre-votes for term 5.',
};

// Persistence.

const persistenceRows: readonly Row[] = [
  tagged(
    'vote-in-later-term',
    row({
      name: 'a vote in a higher term',
      initialState: { currentTerm: 3, votedFor: 'S3', log: commonLog },
      message: voteRequest('S1', 4, commonLog),
      voteGranted: true,
      check: persistsBeforeReply,
      because: 'After a crash this server must still know that it has voted in term 4, and for whom.',
      explains: ['reply-before-write'],
    }),
  ),
  tagged(
    'vote-in-current-term',
    row({
      name: 'a vote in the current term',
      initialState: { currentTerm: 4, log: commonLog },
      message: voteRequest('S1', 4, commonLog),
      voteGranted: true,
      check: persistsBeforeReply,
      because:
        'The server must grant its vote and persist votedFor before replying, even though currentTerm stays the same.',
    }),
  ),
  tagged(
    'refusal-in-later-term',
    row({
      name: 'a rejection in a higher term',
      initialState: { currentTerm: 3, log: commonLog },
      message: voteRequest('S1', 4, logOf(1)),
      voteGranted: false,
      check: persistsBeforeReply,
      because: 'The server must reject the candidate, but adopt term 4 and persist it before replying.',
    }),
  ),
];

const replyPersistenceRow: Row = {
  name: 'a candidate in term 5 learns of term 7 from a reply',
  state: { currentTerm: 5, votedFor: 'S1', log: commonLog, ...candidateInTerm5 },
  calls: [deliverReply('S2', 5, { term: 7, voteGranted: false }, commonLog)],
  check: (outcomes) =>
    outcomes.at(-1)?.effects.some(({ kind }) => kind === 'persist')
      ? undefined
      : plainProblem('it did not write term 7 to disk', wrong.disk('currentTerm')),
  because: 'A crash must not undo a new term, whichever message brought it.',
};

test('adopts a higher term, and persists its term and vote before it replies', async () => {
  await tableWithPresetRoles({ rule: raftRules.terms, rows: requestTermRows(await isSticky()) });
  await table({ rule: raftRules.beforeResponding, rows: persistenceRows });
  await simulateAll({ scenarios: voterCrashes, checkers: ['DUR'], seeds: 1 });
  await table({ rule: raftRules.oneVote, rows: [5, 6].map(requestDuringWriteRow) });
  await crashVoterAfterEachWrite();
});

// Starting an election.

const lateCampaign: Call = { ...campaign, atMs: AFTER_STICKINESS_MS };

function persistsOwnVote([outcome]: readonly CallOutcome[]): CheckResult {
  const first = outcome?.effects.find(({ kind }) => kind === 'persist' || kind === 'send');
  if (first?.kind === 'persist') return undefined;
  return {
    kind: 'own-vote-unwritten',
    message: first
      ? 'it asked for votes before it wrote its own vote to disk'
      : 'it did not write its own vote to disk',
    wrong: { ...wrong.disk('votedFor'), call: 1 },
  };
}

function candidacyRow(name: string, state: Partial<RaftState>, peers: readonly NodeId[], elections = 1): Row {
  const term = (state.currentTerm ?? 0) + elections;
  return {
    name,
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
  };
}

const requestDuringCandidacy: Row = {
  name: 'S1 starts an election in term 5; during its write, S3 requests a vote in term 6',
  state: { currentTerm: 4, log: commonLog },
  calls: [
    { ...lateCampaign, defersWrites: true },
    { ...deliverRequest(voteRequest('S3', 6, commonLog)), atMs: AFTER_STICKINESS_MS },
  ],
  check: (outcomes) => {
    const { state, effects } = outcomes.at(-1) as CallOutcome;
    const asks = effects.some(
      (effect) => effect.kind === 'send' && (effect.message as RequestVote).term === state.currentTerm,
    );
    return asks && state.role === 'follower'
      ? {
          kind: 'request-as-follower',
          message: `it requested votes for term ${state.currentTerm}, in which it is a follower`,
          details: { votedFor: state.votedFor },
          wrong: wrong.action('send', { type: 'RequestVote', term: state.currentTerm }),
        }
      : undefined;
  },
  because: 'Only a candidate requests votes. The term and the role may change during an await.',
};

/** With PreVote, a candidacy begins only when replies arrive, so these rows don't apply. */
const candidacyRows: readonly Row[] = [
  candidacyRow('a follower in term 4 times out', { currentTerm: 4, votedFor: 'S3', log: logOf(1, 1, 2) }, [
    'S2',
    'S3',
    'S4',
    'S5',
  ]),
  tagged('first-election', candidacyRow('a new server with an empty log times out', {}, ['S2', 'S3'])),
  {
    ...candidacyRow(
      'an election gets no replies, and the timer fires again',
      { currentTerm: 8, log: commonLog },
      ['S2', 'S3'],
      2,
    ),
    tags: ['second-election'],
    because:
      "Each timeout starts an election in the next term. Votes from an earlier term don't count in it, not even the candidate's own.",
    explains: ['state'],
  },
  tagged('two-servers', candidacyRow('one of two servers times out', { currentTerm: 4, log: commonLog }, ['S2'])),
  requestDuringCandidacy,
];

test('becomes a candidate, persists its own vote, and asks every peer', async () => {
  const hasPreVote = await usesPreVote();
  await table({
    rule: raftRules.elections,
    rows: [
      ...(hasPreVote ? [] : candidacyRows),
      {
        name: 'S3 led term 3; this server starts an election',
        state: followerOfS3,
        calls: [{ call: 'startElection', atMs: AFTER_STICKINESS_MS, mayWait: true }],
        check: clearsOldLeader,
        because: 'An election starts a new term that has no leader yet, so leaderId must be cleared.',
      },
      {
        name: 'the only server in a cluster starts an election',
        tags: ['single-server'],
        servers: ['S1'],
        state: { currentTerm: 4, log: commonLog },
        calls: [{ call: 'startElection' }],
        leaves: { currentTerm: 5, role: 'leader' },
        check: persistsOwnVote,
        explains: ['role'],
        because:
          "In a cluster of one, the candidate's own vote is a majority. It must become leader without waiting for a reply.",
      },
      ...(hasPreVote ? [] : [candidacyRow('a follower of S3 times out', followerOfS3, ['S2', 'S3'])]),
    ],
  });
  if (!hasPreVote) await simulate({ scenario: candidateCrashes, checkers: ['DUR'], seeds: 1 });
  await table<RaftState>({
    rule: raftRules.oneVote,
    rows: [
      {
        name: 'one timeout both starts and wins the election of a single server',
        servers: ['S1'],
        state: { currentTerm: 4, log: commonLog },
        calls: [{ call: 'startElection' }],
        leaves: { votedFor: 'S1' },
        because: 'A single server wins with its own vote, and records that vote like any other candidate.',
      },
    ],
  });
});

// Vote counting.

function doesNotLead(outcomes: readonly CallOutcome[]): CheckResult {
  const state = outcomes.at(-1)?.state;
  return state?.role === 'leader'
    ? {
        kind: 'leads-without-majority',
        message: `it leads term ${state.currentTerm} without votes from a majority`,
        wrong: wrong.state('role'),
      }
    : undefined;
}

/**
 * Builds a row in which a candidate in term 5 receives too few votes for a majority, so it must not become the leader.
 */
function noMajorityRow(name: string, replies: readonly Call[], because: string, servers?: readonly NodeId[]): Row {
  return {
    name,
    ...(servers && { servers }),
    state: { currentTerm: 5, votedFor: 'S1', log: commonLog, ...candidateInTerm5 },
    calls: replies,
    check: doesNotLead,
    because,
  };
}

/** Builds a row in which the smallest majority votes for the candidate. */
function majorityRow(size: number): Row {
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

const countingRows: readonly Row[] = [
  tagged(
    ['five-servers', 'one-vote-short'],
    noMajorityRow(
      'five servers; only S2 grants its vote',
      [deliverReply('S2', 5, voteInTerm5, commonLog)],
      'The candidate has two of five votes, including its own vote. A majority is three.',
    ),
  ),
  tagged(
    'five-servers',
    noMajorityRow(
      'five servers; S2 grants its vote, and its reply arrives three times',
      [1, 2, 3].map(() => deliverReply('S2', 5, voteInTerm5, commonLog)),
      'Duplicate replies count as one vote. The candidate has only two of five votes, including its own vote.',
    ),
  ),
  tagged(
    'five-servers',
    noMajorityRow(
      'five servers; S2 grants its vote, and three others reject the request',
      [
        deliverReply('S2', 5, voteInTerm5, commonLog),
        ...['S3', 'S4', 'S5'].map((from) => deliverReply(from, 5, rejectionInTerm5, commonLog)),
      ],
      'A reply is a vote only if voteGranted is true.',
    ),
  ),
  tagged(
    'five-servers',
    noMajorityRow(
      'five servers; two stale votes from term 4 arrive in term 5',
      ['S2', 'S3'].map((from) => deliverReply(from, 4, { term: 4, voteGranted: true }, commonLog)),
      "Votes from term 4 don't count in term 5, where the same servers may vote for another candidate.",
    ),
  ),
  tagged(
    'five-servers',
    noMajorityRow(
      "five servers; S2's vote is from term 5, and S3's vote is from term 4",
      [deliverReply('S2', 5, voteInTerm5, commonLog), deliverReply('S3', 4, { term: 4, voteGranted: true }, commonLog)],
      "The vote from term 4 doesn't count. In term 5, the candidate has only two of five votes, including its own vote.",
    ),
  ),
  tagged(
    'five-servers',
    noMajorityRow(
      'five servers; S2 votes in term 5, the election times out, and S3 votes in term 6',
      [
        deliverReply('S2', 5, voteInTerm5, commonLog),
        campaign,
        deliverReply('S3', 6, { term: 6, voteGranted: true }, commonLog),
      ],
      "Each election starts a new count. S2's vote was for term 5, so the candidate has only two votes in term 6.",
    ),
  ),
  tagged(
    ['one-vote-short', 'even-cluster'],
    noMajorityRow(
      'four servers; only S2 grants its vote',
      [deliverReply('S2', 5, voteInTerm5, commonLog)],
      'Two of four is only half, not a majority. The other two servers could elect a second leader.',
      ['S1', 'S2', 'S3', 'S4'],
    ),
  ),
  tagged(
    ['one-vote-short', 'even-cluster'],
    noMajorityRow(
      'six servers; only S2 and S3 grant their votes',
      ['S2', 'S3'].map((from) => deliverReply(from, 5, voteInTerm5, commonLog)),
      'Three of six is only half, not a majority.',
      ['S1', 'S2', 'S3', 'S4', 'S5', 'S6'],
    ),
  ),
  {
    name: 'S2 rejects the request, and three others have not replied yet',
    tags: ['one-refusal'],
    state: { currentTerm: 5, votedFor: 'S1', log: commonLog, ...candidateInTerm5 },
    calls: [deliverReply('S2', 5, rejectionInTerm5, commonLog)],
    leaves: { currentTerm: 5, role: 'candidate' },
    because:
      "The candidate needs two more votes, and three servers can still grant them. A rejection in the same term doesn't end the election.",
  },
  {
    name: 'S2 rejects the request, and its reply arrives three times',
    state: { currentTerm: 5, votedFor: 'S1', log: commonLog, ...candidateInTerm5 },
    calls: [1, 2, 3].map(() => deliverReply('S2', 5, rejectionInTerm5, commonLog)),
    leaves: { currentTerm: 5, role: 'candidate' },
    because: 'Duplicate rejections count as one. Three other servers may still grant their votes.',
  },
];

const onlyPreVotes: Row = {
  name: 'five servers; all peers grant pre-votes, but none has granted a real vote',
  tags: ['five-servers'],
  state: { currentTerm: 4, log: commonLog },
  calls: [campaign, ...preVotesForTerm5('S2', 'S3', 'S4', 'S5')],
  check: doesNotLead,
  because:
    'A pre-vote is not a vote, even if it arrives after the election has started. The server that granted the pre-vote may still vote for another candidate.',
};

test("counts each server's vote once per term, and adopts a reply's higher term", async () => {
  const majorityRows = (await winsInUnitTest(await usesPreVote())) ? [5, 4, 2].map(majorityRow) : [];
  await tableWithCandidacies({
    rule: raftRules.terms,
    rows: [...replyTermRows, ...requestTermRows(await isSticky()).filter(hasCandidacy), replyPersistenceRow],
    preVoteRows: [higherTermDuringPreVote],
  });
  await tableWithCandidacies({
    rule: raftRules.oneVote,
    rows: [...oneVoteRows.filter(hasCandidacy), ...alreadyVotedRows],
    preVoteRows: [votedDuringPreVote],
  });
  await tableWithCandidacies({
    rule: raftRules.votesCounted,
    rows: [...countingRows, ...majorityRows],
    preVoteRows: [onlyPreVotes],
  });
});
