import { connect, heal, note, raftRules, shuffled, wait, wrong, type Scenario } from '#harness/suite';
import type { KvRequest, NodeId } from '#tasks/electives/whole-raft';
import { BulkLoad, bulkScenario, BURST_MAX } from './bulk-load.ts';
import { Driver, type Steps } from './driver.ts';
import { ANSWER_MS, fastCluster } from './gate.ts';
import { cas, read, write } from './scenario.ts';

/** Runs in which many entries lie between two servers, or between a request and its retry. */

interface LoadSize {
  readonly servers: number;
  readonly clients: 'many' | 'one';
}

/** Every step copies a server's sessions, so the longest run has the fewest clients. */
const countManyClients = (writes: number): number => (writes > BURST_MAX ? 20 : 44);

const describeServers = (count: number): string => (count === 1 ? 'a single server' : `${count} servers`);

const describeWrites = (count: number, clients: LoadSize['clients']): string =>
  `${count.toLocaleString('en-US')} writes of ${clients === 'one' ? 'one client' : 'many clients'}`;

/** The largest possible minority misses `lag` writes. In a cluster of one or two, that is nobody. */
export function laggingMinority(
  size: LoadSize & { readonly lag: number; readonly traffic: 'none' | 'burst' },
): Scenario {
  const { servers, lag, clients, traffic } = size;
  const laggingCount = (servers - 1) >> 1;
  const writes = describeWrites(lag, clients);
  const backlog =
    laggingCount > 0
      ? `${laggingCount} of ${servers} servers ${laggingCount > 1 ? 'miss' : 'misses'} ${writes}`
      : `${describeServers(servers)}, ${writes}`;
  const name = `${backlog}; then ${traffic === 'burst' ? `${lag} requests arrive at once` : 'no request arrives'}`;
  return bulkScenario(name, servers, function* (d, load) {
    yield* d.requireCommit(d.servers, 0);
    // A larger lag would only repeat this.
    if (lag < BURST_MAX) yield* replicateUnevenly(d, load);
    const leader = yield* d.requireLeader();
    const group = d.except(...d.except(leader).slice(0, laggingCount));
    yield connect(group);
    yield* load.fill(group, lag, clients === 'one' ? 1 : countManyClients(lag));
    yield heal;
    if (traffic === 'burst') {
      const operations = Array.from({ length: lag }, (_, i) => (i % 4 === 3 ? write(i, 'z') : read('z')));
      yield* load.burst(yield* d.requireStableLeader(d.servers, ANSWER_MS), operations);
    }
    yield* load.requireCaughtUp();
  });
}

/**
 * The leader reaches one follower at a time, so each has a log of another length. In each round, a different one gets
 * further ahead just before a majority is complete.
 */
function* replicateUnevenly(d: Driver, load: BulkLoad): Steps {
  const neededCount = d.servers.length >> 1;
  for (let round = 0; round < neededCount - 1; round++) {
    const leader = yield* d.requireCommit(d.servers, 0);
    const followers = shuffled(d.except(leader), d.run.random);
    yield note(`${leader} reaches one follower at a time`);
    for (const follower of followers
      .toSpliced(neededCount - 1, 0, followers[round] as NodeId)
      .slice(0, neededCount + 2)) {
      yield connect([leader, follower]);
      const startMs = d.run.now();
      yield* d.submit(leader);
      yield* d.waitFor(() => d.hasHeard(leader, follower, startMs + 1), 2 * ANSWER_MS);
      // Leaves time for a rejection, and for the entries that follow it.
      yield wait(2 * fastCluster.network.delayMsMax);
    }
    yield heal;
    yield* load.requireCaughtUp();
  }
}

/** One request is retried at the running cluster, and another after all servers have restarted. */
export function distantRetry({ servers, writes, clients }: LoadSize & { readonly writes: number }): Scenario {
  const name = `${describeServers(servers)}; ${describeWrites(writes, clients)} come between a request and its retry`;
  return bulkScenario(name, servers, function* (d, load) {
    const [first, second] = [d.newRequest(cas(0, 1, 'x')), d.newRequest(cas(0, 1, 'y'))];
    for (const request of [first, second]) {
      yield* load.requireResult(d.newRequest(write(0, request.key)));
      if ((yield* load.requireResult(request)).reply.type !== 'cas_ok') return;
    }
    yield* load.fill(d.servers, writes, clients === 'one' ? 1 : writes);
    yield* requireOriginalReply(load, first);
    yield* d.reboot(d.servers);
    yield* requireOriginalReply(load, second);
  });
}

/** The cas has changed its key, so a second execution would fail. */
function* requireOriginalReply(load: BulkLoad, request: KvRequest): Steps {
  yield note(`${request.clientId} retries its cas of ${request.key}`);
  const { leader, reply } = yield* load.requireResult(request);
  if (reply.type === 'cas_ok') return;
  const got = reply.type === 'error' ? `error ${reply.code}` : reply.type;
  yield {
    do: 'fail',
    rule: raftRules.sessions,
    nodes: [leader],
    summary: `${leader} answered the retry of ${request.clientId}'s cas with ${got}, although that cas had succeeded`,
    got,
    expected: 'cas_ok, the original reply, however many requests came in between',
    wrong: wrong.action('reply', reply, 'type'),
  };
}
