// Calls quorumMatch and nextCommitIndex directly. The first must find the highest index on a majority of the disks.
// The second may commit that index only if its entry is from the leader's term (Raft §5.3, §5.4.2).

import { raftRules, sample, table, test } from '#harness/suite';
import type { QuorumView, Term } from '#tasks/task-03-commitment';
import { quorums } from './fuzz.ts';
import { commitRow, majorityRow, quorumView, smallLeaders, smallRow } from './rows.ts';

test('finds the highest index stored on a majority', () =>
  table({
    rule: raftRules.commitment,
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
  // In a cluster of even size, "more than half" differs from "at least half".
  await table({
    rule: raftRules.commitment,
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
  // Random clusters of up to 35 servers, with the voters in any order.
  await sample(quorums, 100);
});

test('compares indices as numbers, not as strings', () =>
  table({
    rule: raftRules.commitment,
    rows: [
      majorityRow([10, 9, 2], 9, 'Two of the three servers hold entry 9, but only one holds entry 10.'),
      majorityRow([100, 20, 3], 20, 'Two of the three servers hold entry 20, but only one holds entry 21.'),
      majorityRow([9, 10, 11, 100, 8], 10, 'Three of the five servers hold entry 10, but only two hold entry 11.'),
    ],
  }));

test('counts the leader once, and only the entries on its disk', () =>
  table({
    rule: raftRules.commitment,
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
        'The leader counts only what is on its disk, up to entry 2. Entries in memory would not survive a crash.',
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
      commitRow({
        name: 'the leader is in term 4, and entry 2 of term 2 is on three of five servers (Raft Fig. 8c)',
        tags: ['figure-8c'],
        leader: { log: [1, 2, 4], currentTerm: 4, commitIndex: 1, quorum: quorumView(3, 2, 2, 0, 0) },
        returns: 1,
        because:
          'Entry 2 must not be committed: a leader whose last entry has term 3 could still overwrite it (Raft Fig. 8d).',
      }),
      commitRow({
        name: 'all five servers hold an entry of an earlier term',
        leader: { log: [1, 2], currentTerm: 4, commitIndex: 1, quorum: quorumView(2, 2, 2, 2, 2) },
        returns: 1,
        because:
          'An entry from an earlier term is never committed by counting replicas, even if every server holds it.',
      }),
      commitRow({
        name: 'a new leader has no entry from its own term yet',
        leader: { log: [1, 1, 1], currentTerm: 2, commitIndex: 0, quorum: quorumView(3, 3, 3) },
        returns: 0,
        because: 'The log has no entry from the current term 2, so nothing new can be committed.',
      }),
      // Every log of three entries in which the majority's last entry is from an earlier term.
      ...smallLeaders.filter(({ term }) => term !== 4).map(smallRow),
      commitRow({
        name: 'a single server has only entries from an earlier term',
        leader: { log: [1, 1], currentTerm: 2, commitIndex: 0, quorum: quorumView(2) },
        returns: 0,
        because:
          'Only an entry from the current term is committed by counting replicas, whatever the size of the cluster.',
      }),
      commitRow({
        name: 'the only uncommitted entry is from the current term',
        leader: { log: [1, 2, 4], currentTerm: 4, commitIndex: 2, quorum: quorumView(3, 3, 3, 0, 0) },
        returns: 3,
        because: 'Entry 3 is from the current term, so a majority is enough to commit it.',
      }),
    ],
  }));

test('commits earlier entries together with an entry from the current term', () =>
  table({
    rule: raftRules.commitmentInOwnTerm,
    rows: [
      commitRow({
        name: 'entry 3 of the current term 4 is on three of five servers (Raft Fig. 8e)',
        tags: ['figure-8e'],
        leader: { log: [1, 2, 4], currentTerm: 4, commitIndex: 1, quorum: quorumView(3, 3, 3, 0, 0) },
        returns: 3,
        because: 'Entry 3 is from the current term and on a majority. Committing it also commits entry 2.',
      }),
      commitRow({
        name: 'entries 1 to 4 are from earlier terms, and entry 5 from the current term is on a majority',
        tags: ['two-earlier-terms'],
        leader: { log: [1, 2, 2, 3, 5, 5], currentTerm: 5, commitIndex: 0, quorum: quorumView(6, 6, 5, 0, 0) },
        returns: 5,
        because:
          'Entry 5 is the highest entry on a majority, and it is from the current term. Committing it also commits entries 1 to 4.',
      }),
      commitRow({
        name: 'all servers have restarted; the log has 300 entries from an earlier term and one from the current term',
        leader: {
          log: [...Array<Term>(300).fill(2), 3],
          currentTerm: 3,
          commitIndex: 0,
          quorum: quorumView(301, 301, 301),
        },
        returns: 301,
        because:
          'Committing an entry from the current term commits all earlier entries at once, even if there are hundreds of them.',
      }),
      // Every log of three entries in which the majority's last entry is from the current term.
      ...smallLeaders.filter(({ term }) => term === 4).map(smallRow),
      commitRow({
        name: "the first entry of this term is on two followers, and not yet on the leader's disk",
        tags: ['ahead-of-leader'],
        leader: { log: [1, 2, 4], currentTerm: 4, commitIndex: 1, quorum: quorumView(2, 3, 3) },
        returns: 3,
        because:
          "Entry 3 is from the current term and on a majority, so it is committed even though it isn't on the leader's disk yet.",
      }),
    ],
  }));

// Terms matter only from step 3 on, so every uncommitted entry in these rows is from the current term.
test('advances commitIndex, and never lowers it', () =>
  table({
    rule: raftRules.commitIndexRises,
    rows: [
      commitRow({
        name: 'a new leader has commitIndex 2, but every matchIndex is still 0',
        leader: { log: [1, 1, 2], currentTerm: 2, commitIndex: 2, quorum: quorumView(3, 0, 0, 0, 0) },
        returns: 2,
        because: "commitIndex never decreases, even if the followers' matchIndex values are below commitIndex.",
      }),
      commitRow({
        name: 'commitIndex is 9, and entry 10 is on a majority',
        leader: { log: Array<Term>(10).fill(2), currentTerm: 2, commitIndex: 9, quorum: quorumView(10, 10, 9) },
        returns: 10,
        because: 'Two of the three servers hold entry 10, so it is committed.',
      }),
      commitRow({
        name: 'the highest index known to be on a majority is below commitIndex',
        tags: ['majority-below-commit'],
        leader: { log: [2, 2, 2], currentTerm: 2, commitIndex: 3, quorum: quorumView(3, 1, 1, 0, 0) },
        returns: 3,
        because: 'Only entry 1 is known to be on a majority, but commitIndex is already 3 and never decreases.',
      }),
      commitRow({
        name: 'several uncommitted entries are on a majority',
        tags: ['highest-replicated', 'current-term-only'],
        leader: { log: [3, 3, 3, 3], currentTerm: 3, commitIndex: 1, quorum: quorumView(4, 4, 4, 2, 2) },
        returns: 4,
        because: 'Entry 4 is on three of five servers, so commitIndex jumps straight to 4.',
      }),
      commitRow({
        name: 'all ten servers hold entry 2',
        leader: { log: [1, 2], currentTerm: 2, commitIndex: 1, quorum: quorumView(2, 2, 2, 2, 2, 2, 2, 2, 2, 2) },
        returns: 2,
        because: 'All ten servers hold the entry, so it is on a majority.',
      }),
      commitRow({
        name: 'ten entries of term 1; the servers hold entries up to 10, 10, 9, 2 and 1',
        tags: ['current-term-only'],
        leader: { log: Array<Term>(10).fill(1), currentTerm: 1, commitIndex: 1, quorum: quorumView(10, 10, 9, 2, 1) },
        returns: 9,
        because:
          'Three of the five servers hold entry 9, but only two hold entry 10. So entry 9 is the highest entry on a majority.',
      }),
      commitRow({
        name: "entry 3 is in the leader's log, but not yet on its disk",
        tags: ['leader-disk-lags'],
        leader: { log: [1, 2, 2], currentTerm: 2, commitIndex: 2, quorum: quorumView(2, 3, 0) },
        returns: 2,
        because:
          "Only one of three servers, S2, has entry 3 on disk. The leader's own copy counts only after its disk write has finished.",
      }),
      commitRow({
        name: 'the followers form a majority without the leader',
        tags: ['current-term-only'],
        leader: { log: [1, 2, 2], currentTerm: 2, commitIndex: 2, quorum: quorumView(2, 3, 3) },
        returns: 3,
        because: 'S2 and S3 hold entry 3. A leader may commit an entry before its own write is done (thesis §10.2.1).',
      }),
      commitRow({
        name: 'a single-server cluster',
        tags: ['current-term-only'],
        leader: { log: [1, 1], currentTerm: 1, commitIndex: 0, quorum: quorumView(2) },
        returns: 2,
        because: 'A single server is its own majority, so it commits both entries on its disk.',
      }),
      commitRow({
        name: '300 new entries are on a majority',
        leader: { log: Array<Term>(300).fill(1), currentTerm: 1, commitIndex: 0, quorum: quorumView(300, 300, 0) },
        returns: 300,
        because: 'Two of three servers hold entry 300, so commitIndex jumps straight to 300.',
      }),
    ],
  }));
