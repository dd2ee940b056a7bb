import {
  ask,
  foundedBy,
  isEqual,
  membershipInvariants,
  membershipRules,
  removeServer,
  sample,
  simulate,
  stepsWithin,
  table,
  test,
  timeout,
  wait,
  wrong,
  type Scenario,
} from '#harness/suite';
import { anyCampaign, anyLog, anyQuorum, anySnapshot, anyVote } from './fuzz.ts';
import { LeaderHistory } from './leader-history.ts';
import {
  campaignRow,
  currentRow,
  emptyConfiguration,
  ids,
  initialConfiguration,
  quorumRow,
  snapshotRow,
  voteRow,
} from './query-rows.ts';

const [three, four, five] = [ids(1, 2, 3), ids(1, 2, 3, 4), ids(1, 2, 3, 4, 5)];
const base = initialConfiguration(three);
const afterSnapshot = { base: { index: 4, servers: four }, discarded: 6 };

/** Returns a history in which the leader has committed its no-op. */
const leaderOf = (members = three): LeaderHistory => new LeaderHistory(members).commit();

test('uses the latest configuration in the log', async () => {
  await table({
    rule: membershipRules.latest,
    rows: [
      currentRow('no configuration in the log', { base, entries: [null, null] }),
      currentRow('a committed configuration', { base, entries: [null, four, null], committed: 3 }),
      currentRow('an uncommitted configuration', { base, entries: [null, four], committed: 1 }),
      currentRow('two configurations', { base, entries: [null, four, five, null], committed: 2 }),
      currentRow(
        'the only configuration was overwritten',
        { base, entries: [null, null] },
        { index: 2, servers: four },
      ),
      currentRow(
        'the second configuration was deleted',
        { base, entries: [null, four, null], committed: 2 },
        { index: 5, servers: five },
      ),
      currentRow(
        'a different configuration replaced the entry',
        { base, entries: [null, null, ids(1, 2)] },
        { index: 3, servers: four },
      ),
      currentRow('the first start', { base }, emptyConfiguration),
      currentRow('a restart', { base, entries: [null, four, null] }, emptyConfiguration),
      currentRow('a restart from a snapshot', { ...afterSnapshot, entries: [null] }, emptyConfiguration),
      currentRow('a snapshot was installed', afterSnapshot, base),
      currentRow('a configuration follows the snapshot', { ...afterSnapshot, entries: [five, null] }),
    ],
  });
  await sample(anyLog, 30);
});

test('gives a snapshot the configuration as of its last included entry', async () => {
  await table({
    rule: membershipRules.snapshot,
    rows: [
      snapshotRow('the snapshot covers a configuration', {
        base,
        entries: [null, four, null, null, null],
        committed: 5,
      }),
      snapshotRow("the snapshot's last entry is a configuration", {
        base,
        entries: [null, four, null, null, five],
        committed: 5,
      }),
      snapshotRow('an uncommitted configuration follows the snapshot', {
        base,
        entries: [null, four, null, null, null, five],
        committed: 5,
      }),
      snapshotRow('a configuration is committed but not applied', {
        base,
        entries: [null, null, null, null, null, four],
        committed: 6,
        applied: 5,
      }),
      snapshotRow('no change was applied since the last snapshot', {
        ...afterSnapshot,
        entries: [null, null, null, null, null, five],
        committed: 11,
      }),
      snapshotRow('a change since the last snapshot', {
        ...afterSnapshot,
        entries: [five, null, null, null, null],
        committed: 11,
      }),
    ],
  });
  await sample(anySnapshot, 20);
});

test('counts only members towards a majority', async () => {
  await table({
    rule: membershipRules.quorum,
    rows: [
      quorumRow(three, ids(1, 2)),
      quorumRow(three, ids(1)),
      quorumRow(three, ids(2, 3)),
      quorumRow(three, ids(2)),
      quorumRow(four, ids(1, 2)),
      quorumRow(four, ids(1, 2, 4)),
      quorumRow(ids(1), ids(1)),
      quorumRow(three, ids(1, 4)),
      quorumRow(three, ids(1, 2, 4)),
      quorumRow(ids(2, 3), ids(1, 2)),
      quorumRow(ids(2, 3), ids(1, 2, 3)),
      quorumRow(ids(2), ids(1), 'candidate'),
    ],
  });
  await sample(anyQuorum, 30);
});

