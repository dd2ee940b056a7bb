import { lookup, raftRules, sample, table, tagged, test, type Row } from '#harness/suite';
import type { CommitView, Index, QuorumView, Term } from '#tasks/task-03-commitment';
import { quorums } from './fuzz.ts';

const rule = raftRules.commitment;

/** Builds a view from the leader's last durable index, followed by each peer's matchIndex. */
function quorumView(leaderIndex: Index, ...peers: readonly Index[]): QuorumView {
  const names = peers.map((_, i) => `S${i + 2}`);
  return {
    self: 'S1',
    voters: ['S1', ...names],
    matchIndex: Object.fromEntries(names.map((name, i) => [name, peers[i] ?? 0])),
    lastDurableSelf: leaderIndex,
  };
}

function majorityRow(indices: readonly [Index, ...Index[]], returns: Index, because: string): Row {
  return {
    name: `last stored index on each server, leader first: ${indices.join(', ')}`,
    tags: ['quorum-match'],
    inputs: { held: indices },
    calls: [{ call: 'quorumMatch', with: quorumView(...indices), ...(returns > 1000 && { hasLargeInput: true }) }],
    returns,
    because,
  };
}

interface Situation {
  /** Terms of the leader's entries, entry 1 first. */
  readonly log: readonly Term[];
  readonly currentTerm: Term;
  readonly commitIndex: Index;
  readonly quorum: QuorumView;
}

function commitRow(name: string, situation: Situation, returns: Index, because: string): Row {
  const { log, currentTerm, commitIndex } = situation;
  const view: CommitView = { ...situation.quorum, currentTerm, commitIndex, termAt: lookup([0, ...log]) };
  return { name, calls: [{ call: 'nextCommitIndex', with: view }], returns, because };
}

/** Every three-entry log that a leader of term 4 can have, up to renumbering of the earlier terms. */
const smallLogs = [
  [2, 2, 2],
  [1, 2, 2],
  [1, 1, 2],
  [1, 2, 3],
  [2, 2, 4],
  [1, 2, 4],
  [2, 4, 4],
  [4, 4, 4],
] as const;
/** Each small log with every combination of a majority index and a lower commitIndex. */
const smallSituations = smallLogs.flatMap((log) =>
  [1, 2, 3].flatMap((index) =>
    [0, 1, 2].slice(0, index).map((commitIndex) => ({ log, index, commitIndex, term: log[index - 1] })),
  ),
);

function smallRow({ log, index, commitIndex, term }: (typeof smallSituations)[number]): Row {
  const name = `log terms ${log.join(', ')}; commitIndex ${commitIndex}; three of five servers hold entry ${index}`;
  const situation = { log, currentTerm: 4, commitIndex, quorum: quorumView(3, index, index, 0, 0) };
  if (term === 4)
    return commitRow(
      name,
      situation,
      index,
      `Entry ${index} is from the current term and on a majority. Committing it also commits all earlier entries.`,
    );
  return commitRow(
    name,
    situation,
    commitIndex,
    `Entry ${index} is from an earlier term, so it can't be committed by counting replicas.`,
  );
}

test('finds the highest index stored on a majority', () =>
  table({
    rule,
    rows: [
      majorityRow(
        [8, 5, 8, 2, 7],
        7,
        'Three of the five servers hold entries up to 7, but only two hold entry 8 (Raft Fig. 6).',
      ),
      majorityRow([7, 5, 5, 3, 2], 5, 'Three servers hold entry 5; only one holds entries 6 and 7.'),
      majorityRow([5, 5, 3, 2, 1], 3, 'Three servers hold entry 3; only two hold entry 4.'),
      majorityRow([2, 5, 5, 5, 5], 5, 'The four followers are a majority even without the leader.'),
      majorityRow([4, 4, 4], 4, 'All three hold entry 4.'),
      majorityRow([6, 0, 0, 0, 0], 0, 'Only the leader has any entries.'),
      majorityRow(
        [1_000_002, 1_000_002, 1_000_001, 1_000_000, 1_000_000],
        1_000_001,
        'Three servers hold entry 1,000,001. Real logs can be that long.',
      ),
    ],
  }));

test('requires more than half of the servers in any cluster size', async () => {
  await table({
    rule,
    rows: [
      majorityRow([3], 3, 'A single server is its own majority.'),
      majorityRow([3, 0], 0, 'In a cluster of two, a majority needs both servers.'),
      majorityRow([3, 2], 2, 'In a cluster of two, a majority needs both servers.'),
      majorityRow([4, 4, 0, 0], 0, 'Two of four is only half. A majority of four servers is three.'),
      majorityRow([4, 4, 3, 0], 3, 'Three of four hold entry 3; entry 4 has only two copies.'),
      majorityRow([9, 9, 9, 1, 1, 1], 1, 'Three of six is only half. A majority of six servers is four.'),
      majorityRow([2, 9, 9, 9, 1, 1, 1], 2, 'Four of seven hold entry 2.'),
      majorityRow([1, 9, 9, 9, 9, 1, 1], 9, 'Four of seven hold entry 9.'),
      majorityRow([4, 4, 4, 4, 4, 4, 4, 4, 4, 4], 4, 'All ten hold entry 4.'),
      majorityRow([4, 4, 4, 4, 4, 0, 0, 0, 0, 0], 0, 'Five of ten is only half. A majority of ten servers is six.'),
    ],
  });
  await sample(quorums, 100);
});

