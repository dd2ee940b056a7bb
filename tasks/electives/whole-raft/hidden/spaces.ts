import { commonDimensions, heal, raftRules, raftSpace, type ConfigurationSpace, type Dimension } from '#harness/suite';
import type { KvOperation, KvReply } from '#tasks/electives/whole-raft';
import { driven } from './driver.ts';
import { interruptLeaders, rebootSenders, type NemesisOptions } from './nemesis.ts';
import { cas, checkers, checkersWithDisks, clientsWith, finalPhase, largeValue, read, write } from './scenario.ts';
import { statusIn } from './stalls.ts';

/** The generated configurations of each step. A step's space asks for nothing that a later step adds. */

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
    if (count % 3 === 0) return read(key);
    return count % 4 === 0 ? cas(valueOf(count - 2), valueOf(count), key) : write(valueOf(count), key);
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
  directRequest: (count) => ({ ...write(count, `d${count}`), clientId: `D${count}`, seq: 1 }),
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

export const requestSpace: ConfigurationSpace = {
  ...recoverySpace,
  rounds: {
    ...rounds,
    directRead: {
      request: (count) => ({ ...read(`d${count}`), clientId: `R${count}`, seq: 1 }),
      checker: 'CONFIRMED-WRITES',
    },
    retries: {
      isResult: (reply) => (reply as KvReply | null | undefined)?.type === 'write_ok',
      rule: raftRules.progress,
    },
  },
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
  base: { ...requestSpace.base, everyMs: 30, forMs: 1600 },
  dimensions: {
    ...requestSpace.dimensions,
    values: { 'large values': { command: operations(largeValue) } },
  },
};
