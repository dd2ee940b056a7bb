import {
  connect,
  heal,
  hold,
  note,
  raftRules,
  simulateAll,
  sizedRuns,
  test,
  wait,
  wrong,
  type Scenario,
} from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, ELECTION_MS, type Steps } from './driver.ts';
import { conflictAfterSharedEntries, conflictTwoTermsAgo, figure8Singly } from './early-commits.ts';
import { ANSWER_MS, CONTACT_MS, fastCluster, Gate } from './gate.ts';
import { requestOfEarlierTerm } from './late-votes.ts';
import { changingMajorities } from './majorities.ts';
import { partialMatch } from './partial-match.ts';
import { cas, read, runAll, runConfigurations, scripted, withoutRetries, write } from './scenario.ts';
import { runFocusedSearch, runSearches } from './search.ts';
import { replicationSizes } from './sizes.ts';
import { LEADER_FAULTS, replicationSpace } from './spaces.ts';

function operations(servers: number): Scenario {
  const name = `${servers === 1 ? 'a single server executes' : `${servers} servers execute`} reads, writes and compare-and-sets`;
  return scripted(name, { ...withoutRetries, servers }, function* (d) {
    yield* d.requireStableLeader();
    const first = [write(1), read(), read('y'), cas(1, 2, 'y'), cas(3, 4), cas(1, 0), read(), cas(0, ''), read()];
    for (const operation of first) yield* d.requireResult('C1', operation);
    yield* d.begin('C2', write(5, 'y'));
    yield* d.requireResult('C1', cas('', 6));
    yield* d.requireCaughtUp();
  });
}

test('executes requests and applies them on every server', () => runAll(1, ...[3, 5, 1].map(operations)));

/** Finding the end of a short log can take longer than an election timeout. */
function missedEntries(count: number): Scenario {
  const options = { ...withoutRetries, network: { delayMsMin: 10, delayMsMax: 10 } };
  return scripted(`a follower misses ${count} entries, and the next leader must find out`, options, function* (d) {
    const leader = yield* d.requireStableLeader();
    const [, behind] = d.except(leader) as [NodeId, NodeId];
    yield connect(d.except(behind));
    yield* d.submit(leader, count - 1);
    yield* d.requireWrites('C1');
    yield* d.requireCaughtUp(d.except(behind));
    yield connect(d.except(leader));
    yield* d.requireCaughtUp(d.except(leader));
  });
}

function divergedLogs(servers: number, uncommitted: number): Scenario {
  const name = `the leader of ${servers} servers appends ${uncommitted} entries without a majority, and returns two terms later`;
  return scripted(name, { ...withoutRetries, servers }, function* (d) {
    const old = yield* d.requireStableLeader();
    yield* d.requireWrites('C1');
    const minority = [old, ...d.except(old).slice(0, (servers >> 1) - 1)];
    const majority = d.except(...minority);
    yield connect(minority, majority);
    yield* d.submit(old, uncommitted);
    const second = yield* d.requireStableLeader(majority);
    yield* d.submit(second, 6);
    yield* d.requireWrites('C2');
    const isReplaced = yield* d.promote(majority.find((server) => server !== second) as NodeId, majority);
    // Pre-vote protects the second leader. `longOldLog` cuts it off instead.
    d.assume('a third leader took over', isReplaced || d.usesPreVote);
    yield heal;
    yield* d.requireCaughtUp();
  });
}

const halfOfTheServers = scripted(
  'the leader reaches only two of four servers',
  { ...withoutRetries, servers: 4 },
  function* (d) {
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
  },
);

/** Cuts off a leader whose last entries nobody has, and which doesn't know that the others have the earlier ones. */
function* replacePartlyReplicated(d: Driver): Steps<readonly [old: NodeId, second: NodeId]> {
  const old = yield* d.requireStableLeader();
  yield* d.requireWrites('C1');
  yield { do: 'isolate', node: old, way: 'in' };
  yield* d.submit(old, 20);
  yield wait(60);
  d.assume(
    'the leader reached a follower',
    d.except(old).some((server) => d.hasHeard(server, old, d.run.now() - 60)),
  );
  yield connect(d.except(old));
  yield* d.submit(old, 3);
  const second = yield* d.requireStableLeader(d.except(old));
  yield* d.submit(second);
  d.assume('the second leader applied an entry', yield* d.waitForApply(second, 500));
  return [old, second];
}

const partlyReplicated = scripted(
  'a leader returns with entries that the others have committed, followed by entries that they never got',
  withoutRetries,
  function* (d) {
    yield* replacePartlyReplicated(d);
    yield heal;
    yield* d.requireCaughtUp();
  },
);

