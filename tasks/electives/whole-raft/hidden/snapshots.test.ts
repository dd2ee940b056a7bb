import {
  connect,
  heal,
  hold,
  note,
  release,
  simulateAll,
  sizedRuns,
  test,
  wait,
  wrong,
  type Scenario,
} from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, type Steps } from './driver.ts';
import { ANSWER_MS } from './gate.ts';
import { keptVotes } from './kept-votes.ts';
import { snapshotBehindLog, snapshotInLaterTerm, snapshotOfEarlierTerm } from './late-snapshots.ts';
import { changingMajorities, unevenFollowers } from './majorities.ts';
import { lostReplies } from './retries.ts';
import {
  cas,
  largeValue,
  read,
  runAll,
  runConfigurations,
  scripted,
  withRetries,
  write,
  WRITES_PER_SNAPSHOT,
} from './scenario.ts';
import { measureScorecard } from './scorecard.ts';
import { runSearches } from './search.ts';
import { snapshotSizes } from './sizes.ts';
import { LEADER_FAULTS, SENDER_REBOOTS, snapshotSpace } from './spaces.ts';
import {
  duplicatedTransfer,
  followerAhead,
  interruptedTransfer,
  overtakenSnapshot,
  repeatedTransfer,
  retryAtSingleServer,
  singleServer,
} from './transfers.ts';

/** The lesson states this limit. It holds the state machine and about thirty entries. */
const DISK_SIZE_MAX = 40_000;

const compaction = { id: 'COMPACTION', name: 'A snapshot replaces applied entries', source: 'Raft §7; thesis §5.1' };

function* requireSmallDisks(d: Driver, group: readonly NodeId[]): Steps {
  const findLarge = (): NodeId | undefined => group.find((server) => d.diskSize(server) > DISK_SIZE_MAX);
  yield* d.requireCaughtUp(group);
  // A design may compact in the background.
  for (let waitedMs = 0; waitedMs < 2000 && findLarge() !== undefined; waitedMs += 100) yield wait(100);
  const large = findLarge();
  if (large === undefined) return;
  yield {
    do: 'fail',
    rule: compaction,
    nodes: [large],
    summary: `${large}'s durable state is too large`,
    got: `${d.diskSize(large)} characters after ${d.status(large).lastApplied} applied entries`,
    expected: `at most ${DISK_SIZE_MAX} characters`,
    wrong: wrong.disk(),
  };
}

const writeMany = (d: Driver, client = 'C1'): Steps => d.requireWrites(client, WRITES_PER_SNAPSHOT, largeValue);

const longHistory = scripted('many large writes, at first with a server down', withRetries, function* (d) {
  yield* d.inject('crash', ['S3']);
  yield* writeMany(d);
  yield* requireSmallDisks(d, ['S1', 'S2']);
  yield* d.inject('restart', ['S3']);
  yield* requireSmallDisks(d, d.servers);
  yield* writeMany(d);
  yield* requireSmallDisks(d, d.servers);
});

test('keeps its durable state small', () => runAll(1, longHistory));

const restartFromSnapshot = scripted(
  'all servers restart from their snapshots',
  { ...withRetries, tags: ['restart-from-snapshot'] },
  function* (d) {
    yield* d.requireResult('C2', write(1, 'y'));
    yield* writeMany(d);
    for (const value of [1, 2, 3]) {
      yield* d.requireResult('C2', cas(value, value + 1, 'y'));
      yield* d.reboot(d.servers);
    }
    yield* d.requireResult('C2', read('y'));
  },
);

const installedSnapshot = scripted(
  'a follower installs a snapshot, restarts, gets old messages again and becomes the leader',
  { ...withRetries, tags: ['installed-snapshot'] },
  function* (d) {
    const leader = yield* d.requireStableLeader();
    const [other, behind] = d.except(leader) as [NodeId, NodeId];
    yield* d.keepDuplicates([leader], [behind]);
    yield* d.requireResult('C2', write(1, 'y'));
    yield* d.inject('crash', [behind]);
    const { lastApplied } = d.status(leader);
    yield* d.requireResult('C2', cas(1, 2, 'y'));
    yield* writeMany(d);
    yield* d.inject('restart', [behind]);
    d.assume(
      'the follower installed a snapshot',
      yield* d.waitForSender((server) => server === behind && d.status(behind).lastApplied > lastApplied, 2000),
    );
    yield* d.reboot([behind]);
    yield* d.requireCaughtUp();
    yield connect([leader, behind]);
    yield* d.requireResult('C2', cas(2, 3, 'y'));
    yield* d.inject('pause', [leader]);
    yield* d.deliverHeld('oldest-first');
    yield connect([other, behind]);
    yield* d.reboot([behind]);
    yield* d.requireResult('C1', read('y'));
  },
);

