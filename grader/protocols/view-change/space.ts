import { serversOf } from '../../harness/cluster/run-conditions.ts';
import { shuffled } from '../../harness/kernel/random.ts';
import type { Behaviour } from '../../harness/node/behaviour.ts';
import { commonDimensions, type ConfigurationSpace, type Level } from '../../harness/suite/fuzz/space.ts';
import { drawAdversaries } from '../pbft/adversaries.ts';
import { invoke, put } from '../pbft/script.ts';
import { isByzantineQuorum, reportOfPbft } from '../pbft/space.ts';
import { configFor } from '../pbft/state.ts';
import { viewChangeInvariants } from './rules.ts';

/** Makes f replicas faulty, starting with the primary of `view`. */
function faultyFrom(view: number, kinds: readonly Behaviour['do'][]): Level {
  return (settings, random) => ({
    adversaries: drawAdversaries(
      random,
      settings,
      serversOf(settings).slice(view, view + configFor(settings.servers).f),
      kinds,
    ),
  });
}

/** Replicas neither restart nor retransmit, so progress is required only if no message is lost. */
export const viewChangeSpace: ConfigurationSpace = {
  servers: [4, 4, 4, 4, 4, 7],
  faults: ['pause', 'retry'],
  reportOf: reportOfPbft,
  rounds: {
    name: 'view',
    endedBy: 'pause',
    holds: ['incoming', 'outgoing', 'timer'],
    isQuorum: isByzantineQuorum,
    repeatsRequests: true,
  },
  base: {
    checkers: viewChangeInvariants,
    command: (count) => invoke(put('x', count)),
    everyMs: 150,
    forMs: 900,
    settleWithinMs: 120_000,
    mustAnswer: true,
    stabilizes: true,
  },
  dimensions: {
    links: {
      'ordinary links': {},
      'many duplicates': commonDimensions.links['many duplicates'],
      'delays near the timeout': { network: { delayMsMin: 10, delayMsMax: 150 } },
      'very late messages': { network: { late: 0.2, lateMsMax: 900 } },
      'lost messages': { network: { loss: 0.1, late: 0.1, lateMsMax: 300 }, safetyOnly: true },
    },
    clients: { 'two clients': { clients: 2 }, 'four clients': { clients: 4 } },
    length: { 'a short run': {}, 'a long run': ({ servers }) => ({ forMs: Math.round(12_000 / servers) }) },
    adversaries: {
      'no faulty replica': {},
      'silent primaries': faultyFrom(0, ['silent']),
      'lying primaries': faultyFrom(0, ['equivocate', 'selective', 'delay']),
      'lying successors': faultyFrom(1, ['equivocate', 'selective', 'silent']),
      'any f faulty replicas': (settings, random) => ({
        adversaries: drawAdversaries(
          random,
          settings,
          shuffled(serversOf(settings), random).slice(0, configFor(settings.servers).f),
        ),
      }),
    },
  },
};
