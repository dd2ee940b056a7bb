// Calls the learner's functions directly. Each query must answer from the right configuration in the log. A leader must
// carry out one change at a time, only after a commit in its own term, and add a server only once that has caught up
// (Raft thesis §4.1, §4.2). In `entries`, a list of servers is a configuration, and null is an ordinary command.

import { foundedBy, isEqual, membershipInvariants, membershipRules } from '#harness/suite';
import { removeServer, sample, simulate, table, test, wrong } from '#harness/suite';
import { ask, timeout, wait } from '#harness/suite';
import { emptyConfiguration, ids, initialConfiguration } from './calls.ts';
import { anyCampaign, anyLog, anyQuorum, anySnapshot, anyVote } from './fuzz.ts';
import { LeaderHistory, leaderOf } from './leader-calls.ts';
import { campaignRow, currentRow, historyRow, quorumRow, snapshotRow, voteRow } from './rows.ts';
import { until } from './scenarios.ts';

const [three, four, five] = [ids(1, 2, 3), ids(1, 2, 3, 4), ids(1, 2, 3, 4, 5)];
const base = initialConfiguration(three);
const afterSnapshot = { base: { index: 4, servers: four }, discarded: 6 };
const stepDownReason = 'A deposed leader replies unknown and forgets the change.';

test('uses the latest configuration in the log', async () => {
  // Some rows leave an outdated state.configuration behind, as a truncation, a restart or a snapshot does.
  await table({
    rule: membershipRules.latest,
    rows: [
      currentRow({ name: 'no configuration in the log', base, entries: [null, null] }),
      currentRow({ name: 'a committed configuration', base, entries: [null, four, null], committed: 3 }),
      currentRow({ name: 'an uncommitted configuration', base, entries: [null, four], committed: 1 }),
      currentRow({ name: 'two configurations', base, entries: [null, four, five, null], committed: 2 }),
      currentRow({
        name: 'the only configuration was overwritten',
        base,
        entries: [null, null],
        previous: { index: 2, servers: four },
      }),
      currentRow({
        name: 'the second configuration was deleted',
        base,
        entries: [null, four, null],
        committed: 2,
        previous: { index: 5, servers: five },
      }),
      currentRow({
        name: 'a different configuration replaced the entry',
        base,
        entries: [null, null, ids(1, 2)],
        previous: { index: 3, servers: four },
      }),
      currentRow({ name: 'the first start', base, previous: emptyConfiguration }),
      currentRow({ name: 'a restart', base, entries: [null, four, null], previous: emptyConfiguration }),
      currentRow({
        name: 'a restart from a snapshot',
        ...afterSnapshot,
        entries: [null],
        previous: emptyConfiguration,
      }),
      currentRow({ name: 'a snapshot was installed', ...afterSnapshot, previous: base }),
      currentRow({ name: 'a configuration follows the snapshot', ...afterSnapshot, entries: [five, null] }),
    ],
  });
  // Random logs, with or without a snapshot, and a state.configuration that may be outdated.
  await sample(anyLog, 50);
});

test('gives a snapshot the configuration as of its last included entry', async () => {
  // The log may go on beyond lastApplied, and a configuration there must stay out of the snapshot.
  await table({
    rule: membershipRules.snapshot,
    rows: [
      snapshotRow({
        name: 'the snapshot covers a configuration',
        base,
        entries: [null, four, null, null, null],
        committed: 5,
      }),
      snapshotRow({
        name: "the snapshot's last entry is a configuration",
        base,
        entries: [null, four, null, null, five],
        committed: 5,
      }),
      snapshotRow({
        name: 'an uncommitted configuration follows the snapshot',
        base,
        entries: [null, four, null, null, null, five],
        committed: 5,
      }),
      snapshotRow({
        name: 'a configuration is committed but not applied',
        base,
        entries: [null, null, null, null, null, four],
        committed: 6,
        applied: 5,
      }),
      snapshotRow({
        name: 'no change was applied since the last snapshot',
        ...afterSnapshot,
        entries: [null, null, null, null, null, five],
        committed: 11,
      }),
      snapshotRow({
        name: 'a change since the last snapshot',
        ...afterSnapshot,
        entries: [five, null, null, null, null],
        committed: 11,
      }),
    ],
  });
  // Random logs in which lastApplied may be behind commitIndex.
  await sample(anySnapshot, 50);
});

