import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { ObservedRun } from '../../harness/cluster/reactions.ts';
import type { ServerReport } from '../../harness/cluster/search/search-target.ts';
import { shuffled, type Random } from '../../harness/kernel/random.ts';
import type { NodeId } from '../../harness/node/node.ts';
import {
  commonDimensions,
  type ConfigurationSpace,
  type Level,
  type Settings,
} from '../../harness/suite/fuzz/space.ts';
import { edgeValues } from '../../harness/suite/fuzz/generators.ts';
import { drawAdversaries } from './adversaries.ts';
import { primaryOf } from './assemble.ts';
import { invoke, put } from './script.ts';
import { configFor, type PbftState } from './state.ts';
import { pbftInvariants } from './rules.ts';

/** Watermarks never move here, and a primary may spend a sequence number on each copy of a request. */
const WINDOW = 2000;

/**
 * The clusters in which PBFT's normal case must work. Replicas never restart. Without retransmission and view changes,
 * progress is required only if no message is lost and the primary is correct.
 */
export const pbftSpace: ConfigurationSpace = {
  servers: [4, 4, 4, 4, 4, 4, 7, 7, 10],
  faults: ['pause', 'slow-disk', 'retry'],
  reportOf: reportOfPbft,
  rounds: {
    name: 'request',
    endedBy: 'retry',
    holds: [],
    // No other replica can become the primary.
    isQuorum: (group, run) =>
      isByzantineQuorum(group, run) && group.includes(primaryIn({ start: run.start, servers: run.servers.length })),
    repeatsRequests: true,
  },
  base: {
    checkers: pbftInvariants,
    faultEveryMs: 80,
    settleWithinMs: 30_000,
    mustAnswer: true,
    stabilizes: true,
  },
  dimensions: {
    links: {
      'ordinary links': {},
      'constant delays': commonDimensions.links['constant delays'],
      'many duplicates': commonDimensions.links['many duplicates'],
      'slow links': commonDimensions.links['slow links'],
      'very late messages': { network: { duplication: 0.2, late: 0.3, lateMsMax: 600 } },
      'lost messages': { network: { loss: 0.1, late: 0.1, lateMsMax: 80 }, safetyOnly: true },
    },
    disks: commonDimensions.disks,
    clients: { 'two clients': { clients: 2 }, 'one client': { clients: 1 }, 'five clients': { clients: 5 } },
    length: {
      'a short run': { forMs: 160 },
      'a long run': ({ servers, clients = 1 }) => ({ forMs: Math.round(6000 / servers / clients), everyMs: 50 }),
    },
    operations: {
      'distinct writes': { command: (count) => invoke(put('x', count)) },
      'identical writes': { command: () => invoke(put('x', 1)) },
      'reads and writes': { command: (count) => invoke(count % 2 === 0 ? { type: 'get', key: 'x' } : put('x', count)) },
      'edge values': (_, random) => {
        const values = shuffled(edgeValues, random);
        return { command: (count) => invoke(put('x', values[count % values.length])) };
      },
    },
    view: {
      'view 0': {},
      'a later view': (settings, random) => startAll(settings, { view: random.between(1, 12) }),
    },
    numbers: {
      'sequence numbers from 1': startAfter(0),
      'sequence numbers from 9': startAfter(8),
      'sequence numbers from 99': startAfter(98),
    },
    adversaries: {
      'no faulty replica': {},
      'a faulty backup': (settings, random) => ({
        adversaries: drawAdversaries(random, settings, drawBackups(settings, random).slice(0, 1)),
      }),
      'f faulty backups': (settings, random) => ({
        adversaries: drawAdversaries(random, settings, drawBackups(settings, random)),
      }),
      'f silent backups': (settings, random) => ({
        adversaries: drawAdversaries(random, settings, drawBackups(settings, random), ['silent']),
      }),
      'a faulty primary': (settings, random) => ({
        adversaries: {
          ...drawAdversaries(random, settings, drawBackups(settings, random).slice(1)),
          ...drawAdversaries(random, settings, [primaryIn(settings)], ['equivocate', 'selective', 'impersonate']),
        },
        safetyOnly: true,
      }),
    },
  },
};

export function reportOfPbft({ view = 0, lastExecuted = 0, config }: Partial<PbftState>, server: NodeId): ServerReport {
  const isLeader = config !== undefined && primaryOf(view, config.n) === server;
  return { term: view, isLeader, lastApplied: lastExecuted };
}

export function isByzantineQuorum(group: readonly NodeId[], { servers }: ObservedRun): boolean {
  return group.length >= servers.length - configFor(servers.length).f;
}

function startAll(settings: Settings, fields: Partial<PbftState>): Partial<Settings> {
  return { start: Object.fromEntries(serversOf(settings).map((id) => [id, { ...settings.start?.[id], ...fields }])) };
}

/** Starts the replicas from a checkpoint at `seq`. */
function startAfter(seq: number): Level {
  return (settings) => startAll(settings, { seq, low: seq, lastExecuted: seq, high: seq + WINDOW });
}

function primaryIn({ start, servers }: Pick<Settings, 'start' | 'servers'>): NodeId {
  return primaryOf(Number(start?.['S1']?.['view'] ?? 0), servers);
}

/** Draws f backups. */
function drawBackups(settings: Settings, random: Random): readonly NodeId[] {
  const backups = serversOf(settings).filter((id) => id !== primaryIn(settings));
  return shuffled(backups, random).slice(0, configFor(settings.servers).f);
}
