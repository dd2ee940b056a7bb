// Random clusters. `grade fuzz` draws from `targets`, and the graded tests run fixed configurations of the same spaces.
// Each lesson step has a space, which asks for nothing that a later step adds.

import { commonDimensions, heal, isReadResult, raftRules, raftSpace, swarm } from '#harness/suite';
import type { ConfigurationSpace, Dimension, FuzzTarget, Random } from '#harness/suite';
import type { KvOperation, KvReply } from '#tasks/electives/whole-raft';
import { casOp, largeValue, readOp, writeOp } from './calls.ts';
import { checkers, checkersWithDisks } from './checks.ts';
import { driven } from './driver-scenarios.ts';
import { changingMajorities, interruptLeaders, rebootSenders, unevenFollowers } from './random-fault-scenarios.ts';
import type { NemesisOptions } from './random-fault-scenarios.ts';
import { clientsWith, finalPhase, runAll } from './scenarios.ts';
import { runFocusedSearch, runSearches, type Feature } from './search-scenarios.ts';
import { recoverySizes, replicationSizes, retrySizes, snapshotSizes } from './sizes.ts';
import { statusIn } from './stall-checks.ts';

const { links, disks, clocks, length, faultRate, load } = commonDimensions;

/** No test knows the name of the learner's election timer. */
const allFaults = raftSpace.faults.filter((kind) => kind !== 'election');
const faultsWithoutCrashes = allFaults.filter((kind) => !['crash', 'reboot', 'power-cut'].includes(kind));

export const LEADER_FAULTS = 'faults aimed at each new leader';
export const SENDER_REBOOTS = 'servers that restart just after they send';

function reactiveFaults(options: Omit<NemesisOptions, 'forMs'>): Dimension {
  return {
    'random faults only': {},
    [LEADER_FAULTS]: ({ forMs }) => ({
      forMs: 2 * forMs,
      reactions: driven((d) => interruptLeaders(d, { forMs: 2 * forMs, ...options })),
    }),
  };
}

export const electionSpace: ConfigurationSpace = {
  servers: raftSpace.servers,
  faults: faultsWithoutCrashes,
  base: { checkers },
  dimensions: {
    links,
    clocks,
    length,
    faultRate,
    reactiveFaults: {
      [LEADER_FAULTS]: ({ forMs }) => ({
        reactions: driven(function* (d) {
          yield* interruptLeaders(d, { forMs, submits: false, crashes: false });
          yield heal;
          yield* d.inject('resume', d.servers);
          yield { do: 'stabilize' };
          yield* d.requireStableLeader(d.servers, 400);
        }),
      }),
    },
  },
};

/** Cycles through operations on two keys. `valueOf` maps an operation's number to the value that it stores. */
function operations(valueOf: (count: number) => number | string): (count: number) => KvOperation {
  return (count) => {
    const key = count % 7 < 5 ? 'x' : 'y';
    if (count % 3 === 0) return readOp(key);
    return count % 4 === 0 ? casOp(valueOf(count - 2), valueOf(count), key) : writeOp(valueOf(count), key);
  };
}

const values: Dimension = {
  'distinct values': { command: operations((count) => count) },
  'three values': { command: operations((count) => Math.floor(count / 2) % 3) },
};

const rounds: NonNullable<ConfigurationSpace['rounds']> = {
  name: 'term',
  endedBy: 'partition',
  // No timer is held, because a design may count its ticks for a lease.
  holds: ['write', 'incoming', 'outgoing'],
  directRequest: (count) => ({ ...writeOp(count, `d${count}`), clientId: `D${count}`, seq: 1 }),
};

export const replicationSpace: ConfigurationSpace = {
  servers: raftSpace.servers,
  faults: faultsWithoutCrashes,
  reportOf: statusIn,
  rounds,
  base: { checkers, ...finalPhase, ...clientsWith(3, { retries: false }) },
  dimensions: {
    links,
    clocks,
    length,
    faultRate,
    load,
    values,
    reactiveFaults: reactiveFaults({ submits: true, crashes: false }),
  },
};

export const recoverySpace: ConfigurationSpace = {
  ...replicationSpace,
  faults: allFaults,
  base: { ...replicationSpace.base, checkers: checkersWithDisks },
  dimensions: {
    ...replicationSpace.dimensions,
    disks,
    reactiveFaults: {
      ...reactiveFaults({ submits: true, crashes: true }),
      [SENDER_REBOOTS]: ({ forMs }) => ({ reactions: driven((d) => rebootSenders(d, forMs)) }),
    },
  },
};

const retriedRounds: typeof rounds = {
  ...rounds,
  directRead: {
    request: (write, count) => ({ ...readOp(`d${write}`), clientId: `R${count}`, seq: 1 }),
    isResult: isReadResult,
    checker: 'CONFIRMED-WRITES',
  },
  retries: {
    isResult: (reply) => (reply as KvReply | null | undefined)?.type === 'write_ok',
    rule: raftRules.progress,
  },
};

export const requestSpace: ConfigurationSpace = {
  ...recoverySpace,
  rounds: retriedRounds,
  dimensions: {
    ...recoverySpace.dimensions,
    clients: {
      'clients that retry': clientsWith(3, {}),
      'impatient clients': clientsWith(3, { timeoutMs: 15 }),
      'clients that give up early': clientsWith(3, { attemptsMax: 2 }),
      'five clients': clientsWith(5, { timeoutMs: 120 }),
    },
  },
};

export const snapshotSpace: ConfigurationSpace = {
  ...requestSpace,
  rounds: {
    ...retriedRounds,
    filler: {
      count: 42,
      request: (count) => ({ ...writeOp(largeValue(count), `f${count % 3}`), clientId: `F${count}`, seq: 1 }),
    },
  },
  base: { ...requestSpace.base, everyMs: 30, forMs: 1600 },
  dimensions: {
    ...requestSpace.dimensions,
    values: { 'large values': { command: operations(largeValue) } },
  },
};

function runMajorities(random: Random): Promise<void> {
  const servers = random.pick([3, 3, 3, 4, 5]);
  return runAll(1, random.chance(0.5) ? unevenFollowers(servers) : changingMajorities(servers));
}

function searchesOf(...features: readonly Feature[]): FuzzTarget['check'] {
  return async (random) => {
    for (const feature of features) await runSearches(feature, [random.pick([3, 3, 3, 4, 5, 5])], 1);
    for (const feature of features) {
      const focus = random.pick(['vote', 'lost-election', feature === 'crashes' ? 'disk' : 'vote'] as const);
      await runFocusedSearch(feature, focus, 1, random.pick([3, 5]));
    }
  };
}

export const targets: readonly FuzzTarget[] = [
  { ...swarm(electionSpace), search: searchesOf('elections', 'replication', 'crashes') },
  {
    ...swarm(requestSpace, { outlasts: true, sizes: [replicationSizes, retrySizes] }),
    weight: 2,
    followUp: runMajorities,
    search: searchesOf('replication', 'crashes', 'retries'),
  },
  {
    ...swarm(snapshotSpace, { converges: true, outlasts: true, sizes: [recoverySizes, snapshotSizes] }),
    weight: 2,
    search: searchesOf('crashes', 'snapshots'),
  },
];
