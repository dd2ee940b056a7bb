// Step 5: writes large values, so that every design must take snapshots. A disk must stay small, a server must recover
// and catch up from a snapshot, and the earlier rules still hold. A wrong snapshot often shows as an entry whose result
// differs between servers (SAME-RESULT), or as a history that is not linearizable (LIN).

import { connect, heal, note, repeatedRoles, simulate, simulateAll, sizedRuns, test, wait } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { largeBurst } from './backlog-scenarios.ts';
import { casOp, largeValue, readOp, writeOp, WRITES_PER_SNAPSHOT } from './calls.ts';
import { requireSmallDisks } from './checks.ts';
import { lostReplies } from './client-scenarios.ts';
import { LEADER_FAULTS, SENDER_REBOOTS, snapshotSpace } from './fuzz.ts';
import { keptVotes } from './kept-vote-scenarios.ts';
import { lateSnapshot, snapshotBehindLog, snapshotInLaterTerm } from './late-snapshot-scenarios.ts';
import { snapshotAtEndOfTerm, snapshotOfEarlierTerm } from './late-snapshot-scenarios.ts';
import { changingMajorities, unevenFollowers } from './random-fault-scenarios.ts';
import { ANSWER_MS, runConfigurations, runWithDisks, scripted, withRetries } from './scenarios.ts';
import { measureScorecard } from './scorecard-scenarios.ts';
import { runSearches } from './search-scenarios.ts';
import { snapshotSizes } from './sizes.ts';
import { duplicatedTransfer, followerAhead, interruptedTransfer, overtakenSnapshot } from './snapshot-scenarios.ts';
import { repeatedTransfer, requireLargeWrites, restartAtSingleServer } from './snapshot-scenarios.ts';
import { retryAtSingleServer } from './snapshot-scenarios.ts';

test('keeps its durable state small', () =>
  runWithDisks(
    1,
    // The others must not keep their logs for S3, which must then catch up without them.
    scripted('many large writes, at first with a server down', withRetries, function* (d) {
      yield* d.inject('crash', ['S3']);
      yield* requireLargeWrites(d);
      yield* requireSmallDisks(d, ['S1', 'S2']);
      yield* d.inject('restart', ['S3']);
      yield* requireSmallDisks(d, d.servers);
      yield* requireLargeWrites(d);
      yield* requireSmallDisks(d, d.servers);
    }),
    largeBurst,
  ));