test('counts only members towards a majority', async () => {
  // Odd and even sizes first, then supporters that are not members. S1 itself may be one of those.
  await table({
    rule: membershipRules.quorum,
    rows: [
      quorumRow({ members: three, supporters: ids(1, 2) }),
      quorumRow({ members: three, supporters: ids(1) }),
      quorumRow({ members: three, supporters: ids(2, 3) }),
      quorumRow({ members: three, supporters: ids(2) }),
      quorumRow({ members: four, supporters: ids(1, 2) }),
      quorumRow({ members: four, supporters: ids(1, 2, 4) }),
      quorumRow({ members: ids(1), supporters: ids(1) }),
      quorumRow({ members: three, supporters: ids(1, 4) }),
      quorumRow({ members: three, supporters: ids(1, 2, 4) }),
      quorumRow({ members: ids(2, 3), supporters: ids(1, 2) }),
      quorumRow({ members: ids(2, 3), supporters: ids(1, 2, 3) }),
      quorumRow({ role: 'candidate', members: ids(2), supporters: ids(1) }),
    ],
  });
  // Random members in any order, and random supporters.
  await sample(anyQuorum, 50);
});

test('lets a removed server campaign only until the removal is committed', async () => {
  const removal = { base, entries: [null, ids(2, 3), null] };
  // S1 is a member or a non-member, by a configuration that is committed or not.
  await table({
    rule: membershipRules.removedServer,
    rows: [
      campaignRow({ name: 'a member of the initial configuration', base }),
      campaignRow({ name: 'a server that was never a member', base: initialConfiguration(ids(2, 3)) }),
      campaignRow({
        name: "the server's addition is not committed",
        base: initialConfiguration(ids(2, 3)),
        entries: [null, three],
        committed: 1,
      }),
      campaignRow({ name: "the server's removal is not committed", ...removal, committed: 1 }),
      campaignRow({ name: "the server's removal is committed", ...removal, committed: 2 }),
      campaignRow({
        name: "the server's removal is in the snapshot",
        base: { index: 2, servers: ids(2, 3) },
        discarded: 5,
      }),
    ],
  });
  // Random logs, whose changes may add or remove S1.
  await sample(anyCampaign, 50);
});

test('ignores vote requests only while a leader is active', async () => {
  // S3 is a member and S4 is not, which must make no difference.
  await table({
    rule: membershipRules.disruption,
    rows: [
      // Times on both sides of the minimum election timeout, 150 ms.
      ...[20, 149, 151, 1000].flatMap((sinceLeaderContactMs) =>
        ids(4, 3).map((candidate) => voteRow({ sinceLeaderContactMs, candidate })),
      ),
      // A leader refuses, however long ago it heard from another leader.
      ...ids(4, 3).map((candidate) => voteRow({ sinceLeaderContactMs: 5000, candidate, role: 'leader' })),
      voteRow({ sinceLeaderContactMs: 200, candidate: 'S3', role: 'candidate' }),
      voteRow({ sinceLeaderContactMs: 200, candidate: 'S3', members: ids(2, 3) }),
    ],
  });
  // Random roles, times and terms.
  await sample(anyVote, 50);
});

