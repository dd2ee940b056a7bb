// Step 1: runs the learner's server without requests or crashes. A server's term must never decrease (REPORTED-TERM), a
// term has at most one leader (REPORTED-ES), and that leader needs a majority's votes in its own term (ELECTED,
// REPORTED-VOTERS). The scripts also require that a connected majority elects a leader and keeps it.

import { connect, heal, raftRules, test, wait, wrong } from '#harness/suite';
import { ELECTION_MS } from './driver-scenarios.ts';
import { electionSpace } from './fuzz.ts';
import { keptVotes } from './kept-vote-scenarios.ts';
import { runAll, runConfigurations, scripted } from './scenarios.ts';
import { runFocusedSearch, runSearches } from './search-scenarios.ts';
import { crossingRequests, lateVotes, twoCandidates, voteAfterSecondPreVote, waitForWin } from './vote-scenarios.ts';

const constantDelays = { network: { delayMsMin: 5, delayMsMax: 5 } };

test('elects a leader and keeps it while nothing fails', () =>
  runAll(
    1,
    // A single server must win without any message.
    ...[3, 5, 1].map((servers) =>
      scripted(
        `${servers === 1 ? 'a single server' : `${servers} servers`} without faults`,
        { servers, ...constantDelays },
        function* (d) {
          yield* d.requireStableLeader(d.servers, 2000);
        },
      ),
    ),
    // The latecomer must end up in the same term as the others.
    scripted('S1 joins after the others have elected a leader', {}, function* (d) {
      yield* d.inject('pause', ['S1']);
      yield* d.requireLeader(d.except('S1'));
      yield* d.inject('resume', ['S1']);
      yield* d.requireStableLeader();
    }),
    // This run is long because, with pre-vote, the leader is deposed only if two followers time out together.
    scripted('3 servers without faults, for 20 seconds', constantDelays, function* (d) {
      yield* d.requireStableLeader(d.servers, 20_000);
    }),
  ));

test('replaces a leader that is cut off', async () => {
  await runAll(
    2,
    // Each former leader must step down and adopt the newer term when it returns.
    scripted('the leader is cut off and returns, three times', {}, function* (d) {
      for (let round = 0; round < 3; round++) {
        const others = d.except(yield* d.requireStableLeader(d.servers, 700));
        yield connect(others);
        yield* d.requireStableLeader(others);
        yield heal;
      }
      yield* d.requireStableLeader(d.servers, 700);
    }),
    // The voters never hear from the winner, and must time out although they have voted.
    scripted('the winner is cut off before its first message arrives', constantDelays, function* (d) {
      const others = d.except(yield* d.requireLeader());
      yield connect(others);
      yield* d.requireStableLeader(others);
    }),
    // A candidate that gets no answers must try again.
    scripted('all links fail for two seconds', { tags: ['failed-election'] }, function* (d) {
      yield connect();
      yield wait(2000);
      d.assume(
        'a server asked for votes in vain',
        d.usesPreVote || d.servers.some((server) => d.status(server).term > 0),
      );
      yield heal;
      yield* d.requireStableLeader();
    }),
    // A leader that steps down needs its election timer again.
    scripted('a leader learns of a newer term, and then hears nothing', { tags: ['deposed-leader'] }, function* (d) {
      const old = yield* d.requireStableLeader();
      yield connect(d.except(old));
      const successor = yield* d.requireStableLeader(d.except(old));
      yield connect(d.except(successor));
      if (!d.assume('the old leader stepped down', yield* d.waitFor(() => !d.status(old).isLeader, 1000))) return;
      yield connect();
      yield wait(100);
      if (yield* d.waitForSender((server) => server === old, ELECTION_MS)) return;
      yield* d.fail(
        raftRules.progress,
        [old],
        `${old} stepped down and then heard from no leader, but it never started an election`,
        'a server that hears from no leader asks the others for their votes',
        wrong.missing('send'),
      );
    }),
  );
  await runAll(
    40,
    // Servers that keep their first timeouts fail only if those happen to be equal, so this takes many seeds.
    scripted("two of three servers need each other's vote", constantDelays, function* (d) {
      yield* d.inject('pause', ['S3']);
      yield* d.requireLeader(['S1', 'S2']);
    }),
  );
  await runAll(
    8,
    // A server must adopt a newer term from a leader's message, too.
    scripted('a server misses the requests for votes, and then hears from the winner', constantDelays, function* (d) {
      yield connect(d.except('S3'));
      yield* d.requireLeader(d.except('S3'));
      d.assume('S3 was still in an earlier term', d.settledLeaderOf() === undefined && d.leaderOf() !== undefined);
      yield heal;
      yield* d.requireStableLeader();
    }),
  );
});

