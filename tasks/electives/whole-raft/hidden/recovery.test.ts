// Step 3: crashes and restarts the learner's server. A term must still have at most one leader (REPORTED-ES), and no
// applied entry may be replaced (REPORTED-SMS). The random configurations and the searches also require that a
// committed entry is on a majority of the disks (REPORTED-DISKS, REPORTED-STORED).

import { connect, idleRuns, note, outlastingRuns, simulateAll, sizedRuns, slowDisk, test, wait } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { casOp, readOp, writeOp } from './calls.ts';
import { recoverySpace } from './fuzz.ts';
import { keptVotes } from './kept-vote-scenarios.ts';
import { outlastedAcknowledgement } from './late-reply-scenarios.ts';
import { runWithDisks, scripted, withoutRetries } from './scenarios.ts';
import { runFocusedSearch, runSearches } from './search-scenarios.ts';
import { recoverySizes } from './sizes.ts';
import { twoCandidates, voterKnowsTerm, waitForWin } from './vote-scenarios.ts';

test('recovers its data after a restart', async () => {
  await runWithDisks(
    1,
    // Nothing but the disks survives, so the read shows whether the data was saved and applied again.
    ...[3, 1].map((servers) => {
      const name = `${servers === 1 ? 'a single server crashes and restarts' : `all ${servers} servers crash and restart`}, twice`;
      return scripted(name, { ...withoutRetries, servers, tags: ['power-cut'] }, function* (d) {
        yield* d.requireStableLeader();
        for (const round of [1, 2]) {
          for (const operation of [writeOp(round), casOp(round, 10 * round)]) yield* d.requireResult('C1', operation);
          yield* d.reboot(d.servers);
          yield* d.requireStableLeader();
          yield* d.requireResult('C2', readOp());
          yield* d.requireCaughtUp();
        }
      });
    }),
    // A restarted server must catch up with a cluster that has gone on without it.
    scripted('each server crashes, misses a write and restarts', withoutRetries, function* (d) {
      for (const server of d.servers) {
        yield* d.inject('crash', [server]);
        yield* d.requireWrites('C1');
        yield* d.inject('restart', [server]);
        yield* d.requireCaughtUp();
      }
    }),
  );
  // Every server must learn of the last commit, although no further request arrives.
  await simulateAll(idleRuns(recoverySpace));
});

test('remembers its term and its vote', async () => {
  await runWithDisks(
    10,
    // The vote must be on disk, or the restarted voter gives a second one.
    twoCandidates(
      'a voter restarts, and a second candidate asks in the same term',
      'restart-after-vote',
      function* (d, winner, voter) {
        yield* waitForWin(d, winner, voter);
        yield wait(10);
        yield* d.reboot([voter, winner]);
      },
    ),
    // It must be there before the reply leaves.
    twoCandidates('a voter crashes just after it has sent its vote', 'crash-after-vote', function* (d, winner, voter) {
      yield* d.reboot([voter]);
      yield* waitForWin(d, winner, voter);
    }),
  );
  // A server that writes only when its term changes would lose this vote.
  await runWithDisks(8, voterKnowsTerm);
  await runWithDisks(
    2,
    // A follower that has forgotten its term would accept the former leader's entries.
    scripted(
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
    ),
  );
  await runWithDisks(
    8,
    // A candidate's vote for itself must be on disk, too.
    twoCandidates(
      'a candidate wins and restarts, and then a second candidate of that term asks for its vote',
      'restart-after-vote',
      function* (d, winner, voter) {
        yield* waitForWin(d, winner, voter);
        yield wait(10);
        yield* d.reboot([winner]);
      },
      'rival',
    ),
  );
  // The voters restart while they lag behind, so that only their saved votes keep them from electing the rival.
  await runWithDisks(2, keptVotes('restart'), keptVotes('restart', 'hear from the winner', 'restart'));
});

test('keeps every entry that it has acknowledged', async () => {
  await runWithDisks(
    2,
    // An entry is committed on two of three servers. Both crash, and only the one with the slow disk returns.
    ...(['follower', 'leader'] as const).map((role) => {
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
    }),
    // Entries that replace others must be saved before they are acknowledged, like any new entry.
    scripted(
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
    ),
  );
  // An acknowledgement waits for a write or a timer until a later term, and must not count there.
  await runWithDisks(1, outlastedAcknowledgement('write'), outlastedAcknowledgement('timer'));
  // In clusters of one to seven, a server with a matching, short, longer or conflicting log crashes after its writes.
  await simulateAll(sizedRuns(recoverySizes));
});

test('applies the same entries everywhere under crashes and partitions', async () => {
  // Generated runs of three servers in changing groups, with old messages and restarts.
  await runSearches('crashes', [3], 9);
  // Generated runs in which a majority restarts after a commit, and another takes over.
  await runFocusedSearch('crashes', 'disk', 10);
  // The changing groups again, with five servers.
  await runSearches('crashes', [5], 3);
  // A write or a message is delayed until a later term.
  await simulateAll({ ...outlastingRuns(recoverySpace), seeds: 4 });
});