test('removes a server and replies once the change is committed', async () => {
  // The reply must come once, when the configuration's own entry is committed.
  await table({
    rule: membershipRules.completion,
    rows: [
      historyRow({
        name: 'one removal',
        history: leaderOf().remove('S3').commit(),
        because: 'The leader appends and persists the entry at once, and replies when it is committed.',
      }),
      historyRow({
        name: 'commands before and after the removal',
        history: leaderOf().commands(2).remove('S2').commitEarlierEntries().commands(1).commitConfiguration(),
        because: 'The change is complete when the configuration entry is committed, regardless of other entries.',
      }),
      historyRow({
        name: 'commitIndex jumps past the configuration entry',
        history: leaderOf().remove('S3').commands(2).commit(),
        because: 'Committing a later entry also commits the configuration.',
      }),
      historyRow({
        name: 'a slow commit',
        history: leaderOf().remove('S3').wait(60_000).commit(),
        because:
          'The entry is in the log and can still be committed, so the leader must keep waiting instead of reporting an error.',
      }),
      historyRow({
        name: 'three removals and a snapshot',
        history: leaderOf(five).remove('S5').commit().remove('S2').commit().compact().remove('S4').commit(),
        because: 'Each change builds on the previous configuration.',
      }),
      historyRow({
        name: 'requests that change nothing',
        history: leaderOf().remove('S4').add('S2').add('S1').remove('S2').commit(),
        because: 'These requests are invalid, and must not start a change.',
      }),
      historyRow({
        name: 'the last member',
        history: leaderOf(ids(1)).remove('S1'),
        because: 'A cluster without members could never commit again.',
      }),
      historyRow({
        name: 'a removal is committed together with later entries',
        history: leaderOf().commands(6).commit().remove('S3').commands(4).commit(),
        because: 'The removal is committed once commitIndex has reached or passed its index.',
      }),
      historyRow({
        name: 'the cluster shrinks to its leader',
        history: leaderOf(ids(1, 2)).remove('S2').commit().remove('S1'),
        because:
          "The leader's own write commits this removal, without any follower. The leader replies then and not before, and stays as the last member.",
      }),
    ],
  });
  // A row sees that the leader writes, but not what the write contains.
  await simulate({
    scenario: {
      name: 'S1 removes S3, and no other request follows',
      ...foundedBy(3),
      manualTimers: ['election'],
      script: [
        wait(200),
        timeout('S1', 'election'),
        until(
          [{ node: 'S1', field: 'commitIndex', atLeast: 1 }],
          'S1 must win its election and commit its no-op',
          membershipRules.progress,
        ),
        wait(60),
        ask('S1', removeServer('S3')),
      ],
      *reactions(run) {
        const isWritten = (): boolean => isEqual(run.disk('S1')['log'], run.state('S1')?.['log']);
        yield { do: 'await', isReached: isWritten, withinMs: 1000 };
        if (!isWritten())
          yield {
            do: 'fail',
            rule: membershipRules.completion,
            summary: 'S1 has appended the new configuration, but has not written it to disk',
            expected: 'a call of ctx.persist() after the entry is appended',
            nodes: ['S1'],
            wrong: wrong.disk('log'),
          };
      },
    },
    checkers: membershipInvariants,
    seeds: 1,
  });
});

test('adds a server only after it has caught up', () =>
  table({
    rule: membershipRules.catchUp,
    rows: [
      historyRow({
        name: 'a quick catch-up',
        history: leaderOf().commands(3).add('S4').almostCatchUp().catchUp().wait(60_000).commit(),
        because:
          'The leader replicates to a new server, adds it once it has caught up, and replies when the new configuration is committed.',
      }),
      historyRow({
        name: 'a catch-up after a snapshot',
        history: leaderOf().commands(4).commit().compact().add('S4').almostCatchUp().catchUp().commit(),
        because: 'The new server also needs the entries that the snapshot covers.',
      }),
      historyRow({
        name: 'the log keeps growing',
        history: leaderOf().add('S4').keepUp().commit(),
        because: "A round's target is fixed when the round begins.",
      }),
      historyRow({
        name: 'a slow round, then a quick one',
        history: leaderOf().commands(10).add('S4').slowRound(10).catchUp().commit(),
        because: 'After a slow round, the leader starts another round. It adds the server only after a quick round.',
      }),
      historyRow({
        name: 'the new server is down at first',
        history: leaderOf().add('S4').wait(280).stall().add('S4').catchUp().commit(),
        because:
          'If the new server makes no progress, the leader gives up after 300 to 2,000 ms. The leader then accepts another request.',
      }),
      historyRow({
        name: 'the new server fails while catching up',
        history: leaderOf().commands(3).add('S4').almostCatchUp().stall(),
        because: 'The leader gives up when matchIndex stops growing.',
      }),
      historyRow({
        name: 'every round is slow',
        history: leaderOf().commands(2).add('S4').slowRound(2).staySlow(),
        because: "A server that can't keep up would delay commits, so the leader gives up within 20 rounds.",
      }),
      historyRow({
        name: 'a slow round on an idle cluster',
        history: leaderOf().commands(2).add('S4').slowIdleRound(3).commit(),
        because:
          "The server already has the next round's target, so that round is short. The leader must add the server, although neither the log nor matchIndex grows again.",
      }),
      historyRow({
        name: 'the new server already has the whole log',
        history: leaderOf().commands(3).add('S4').almostCatchUp().stall().addCaughtUp('S4').commit(),
        because: 'A round ends as soon as the server has its target, even if it had that entry before the round began.',
      }),
      historyRow({
        name: 'a single member adds a second one',
        history: leaderOf(ids(1)).commands(3).commit().add('S2').almostCatchUp().catchUp().commit(),
        because: 'Two members can commit only together, so the new server must catch up before it becomes a member.',
      }),
    ],
  }));

