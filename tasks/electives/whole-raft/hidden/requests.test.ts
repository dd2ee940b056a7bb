import {
  connect,
  heal,
  hold,
  note,
  outlastingRuns,
  release,
  simulateAll,
  sizedRuns,
  test,
  wait,
  type Scenario,
} from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { lostReplies } from './retries.ts';
import {
  cas,
  clientsWith,
  finalPhase,
  read,
  runAll,
  runConfigurations,
  scripted,
  withRetries,
  write,
  type ClientSettings,
} from './scenario.ts';
import { runFollowerReadSearch, runSearches } from './search.ts';
import { retrySizes } from './sizes.ts';
import { LEADER_FAULTS, requestSpace } from './spaces.ts';
import { readsAfterElection, readsAroundWrite, readsAtLaggingFollower, readsInMinority } from './stale-reads.ts';

const retryWhilePending = scripted(
  'a client retries while its first attempt is still uncommitted',
  { ...clientsWith(1, { timeoutMs: 10 }), ...finalPhase, tags: ['retry-while-pending'] },
  function* (d) {
    yield* d.requireStableLeader();
    yield* d.requireResult('C1', write(0));
    let hasRetried = false;
    for (let value = 0; value < 4; value++) {
      const leader = yield* d.requireLeader();
      yield* hold(d.except(leader), [leader]);
      yield* d.begin('C1', cas(value, value + 1));
      yield wait(130);
      hasRetried ||= !d.run.isFree('C1') && d.hasHeard(leader, 'C1', d.run.now() - 110);
      yield release;
      yield* d.waitForOutcome('C1', 5000);
    }
    d.assume('a retry reached the leader before the commit', hasRetried);
  },
);

const lateRequest = scripted(
  'an old request arrives again after a later one',
  { ...withRetries, tags: ['late-request'] },
  function* (d) {
    yield* d.requireStableLeader();
    yield* d.keepDuplicates(['C1']);
    yield* d.requireWrites('C1', 2);
    yield* d.deliverHeld('newest-first');
    yield wait(200);
    yield* d.requireResult('C2', read());
  },
);

const lateFailedCas = scripted(
  'a failed cas arrives again when it would succeed',
  { ...withRetries, tags: ['late-request'] },
  function* (d) {
    yield* d.requireStableLeader();
    yield* d.requireResult('C1', write(0));
    yield* d.keepDuplicates(['C1']);
    yield* d.requireResult('C1', cas(1, 2));
    yield* d.requireResult('C2', write(1));
    yield* d.deliverHeld('oldest-first');
    yield wait(200);
    yield* d.requireResult('C2', read());
  },
);

/** The workbook's client gives up in the end, and an unknown outcome is always linearizable. */
const answeredRetry = scripted('a client repeats a write that was acknowledged', {}, function* (d) {
  const request = d.newRequest(write(1, 'z'));
  for (const name of ['a write', 'the retry of an acknowledged write'])
    yield* d.requireAcknowledgement(d.servers, name, () => request);
});

test('executes a retried request only once', () =>
  runAll(
    1,
    lostReplies('at the same leader', 'retry', function* () {
      yield wait(50);
    }),
    retryWhilePending,
    lateRequest,
    lateFailedCas,
    lostReplies('at the next leader', 'retry-at-next-leader', function* (d) {
      const old = yield* d.requireLeader();
      yield* d.promote(d.except(old)[0] ?? old, d.servers);
      d.assume('another server took over', d.leaderOf() !== old);
    }),
    lostReplies('after all servers have restarted', 'retry-after-restart', (d) => d.reboot(d.servers)),
    answeredRetry,
  ));

/** C1 behaves as usual. Each other client sends its first request to a server of its own, and waits long for the reply. */
function withClientPerServer(settings: ClientSettings = {}, servers = 3): Partial<Scenario> {
  const start = Array.from(
    { length: servers },
    (_, i) => [`C${i + 2}`, { leaderId: `S${i + 1}`, timeoutMs: 2000, ...settings }] as const,
  );
  return { ...finalPhase, servers, clients: servers + 1, start: Object.fromEntries(start) };
}

const clientOf = (server: NodeId): NodeId => `C${Number(server.slice(1)) + 1}`;

function staleRead(fault: 'cut off' | 'paused'): Scenario {
  const options = { ...withClientPerServer(), tags: ['stale-read'], clockRates: { S1: 0.8, S2: 1.2, S3: 1.2 } };
  return scripted(`a client reads from a leader that was ${fault} and replaced`, options, function* (d) {
    yield* d.requireStableLeader();
    yield* d.promote('S1', d.servers, 2);
    yield* d.requireResult('C1', write(1));
    const old = yield* d.requireLeader();
    const others = d.except(old);
    yield note(`the last replies to ${old} arrive only after the read`);
    yield* hold(others, [old]);
    d.assume('a follower replied', yield* d.waitForSender((server) => server !== old, 200));
    yield connect(others);
    if (fault === 'paused') yield* d.inject('pause', [old]);
    yield* d.requireResult(clientOf(yield* d.requireLeader(others)), write(2));
    yield* d.begin(clientOf(old), read());
    yield wait(10);
    yield* d.inject('resume', [old]);
    yield* d.allowOnly(...others.map((server) => [server, old] as const));
    yield* d.deliverHeld('oldest-first');
    yield connect(others);
    yield* d.waitFor(() => d.run.isFree(clientOf(old)), 500);
    d.assume('the old leader got the read', d.hasHeard(old, clientOf(old)));
  });
}

