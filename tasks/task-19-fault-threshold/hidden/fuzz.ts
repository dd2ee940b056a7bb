// Random cluster sizes and system models. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { attacks, property, rangeRow, thresholdRules, verdictsRow } from '#harness/suite';
import type { AttackedSizes, FuzzTarget, Random } from '#harness/suite';
import { maxFaultsRow, modelRow } from './rows.ts';

/** A solution may try all subsets of the replicas, so sizes stay small. */
const REPLICAS_MAX = 13;
/** The limit on combinations of two quorums and a set of faulty replicas. */
const COMBINATIONS_MAX = 2_000_000;

const binomial = (n: number, k: number): number => (k === 0 ? 1 : (binomial(n - 1, k - 1) * n) / k);

function drawSizes(random: Random, faultyMin: number, correctMin: number): AttackedSizes {
  const n = random.between(faultyMin + correctMin, REPLICAS_MAX);
  const f = random.between(faultyMin, Math.min(n - correctMin, random.pick([2, n])));
  const quorums = Array.from({ length: n }, (_, i) => i + 1);
  const affordable = quorums.filter((size) => binomial(n, size) ** 2 * binomial(n, f) <= COMBINATIONS_MAX);
  const nearBounds = affordable.filter((size) => Math.abs(2 * size - n - f) <= 2 || Math.abs(n - f - size) <= 1);
  const quorum = random.pick([...affordable, ...nearBounds, ...nearBounds]);
  const shared = Math.max(0, 2 * quorum - n);
  const because = `Two quorums share at least ${shared} of the replicas, and safety requires ${f + 1}. With f replicas silent, ${n - f} remain, and progress requires ${quorum}.`;
  return { n, f, quorum, because };
}

export const maxFaultsTarget = property({
  rule: thresholdRules.threshold,
  weight: 1,
  row: (random) => {
    const n = random.between(1, REPLICAS_MAX);
    return maxFaultsRow(n, Math.floor((n - 1) / 3), `The answer is the largest f with 3f + 1 ≤ ${n}.`);
  },
});

export const quorumRangeTarget = property({
  rule: thresholdRules.threshold,
  weight: 4,
  row: (random) =>
    rangeRow({ ...drawSizes(random, 0, 1), because: 'A size Q is safe if 2Q − n ≥ f + 1, and live if Q ≤ n − f.' }),
});

const verdictTarget = (aspect: 'safe' | 'live'): FuzzTarget =>
  property({
    rule: aspect === 'safe' ? thresholdRules.overlap : thresholdRules.availability,
    row: (random) => {
      const sizes = drawSizes(random, 0, 1);
      return verdictsRow({ ...sizes, looksAt: aspect, quorums: [sizes.quorum] });
    },
  });

export const safetyTarget = verdictTarget('safe');
export const livenessTarget = verdictTarget('live');

const attackTarget: FuzzTarget = {
  weight: 5,
  check: (random) => attacks({ rule: thresholdRules.attack, rows: [drawSizes(random, 1, 2)] }),
};

const modelTarget = property({
  rule: thresholdRules.model,
  weight: 1,
  row: (random) => {
    const [isSynchronous, isSigned] = [random.chance(0.5), random.chance(0.5)];
    return modelRow({
      name: 'a generated system model',
      model: { isSynchronous, isSigned },
      returns: !(isSynchronous && isSigned),
      because:
        'To tolerate a third or more faulty replicas, a system needs signatures and also a known bound on delays.',
    });
  },
});

export const targets: readonly FuzzTarget[] = [
  maxFaultsTarget,
  quorumRangeTarget,
  safetyTarget,
  livenessTarget,
  attackTarget,
  modelTarget,
];
