// Step 2: runs the learner's server with requests and network faults, but without crashes. Servers must apply the same
// entries (REPORTED-SMS) in order (REPORTED-ORDER), and only once a majority can have them (REPORTED-COMMIT). The
// clients' history must be linearizable (LIN), and a connected server must catch up without a further request.

import { connect, heal, note, raftRules, simulateAll, sizedRuns, test, wait, wrong } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { casOp, readOp, writeOp } from './calls.ts';
import { ELECTION_MS } from './driver-scenarios.ts';
import { conflictAfterSharedEntries, conflictTwoTermsAgo, figure8Singly } from './early-commit-scenarios.ts';
import { LEADER_FAULTS, replicationSpace } from './fuzz.ts';
import { outdatedProgress, overwrittenAcknowledgements, repliesOfEarlierTerm } from './late-reply-scenarios.ts';
import { divergedLogs, missedEntries, partialMatch, replacePartlyReplicated } from './repair-scenarios.ts';
import { ANSWER_MS, CONTACT_MS, fastCluster, Gate, reachTerm } from './scenarios.ts';
import { runAll, runConfigurations, scripted, withoutRetries } from './scenarios.ts';
import { runFocusedSearch, runSearches } from './search-scenarios.ts';
import { replicationSizes } from './sizes.ts';
import { requestOfEarlierTerm } from './vote-scenarios.ts';

test('executes requests and applies them on every server', () =>
  runAll(
    1,
    // The operations meet a missing key, a cas that fails, and the falsy values 0 and ''.
    ...[3, 5, 1].map((servers) => {
      const name = `${servers === 1 ? 'a single server executes' : `${servers} servers execute`} reads, writes and compare-and-sets`;
      return scripted(name, { ...withoutRetries, servers }, function* (d) {
        yield* d.requireStableLeader();
        const first = [
          writeOp(1),
          readOp(),
          readOp('y'),
          casOp(1, 2, 'y'),
          casOp(3, 4),
          casOp(1, 0),
          readOp(),
          casOp(0, ''),
          readOp(),
        ];
        for (const operation of first) yield* d.requireResult('C1', operation);
        yield* d.begin('C2', writeOp(5, 'y'));
        yield* d.requireResult('C1', casOp('', 6));
        yield* d.requireCaughtUp();
      });
    }),
  ));

