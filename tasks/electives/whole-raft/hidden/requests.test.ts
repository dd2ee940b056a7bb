// Tests what the clients get, whose history must be linearizable (LIN). A read must never return an outdated value, and
// a former leader must not misreport a pending write (step 2). A retried request must take effect once, and get its
// original reply (step 4).

import { connect, hold, outlastingRuns, release, simulate, simulateAll, sizedRuns, test, wait } from '#harness/suite';
import { repeatedRoles } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { casOp, readOp, writeOp } from './calls.ts';
import { clientOf, lostReplies, pendingAtFormerLeader, withClientPerServer } from './client-scenarios.ts';
import { LEADER_FAULTS, requestSpace } from './fuzz.ts';
import { clientsWith, finalPhase, runAll } from './scenarios.ts';
import { runConfigurations, runWithDisks, scripted, withRetries } from './scenarios.ts';
import { runFollowerReadSearch, runSearches } from './search-scenarios.ts';
import { retrySizes } from './sizes.ts';
import { readAtReplacedLeader, readsAfterElection, readsAroundWrite } from './stale-read-scenarios.ts';
import { readsAtLaggingFollower, readsInMinority } from './stale-read-scenarios.ts';

test('executes a retried request only once', () =>
  runWithDisks(
    1,
    // Another client changes the key before each retry, so a second execution would show.
    lostReplies('at the same leader', 'retry', function* () {
      yield wait(50);
    }),
    // The request may then be in the log twice, so a check on its arrival is not enough.
    scripted(
      'a client retries while its first attempt is still uncommitted',
      { ...clientsWith(1, { timeoutMs: 10 }), ...finalPhase, tags: ['retry-while-pending'] },
      function* (d) {
        yield* d.requireStableLeader();
        yield* d.requireResult('C1', writeOp(0));
        let hasRetried = false;
        for (let value = 0; value < 4; value++) {
          const leader = yield* d.requireLeader();
          yield* hold(d.except(leader), [leader]);
          yield* d.begin('C1', casOp(value, value + 1));
          yield wait(130);
          hasRetried ||= !d.run.isFree('C1') && d.hasHeard(leader, 'C1', d.run.now() - 110);
          yield release;
          yield* d.waitForOutcome('C1', 5000);
        }
        d.assume('a retry reached the leader before the commit', hasRetried);
      },
    ),
    // A copy of the first write must not undo the second.
    scripted(
      'an old request arrives again after a later one',
      { ...withRetries, tags: ['late-request'] },
      function* (d) {
        yield* d.requireStableLeader();
        yield* d.keepDuplicates(['C1']);
        yield* d.requireWrites('C1', 2);
        yield* d.deliverHeld('newest-first');
        yield wait(200);
        yield* d.requireResult('C2', readOp());
      },
    ),
    // A request that failed has been executed too, and must not get a second chance.
    scripted(
      'a failed cas arrives again when it would succeed',
      { ...withRetries, tags: ['late-request'] },
      function* (d) {
        yield* d.requireStableLeader();
        yield* d.requireResult('C1', writeOp(0));
        yield* d.keepDuplicates(['C1']);
        yield* d.requireResult('C1', casOp(1, 2));
        yield* d.requireResult('C2', writeOp(1));
        yield* d.deliverHeld('oldest-first');
        yield wait(200);
        yield* d.requireResult('C2', readOp());
      },
    ),
    // Every server needs the sessions, not only the leader that replied.
    lostReplies('at the next leader', 'retry-at-next-leader', function* (d) {
      const old = yield* d.requireLeader();
      yield* d.promote(d.except(old)[0] ?? old, d.servers);
      d.assume('another server took over', d.leaderOf() !== old);
    }),
    // The sessions must also be back after a restart.
    lostReplies('after all servers have restarted', 'retry-after-restart', (d) => d.reboot(d.servers)),
    // A retry must get an answer. The workbook's client gives up in the end, and an unknown outcome is always
    // linearizable.
    scripted('a client repeats a write that was acknowledged', {}, function* (d) {
      const request = d.newRequest(writeOp(1, 'z'));
      for (const name of ['a write', 'the retry of an acknowledged write'])
        yield* d.requireAcknowledgement(d.servers, name, () => request);
    }),
  ));