const readInMinority = scripted(
  'a client reads from a replaced leader that still has one of four followers, whose replies arrive twice',
  { ...withClientPerServer({}, 5), tags: ['stale-read'] },
  function* (d) {
    yield* d.requireStableLeader();
    yield* d.requireResult('C1', write(1));
    const old = yield* d.requireLeader();
    const [partner, ...majority] = d.except(old) as [NodeId, ...NodeId[]];
    yield connect([old, partner], majority);
    yield* d.requireResult(clientOf(yield* d.requireLeader(majority)), write(2));
    yield* d.keepDuplicates([partner], [old]);
    yield* d.begin(clientOf(old), read());
    yield wait(120);
    d.assume('the old leader got the read', d.hasHeard(old, clientOf(old)));
    yield* d.deliverHeld('oldest-first');
    yield* d.waitFor(() => d.run.isFree(clientOf(old)), 100);
  },
);

const readAtNewLeader = scripted(
  'a client reads from a new leader that does not yet know the last commit',
  { ...withClientPerServer(), tags: ['read-at-new-leader'] },
  function* (d) {
    const old = yield* d.requireStableLeader();
    const [next, behind] = d.except(old) as [NodeId, NodeId];
    yield* d.requireResult('C1', write(1));
    yield* d.requireCaughtUp();
    yield connect([old, next]);
    yield* d.begin('C1', write(2));
    d.assume('the old leader applied the write', yield* d.waitForApply(old, 500));
    yield connect([next, behind]);
    d.assume('the write ended before the read began', yield* d.waitFor(() => d.run.isFree('C1'), 100));
    yield* hold([clientOf(next)], [next]);
    yield* d.begin(clientOf(next), read());
    yield* d.requireLeader([next, behind]);
    d.assume('the new leader had not applied the write', d.status(next).lastApplied < d.status(old).lastApplied);
    yield release;
    yield* d.waitFor(() => d.run.isFree(clientOf(next)), 500);
  },
);

/** The client sends a single attempt, so it believes whatever the former leader says. */
function pendingAtFormerLeader(fate: 'overwritten' | 'committed'): Scenario {
  const options = { ...withClientPerServer({ attemptsMax: 1, timeoutMs: 3000 }), tags: [`pending-${fate}`] };
  const name = `a leader is replaced while a client waits, and the client's entry is ${fate}`;
  return scripted(name, options, function* (d) {
    const old = yield* d.requireStableLeader();
    yield* d.requireResult('C1', write(1));
    yield note(fate === 'committed' ? `${old} gets no replies` : `${old} is cut off`);
    yield { do: 'isolate', node: old, way: fate === 'committed' ? 'in' : 'both' };
    yield* d.begin(clientOf(old), write(2));
    yield wait(100);
    d.assume('the client was waiting for the leader', d.hasHeard(old, clientOf(old)) && !d.run.isFree(clientOf(old)));
    yield connect(d.except(old));
    yield* d.requireLeader(d.except(old));
    for (const value of [1, 2]) yield* d.requireResult('C1', write(value, 'y'));
    yield heal;
    yield* d.waitFor(() => d.run.isFree(clientOf(old)), 3000);
    yield* d.requireResult('C1', read());
  });
}

const duplicatedForward = scripted(
  'a follower gets a request, and its messages reach the leader again after the leader has been replaced',
  withClientPerServer({ attemptsMax: 1, timeoutMs: 3000 }),
  function* (d) {
    const old = yield* d.requireStableLeader();
    const [follower, next] = d.except(old) as [NodeId, NodeId];
    yield* d.keepDuplicates([follower], [old]);
    yield* d.allowOnly([follower, old], [old, next]);
    yield* d.begin(clientOf(follower), write(1));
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
);

// This test belongs to step 2, so it must pass without sessions. A client may retry only a read, or a write that no
// other write to its key overlaps.
test('gives no wrong reply when the leader changes', async () => {
  await runAll(
    1,
    staleRead('cut off'),
    staleRead('paused'),
    readAtNewLeader,
    duplicatedForward,
    pendingAtFormerLeader('overwritten'),
    pendingAtFormerLeader('committed'),
  );
  await runAll(1, readInMinority);
  await runAll(2, readsAfterElection, readsAtLaggingFollower, readsAroundWrite);
  await runAll(1, readsInMinority('cut off'), readsInMinority('paused'));
  await runFollowerReadSearch(4);
});

test('stays linearizable with retries under crashes and partitions', async () => {
  const faults = ['crash', 'reboot', 'pause', 'split', 'random-links'] as const;
  await runConfigurations(requestSpace, 1, [
    { servers: 3, faults, levels: ['impatient clients', 'three values', 'unreliable links'] },
    { servers: 3, levels: [LEADER_FAULTS, 'five clients', 'drifting clocks'] },
    { servers: 5, faults, levels: ['clients that give up early', 'very late messages'] },
  ]);
  await runSearches('retries', [3], 3);
  await simulateAll({ ...outlastingRuns(requestSpace), seeds: 2 });
  await simulateAll(sizedRuns(retrySizes));
});