test('carries out one change at a time', async () => {
  const overlapReason = 'Two overlapping changes can create majorities with no server in common.';
  // Further requests arrive in each phase of a change, and the leader must reject them.
  await table({
    rule: membershipRules.oneChange,
    rows: [
      historyRow({
        name: 'requests during a removal',
        history: leaderOf(five).remove('S5').remove('S4').add('S6').commit(),
        because: overlapReason,
      }),
      historyRow({
        name: 'requests during a catch-up',
        history: leaderOf().add('S4').add('S5').remove('S3').add('S4').catchUp().commit(),
        because: overlapReason,
      }),
      historyRow({
        name: 'requests before an addition is committed',
        history: leaderOf().add('S4').catchUp().remove('S3').add('S5').commit().remove('S3').commit(),
        because: overlapReason,
      }),
      historyRow({
        name: 'a request while a removal from an earlier term is uncommitted',
        history: leaderOf(five).remove('S5').depose().elect().remove('S4'),
        because: overlapReason,
      }),
    ],
  });
  // A catch-up from an earlier term must not block the next change.
  await table({
    rule: membershipRules.completion,
    rows: [
      historyRow({
        name: 'the leader steps down during a catch-up',
        history: leaderOf().add('S4').depose().elect().commit().add('S5').catchUp().commit(),
        because: stepDownReason,
      }),
    ],
  });
});

test('rejects changes until it has committed an entry in its own term', () => {
  const because = 'An earlier leader may hold an uncommitted configuration that this leader has never seen.';
  return table({
    rule: membershipRules.ownTerm,
    rows: [
      historyRow({
        name: 'a removal right after the election',
        history: new LeaderHistory(four).remove('S2'),
        because,
      }),
      historyRow({ name: 'an addition right after the election', history: new LeaderHistory(four).add('S5'), because }),
      historyRow({
        name: 'all entries of earlier terms are committed',
        history: leaderOf(four).depose().elect().remove('S2').add('S5').commit().remove('S2'),
        because,
      }),
      historyRow({
        name: 'the leader completed a change in an earlier term',
        history: leaderOf(four).remove('S4').commit().compact().depose().elect().remove('S2'),
        because,
      }),
    ],
  });
});

test('ends a change when deposed, and leads until its own removal is committed', async () => {
  // A deposed leader owes a reply only if a request is unfinished.
  await table({
    rule: membershipRules.completion,
    rows: [
      historyRow({
        name: 'the leader steps down during a removal',
        history: leaderOf().remove('S3').depose().elect().commit().remove('S2').commit(),
        because: stepDownReason,
      }),
      historyRow({
        name: 'the leader steps down with no change in progress',
        history: leaderOf().depose(),
        because: 'No request is unfinished, so there is no reply to send.',
      }),
    ],
  });
  const because =
    'The other servers may need this leader until its removal is committed. Then the leader must step down, so that a member can take over.';
  const bothReason =
    "The commit of the leader's own removal has two effects: the leader replies ok, and it steps down.";
  // S1 removes itself, and must step down exactly when that entry is committed.
  await table({
    rule: membershipRules.removedServer,
    rows: [
      historyRow({
        name: 'the leader removes itself',
        history: leaderOf().commands(1).remove('S1').commitEarlierEntries().commit(),
        because,
      }),
      historyRow({
        name: 'clients keep writing',
        history: leaderOf().remove('S1').commands(2).commitConfiguration(),
        because,
      }),
      historyRow({
        name: 'the leader is elected again before its removal is committed',
        history: leaderOf(ids(1, 2)).remove('S1').depose().elect().commit(),
        because,
      }),
      historyRow({
        name: 'the leader removes itself, and one member remains',
        history: leaderOf(ids(1, 2)).remove('S1').commit(),
        because: bothReason,
      }),
      historyRow({
        name: "the leader's removal is committed together with later entries",
        history: leaderOf().remove('S1').commands(2).commit(),
        because: bothReason,
      }),
    ],
  });
});
