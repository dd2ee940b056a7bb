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
    name: `held: ${indices.join(', ')}`,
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
  readonly held: QuorumView;
}

function commitRow(name: string, situation: Situation, returns: Index, because: string): Row {
  const { log, currentTerm, commitIndex } = situation;
  const view: CommitView = { ...situation.held, currentTerm, commitIndex, termAt: lookup([0, ...log]) };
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
  const name = `terms ${log.join(', ')} and commitIndex ${commitIndex}; three of five servers hold entry ${index}`;
  const situation = { log, currentTerm: 4, commitIndex, held: quorumView(3, index, index, 0, 0) };
  if (term === 4)
    return commitRow(
      name,
      situation,
      index,
      `Entry ${index} is of the current term and on a majority; all before it commit with it.`,
    );
  return commitRow(
    name,
    situation,
    commitIndex,
    `Entry ${index} is from an earlier term, so it can’t be committed by counting replicas.`,
  );
}

test('finds the highest index that a majority holds', () =>
  table({
    rule,
    rows: [
      majorityRow([8, 5, 8, 2, 7], 7, 'Fig. 6: three of the five servers hold entries up to 7, only two hold entry 8.'),
      majorityRow([7, 5, 5, 3, 2], 5, 'Three servers hold entry 5; only one holds entries 6 and 7.'),
      majorityRow([5, 5, 3, 2, 1], 3, 'Three servers hold entry 3; only two hold entry 4.'),
      majorityRow([2, 5, 5, 5, 5], 5, 'The four followers are a majority even without the leader.'),
      majorityRow([4, 4, 4], 4, 'All three hold entry 4.'),
      majorityRow([6, 0, 0, 0, 0], 0, 'Only the leader has any entries.'),
      majorityRow(
        [1_000_002, 1_000_002, 1_000_001, 1_000_000, 1_000_000],
        1_000_001,
        'Three servers hold entry 1,000,001. Logs get that long.',
      ),
    ],
  }));

test('needs more than half, in clusters of any size', async () => {
  await table({
    rule,
    rows: [
      majorityRow([3], 3, 'A single server is its own majority.'),
      majorityRow([3, 0], 0, 'Of two servers, a majority is both.'),
      majorityRow([3, 2], 2, 'Of two servers, a majority is both.'),
      majorityRow([4, 4, 0, 0], 0, 'Two of four are half, not more than half: a majority of four is three.'),
      majorityRow([4, 4, 3, 0], 3, 'Three of four hold entry 3; entry 4 has only two copies.'),
      majorityRow([9, 9, 9, 1, 1, 1], 1, 'Three of six are half, not more than half.'),
      majorityRow([2, 9, 9, 9, 1, 1, 1], 2, 'Four of seven hold entry 2.'),
      majorityRow([1, 9, 9, 9, 9, 1, 1], 9, 'Four of seven hold entry 9.'),
      majorityRow([4, 4, 4, 4, 4, 4, 4, 4, 4, 4], 4, 'All ten hold entry 4.'),
      commitRow(
        'all ten servers hold an entry of the current term',
        { log: [1, 2], currentTerm: 2, commitIndex: 1, held: quorumView(2, 2, 2, 2, 2, 2, 2, 2, 2, 2) },
        2,
        'Ten of ten are a majority.',
      ),
    ],
  });
  await sample(quorums, 100);
});

test('compares indices as numbers', () =>
  table({
    rule,
    rows: [
      majorityRow([10, 9, 2], 9, 'Sorted as numbers these are 2, 9, 10; sorted as text they would be 10, 2, 9.'),
      majorityRow([100, 20, 3], 20, 'Sorted as numbers these are 3, 20, 100.'),
      majorityRow([9, 10, 11, 100, 8], 10, 'Three servers hold entry 10.'),
      tagged(
        'current-term-only',
        commitRow(
          'terms 1 to 1, ten entries, matched 10, 9',
          { log: Array<Term>(10).fill(1), currentTerm: 1, commitIndex: 1, held: quorumView(10, 10, 9, 2, 1) },
          9,
          'Three servers hold entry 9, and it is of the current term.',
        ),
      ),
    ],
  }));