const emptyLog = scripted(
  'a server with an old log runs against one that has just compacted its log',
  { ...withRetries, tags: ['vote-after-snapshot'] },
  function* (d) {
    const leader = yield* d.requireStableLeader();
    const [, behind] = d.except(leader) as [NodeId, NodeId];
    yield* d.requireWrites('C1');
    yield* d.requireCaughtUp();
    yield* d.inject('crash', [behind]);
    let size = 0;
    for (let count = 0; count < WRITES_PER_SNAPSHOT && d.diskSize(leader) >= size; count++) {
      size = d.diskSize(leader);
      yield* d.requireWrites('C1', 1, largeValue);
      yield wait(5);
    }
    d.assume('the leader took a snapshot', d.diskSize(leader) < size);
    yield note(`${leader} restarts right after a snapshot`);
    yield connect([leader, behind]);
    yield* d.reboot([leader, behind]);
    yield* d.provokeCandidacy(behind, [leader, behind]);
    yield* d.requireWrites('C2');
    yield heal;
  },
);

/** A design takes its snapshot at an index of its own choosing, so the script is tried with several lengths. */
function lateSnapshot(entries: number): Scenario {
  const name = `a snapshot of ${entries} entries arrives just after the follower has acknowledged later ones`;
  const options = { ...withRetries, tags: ['late-snapshot'], network: { delayMsMin: 1, delayMsMax: 2 } };
  return scripted(name, options, function* (d) {
    const leader = yield* d.requireStableLeader();
    const [other, follower] = d.except(leader) as [NodeId, NodeId];
    function* waitForLeader(): Steps {
      yield* d.waitForSender((server) => server === leader, 110);
      yield wait(3);
    }
    yield* d.requireWrites('C1');
    yield* waitForLeader();
    yield* hold([leader], [follower]);
    yield* hold([other], [leader]);
    yield* d.submit(leader, entries, largeValue);
    yield wait(15 + entries);
    yield* d.allowOnly([leader, follower], [follower, leader], [other, leader]);
    yield* d.submit(leader, 2);
    yield* waitForLeader();
    const { lastApplied } = d.status(leader);
    yield* d.deliverHeld('oldest-first', other);
    yield* d.waitForApply(leader, 20);
    d.assume('the leader applied the first entries', d.status(leader).lastApplied > lastApplied);
    yield* waitForLeader();
    yield release;
    d.assume('the follower acknowledged the later entries', yield* d.waitForApply(leader, 30));
    yield connect([other, follower]);
    yield* d.requireWrites('C2');
  });
}

/** Assumes nothing, because a design need never write twice in a row. */
const betweenWrites = scripted('a follower crashes between two consecutive writes', withRetries, function* (d) {
  const leader = yield* d.requireStableLeader();
  const [follower, absent] = d.except(leader) as [NodeId, NodeId];
  yield* d.inject('crash', [absent]);
  let crashCount = 0;
  for (let count = 0; count < WRITES_PER_SNAPSHOT && crashCount < 4; count++) {
    yield* d.submit(d.leaderOf() ?? leader, 1, largeValue);
    // After a restart, the follower repeats its remaining writes at the next heartbeat.
    for (let withinMs = 30; crashCount < 4 && (yield* d.waitForSecondWrite(follower, withinMs)); withinMs = 150) {
      yield* d.reboot([follower]);
      crashCount++;
    }
  }
  yield connect([follower, absent]);
  yield* d.inject('restart', [absent]);
  yield* d.requireWrites('C1');
});

test('recovers and catches up from snapshots', async () => {
  await runAll(
    1,
    restartFromSnapshot,
    installedSnapshot,
    emptyLog,
    betweenWrites,
    lateSnapshot(10),
    lateSnapshot(25),
    lostReplies('after a snapshot and a restart', 'retry-after-snapshot', function* (d) {
      yield* writeMany(d, 'C2');
      yield* d.reboot(d.servers);
    }),
    lateSnapshot(8),
    singleServer,
    followerAhead,
    overtakenSnapshot,
    repeatedTransfer('its reply to a snapshot is lost'),
    repeatedTransfer('it restarts as a snapshot arrives'),
    interruptedTransfer('is cut off'),
    interruptedTransfer('loses its leader'),
    retryAtSingleServer,
    keptVotes('get a snapshot', 'restart'),
  );
  await simulateAll(sizedRuns(snapshotSizes));
  await runAll(1, snapshotBehindLog(1), snapshotBehindLog(2), snapshotOfEarlierTerm, snapshotInLaterTerm);
  await runAll(1, duplicatedTransfer, interruptedTransfer('loses its leader', ANSWER_MS));
});

test('stays linearizable with snapshots under crashes and partitions', async () => {
  const faults = ['crash', 'reboot', 'power-cut', 'isolate', 'split'] as const;
  await runConfigurations(snapshotSpace, 1, [
    { servers: 3, faults, levels: ['lasting faults', 'many duplicates', 'five clients'] },
  ]);
  await runConfigurations(snapshotSpace, 4, [
    { servers: 3, faults: ['isolate', 'pause'], levels: [SENDER_REBOOTS, 'lasting faults', 'five clients'] },
  ]);
  await runConfigurations(snapshotSpace, 2, [
    { servers: 3, levels: [LEADER_FAULTS, 'unreliable links', 'five clients'] },
  ]);
  await runAll(2, changingMajorities(3, 'snapshots'), unevenFollowers(3));
  await runSearches('snapshots', [3], 2);
  await measureScorecard();
});