test('lets a removed server campaign only until the removal is committed', async () => {
  const removal = { base, entries: [null, ids(2, 3), null] };
  await table({
    rule: membershipRules.removedServer,
    rows: [
      campaignRow('a member of the initial configuration', { base }),
      campaignRow('a server that was never a member', { base: initialConfiguration(ids(2, 3)) }),
      campaignRow("the server's addition is not committed", {
        base: initialConfiguration(ids(2, 3)),
        entries: [null, three],
        committed: 1,
      }),
      campaignRow("the server's removal is not committed", { ...removal, committed: 1 }),
      campaignRow("the server's removal is committed", { ...removal, committed: 2 }),
      campaignRow("the server's removal is in the snapshot", { base: { index: 2, servers: ids(2, 3) }, discarded: 5 }),
    ],
  });
  await sample(anyCampaign, 20);
});

test('ignores vote requests only while a leader is active', async () => {
  await table({
    rule: membershipRules.disruption,
    rows: [
      ...[20, 149, 151, 1000].flatMap((sinceLeaderContactMs) =>
        ids(4, 3).map((candidate) => voteRow({ sinceLeaderContactMs, candidate })),
      ),
      ...ids(4, 3).map((candidate) => voteRow({ sinceLeaderContactMs: 5000, candidate, role: 'leader' })),
      voteRow({ sinceLeaderContactMs: 200, candidate: 'S3', role: 'candidate' }),
      voteRow({ sinceLeaderContactMs: 200, candidate: 'S3', members: ids(2, 3) }),
    ],
  });
  await sample(anyVote, 20);
});

const { until } = stepsWithin(3000);

/** A row sees that the leader writes, but not what the write contains. */
const removalIsWritten: Scenario = {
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
};

test('removes a server and replies once the change is committed', async () => {
  await table({
    rule: membershipRules.completion,
    rows: [
      leaderOf()
        .remove('S3')
        .commit()
        .row('one removal', 'The leader appends and persists the entry at once, and replies when it is committed.'),
      leaderOf()
        .commands(2)
        .remove('S2')
        .commitEarlierEntries()
        .commands(1)
        .commitConfiguration()
        .row(
          'commands before and after the removal',
          'The change is complete when the configuration entry is committed, regardless of other entries.',
        ),
      leaderOf()
        .remove('S3')
        .commands(2)
        .commit()
        .row(
          'commitIndex jumps past the configuration entry',
          'Committing a later entry also commits the configuration.',
        ),
      leaderOf()
        .remove('S3')
        .wait(60_000)
        .commit()
        .row(
          'a slow commit',
          'The entry is in the log and can still be committed, so the leader must keep waiting instead of reporting an error.',
        ),
      leaderOf(five)
        .remove('S5')
        .commit()
        .remove('S2')
        .commit()
        .compact()
        .remove('S4')
        .commit()
        .row('three removals and a snapshot', 'Each change builds on the previous configuration.'),
      leaderOf()
        .remove('S4')
        .add('S2')
        .add('S1')
        .remove('S2')
        .commit()
        .row('requests that change nothing', 'These requests are invalid, and must not start a change.'),
      leaderOf(ids(1)).remove('S1').row('the last member', 'A cluster without members could never commit again.'),
      leaderOf()
        .commands(6)
        .commit()
        .remove('S3')
        .commands(4)
        .commit()
        .row(
          'a removal is committed together with later entries',
          'The removal is committed once commitIndex has reached or passed its index.',
        ),
      leaderOf(ids(1, 2))
        .remove('S2')
        .commit()
        .remove('S1')
        .row(
          'the cluster shrinks to its leader',
          "The leader's own write commits this removal, without any follower. The leader replies then and not before, and stays as the last member.",
        ),
    ],
  });
  await simulate({ scenario: removalIsWritten, checkers: membershipInvariants, seeds: 1 });
});