test('needs one vote each from a majority, in the current term', async () => {
  await runAll(
    2,
    // Half of the votes are not a majority.
    scripted('only two of four servers run', { servers: 4, tags: ['half'] }, function* (d) {
      yield* d.inject('pause', ['S3', 'S4']);
      yield wait(1200);
      d.assume('a request for votes was answered', d.hasHeard('S1', 'S2') && d.hasHeard('S2', 'S1'));
    }),
    // A candidate that counts replies instead of voters would reach three.
    scripted(
      'only two of five servers run, and every message arrives twice',
      { servers: 5, tags: ['duplicated-votes'], network: { duplication: 1, lateMsMax: 10 } },
      function* (d) {
        yield* d.inject('pause', ['S3', 'S4', 'S5']);
        yield wait(1200);
        d.assume('a request for votes was answered', d.hasHeard('S1', 'S2') && d.hasHeard('S2', 'S1'));
      },
    ),
    // Votes from different terms must not add up.
    scripted('S1 reaches one other server at a time', { servers: 5 }, function* (d) {
      yield* d.inject('pause', d.except('S1'));
      for (const voter of d.except('S1')) {
        yield connect(['S1', voter]);
        yield* d.inject('resume', [voter]);
        yield wait(700);
        yield* d.inject('pause', [voter]);
      }
      d.assume('S1 heard from two voters', d.except('S1').filter((voter) => d.hasHeard('S1', voter)).length >= 2);
    }),
    // A vote counts only in the term in which it was given.
    lateVotes('votes arrive during the next election', 700),
  );
  // A server votes for at most one candidate in each term.
  await runAll(
    8,
    // Two candidates' requests have piled up when the voter resumes.
    scripted('a paused voter gets the requests of two terms at once', {}, function* (d) {
      yield* d.inject('pause', ['S3']);
      yield connect(['S1', 'S3'], ['S2', 'S3']);
      const areRivals = yield* d.waitFor(
        () => d.status('S1').term > 1 && d.status('S1').term === d.status('S2').term,
        1500,
      );
      d.assume('S1 and S2 ran for the same later term', areRivals || d.usesPreVote);
      yield wait(12);
      yield* d.inject('resume', ['S3']);
      yield wait(100);
    }),
    // The voter has not heard from the winner since its vote.
    twoCandidates('a second candidate asks for a vote in the same term', 'second-request', waitForWin),
    // A heartbeat of the same term must not clear the vote.
    twoCandidates(
      "a second candidate asks after the winner's first heartbeat",
      'request-after-heartbeat',
      function* (d, winner) {
        d.assume('the first candidate won', yield* d.waitFor(() => d.status(winner).isLeader, 100));
        yield wait(15);
      },
    ),
  );
  await runAll(
    1,
    // Code that demands more than a majority would pass the runs above.
    ...[
      { running: 3, servers: 4 },
      { running: 4, servers: 7 },
    ].map(({ running, servers }) =>
      scripted(`only ${running} of ${servers} servers run, which is a majority`, { servers }, function* (d) {
        yield* d.inject('pause', d.servers.slice(0, -running));
        yield* d.requireLeader(d.servers.slice(-running));
      }),
    ),
    // The late votes again, for a design whose election timeout is longer than 700 ms.
    lateVotes('votes are delayed until the candidate has timed out', ELECTION_MS / 2),
  );
  // A vote lasts for its whole term, whatever the voter hears or does before a rival asks.
  await runAll(
    2,
    keptVotes('hear from the former leader'),
    keptVotes('hear from the winner', 'may begin a pre-vote', 'hear from the winner'),
    // A voter may ignore candidates until it misses its leader again.
    keptVotes('may begin a pre-vote', 'hear from the winner', 'may begin a pre-vote'),
    keptVotes('may begin a pre-vote', 'reach the winner'),
    keptVotes('leave the winner without answers'),
  );
  // With pre-vote, too, a vote must not count in the next term.
  await runAll(1, voteAfterSecondPreVote);
  // A candidate has voted for itself, and must refuse its rival.
  await runAll(3, crossingRequests);
});

test('has one leader per term under partitions and lost messages', async () => {
  const faults = ['split', 'one-way', 'bridge', 'pause'] as const;
  // Random partitions and pauses, on three servers with slow links and on five with very late messages.
  // The test needs one of them to find the mutant that doesn't restart its election timer on a heartbeat.
  await runConfigurations(electionSpace, 2, [
    { servers: 3, faults, levels: ['slow links'] },
    { servers: 5, faults, levels: ['very late messages'] },
  ]);
  await runAll(
    1,
    // The others must elect a leader, whichever server is missing.
    scripted('each server is cut off in turn', {}, function* (d) {
      for (const server of d.servers) {
        yield connect(d.except(server));
        yield* d.requireLeader(d.except(server));
      }
    }),
  );
  // Generated runs in which two groups compete for one server's vote.
  await runFocusedSearch('elections', 'vote', 40);
  // Generated runs of three and five servers in changing groups, with old messages.
  await runSearches('elections', [3, 5], 4);
  // Generated runs in which a candidate rejoins the others with a higher term.
  await runFocusedSearch('elections', 'lost-election', 3);
});
