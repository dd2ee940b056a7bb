import { generateFaults, type TimedFault } from '../fault-injection/fault-schedule.ts';
import { randomFor, type Random } from '../kernel/random.ts';
import type { NetworkOptions } from '../network/network.ts';
import type { Milliseconds, NodeId } from '../node/node.ts';
import type { Scenario } from './scenario.ts';
import { drawPhaseSeeds } from './search/search.ts';

export interface TimedRequest {
  readonly atMs: Milliseconds;
  readonly client?: NodeId;
}

/**
 * A simulated run's network options, and the faults and requests generated from its seed. Times are relative to the end
 * of the scenario's scripted steps.
 */
export interface RunConditions {
  readonly network: Partial<NetworkOptions>;
  readonly faults: readonly TimedFault[];
  /** When each request is issued, and by which client if the scenario has clients. */
  readonly requests: readonly TimedRequest[];
  /** In a search, the seed of each phase. */
  readonly phases?: readonly number[];
}

export function generateRunConditions(scenario: Scenario, seed: number): RunConditions {
  const { network = {}, faults, idle } = scenario;
  const forMs = faults?.forMs ?? 0;
  const random = randomFor(seed, 'workload');
  const conditions: RunConditions = {
    network,
    faults: faults
      ? generateFaults(faults, serversOf(scenario), 0, forMs, randomFor(seed, 'faults'), clientsOf(scenario))
      : [],
    requests: generateWorkload(scenario, forMs, random),
    ...(scenario.search && { phases: drawPhaseSeeds(randomFor(seed, 'phases')) }),
  };
  if (!idle) return conditions;
  const { outage, laterOutage, busyMs } = idle;
  const lastRequests = generateWorkload(scenario, busyMs, random);
  return {
    network,
    faults: [
      ...conditions.faults,
      // The servers that restart at `forMs` must be up before the outage begins.
      ...(outage ? [{ atMs: forMs + 1, action: outage }] : []),
      ...(laterOutage ? [{ atMs: forMs + busyMs, action: laterOutage }] : []),
    ],
    requests: [...conditions.requests, ...lastRequests.map((request) => ({ ...request, atMs: forMs + request.atMs }))],
  };
}

function generateWorkload(scenario: Scenario, forMs: Milliseconds, random: Random): TimedRequest[] {
  const { workload } = scenario;
  if (!workload) return [];
  return generateRequests(clientsOf(scenario), workload.everyMs, forMs, random).flatMap((request) =>
    burstOf(request, workload.burst ?? 1, forMs),
  );
}

/**
 * Each client waits a random interval before each request. Without clients, requests go to the leader at fixed
 * intervals.
 */
function generateRequests(
  clients: readonly NodeId[],
  everyMs: Milliseconds,
  untilMs: Milliseconds,
  random: Random,
): TimedRequest[] {
  if (clients.length === 0) return timesFrom(random.between(1, 20), everyMs, untilMs).map((atMs) => ({ atMs }));
  const requests: TimedRequest[] = [];
  for (const client of clients) {
    for (
      let atMs = random.between(1, everyMs);
      atMs < untilMs;
      atMs += random.between(everyMs >> 1, everyMs + (everyMs >> 1))
    )
      requests.push({ atMs, client });
  }
  return requests.sort((a, b) => a.atMs - b.atMs);
}

/** A client has one request in flight at a time, so the requests of its burst are about a round trip apart. */
const CLIENT_BURST_GAP_MS = 15;

function burstOf(first: TimedRequest, size: number, untilMs: Milliseconds): TimedRequest[] {
  const gapMs = first.client === undefined ? 0 : CLIENT_BURST_GAP_MS;
  return Array.from({ length: size }, (_, i) => ({ ...first, atMs: first.atMs + i * gapMs })).filter(
    ({ atMs }) => atMs < untilMs,
  );
}

function timesFrom(firstMs: Milliseconds, everyMs: Milliseconds, untilMs: Milliseconds): Milliseconds[] {
  const times: Milliseconds[] = [];
  for (let atMs = firstMs; atMs < untilMs; atMs += everyMs) times.push(atMs);
  return times;
}

export function clientsOf({ clients = 0 }: Pick<Scenario, 'clients'>): readonly NodeId[] {
  return Array.from({ length: clients }, (_, i) => `C${i + 1}`);
}

export function serversOf({ servers }: Pick<Scenario, 'servers'>): readonly NodeId[] {
  return Array.from({ length: servers }, (_, i) => `S${i + 1}`);
}