test('adds a server only after it has caught up', () =>
  table({
    rule: membershipRules.catchUp,
    rows: [
      leaderOf()
        .commands(3)
        .add('S4')
        .almostCatchUp()
        .catchUp()
        .wait(60_000)
        .commit()
        .row(
          'a quick catch-up',
          'The leader replicates to a new server, adds it once it has caught up, and replies when the new configuration is committed.',
        ),
      leaderOf()
        .commands(4)
        .commit()
        .compact()
        .add('S4')
        .almostCatchUp()
        .catchUp()
        .commit()
        .row('a catch-up after a snapshot', 'The new server also needs the entries that the snapshot covers.'),
      leaderOf()
        .add('S4')
        .keepUp()
        .commit()
        .row('the log keeps growing', "A round's target is fixed when the round begins."),
      leaderOf()
        .commands(10)
        .add('S4')
        .slowRound(10)
        .catchUp()
        .commit()
        .row(
          'a slow round, then a quick one',
          'After a slow round, the leader starts another round. It adds the server only after a quick round.',
        ),
      leaderOf()
        .add('S4')
        .wait(280)
        .stall()
        .add('S4')
        .catchUp()
        .commit()
        .row(
          'the new server is down at first',
          'If the new server makes no progress, the leader gives up after 300 to 2,000 ms. The leader then accepts another request.',
        ),
      leaderOf()
        .commands(3)
        .add('S4')
        .almostCatchUp()
        .stall()
        .row('the new server fails while catching up', 'The leader gives up when matchIndex stops growing.'),
      leaderOf()
        .commands(2)
        .add('S4')
        .slowRound(2)
        .staySlow()
        .row(
          'every round is slow',
          "A server that can't keep up would delay commits, so the leader gives up within 20 rounds.",
        ),
      leaderOf()
        .commands(2)
        .add('S4')
        .slowIdleRound(3)
        .commit()
        .row(
          'a slow round on an idle cluster',
          "The server already has the next round's target, so that round is short. The leader must add the server, although neither the log nor matchIndex grows again.",
        ),
      leaderOf()
        .commands(3)
        .add('S4')
        .almostCatchUp()
        .stall()
        .addCaughtUp('S4')
        .commit()
        .row(
          'the new server already has the whole log',
          'A round ends as soon as the server has its target, even if it had that entry before the round began.',
        ),
      leaderOf(ids(1))
        .commands(3)
        .commit()
        .add('S2')
        .almostCatchUp()
        .catchUp()
        .commit()
        .row(
          'a single member adds a second one',
          'Two members can commit only together, so the new server must catch up before it becomes a member.',
        ),
    ],
  }));

const stepDownReason = 'A deposed leader replies unknown and forgets the change.';

test('carries out one change at a time', async () => {
  const overlapReason = 'Two overlapping changes can create majorities with no server in common.';
  await table({
    rule: membershipRules.oneChange,
    rows: [
      leaderOf(five).remove('S5').remove('S4').add('S6').commit().row('requests during a removal', overlapReason),
      leaderOf()
        .add('S4')
        .add('S5')
        .remove('S3')
        .add('S4')
        .catchUp()
        .commit()
        .row('requests during a catch-up', overlapReason),
      leaderOf()
        .add('S4')
        .catchUp()
        .remove('S3')
        .add('S5')
        .commit()
        .remove('S3')
        .commit()
        .row('requests before an addition is committed', overlapReason),
      leaderOf(five)
        .remove('S5')
        .depose()
        .elect()
        .remove('S4')
        .row('a request while a removal from an earlier term is uncommitted', overlapReason),
    ],
  });
  await table({
    rule: membershipRules.completion,
    rows: [
      leaderOf()
        .add('S4')
        .depose()
        .elect()
        .commit()
        .add('S5')
        .catchUp()
        .commit()
        .row('the leader steps down during a catch-up', stepDownReason),
    ],
  });
});

test('rejects changes until it has committed an entry in its own term', () => {
  const because = 'An earlier leader may hold an uncommitted configuration that this leader has never seen.';
  return table({
    rule: membershipRules.ownTerm,
    rows: [
      new LeaderHistory(four).remove('S2').row('a removal right after the election', because),
      new LeaderHistory(four).add('S5').row('an addition right after the election', because),
      leaderOf(four)
        .depose()
        .elect()
        .remove('S2')
        .add('S5')
        .commit()
        .remove('S2')
        .row('all entries of earlier terms are committed', because),
      leaderOf(four)
        .remove('S4')
        .commit()
        .compact()
        .depose()
        .elect()
        .remove('S2')
        .row('the leader completed a change in an earlier term', because),
    ],
  });
});

test('ends a change when deposed, and leads until its own removal is committed', async () => {
  await table({
    rule: membershipRules.completion,
    rows: [
      leaderOf()
        .remove('S3')
        .depose()
        .elect()
        .commit()
        .remove('S2')
        .commit()
        .row('the leader steps down during a removal', stepDownReason),
      leaderOf()
        .depose()
        .row(
          'the leader steps down with no change in progress',
          'No request is unfinished, so there is no reply to send.',
        ),
    ],
  });
  const because =
    'The other servers may need this leader until its removal is committed. Then the leader must step down, so that a member can take over.';
  const bothReason =
    "The commit of the leader's own removal has two effects: the leader replies ok, and it steps down.";
  await table({
    rule: membershipRules.removedServer,
    rows: [
      leaderOf().commands(1).remove('S1').commitEarlierEntries().commit().row('the leader removes itself', because),
      leaderOf().remove('S1').commands(2).commitConfiguration().row('clients keep writing', because),
      leaderOf(ids(1, 2))
        .remove('S1')
        .depose()
        .elect()
        .commit()
        .row('the leader is elected again before its removal is committed', because),
      leaderOf(ids(1, 2)).remove('S1').commit().row('the leader removes itself, and one member remains', bothReason),
      leaderOf()
        .remove('S1')
        .commands(2)
        .commit()
        .row("the leader's removal is committed together with later entries", bothReason),
    ],
  });
});