test('counts the leader once, with what is on its own disk', () =>
  table({
    rule,
    rows: [
      majorityRow([5, 5, 0, 0, 0], 0, 'The leader and one follower are two of five.'),
      majorityRow([5, 5, 5, 0, 0], 5, 'The leader and two followers are three of five.'),
      majorityRow(
        [2, 5, 0],
        2,
        'The leader counts only the entries on its disk, up to entry 2. Entries in memory would not survive a crash.',
      ),
      majorityRow([0, 5, 5, 0, 0], 0, 'Two followers of five; the leader’s disk holds nothing yet.'),
      {
        name: 'S2 leads, and stands second among the voters',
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
        because: 'S1 and the leader hold entry 5. Use `self` to find the leader: it need not be the first voter.',
      },
      tagged(
        'leader-disk-lags',
        commitRow(
          'entry 3 is in the leader’s log, but not yet on its disk',
          { log: [1, 2, 2], currentTerm: 2, commitIndex: 2, held: quorumView(2, 3, 0) },
          2,
          'Of three servers only S2 has entry 3 on disk. The leader’s own copy counts when its write is done.',
        ),
      ),
      tagged(
        'current-term-only',
        commitRow(
          'the followers alone are a majority',
          { log: [1, 2, 2], currentTerm: 2, commitIndex: 2, held: quorumView(2, 3, 3) },
          3,
          'S2 and S3 hold entry 3. A leader may commit an entry before its own write is done (thesis §10.2.1).',
        ),
      ),
      commitRow(
        'the first entry of this term is on two followers, and not yet on the leader’s disk',
        { log: [1, 2, 4], currentTerm: 4, commitIndex: 1, held: quorumView(2, 3, 3) },
        3,
        'Entry 3 is from the current term and on a majority, so it is committed even though it isn’t on the leader’s disk yet.',
      ),
      tagged(
        'current-term-only',
        commitRow(
          'a cluster of one',
          { log: [1, 1], currentTerm: 1, commitIndex: 0, held: quorumView(2) },
          2,
          'A single server commits what is on its disk.',
        ),
      ),
    ],
  }));

test('commits nothing of an earlier term by counting its copies', () =>
  table({
    rule,
    rows: [
      tagged(
        'figure-8c',
        commitRow(
          'Fig. 8(c): entry 2 of term 2 is on three of five servers, the leader is in term 4',
          { log: [1, 2, 4], currentTerm: 4, commitIndex: 1, held: quorumView(3, 2, 2, 0, 0) },
          1,
          'Entry 2 can still be overwritten by a leader whose last entry is of term 3 (Fig. 8(d)).',
        ),
      ),
      commitRow(
        'all five servers hold an entry of an earlier term',
        { log: [1, 2], currentTerm: 4, commitIndex: 1, held: quorumView(2, 2, 2, 2, 2) },
        1,
        'An entry of an earlier term never commits by counting, even if every server holds it.',
      ),
      commitRow(
        'a new leader without entries of its own',
        { log: [1, 1, 1], currentTerm: 2, commitIndex: 0, held: quorumView(3, 3, 3) },
        0,
        'The log has no entry from the current term 2, so nothing new can be committed.',
      ),
      ...smallSituations.filter(({ term }) => term !== 4).map(smallRow),
    ],
  }));

test('commits earlier entries along with one of its own term', () =>
  table({
    rule,
    rows: [
      tagged(
        'figure-8e',
        commitRow(
          'Fig. 8(e): entry 3 of term 4 is on three of five servers',
          { log: [1, 2, 4], currentTerm: 4, commitIndex: 1, held: quorumView(3, 3, 3, 0, 0) },
          3,
          'Entry 3 is of the current term and on a majority; entry 2 commits with it.',
        ),
      ),
      tagged(
        'two-earlier-terms',
        commitRow(
          'two earlier terms below, everything matched',
          { log: [1, 2, 2, 3, 5, 5], currentTerm: 5, commitIndex: 0, held: quorumView(6, 6, 5, 0, 0) },
          5,
          'Entry 5 is the highest on a majority and of the current term; entries 1 to 4 commit with it.',
        ),
      ),
      tagged(
        ['highest-replicated', 'current-term-only'],
        commitRow(
          'the highest replicated entry wins',
          { log: [3, 3, 3, 3], currentTerm: 3, commitIndex: 1, held: quorumView(4, 4, 4, 2, 2) },
          4,
          'Entry 4 is on three servers: commitIndex goes there at once, not one step at a time.',
        ),
      ),
      commitRow(
        'all servers have restarted; three hundred earlier entries, and one of this term',
        { log: [...Array<Term>(300).fill(2), 3], currentTerm: 3, commitIndex: 0, held: quorumView(301, 301, 301) },
        301,
        'An entry from the current term commits all earlier entries at once, however far above commitIndex it is.',
      ),
      ...smallSituations.filter(({ term }) => term === 4).map(smallRow),
    ],
  }));

test('never takes commitIndex back', () =>
  table({
    rule,
    rows: [
      commitRow(
        'a new leader knows of commits that it has not counted yet',
        { log: [1, 1, 2], currentTerm: 2, commitIndex: 2, held: quorumView(3, 0, 0, 0, 0) },
        2,
        'commitIndex never decreases, even if the followers have confirmed less so far.',
      ),
      tagged(
        'majority-below-commit',
        commitRow(
          'a majority holds less than commitIndex',
          { log: [2, 2, 2], currentTerm: 2, commitIndex: 3, held: quorumView(3, 1, 1, 0, 0) },
          3,
          'commitIndex never decreases.',
        ),
      ),
    ],
  }));