// This test belongs to step 2, so it must pass without sessions. A client may retry only a read, or a write that no
// other write to its key overlaps.
test('gives no wrong reply when the leader changes', async () => {
  await runAll(
    1,
    // A leader must not answer a read from its own state, nor take old replies as proof that it still leads.
    readAtReplacedLeader('cut off'),
    readAtReplacedLeader('paused'),
    // A new leader must catch up with its predecessor's commits before it answers a read.
    scripted(
      'a client reads from a new leader that does not yet know the last commit',
      { ...withClientPerServer(), tags: ['read-at-new-leader'] },
      function* (d) {
        const old = yield* d.requireStableLeader();
        const [next, behind] = d.except(old) as [NodeId, NodeId];
        yield* d.requireResult('C1', writeOp(1));
        yield* d.requireCaughtUp();
        yield connect([old, next]);
        yield* d.begin('C1', writeOp(2));
        d.assume('the old leader applied the write', yield* d.waitForApply(old, 500));
        yield connect([next, behind]);
        d.assume('the write ended before the read began', yield* d.waitFor(() => d.run.isFree('C1'), 100));
        yield* hold([clientOf(next)], [next]);
        yield* d.begin(clientOf(next), readOp());
        yield* d.requireLeader([next, behind]);
        d.assume('the new leader had not applied the write', d.status(next).lastApplied < d.status(old).lastApplied);
        yield release;
        yield* d.waitFor(() => d.run.isFree(clientOf(next)), 500);
      },
    ),
    // A design that forwards requests must not report a write as refused if an earlier copy may take effect.
    scripted(
      'a follower gets a request, and its messages reach the leader again after the leader has been replaced',
      withClientPerServer({ attemptsMax: 1, timeoutMs: 3000 }),
      function* (d) {
        const old = yield* d.requireStableLeader();
        const [follower, next] = d.except(old) as [NodeId, NodeId];
        yield* d.keepDuplicates([follower], [old]);
        yield* d.allowOnly([follower, old], [old, next]);
        yield* d.begin(clientOf(follower), writeOp(1));
        yield wait(80);
        yield connect([old, next]);
        yield* d.promote(next, [old, next], 1);
        d.assume(
          'the leader was replaced while a forwarded request waited',
          !d.status(old).isLeader || d.run.isFree(clientOf(follower)),
        );
        yield connect([old, follower]);
        yield* d.deliverHeld('oldest-first');
        yield* d.waitFor(() => d.run.isFree(clientOf(follower)), 100);
      },
    ),
    // A former leader must not report success for an overwritten entry, nor a refusal for one that is committed.
    pendingAtFormerLeader('overwritten'),
    pendingAtFormerLeader('committed'),
  );
  await runAll(
    1,
    // Two replies of one follower don't confirm a leadership among five servers.
    scripted(
      'a client reads from a replaced leader that still has one of four followers, whose replies arrive twice',
      { ...withClientPerServer({}, 5), tags: ['stale-read'] },
      function* (d) {
        yield* d.requireStableLeader();
        yield* d.requireResult('C1', writeOp(1));
        const old = yield* d.requireLeader();
        const [partner, ...majority] = d.except(old) as [NodeId, ...NodeId[]];
        yield connect([old, partner], majority);
        yield* d.requireResult(clientOf(yield* d.requireLeader(majority)), writeOp(2));
        yield* d.keepDuplicates([partner], [old]);
        yield* d.begin(clientOf(old), readOp());
        yield wait(120);
        d.assume('the old leader got the read', d.hasHeard(old, clientOf(old)));
        yield* d.deliverHeld('oldest-first');
        yield* d.waitFor(() => d.run.isFree(clientOf(old)), 100);
      },
    ),
  );
  // A design may serve reads at followers, so these runs also ask a follower that lacks the last write.
  await runAll(2, readsAfterElection, readsAtLaggingFollower, readsAroundWrite);
  // A follower must not rely on a leader that has been replaced.
  await runAll(1, readsInMinority('cut off'), readsInMinority('paused'));
  // Generated runs in which each read at a leader is accompanied by one at another server.
  await runFollowerReadSearch(4);
});

test('stays linearizable with retries under crashes and partitions', async () => {
  const faults = ['crash', 'reboot', 'pause', 'split', 'random-links'] as const;
  // Random faults with clients that retry after 15 ms, five clients under drifting clocks, and clients that give up.
  // Each finds a mutant that the rest of the test misses. In this order, they take a falsy value for a missing key,
  // install a late snapshot, and apply an entry as soon as it is stored.
  await runConfigurations(requestSpace, 1, [
    { servers: 3, faults, levels: ['impatient clients', 'three values', 'unreliable links'] },
    { servers: 3, levels: [LEADER_FAULTS, 'five clients', 'drifting clocks'] },
    { servers: 5, faults, levels: ['clients that give up early', 'very late messages'] },
  ]);
  // Generated runs in changing groups, with clients that retry after 10 ms.
  await runSearches('retries', [3], 3);
  // A write or a message is delayed until a later term, this time with reads and retries.
  await simulateAll({ ...outlastingRuns(requestSpace), seeds: 2 });
  // The same servers lead several terms. A former leader gets reads, and bare majorities must answer retries.
  await simulate(repeatedRoles(requestSpace, { servers: 3 }, 60));
  await simulate(repeatedRoles(requestSpace, { servers: 5 }, 4));
  // Up to 1,100 writes come between a request and its retry, before and after a restart.
  await simulateAll(sizedRuns(retrySizes));
});