/** The third leader starts beyond the conflict, so it may back up too far, and send only entries that match. */
const partlyReplicatedTwoTermsAgo = scripted(
  'a leader returns two terms later, with committed entries followed by entries that nobody else got',
  withoutRetries,
  function* (d) {
    const [old, second] = yield* replacePartlyReplicated(d);
    yield* d.requireCaughtUp(d.except(old));
    yield connect(d.except(second));
    yield* d.requireCaughtUp(d.except(second));
  },
);

const longerLog = scripted(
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
);

/** Conflicting entries that stay at the end of a log give it an earlier last term, so its server votes too readily. */
const longConflict = scripted(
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
);

test('repairs the logs of servers that were cut off', async () => {
  await runAll(2, missedEntries(4));
  await runAll(
    1,
    missedEntries(50),
    divergedLogs(3, 3),
    divergedLogs(5, 12),
    partlyReplicated,
    halfOfTheServers,
    longerLog,
  );
  await runAll(1, partlyReplicatedTwoTermsAgo);
  await runAll(1, ...[4, 20, 130].map(conflictAfterSharedEntries));
  await simulateAll(sizedRuns(replicationSizes));
  await runAll(1, partialMatch, conflictTwoTermsAgo(130), longConflict);
});

const shortLog = scripted(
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
);

const longOldLog = scripted(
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
);

const newerTermOlderLog = scripted(
  'of the two remaining servers, one has the newer term, and the other the newer log',
  {},
  function* (d) {
    const old = yield* d.requireCommit(d.servers, 1);
    const { term } = d.status(old);
    yield connect(d.except(old));
    const candidate = yield* d.waitFor(() => d.except(old).find((server) => d.status(server).term > term), ELECTION_MS);
    d.assume('an election began', candidate);
    if (candidate === undefined) return;
    yield connect(d.except(candidate));
    yield* d.requireCommit(d.except(candidate), 2);
    yield connect(d.except(old));
    yield* d.requireCommit(d.except(old), 3);
  },
);

test('elects only a server that has every committed entry', () => runAll(2, shortLog, longOldLog, newerTermOlderLog));

/** A design with a no-op shows this bug only if the old entries fill more than one message. */
function figure8(oldEntries: number): Scenario {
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
}

test('does not commit an entry of an earlier term by counting its copies', async () => {
  await runAll(2, ...[2, 12, 70].map(figure8));
  await runAll(1, figure8Singly(130), figure8Singly(130, ANSWER_MS));
});

const lateRequests = scripted(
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
);

const lateReplies = scripted(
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
);

/** Whether the leader returns depends on its timeouts. `overwrittenAcknowledgements` states that situation. */
const repliesOfEarlierTerm = scripted(
  'replies from an earlier term arrive when the same server leads again',
  { ...withoutRetries, servers: 5, tags: ['replies-of-earlier-term'] },
  function* (d) {
    const leader = yield* d.requireStableLeader();
    const [partner, witness, ...rest] = d.except(leader) as [NodeId, NodeId, NodeId, NodeId];
    const majority = [witness, ...rest];
    yield connect([leader, partner], majority);
    yield* d.keepDuplicates([partner], [leader]);
    yield* d.submit(leader, 8);
    const second = yield* d.requireStableLeader(majority);
    yield* d.inject('pause', [partner]);
    yield* d.submit(second);
    d.assume('the second leader applied an entry', yield* d.waitForApply(second, 500));
    yield connect([leader, ...majority]);
    yield* d.requireCaughtUp([leader, ...majority]);
    if (!(yield* d.promote(leader, [leader, ...majority]))) return;
    yield connect([leader, partner, witness]);
    yield* d.submit(leader);
    yield wait(60);
    yield* d.deliverHeld('oldest-first');
    yield wait(100);
    yield connect([partner, ...rest]);
    yield* d.inject('pause', [leader]);
    yield* d.inject('resume', [partner]);
    yield* d.requireWrites('C1');
  },
);

const duplicatedReplies = scripted(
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
);

const lateRejections = scripted(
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
);

