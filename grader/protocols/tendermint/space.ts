import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { ObservedRun } from '../../harness/cluster/reactions.ts';
import type { ScriptStep } from '../../harness/cluster/scenario.ts';
import type { Random } from '../../harness/kernel/random.ts';
import type { Behaviour } from '../../harness/node/behaviour.ts';
import type { NodeId } from '../../harness/node/node.ts';
import {
  commonDimensions,
  type ConfigurationSpace,
  type Level,
  type Settings,
} from '../../harness/suite/fuzz/space.ts';
import { restart, wait } from '../../harness/suite/scenarios/script.ts';
import { drawAdversaries, drawFaulty } from '../pbft/adversaries.ts';
import { startWith } from './script.ts';
import type { TendermintConfig, ValidatorState } from './state.ts';
import { isQuorum, powerOf } from './accessors.ts';

/** Generous, because a solution chooses its own timeouts. */
const SETTLE_MS_PER_HEIGHT = 20_000;

/** The clusters in which Tendermint must work. Excludes a single validator, whose handler might never return. */
export const tendermintSpace: ConfigurationSpace = {
  servers: [2, 3, 4, 4, 4, 4, 4, 5, 6, 7],
  faults: ['pause', 'split', 'isolate', 'one-way', 'bridge', 'flapping', 'random-links', 'slow-disk'],
  reportOf: ({ height = 1, config }: Partial<ValidatorState>) => ({
    term: height,
    isLeader: false,
    lastApplied: config && height > config.lastHeight ? Infinity : height - 1,
  }),
  rounds: {
    name: 'height',
    endedBy: 'decision',
    holds: ['write', 'incoming', 'outgoing', 'timer'],
    isQuorum: hasQuorum,
  },
  base: { checkers: ['TM-NO-EQUIV', 'LOCK', 'QUORUM', 'TM-AGREE'], stabilizes: true },
  dimensions: {
    links: {
      ...commonDimensions.links,
      'links slower than the first timeouts': { network: { delayMsMin: 50, delayMsMax: 400 }, forMs: 4000 },
    },
    disks: commonDimensions.disks,
    clocks: commonDimensions.clocks,
    faultRate: commonDimensions.faultRate,
    heights: {
      'three heights': ({ servers }) => chainOf(servers, 3),
      'a second turn for the first proposer': ({ servers }) => chainOf(servers, servers + 1),
      'a long chain': ({ servers }) => chainOf(servers, Math.ceil(48 / servers)),
    },
    powers: {
      'equal powers': {},
      'unequal powers': withPowers([1, 2, 3]),
      'very unequal powers': withPowers([1, 9, 10, 100]),
      'huge powers': withPowers([2 ** 31, 2 ** 31 + 1, 2 ** 32]),
    },
    adversaries: {
      'no faulty validator': {},
      'silent validators': withAdversaries(['silent']),
      'equivocating validators': withAdversaries(['equivocate', 'double-vote']),
      'faulty validators': withAdversaries(),
    },
    crashes: {
      'no crashes': {},
      'repeated crashes of one validator': crashOneValidator,
      // Crashes can erase all copies of the votes that a lagging validator needs.
      'crashes of any validator': ({ faults }) => ({
        faults: [...faults, 'crash', 'crash', 'reboot', 'power-cut'],
        safetyOnly: true,
      }),
    },
  },
};

function hasQuorum(group: readonly NodeId[], run: ObservedRun): boolean {
  const { powers } = configIn(run);
  return isQuorum(powerOf(powers, group), powerOf(powers, run.servers));
}

function chainOf(servers: number, lastHeight: number): Partial<Settings> {
  return { start: startWith(servers, { lastHeight, gossip: true }), settleWithinMs: lastHeight * SETTLE_MS_PER_HEIGHT };
}

function configIn({ start }: Pick<Settings, 'start'>): TendermintConfig {
  return start?.['S1']?.['config'] as TendermintConfig;
}

function withPowers(choices: readonly number[]): Level {
  return (settings, random) => {
    const powers = serversOf(settings).map(() => random.pick(choices));
    return { start: startWith(settings.servers, { ...configIn(settings), powers }) };
  };
}

function withAdversaries(kinds?: readonly Behaviour['do'][]): Level {
  return (settings, random) => {
    const faulty = drawFaulty(random, serversOf(settings), configIn(settings).powers);
    return { f: faulty.length, adversaries: drawAdversaries(random, settings, faulty, kinds) };
  };
}

/** Progress is required if the validators that stay up are correct and form a quorum. */
function crashOneValidator(settings: Settings, random: Random): Partial<Settings> {
  const [toleratedNode] = drawFaulty(random, serversOf(settings), configIn(settings).powers);
  const node = toleratedNode ?? random.pick(serversOf(settings));
  const crashOnce = (): readonly ScriptStep[] => [
    { do: 'crash', node, afterEffects: random.between(0, 12) },
    wait(random.between(5, 60)),
    restart(node),
    wait(random.pick([5, 30, 200])),
  ];
  return {
    script: Array.from({ length: 6 }, crashOnce).flat(),
    safetyOnly: toleratedNode === undefined || (settings.f ?? 0) > 0,
  };
}
