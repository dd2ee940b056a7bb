import { connect, heal, hold, note, raftRules, release, test, wait, wrong, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { ELECTION_MS } from './driver.ts';
import { keptVotes } from './kept-votes.ts';
import { crossingRequests, voteAfterSecondPreVote } from './late-votes.ts';
import { runAll, runConfigurations, scripted } from './scenario.ts';
import { runFocusedSearch, runSearches } from './search.ts';
import { electionSpace } from './spaces.ts';
import { twoCandidates, waitForWin } from './votes.ts';

const constantDelays = { network: { delayMsMin: 5, delayMsMax: 5 } };

const lateStart = scripted('S1 joins after the others have elected a leader', {}, function* (d) {
  yield* d.inject('pause', ['S1']);
  yield* d.requireLeader(d.except('S1'));
  yield* d.inject('resume', ['S1']);
  yield* d.requireStableLeader();
});

/** With pre-vote, a follower's needless timeout deposes the leader only if it coincides with another's. */
const longTerm = scripted('3 servers without faults, for 20 seconds', constantDelays, function* (d) {
  yield* d.requireStableLeader(d.servers, 20_000);
});

test('elects a leader and keeps it while nothing fails', () =>
  runAll(
    1,
    ...[3, 5, 1].map((servers) =>
      scripted(
        `${servers === 1 ? 'a single server' : `${servers} servers`} without faults`,
        { servers, ...constantDelays },
        function* (d) {
          yield* d.requireStableLeader(d.servers, 2000);
        },
      ),
    ),
    lateStart,
    longTerm,
  ));

const leaderCutOff = scripted('the leader is cut off and returns, three times', {}, function* (d) {
  for (let round = 0; round < 3; round++) {
    const others = d.except(yield* d.requireStableLeader(d.servers, 700));
    yield connect(others);
    yield* d.requireStableLeader(others);
    yield heal;
  }
  yield* d.requireStableLeader(d.servers, 700);
});

const winnerCutOff = scripted('the winner is cut off before its first message arrives', constantDelays, function* (d) {
  const others = d.except(yield* d.requireLeader());
  yield connect(others);
  yield* d.requireStableLeader(others);
});

const allCutOff = scripted('all links fail for two seconds', { tags: ['failed-election'] }, function* (d) {
  yield connect();
  yield wait(2000);
  d.assume('a server asked for votes in vain', d.usesPreVote || d.servers.some((server) => d.status(server).term > 0));
  yield heal;
  yield* d.requireStableLeader();
});

const deposedLeader = scripted(
  'a leader learns of a newer term, and then hears nothing',
  { tags: ['deposed-leader'] },
  function* (d) {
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
  },
);

/** Servers that keep their first timeouts fail only if those happen to be equal, so this takes many seeds. */
const splitVote = scripted("two of three servers need each other's vote", constantDelays, function* (d) {
  yield* d.inject('pause', ['S3']);
  yield* d.requireLeader(['S1', 'S2']);
});

const missedElection = scripted(
  'a server misses the requests for votes, and then hears from the winner',
  constantDelays,
  function* (d) {
    yield connect(d.except('S3'));
    yield* d.requireLeader(d.except('S3'));
    d.assume('S3 was still in an earlier term', d.settledLeaderOf() === undefined && d.leaderOf() !== undefined);
    yield heal;
    yield* d.requireStableLeader();
  },
);

test('replaces a leader that is cut off', async () => {
  await runAll(2, leaderCutOff, winnerCutOff, allCutOff, deposedLeader);
  await runAll(40, splitVote);
  await runAll(8, missedElection);
});

const duplicatedVotes = scripted(
  'only two of five servers run, and every message arrives twice',
  { servers: 5, tags: ['duplicated-votes'], network: { duplication: 1, lateMsMax: 10 } },
  function* (d) {
    yield* d.inject('pause', ['S3', 'S4', 'S5']);
    yield wait(1200);
    d.assume('a request for votes was answered', d.hasHeard('S1', 'S2') && d.hasHeard('S2', 'S1'));
  },
);

const halfOfTheVotes = scripted('only two of four servers run', { servers: 4, tags: ['half'] }, function* (d) {
  yield* d.inject('pause', ['S3', 'S4']);
  yield wait(1200);
  d.assume('a request for votes was answered', d.hasHeard('S1', 'S2') && d.hasHeard('S2', 'S1'));
});

const oneVoterAtATime = scripted('S1 reaches one other server at a time', { servers: 5 }, function* (d) {
  yield* d.inject('pause', d.except('S1'));
  for (const voter of d.except('S1')) {
    yield connect(['S1', voter]);
    yield* d.inject('resume', [voter]);
    yield wait(700);
    yield* d.inject('pause', [voter]);
  }
  d.assume('S1 heard from two voters', d.except('S1').filter((voter) => d.hasHeard('S1', voter)).length >= 2);
});

const lateVotes = (name: string, delayMsMax: number): Scenario =>
  scripted(name, { tags: ['late-votes'] }, function* (d) {
    const candidate = yield* d.waitFor(() => d.servers.find((server) => d.status(server).term > 0), 3000);
    d.assume('an election began', candidate);
    if (candidate === undefined) return;
    const voters: readonly NodeId[] = d.except(candidate);
    const { term } = d.status(candidate);
    yield note(`the replies to ${candidate} are delayed`);
    yield* hold(voters, [candidate]);
    yield wait(50);
    yield* d.inject('pause', voters);
    const hasRetried = yield* d.waitFor(() => d.status(candidate).term > term, delayMsMax);
    d.assume('the candidate began its next election', hasRetried || d.usesPreVote);
    yield release;
    yield wait(100);
  });

const requestsOfTwoTerms = scripted('a paused voter gets the requests of two terms at once', {}, function* (d) {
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
});

function bareMajority(running: number, servers: number): Scenario {
  return scripted(`only ${running} of ${servers} servers run, which is a majority`, { servers }, function* (d) {
    yield* d.inject('pause', d.servers.slice(0, -running));
    yield* d.requireLeader(d.servers.slice(-running));
  });
}

test('needs one vote each from a majority, in the current term', async () => {
  await runAll(
    2,
    halfOfTheVotes,
    duplicatedVotes,
    oneVoterAtATime,
    lateVotes('votes arrive during the next election', 700),
  );
  await runAll(
    8,
    requestsOfTwoTerms,
    twoCandidates('a second candidate asks for a vote in the same term', 'second-request', waitForWin),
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
    bareMajority(3, 4),
    bareMajority(4, 7),
    lateVotes('votes are delayed until the candidate has timed out', ELECTION_MS / 2),
  );
  await runAll(
    2,
    keptVotes('hear from the former leader'),
    keptVotes('hear from the winner', 'may begin a pre-vote', 'hear from the winner'),
    // A voter may ignore candidates until it misses its leader again.
    keptVotes('may begin a pre-vote', 'hear from the winner', 'may begin a pre-vote'),
    keptVotes('may begin a pre-vote', 'reach the winner'),
    keptVotes('leave the winner without answers'),
  );
  await runAll(1, voteAfterSecondPreVote);
  await runAll(3, crossingRequests);
});

const eachCutOff = scripted('each server is cut off in turn', {}, function* (d) {
  for (const server of d.servers) {
    yield connect(d.except(server));
    yield* d.requireLeader(d.except(server));
  }
});

test('has one leader per term under partitions and lost messages', async () => {
  const faults = ['split', 'one-way', 'bridge', 'pause'] as const;
  await runConfigurations(electionSpace, 2, [
    { servers: 3, faults, levels: ['slow links'] },
    { servers: 5, faults, levels: ['very late messages'] },
  ]);
  await runAll(1, eachCutOff);
  await runFocusedSearch('elections', 'vote', 40);
  await runSearches('elections', [3, 5], 4);
  await runFocusedSearch('elections', 'lost-election', 3);
});