test('recovers and catches up from snapshots', async () => {
  await runWithDisks(
    1,
    // The first value of y is only in the snapshots, and its later values are in the logs after them.
    scripted(
      'all servers restart from their snapshots',
      { ...withRetries, tags: ['restart-from-snapshot'] },
      function* (d) {
        yield* d.requireResult('C2', writeOp(1, 'y'));
        yield* requireLargeWrites(d);
        for (const value of [1, 2, 3]) {
          yield* d.requireResult('C2', casOp(value, value + 1, 'y'));
          yield* d.reboot(d.servers);
        }
        yield* d.requireResult('C2', readOp('y'));
      },
    ),
    // The follower must save what it installs, and old messages must not take it back.
    scripted(
      'a follower installs a snapshot, restarts, gets old messages again and becomes the leader',
      { ...withRetries, tags: ['installed-snapshot'] },
      function* (d) {
        const leader = yield* d.requireStableLeader();
        const [other, behind] = d.except(leader) as [NodeId, NodeId];
        yield* d.keepDuplicates([leader], [behind]);
        yield* d.requireResult('C2', writeOp(1, 'y'));
        yield* d.inject('crash', [behind]);
        const { lastApplied } = d.status(leader);
        yield* d.requireResult('C2', casOp(1, 2, 'y'));
        yield* requireLargeWrites(d);
        yield* d.inject('restart', [behind]);
        d.assume(
          'the follower installed a snapshot',
          yield* d.waitForSender((server) => server === behind && d.status(behind).lastApplied > lastApplied, 2000),
        );
        yield* d.reboot([behind]);
        yield* d.requireCaughtUp();
        yield connect([leader, behind]);
        yield* d.requireResult('C2', casOp(2, 3, 'y'));
        yield* d.inject('pause', [leader]);
        yield* d.deliverHeld('oldest-first');
        yield connect([other, behind]);
        yield* d.reboot([behind]);
        yield* d.requireResult('C1', readOp('y'));
      },
    ),
    // A server whose log is empty must compare a candidate's log with its snapshot's last entry.
    scripted(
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
    ),
    // Each write must leave a state from which the server can restart.
    // The script states no assumption, because a design need never write twice in a row.
    scripted('a follower crashes between two consecutive writes', withRetries, function* (d) {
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
    }),
    // A snapshot must not discard later entries that the follower has acknowledged.
    lateSnapshot(10),
    lateSnapshot(25),
    // The sessions belong in the snapshot.
    lostReplies('after a snapshot and a restart', 'retry-after-snapshot', function* (d) {
      yield* requireLargeWrites(d, 'C2');
      yield* d.reboot(d.servers);
    }),
    // The late snapshot again, at a third length.
    lateSnapshot(8),
    // No other server can repair a wrong snapshot here.
    restartAtSingleServer,
    // The leader needs a follower that has already discarded the entries that it sends.
    followerAhead,
    // A snapshot that is newer than the follower's own must still not lower its lastApplied.
    overtakenSnapshot,
    // The leader must repeat a transfer that has failed.
    repeatedTransfer('its reply to a snapshot is lost'),
    repeatedTransfer('it restarts as a snapshot arrives'),
    // What remains of an unfinished transfer must not spoil the next one.
    interruptedTransfer('is cut off'),
    interruptedTransfer('loses its leader'),
    // A single server must answer a retry from the sessions in its own snapshot.
    retryAtSingleServer,
    // Saving a snapshot must not erase the vote.
    keptVotes('get a snapshot', 'restart'),
  );
  // One server, or one of three, crashes after each kind of write, up to those of a snapshot.
  await simulateAll(sizedRuns(snapshotSizes));
  await runWithDisks(
    1,
    // Only the follower's log shows that the snapshot is outdated.
    snapshotBehindLog(1),
    snapshotBehindLog(2),
    // A leader must ignore a snapshot from an earlier term.
    snapshotOfEarlierTerm,
    // A snapshot must have the term of its last entry, not the term in which it was taken, nor that of the next entry.
    snapshotInLaterTerm,
    snapshotAtEndOfTerm,
  );
  // For a design that sends a snapshot in chunks: the first one arrives twice, or is the only one to arrive.
  await runWithDisks(1, duplicatedTransfer, interruptedTransfer('loses its leader', ANSWER_MS));
});

test('stays linearizable with snapshots under crashes and partitions', async () => {
  const faults = ['crash', 'reboot', 'power-cut', 'isolate', 'split'] as const;
  // Lasting crashes and partitions, with many duplicates and five clients.
  // Without this run, the test misses a mutant that replies with the result of another leader's entry.
  await runConfigurations(snapshotSpace, 1, [
    { servers: 3, faults, levels: ['lasting faults', 'many duplicates', 'five clients'] },
  ]);
  // Servers are cut off or paused for long, and restart just after they send.
  // Without this run, the test misses a mutant that serves reads from the leader's memory.
  await runConfigurations(snapshotSpace, 4, [
    { servers: 3, faults: ['isolate', 'pause'], levels: [SENDER_REBOOTS, 'lasting faults', 'five clients'] },
  ]);
  // Faults aimed at each new leader, on unreliable links.
  // Without this run, the test misses a mutant of WR-ENTRY-NOT-SAVED.
  await runConfigurations(snapshotSpace, 2, [
    { servers: 3, levels: [LEADER_FAULTS, 'unreliable links', 'five clients'] },
  ]);
  // Bare majorities must make progress, so no third server hides a follower that is stuck on a snapshot.
  await runWithDisks(2, changingMajorities(3), unevenFollowers(3));
  // Generated runs in changing groups, with large values, old messages and restarts.
  await runSearches('snapshots', [3], 2);
  // The same servers lead and lag in several terms, and transfers of snapshots are interrupted.
  await simulate(repeatedRoles(snapshotSpace, { servers: 3 }, 12));
  await simulate(repeatedRoles(snapshotSpace, { servers: 5 }, 4));
  // Measures the figures of the lesson's scorecard, which earn no points.
  await measureScorecard();
});