test('repairs the logs of servers that were cut off', async () => {
  // The next leader must find the end of a follower's short log.
  await runAll(2, missedEntries(4));
  await runAll(
    1,
    // The same with a long way to back up.
    missedEntries(50),
    // Uncommitted entries must be replaced, on the former leader and on a follower that stayed with it.
    divergedLogs(3, 3),
    divergedLogs(5, 12),
    // The conflict begins in the middle of one term's entries.
    scripted(
      'a leader returns with entries that the others have committed, followed by entries that they never got',
      withoutRetries,
      function* (d) {
        yield* replacePartlyReplicated(d);
        yield heal;
        yield* d.requireCaughtUp();
      },
    ),
    // Half of the servers are not a majority.
    scripted('the leader reaches only two of four servers', { ...withoutRetries, servers: 4 }, function* (d) {
      const old = yield* d.requireStableLeader();
      const [partner, ...rest] = d.except(old) as [NodeId, NodeId, NodeId];
      yield* d.requireWrites('C1');
      yield* d.requireCaughtUp();
      const { lastApplied } = d.status(old);
      yield connect([old, partner]);
      yield* d.submit(old);
      const startMs = d.run.now();
      const hasApplied = yield* d.waitForApply(old, 300);
      d.assume('the follower answered', d.hasHeard(old, partner, startMs));
      if (!hasApplied) return;
      yield* d.fail(
        raftRules.commitment,
        [old],
        `${old} applied entry ${lastApplied + 1}, which cannot have reached ${rest.join(' or ')}`,
        'an entry is applied only when three of the four servers store it',
        wrong.action('apply', { index: lastApplied + 1 }),
      );
    }),
    // The length of a follower's log says nothing about how much of it matches the leader's.
    scripted(
      'a follower with a longer log of an earlier term answers heartbeats, and then the leader is cut off',
      {},
      function* (d) {
        const old = yield* d.requireCommit(d.servers, 1);
        yield* d.requireCaughtUp();
        yield connect(d.except(old));
        yield* d.submit(old, 4);
        const second = yield* d.requireLeader(d.except(old));
        yield connect([old, second]);
        yield* d.waitFor(() => d.settledLeaderOf([old, second]), ELECTION_MS);
        yield wait(120);
        d.assume(
          'the old leader answered its successor',
          d.leaderOf() === second && d.hasHeard(second, old, d.run.now() - 120),
        );
        yield connect(d.except(second));
        yield* d.submit(second);
        yield* d.requireCommit(d.except(second), 2);
      },
    ),
  );
  await runAll(
    1,
    // The third leader starts beyond the conflict, so it may back up too far, and send only entries that match.
    scripted(
      'a leader returns two terms later, with committed entries followed by entries that nobody else got',
      withoutRetries,
      function* (d) {
        const [old, second] = yield* replacePartlyReplicated(d);
        yield* d.requireCaughtUp(d.except(old));
        yield connect(d.except(second));
        yield* d.requireCaughtUp(d.except(second));
      },
    ),
  );
  // A follower accepts a message that ends before its conflicting entries, and the leader must not count those.
  await runAll(1, ...[4, 20, 130].map(conflictAfterSharedEntries));
  // Clusters of one to seven servers, in which a minority misses up to 1,100 writes.
  await simulateAll(sizedRuns(replicationSizes));
  await runAll(
    1,
    // A follower must not commit beyond the last entry of the message that it has accepted.
    partialMatch,
    // The conflict after shared entries again, for a leader that doesn't pipeline.
    conflictTwoTermsAgo(130),
    // Conflicting entries that stay at the end of a log give it an earlier last term, so its server votes too readily.
    scripted(
      'a follower with many conflicting entries helps to commit a few new ones, and then votes',
      fastCluster,
      function* (d) {
        const old = yield* d.requireCommit(d.servers, 0);
        yield connect(d.except(old));
        yield* d.submit(old, 8);
        const second = yield* d.requireCommit(d.except(old), 1);
        yield connect([old, second]);
        yield* d.requireCommit([old, second], 2);
        yield connect(d.except(second));
        yield* d.requireCommit(d.except(second), 3);
      },
    ),
  );
});

test('elects only a server that has every committed entry', () =>
  runAll(
    2,
    // The outdated server asks first, and its shorter log must cost it the vote.
    scripted(
      'a server that lacks committed entries runs for leader',
      { ...withoutRetries, tags: ['short-log'] },
      function* (d) {
        const leader = yield* d.requireStableLeader();
        const [, behind] = d.except(leader) as [NodeId, NodeId];
        yield* d.requireWrites('C1');
        yield connect(d.except(behind));
        yield* d.requireWrites('C1', 2);
        yield connect(d.except(leader));
        yield* d.provokeCandidacy(behind, d.except(leader));
        yield* d.requireWrites('C2');
      },
    ),
    // The last entry's term counts before the log's length.
    scripted(
      'a server with a longer but older log runs for leader',
      { ...withoutRetries, tags: ['long-old-log'] },
      function* (d) {
        const old = yield* d.requireStableLeader();
        yield* d.requireWrites('C1');
        yield connect(d.except(old));
        yield* d.submit(old, 8);
        const second = yield* d.requireStableLeader(d.except(old));
        yield* d.submit(second);
        d.assume('the second leader applied an entry', yield* d.waitForApply(second, 500));
        yield wait(100);
        const group = d.except(second);
        yield connect(group);
        yield* d.waitFor(() => !d.status(old).isLeader, 500);
        yield* d.provokeCandidacy(old, group);
        yield* d.requireWrites('C2');
      },
    ),
    // A voter must adopt the term of a candidate that it refuses, and that candidate must later vote for it.
    scripted('of the two remaining servers, one has the newer term, and the other the newer log', {}, function* (d) {
      const old = yield* d.requireCommit(d.servers, 1);
      const { term } = d.status(old);
      yield connect(d.except(old));
      const candidate = yield* d.waitFor(
        () => d.except(old).find((server) => d.status(server).term > term),
        ELECTION_MS,
      );
      d.assume('an election began', candidate);
      if (candidate === undefined) return;
      yield connect(d.except(candidate));
      yield* d.requireCommit(d.except(candidate), 2);
      yield connect(d.except(old));
      yield* d.requireCommit(d.except(old), 3);
    }),
  ));

