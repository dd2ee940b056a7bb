import {
  connect,
  idleRuns,
  note,
  outlastingRuns,
  simulateAll,
  sizedRuns,
  slowDisk,
  test,
  wait,
  type Scenario,
} from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { keptVotes } from './kept-votes.ts';
import { changingMajorities } from './majorities.ts';
import { outlastedAcknowledgement } from './outlasted.ts';
import { cas, read, runAll, runConfigurations, scripted, withoutRetries, write } from './scenario.ts';
import { runFocusedSearch, runSearches } from './search.ts';
import { recoverySizes } from './sizes.ts';
import { LEADER_FAULTS, recoverySpace, SENDER_REBOOTS } from './spaces.ts';
import { twoCandidates, voterKnowsTerm, waitForWin } from './votes.ts';

function powerCuts(servers: number): Scenario {
  const name = `${servers === 1 ? 'a single server crashes and restarts' : `all ${servers} servers crash and restart`}, twice`;
  return scripted(name, { ...withoutRetries, servers, tags: ['power-cut'] }, function* (d) {
    yield* d.requireStableLeader();
    for (const round of [1, 2]) {
      for (const operation of [write(round), cas(round, 10 * round)]) yield* d.requireResult('C1', operation);
      yield* d.reboot(d.servers);
      yield* d.requireStableLeader();
      yield* d.requireResult('C2', read());
      yield* d.requireCaughtUp();
    }
  });
}

const oneAtATime = scripted('each server crashes, misses a write and restarts', withoutRetries, function* (d) {
  for (const server of d.servers) {
    yield* d.inject('crash', [server]);
    yield* d.requireWrites('C1');
    yield* d.inject('restart', [server]);
    yield* d.requireCaughtUp();
  }
});

test('recovers its data after a restart', async () => {
  await runAll(1, powerCuts(3), powerCuts(1), oneAtATime);
  await simulateAll(idleRuns(recoverySpace));
});

const formerLeader = scripted(
  'a follower restarts, and then hears from the leader of an earlier term',
  { ...withoutRetries, tags: ['forgotten-term'] },
  function* (d) {
    const old = yield* d.requireStableLeader();
    yield* d.requireWrites('C1');
    yield* d.requireCaughtUp();
    yield connect(d.except(old));
    yield* d.inject('pause', [old]);
    const second = yield* d.requireStableLeader(d.except(old));
    const [follower] = d.except(old, second) as [NodeId];
    yield* d.submit(second);
    d.assume('the second leader applied an entry', yield* d.waitForApply(second, 500));
    yield connect([old, follower]);
    yield* d.reboot([follower]);
    yield* d.inject('resume', [old]);
    yield* d.submit(old, 2);
    yield wait(200);
    d.assume('the old leader reached the follower', d.hasHeard(follower, old, d.run.now() - 200));
  },
);

const winnerRestarts = twoCandidates(
  'a candidate wins and restarts, and then a second candidate of that term asks for its vote',
  'restart-after-vote',
  function* (d, winner, voter) {
    yield* waitForWin(d, winner, voter);
    yield wait(10);
    yield* d.reboot([winner]);
  },
  'rival',
);

test('remembers its term and its vote', async () => {
  await runAll(
    10,
    twoCandidates(
      'a voter restarts, and a second candidate asks in the same term',
      'restart-after-vote',
      function* (d, winner, voter) {
        yield* waitForWin(d, winner, voter);
        yield wait(10);
        yield* d.reboot([voter, winner]);
      },
    ),
    twoCandidates('a voter crashes just after it has sent its vote', 'crash-after-vote', function* (d, winner, voter) {
      yield* d.reboot([voter]);
      yield* waitForWin(d, winner, voter);
    }),
  );
  await runAll(8, voterKnowsTerm);
  await runAll(2, formerLeader);
  await runAll(8, winnerRestarts);
  await runAll(2, keptVotes('restart'), keptVotes('restart', 'hear from the winner', 'restart'));
});

/** An entry is committed on two of three servers. After a power cut, only one of those two returns. */
function survivor(role: 'leader' | 'follower'): Scenario {
  const name = `all servers crash when the leader applies an entry, and only the ${role} returns with it`;
  const options = { ...withoutRetries, tags: [`${role}-returns`] };
  return scripted(name, options, function* (d) {
    const leader = yield* d.requireStableLeader();
    const [follower, absent] = d.except(leader) as [NodeId, NodeId];
    yield* d.requireWrites('C1');
    yield* d.requireCaughtUp();
    yield* d.inject('crash', [absent]);
    const returning = role === 'leader' ? leader : follower;
    yield slowDisk(returning, 40);
    yield* d.submit(leader);
    d.assume('the leader applied the entry', yield* d.waitForApply(leader, 1000));
    yield* d.inject('crash', [follower, leader]);
    yield slowDisk(returning, 0);
    yield* d.inject('restart', [returning, absent]);
    yield* d.requireWrites('C2');
  });
}

const overwrittenEntries = scripted(
  'a follower replaces conflicting entries, and crashes when the leader commits the new ones',
  { ...withoutRetries, tags: ['crash-after-truncation'] },
  function* (d) {
    const old = yield* d.requireStableLeader();
    yield* d.requireWrites('C1');
    yield connect(d.except(old));
    yield* d.submit(old, 3);
    const second = yield* d.requireLeader(d.except(old));
    const [absent] = d.except(old, second) as [NodeId];
    yield note(`${second} can commit only with ${old}`);
    yield connect([old, second]);
    yield* d.submit(second);
    d.assume(
      'the second leader applied an entry',
      yield* d.waitFor(() => d.status(second).lastApplied > d.status(old).lastApplied, 1000),
    );
    yield connect([old, absent]);
    yield* d.reboot([old]);
    yield* d.requireWrites('C2');
  },
);

test('keeps every entry that it has acknowledged', async () => {
  await runAll(2, survivor('follower'), survivor('leader'), overwrittenEntries);
  await runAll(1, outlastedAcknowledgement('write'), outlastedAcknowledgement('timer'));
  await simulateAll(sizedRuns(recoverySizes));
});

test('applies the same entries everywhere under crashes and partitions', async () => {
  const faults = ['crash', 'reboot', 'power-cut', 'split', 'slow-disk'] as const;
  await runConfigurations(recoverySpace, 1, [
    { servers: 3, faults, levels: ['frequent faults', 'slow disks'] },
    { servers: 3, levels: [LEADER_FAULTS, 'slow disks'] },
    { servers: 3, faults: ['isolate'], levels: [SENDER_REBOOTS, 'slow disks'] },
    { servers: 5, levels: [LEADER_FAULTS, 'unreliable links'] },
  ]);
  await runAll(1, changingMajorities(3, 'crashes'));
  await runSearches('crashes', [3], 9);
  await runFocusedSearch('crashes', 'disk', 10);
  await runSearches('crashes', [5], 3);
  await simulateAll({ ...outlastingRuns(recoverySpace), seeds: 4 });
});