const overwrittenAcknowledgements = (replies: 'late' | 'prompt'): Scenario =>
  scripted(
    replies === 'late'
      ? 'a follower acknowledges entries, and its replies arrive when the leader has lost them and leads again'
      : 'a follower acknowledges entries, and the leader loses them and leads again',
    { servers: 5, tags: ['replies-of-earlier-term'] },
    function* (d) {
      const leader = yield* d.requireCommit(d.servers, 1);
      const [partner, ...majority] = d.except(leader) as [NodeId, ...NodeId[]];
      yield* d.requireCaughtUp();
      yield connect([leader, partner], majority);
      if (replies === 'late') yield* hold([partner], [leader]);
      const startMs = d.run.now();
      yield* d.submit(leader, 8);
      const second = yield* d.requireCommit(majority, 2);
      d.assume('the leader reached the follower', d.hasHeard(partner, leader, startMs));
      yield* d.inject('pause', [partner]);
      yield connect(d.except(partner));
      yield* d.requireCaughtUp(d.except(partner));
      const [witness, voter] = d.except(leader, partner, second) as [NodeId, NodeId];
      if (!d.assume('the first leader was elected again', yield* d.elect(leader, [witness, voter]))) return;
      const { lastApplied } = d.status(leader);
      yield connect([leader, partner, witness]);
      yield* d.submit(leader);
      yield* d.deliverHeld('oldest-first');
      if (!(yield* d.waitFor(() => d.status(leader).lastApplied > lastApplied, 300))) return;
      const rest = d.except(leader, witness);
      yield connect(rest);
      yield* d.inject('resume', [partner]);
      yield* d.requireCommit(rest, 3);
    },
  );

/**
 * The replies flow until the follower has many entries, so this also works with one entry per message. The leader's
 * nextIndex for it then lies beyond the log with which it leads again.
 */
const outdatedProgress = scripted(
  "a leader loses entries that a follower has acknowledged, leads again, and must repair that follower's log",
  { ...fastCluster, servers: 5, tags: ['replies-of-earlier-term'] },
  function* (d) {
    const leader = yield* d.requireCommit(d.servers, 1);
    const [partner, ...majority] = d.except(leader) as [NodeId, ...NodeId[]];
    yield connect([leader, partner], majority);
    yield* d.submit(leader, 8);
    yield wait(CONTACT_MS / 2);
    yield* hold([partner], [leader]);
    const second = yield* d.requireCommit(majority, 2);
    yield* d.inject('pause', [partner]);
    yield connect(d.except(partner));
    const hasCaughtUp = (): boolean => d.status(leader).lastApplied >= d.status(second).lastApplied;
    yield* d.waitFor(hasCaughtUp, ELECTION_MS);
    const [witness, voter] = d.except(leader, partner, second) as [NodeId, NodeId];
    if (!d.assume('the first leader was elected again', yield* d.elect(leader, [witness, voter]))) return;
    yield connect([leader, partner, witness]);
    yield* d.submit(leader);
    yield* d.deliverHeld('oldest-first');
    yield wait(2 * ANSWER_MS);
    yield* d.inject('resume', [partner]);
    yield* d.requireCaughtUp([leader, partner, witness]);
  },
);

/** No follower is behind, so only a leader that answers every reply with a request exceeds the limits on messages. */
const idleWithDuplicates = scripted(
  'half of the messages arrive twice while the cluster is idle',
  { network: { duplication: 0.5, lateMsMax: 10 } },
  function* (d) {
    yield* d.requireCommit(d.servers, 1);
    yield wait(500);
  },
);

/** Pauses one leader after another, until the group has a leader in `term` or later. Returns that leader. */
function* reachTerm(d: Driver, group: readonly NodeId[], term: number): Steps<NodeId> {
  let leader = yield* d.requireStableLeader(group);
  while (d.status(leader).term < term) {
    const paused = leader;
    yield* d.inject('pause', [paused]);
    yield* d.requireLeader(group.filter((server) => server !== paused));
    yield* d.inject('resume', [paused]);
    leader = yield* d.requireStableLeader(group);
  }
  return leader;
}

/** As text, "2" to "9" come after "10". */
const termWithTwoDigits = scripted(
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
);

test('is not misled by late and duplicated messages', async () => {
  await runAll(2, lateRequests, lateReplies);
  await runAll(1, repliesOfEarlierTerm, duplicatedReplies, lateRejections, overwrittenAcknowledgements('late'));
  await runAll(1, overwrittenAcknowledgements('prompt'));
  await runAll(1, idleWithDuplicates);
  await runAll(2, outdatedProgress, requestOfEarlierTerm);
  await runAll(1, termWithTwoDigits);
});

test('applies the same entries everywhere under partitions and lost messages', async () => {
  const faults = ['split', 'isolate', 'one-way', 'bridge', 'pause'] as const;
  await runConfigurations(replicationSpace, 1, [
    { servers: 3, faults, levels: ['very late messages'] },
    { servers: 3, levels: [LEADER_FAULTS] },
    { servers: 5, levels: [LEADER_FAULTS, 'unreliable links'] },
  ]);
  await runAll(1, changingMajorities(3, 'partitions'), changingMajorities(5, 'partitions'));
  await runFocusedSearch('replication', 'rivals', 30, 5);
  await runSearches('replication', [3], 12);
  await runFocusedSearch('replication', 'vote', 10);
  await runSearches('replication', [5], 3);
});