test('does not commit an entry of an earlier term by counting its copies', async () => {
  await runAll(
    2,
    // A design with a no-op can count old entries too early only if they fill more than one message.
    ...[2, 12, 70].map((oldEntries) => {
      const name = `Figure 8: a leader returns with ${oldEntries} uncommitted entries of its earlier term`;
      return scripted(name, { ...withoutRetries, tags: ['figure-8'] }, function* (d) {
        const first = yield* d.requireStableLeader();
        yield* d.submit(first);
        yield* d.requireCaughtUp();
        yield connect(d.except(first));
        yield* d.submit(first, oldEntries);
        const second = yield* d.requireLeader(d.except(first));
        const [third] = d.except(first, second) as [NodeId];
        yield note(`${second} gets an entry of its own term, which reaches nobody`);
        yield connect([first, third]);
        yield* d.submit(second);
        const { term } = d.status(second);
        const leadsAgain = (): boolean => d.status(first).isLeader && d.status(first).term > term;
        if (!d.assume('the first leader was elected again', yield* d.waitFor(leadsAgain, 3000))) return;
        yield note(`${first} is cut off as soon as it applies an entry`);
        // Without a no-op, a correct leader applies nothing here.
        yield* d.waitForApply(first, 400 + 60 * oldEntries);
        yield connect([second, third]);
        yield* d.requireWrites('C1');
      });
    }),
  );
  // The leader's next message usually hides an early commit, so here it is replaced before that arrives. The second
  // run leaves time for a leader that works in ticks.
  await runAll(1, figure8Singly(130), figure8Singly(130, ANSWER_MS));
});

