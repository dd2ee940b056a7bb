// Connects the harness's search to a server of any design.

import { simulateAll, type Random, type Scenario } from '#harness/suite';
import type { KvOperation, NodeId } from '#tasks/electives/whole-raft';
import { casOp, largeValue, readOp, writeOp } from './calls.ts';
import { checkers, checkersWithDisks } from './checks.ts';
import { Driver, type Steps } from './driver-scenarios.ts';
import { clientsWith } from './scenarios.ts';
import { statusIn } from './stall-checks.ts';

/** What each lesson step adds. A search asks for nothing that a later step adds. */
const FEATURES = ['elections', 'replication', 'crashes', 'retries', 'snapshots'] as const;
export type Feature = (typeof FEATURES)[number];

const FOCUS_NAMES = {
  vote: 'two groups reach a majority only through the same server',
  disk: 'a majority commits an entry and restarts, and another majority takes over',
  'lost-election': "a candidate's requests are lost, and it rejoins the others with a higher term",
  rivals: 'two candidates compete, and the loser tries again after a commit',
} as const;
type Focus = keyof typeof FOCUS_NAMES;

const CLIENTS = ['C1', 'C2', 'C3', 'C4'];

/** Searches a cluster of each size. */
export function runSearches(latest: Feature, sizes: readonly number[], seeds: number): Promise<void> {
  return runScenarios(
    latest,
    sizes.map((servers) => searchUpTo(latest, servers)),
    seeds,
  );
}

/** Makes runs of a single phase. */
export function runFocusedSearch(latest: Feature, focus: Focus, seeds: number, servers = 3): Promise<void> {
  return runScenarios(latest, [searchUpTo(latest, servers, focus)], seeds);
}

/** Runs a search that accompanies each read at a leader with a read at another server. */
export function runFollowerReadSearch(seeds: number): Promise<void> {
  const { name, search, ...scenario } = searchUpTo('replication', 3);
  const readingTwice: Scenario['search'] = (run) => {
    const target = search(run);
    return {
      ...target,
      *read(leader) {
        for (const server of [leader, run.random.pick(run.servers.filter((other) => other !== leader))])
          yield* target.read?.(server) ?? [];
      },
    };
  };
  return runScenarios(
    'replication',
    [{ ...scenario, name: `${name}, and clients also read from followers`, search: readingTwice }],
    seeds,
  );
}

function runScenarios(latest: Feature, scenarios: readonly Scenario[], seeds: number): Promise<void> {
  const hasDisks = FEATURES.indexOf(latest) >= FEATURES.indexOf('crashes');
  return simulateAll({
    scenarios,
    // Results mostly differ after a faulty snapshot, which an earlier step should not be blamed for.
    checkers: (hasDisks ? checkersWithDisks : checkers).filter(
      (name) => name !== 'SAME-RESULT' || latest === 'snapshots',
    ),
    seeds,
  });
}

function searchUpTo(latest: Feature, servers: number, focus?: Focus): Scenario & Required<Pick<Scenario, 'search'>> {
  const has = (feature: Feature): boolean => FEATURES.indexOf(feature) <= FEATURES.indexOf(latest);
  return {
    name: focus
      ? FOCUS_NAMES[focus]
      : `${servers} servers run in changing groups, and get old messages${has('crashes') ? ' and restarts' : ''}`,
    servers,
    ...(has('replication') &&
      clientsWith(
        CLIENTS.length,
        has('retries') ? { attemptsMax: 8, timeoutMs: 10 } : { attemptsMax: 1, timeoutMs: 250 },
      )),
    search: (run) => {
      const driver = new Driver(run);
      const common = {
        crashes: has('crashes'),
        retries: latest === 'retries' || (has('retries') && run.random.chance(0.3)),
        compacts: has('snapshots'),
        reportOf: statusIn,
        ...(focus && { focus }),
      };
      // An entry's write also saves the term and the vote, so some runs with crashes have no requests.
      if (!has('replication') || (latest === 'crashes' && focus !== 'disk' && run.seed % 3 === 0))
        return { ...common, requireProgress: (members) => driver.requireStableLeader(members) };
      const load = new SearchLoad(driver, has('snapshots'));
      return {
        ...common,
        submit: (server, random) => load.submit(server, random),
        read: (server) => load.begin(server, readOp()),
        isRepeatable: ({ type }) => type === 'read',
        requireProgress: (members) => load.requireProgress(members),
      };
    },
  };
}

/** Clients' operations on x, whose history is checked, and bursts of requests that fill the log. */
class SearchLoad {
  readonly #driver: Driver;
  readonly #burstSizes: readonly number[];
  readonly #fillerOf: (n: number) => number | string;
  #value = 0;

  constructor(driver: Driver, needsSnapshots: boolean) {
    this.#driver = driver;
    this.#burstSizes = needsSnapshots ? [0, 1, 2, 5] : driver.run.random.pick([[0], [0, 0, 1, 2], [0, 0, 0, 12]]);
    this.#fillerOf = needsSnapshots ? largeValue : (n) => n;
  }

  *begin(firstServer: NodeId, operation: KvOperation): Steps {
    const client = CLIENTS.find((one) => this.#driver.run.isFree(one));
    if (client !== undefined) yield* this.#driver.begin(client, { ...operation, firstServer });
  }

  *submit(server: NodeId, random: Random): Steps {
    const value = ++this.#value;
    yield* this.begin(server, random.chance(0.65) ? writeOp(value) : casOp(value - 1, value));
    yield* this.#driver.submit(server, random.pick(this.#burstSizes), this.#fillerOf);
  }

  *requireProgress(members: readonly NodeId[]): Steps {
    yield* this.begin(yield* this.#driver.requireCommit(members, 0), readOp());
    yield* this.#driver.requireCaughtUp(members);
  }
}