test('compares indices as numbers, not as strings', () =>
  table({
    rule,
    rows: [
      majorityRow([10, 9, 2], 9, 'Two of the three servers hold entry 9, but only one holds entry 10.'),
      majorityRow([100, 20, 3], 20, 'Two of the three servers hold entry 20, but only one holds entry 21.'),
      majorityRow([9, 10, 11, 100, 8], 10, 'Three of the five servers hold entry 10, but only two hold entry 11.'),
    ],
  }));

test('counts the leader once, and only the entries on its disk', () =>
  table({
    rule,
    rows: [
      majorityRow(
        [5, 5, 0, 0, 0],
        0,
        'The leader and one follower are only two of five servers, which is not a majority.',
      ),
      majorityRow([5, 5, 5, 0, 0], 5, 'The leader and two followers are three of five servers, which is a majority.'),
      majorityRow(
        [2, 5, 0],
        2,
        'The leader counts only the entries on its disk, up to entry 2. Entries in memory would not survive a crash.',
      ),
      majorityRow([0, 5, 5, 0, 0], 0, "Only two of five servers hold entry 5, and the leader's disk is still empty."),
      {
        name: 'the leader is S2, the second server in voters',
        calls: [
          {
            call: 'quorumMatch',
            with: {
              self: 'S2',
              voters: ['S1', 'S2', 'S3'],
              matchIndex: { S1: 5, S3: 0 },
              lastDurableSelf: 5,
            } satisfies QuorumView,
          },
        ],
        returns: 5,
        because:
          'S1 and the leader S2 hold entry 5, and they are two of three servers. `self` names the leader, which need not be the first voter.',
      },
    ],
  }));

test('does not commit an entry from an earlier term by counting its copies', () =>
  table({
    rule: raftRules.commitmentInOwnTerm,
    rows: [
      tagged(
        'figure-8c',
        commitRow(
          'the leader is in term 4, and entry 2 of term 2 is on three of five servers (Raft Fig. 8c)',
          { log: [1, 2, 4], currentTerm: 4, commitIndex: 1, quorum: quorumView(3, 2, 2, 0, 0) },
          1,
          'Entry 2 must not be committed: a leader whose last entry has term 3 could still overwrite it (Raft Fig. 8d).',
        ),
      ),
      commitRow(
        'all five servers hold an entry of an earlier term',
        { log: [1, 2], currentTerm: 4, commitIndex: 1, quorum: quorumView(2, 2, 2, 2, 2) },
        1,
        'An entry from an earlier term is never committed by counting replicas, even if every server holds it.',
      ),
      commitRow(
        'a new leader has no entry from its own term yet',
        { log: [1, 1, 1], currentTerm: 2, commitIndex: 0, quorum: quorumView(3, 3, 3) },
        0,
        'The log has no entry from the current term 2, so nothing new can be committed.',
      ),
      ...smallSituations.filter(({ term }) => term !== 4).map(smallRow),
      commitRow(
        'a single server has only entries from an earlier term',
        { log: [1, 1], currentTerm: 2, commitIndex: 0, quorum: quorumView(2) },
        0,
        'Only an entry from the current term is committed by counting replicas, whatever the size of the cluster.',
      ),
      commitRow(
        'the only uncommitted entry is from the current term',
        { log: [1, 2, 4], currentTerm: 4, commitIndex: 2, quorum: quorumView(3, 3, 3, 0, 0) },
        3,
        'Entry 3 is from the current term, so a majority is enough to commit it.',
      ),
    ],
  }));