test('is not misled by late and duplicated messages', async () => {
  await runAll(
    2,
    // An old message must not truncate entries that the follower has acknowledged since.
    scripted(
      'old messages of the leader arrive again after it has committed an entry',
      { ...withoutRetries, tags: ['late-requests'] },
      function* (d) {
        const leader = yield* d.requireStableLeader();
        const [follower] = d.except(leader) as [NodeId];
        yield connect([leader, follower]);
        yield* d.keepDuplicates([leader], [follower]);
        for (let i = 0; i < 2; i++) {
          yield wait(60);
          yield* d.submit(leader);
          d.assume('the leader applied the entry', yield* d.waitForApply(leader, 500));
        }
        yield* d.inject('pause', [leader]);
        yield* d.deliverHeld('newest-first');
        yield connect(d.except(leader));
        yield* d.requireWrites('C1');
      },
    ),
    // A reply to an old message must not count for the new entry, which no follower has got.
    scripted(
      'old replies arrive again while a follower is cut off',
      { ...withoutRetries, tags: ['late-replies'] },
      function* (d) {
        const leader = yield* d.requireStableLeader();
        const followers = d.except(leader);
        yield* d.keepDuplicates(followers, [leader]);
        yield* d.requireWrites('C1', 3);
        yield { do: 'isolate', node: leader, way: 'out' };
        yield* d.submit(leader);
        yield* d.deliverHeld('oldest-first');
        yield wait(100);
        yield connect(followers);
        yield* d.requireWrites('C2');
      },
    ),
  );
  await runAll(
    1,
    // A leader must ignore the replies to what it sent in an earlier term.
    repliesOfEarlierTerm,
    // Two replies of one follower are still only one copy.
    scripted(
      "the leader reaches only two of five servers, and its follower's replies arrive twice",
      { servers: 5 },
      function* (d) {
        const leader = yield* d.requireCommit(d.servers, 0);
        const [partner, ...rest] = d.except(leader) as [NodeId, ...NodeId[]];
        const { lastApplied } = d.status(leader);
        yield connect([leader, partner]);
        yield* d.keepDuplicates([partner], [leader]);
        yield* d.submit(leader);
        yield wait(100);
        d.assume('the follower answered', d.hasHeard(leader, partner, d.run.now() - 100));
        yield* d.deliverHeld('oldest-first');
        yield wait(20);
        if (d.status(leader).lastApplied === lastApplied) return;
        yield connect(rest);
        yield* d.requireCommit(rest, 1);
      },
    ),
    // An outdated rejection must not stop replication to a follower that has caught up.
    scripted(
      'a follower has caught up, and its old rejections arrive again while the leader needs it for a majority',
      {},
      function* (d) {
        const old = yield* d.requireCommit(d.servers, 1);
        const [, behind] = d.except(old) as [NodeId, NodeId];
        const pair = d.except(old);
        yield connect(d.except(behind));
        yield* d.requireCommit(d.except(behind), 2);
        yield connect(pair);
        const leader = yield* d.requireLeader(pair);
        yield* d.keepDuplicates([behind], [leader]);
        yield* d.allowOnly([leader, behind]);
        yield wait(350);
        d.assume('the leader reached the follower', d.hasHeard(behind, leader, d.run.now() - 350));
        yield connect(pair);
        yield* d.requireCommit(pair, 3);
        d.assume('the rejected leader still led', d.leaderOf(pair) === leader);
        yield* d.deliverHeld('newest-first');
        yield* d.requireCommit(pair, 4);
      },
    ),
    // The replies of an earlier term again, with a script that makes the first leader win its next election.
    overwrittenAcknowledgements('late'),
  );
  // A leader must forget what its followers acknowledged in its earlier term.
  await runAll(1, overwrittenAcknowledgements('prompt'));
  await runAll(
    1,
    // No follower is behind, so only a leader that answers every reply with a request exceeds the limits on messages.
    scripted(
      'half of the messages arrive twice while the cluster is idle',
      { network: { duplication: 0.5, lateMsMax: 10 } },
      function* (d) {
        yield* d.requireCommit(d.servers, 1);
        yield wait(500);
      },
    ),
  );
  await runAll(
    2,
    // What the leader knew of a follower in its earlier term lies beyond its present log.
    outdatedProgress,
    // A voter's vote is free again in a later term, but not for a candidate of the earlier one.
    requestOfEarlierTerm,
  );
  await runAll(
    1,
    // Terms must be compared as numbers. As text, "2" to "9" come after "10".
    scripted(
      'entries from a leader of a one-digit term arrive after term 10 has committed others',
      { ...fastCluster, servers: 5 },
      function* (d) {
        const gate = new Gate();
        const old = yield* reachTerm(d, d.servers, 2);
        yield* d.requireCommit(d.servers, 0);
        yield* d.requireCaughtUp();
        const group = d.except(old);
        yield* gate.admit((from, to) => from !== old && to !== old);
        yield* d.submit(old, 2);
        yield wait(CONTACT_MS);
        yield* d.inject('pause', [old]);
        const late = yield* gate.take(old, group);
        yield* reachTerm(d, group, 10);
        yield* d.requireCommit(group, 1);
        yield* d.requireCaughtUp(group);
        yield* gate.deliver(late);
        // Only the old leader has yet to apply the entries that the late ones may have replaced.
        yield* gate.admit(() => true);
        yield* d.inject('resume', [old]);
        yield* d.requireCommit(d.servers, 2);
        yield* d.requireCaughtUp();
      },
    ),
  );
});

test('applies the same entries everywhere under partitions and lost messages', async () => {
  // Faults aimed at each leader of three and five servers. Without the first, the test misses the mutant that reports a
  // definite error when it steps down. Without the second, it misses one that keeps matchIndex from an earlier term.
  await runConfigurations(replicationSpace, 1, [
    { servers: 3, levels: [LEADER_FAULTS] },
    { servers: 5, levels: [LEADER_FAULTS, 'unreliable links'] },
  ]);
  // Generated runs of five servers in which two candidates compete, and the loser tries again after a commit.
  await runFocusedSearch('replication', 'rivals', 30, 5);
  // Generated runs of three servers in changing groups, with requests and old messages.
  await runSearches('replication', [3], 12);
  // Generated runs in which two groups compete for one server's vote, this time with entries.
  await runFocusedSearch('replication', 'vote', 10);
  // The changing groups again, with five servers.
  await runSearches('replication', [5], 3);
});