test('commits earlier entries together with an entry from the current term', () =>
  table({
    rule: raftRules.commitmentInOwnTerm,
    rows: [
      tagged(
        'figure-8e',
        commitRow(
          'entry 3 of the current term 4 is on three of five servers (Raft Fig. 8e)',
          { log: [1, 2, 4], currentTerm: 4, commitIndex: 1, quorum: quorumView(3, 3, 3, 0, 0) },
          3,
          'Entry 3 is from the current term and on a majority. Committing it also commits entry 2.',
        ),
      ),
      tagged(
        'two-earlier-terms',
        commitRow(
          'entries 1 to 4 are from earlier terms, and entry 5 from the current term is on a majority',
          { log: [1, 2, 2, 3, 5, 5], currentTerm: 5, commitIndex: 0, quorum: quorumView(6, 6, 5, 0, 0) },
          5,
          'Entry 5 is the highest entry on a majority, and it is from the current term. Committing it also commits entries 1 to 4.',
        ),
      ),
      commitRow(
        'all servers have restarted; the log has 300 entries from an earlier term and one from the current term',
        { log: [...Array<Term>(300).fill(2), 3], currentTerm: 3, commitIndex: 0, quorum: quorumView(301, 301, 301) },
        301,
        'Committing an entry from the current term commits all earlier entries at once, even if there are hundreds of them.',
      ),
      ...smallSituations.filter(({ term }) => term === 4).map(smallRow),
      tagged(
        'ahead-of-leader',
        commitRow(
          "the first entry of this term is on two followers, and not yet on the leader's disk",
          { log: [1, 2, 4], currentTerm: 4, commitIndex: 1, quorum: quorumView(2, 3, 3) },
          3,
          "Entry 3 is from the current term and on a majority, so it is committed even though it isn't on the leader's disk yet.",
        ),
      ),
    ],
  }));

// Terms matter only from step 3 on, so every uncommitted entry in these rows is from the current term.
test('advances commitIndex, and never lowers it', () =>
  table({
    rule,
    rows: [
      commitRow(
        'a new leader has commitIndex 2, but every matchIndex is still 0',
        { log: [1, 1, 2], currentTerm: 2, commitIndex: 2, quorum: quorumView(3, 0, 0, 0, 0) },
        2,
        "commitIndex never decreases, even if the followers' matchIndex values are below commitIndex.",
      ),
      commitRow(
        'commitIndex is 9, and entry 10 is on a majority',
        { log: Array<Term>(10).fill(2), currentTerm: 2, commitIndex: 9, quorum: quorumView(10, 10, 9) },
        10,
        'Two of the three servers hold entry 10, so it is committed.',
      ),
      tagged(
        'majority-below-commit',
        commitRow(
          'the highest index known to be on a majority is below commitIndex',
          { log: [2, 2, 2], currentTerm: 2, commitIndex: 3, quorum: quorumView(3, 1, 1, 0, 0) },
          3,
          'Only entry 1 is known to be on a majority, but commitIndex is already 3 and never decreases.',
        ),
      ),
      tagged(
        ['highest-replicated', 'current-term-only'],
        commitRow(
          'several uncommitted entries are on a majority',
          { log: [3, 3, 3, 3], currentTerm: 3, commitIndex: 1, quorum: quorumView(4, 4, 4, 2, 2) },
          4,
          'Entry 4 is on three of five servers, so commitIndex jumps straight to 4.',
        ),
      ),
      commitRow(
        'all ten servers hold entry 2',
        { log: [1, 2], currentTerm: 2, commitIndex: 1, quorum: quorumView(2, 2, 2, 2, 2, 2, 2, 2, 2, 2) },
        2,
        'All ten servers hold the entry, so it is on a majority.',
      ),
      tagged(
        'current-term-only',
        commitRow(
          'ten entries of term 1; the servers hold entries up to 10, 10, 9, 2 and 1',
          { log: Array<Term>(10).fill(1), currentTerm: 1, commitIndex: 1, quorum: quorumView(10, 10, 9, 2, 1) },
          9,
          'Three of the five servers hold entry 9, but only two hold entry 10. So entry 9 is the highest entry on a majority.',
        ),
      ),
      tagged(
        'leader-disk-lags',
        commitRow(
          "entry 3 is in the leader's log, but not yet on its disk",
          { log: [1, 2, 2], currentTerm: 2, commitIndex: 2, quorum: quorumView(2, 3, 0) },
          2,
          "Only one of three servers, S2, has entry 3 on disk. The leader's own copy counts only after its disk write has finished.",
        ),
      ),
      tagged(
        'current-term-only',
        commitRow(
          'the followers form a majority without the leader',
          { log: [1, 2, 2], currentTerm: 2, commitIndex: 2, quorum: quorumView(2, 3, 3) },
          3,
          'S2 and S3 hold entry 3. A leader may commit an entry before its own write is done (thesis §10.2.1).',
        ),
      ),
      tagged(
        'current-term-only',
        commitRow(
          'a single-server cluster',
          { log: [1, 1], currentTerm: 1, commitIndex: 0, quorum: quorumView(2) },
          2,
          'A single server is its own majority, so it commits both entries on its disk.',
        ),
      ),
      commitRow(
        '300 new entries are on a majority',
        { log: Array<Term>(300).fill(1), currentTerm: 1, commitIndex: 0, quorum: quorumView(300, 300, 0) },
        300,
        'Two of three servers hold entry 300, so commitIndex jumps straight to 300.',
      ),
    ],
  }));
