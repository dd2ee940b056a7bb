// Enumerates the cases instead of solving the inequalities. A set of replicas is a bit mask.

import type { Attack, AttackStep, NodeId, QuorumRange, QuorumVerdict, SystemModel } from '#harness';

/** Returns every set of `size` replicas, as a bit mask. */
function groups(n: number, size: number): readonly number[] {
  const found: number[] = [];
  for (let group = 0; group < 2 ** n; group++) if (countBits(group) === size) found.push(group);
  return found;
}

function countBits(group: number): number {
  let ones = 0;
  for (let rest = group; rest > 0; rest &= rest - 1) ones++;
  return ones;
}

function namesIn(group: number): readonly NodeId[] {
  const names: NodeId[] = [];
  for (let i = 0; group >> i > 0; i++) if ((group >> i) & 1) names.push(`S${i + 1}`);
  return names;
}

export function maxFaults(n: number): number {
  let f = 0;
  while (3 * (f + 1) < n) f++;
  return f;
}

/** The replicas are interchangeable, so the first quorum can be the one with the lowest bits. */
export function quorumRange(n: number, f: number): QuorumRange | null {
  const isSafeAndLive = (quorum: number): boolean => {
    const first = 2 ** quorum - 1;
    let shared = quorum;
    // The second quorum includes as many replicas from outside the first quorum as it can.
    for (let outside = 0; outside <= n - quorum; outside++)
      if (outside <= quorum) shared = Math.min(shared, countBits(first) - outside);
    return shared > f && n - f >= quorum;
  };
  const sizes: number[] = [];
  for (let quorum = 1; quorum <= n; quorum++) if (isSafeAndLive(quorum)) sizes.push(quorum);
  const [least] = sizes;
  const most = sizes[sizes.length - 1];
  return least === undefined || most === undefined ? null : { least, most };
}

export function verify(n: number, f: number, quorum: number): QuorumVerdict {
  const quorums = groups(n, quorum);
  const faultySets = groups(n, f);
  let split: QuorumVerdict['split'] = null;
  for (const faulty of faultySets) {
    for (const first of split ? [] : quorums) {
      // Every replica in both quorums must be faulty.
      const second = quorums.find((group) => (first & group & ~faulty) === 0);
      if (second === undefined) continue;
      split = { quorums: [namesIn(first), namesIn(second)], faulty: namesIn(faulty) };
      break;
    }
  }
  const silent = faultySets.find((faulty) => !quorums.some((group) => (group & faulty) === 0));
  return {
    safe: split === null,
    live: silent === undefined,
    split,
    silent: silent === undefined ? null : namesIn(silent),
  };
}

/** The replicas are interchangeable, so the attack on agreement uses the first f as the faulty ones. */
export function findAttack(n: number, f: number, quorum: number): Attack | null {
  const { split, silent } = verify(n, f, quorum);
  const replicas = namesIn(2 ** n - 1);
  if (split) {
    const faulty = replicas.slice(0, f);
    const correct = replicas.slice(f);
    const steps: AttackStep[] = [];
    const halves = [correct.filter((_, i) => i % 2 === 0), correct.filter((_, i) => i % 2 === 1)];
    for (const says of ['pre-prepare', 'commit', 'prepare'] as const) {
      for (const liar of faulty)
        halves.forEach((to, i) => steps.push({ liar, says, request: i === 0 ? 'x' : 'y', to }));
    }
    return { breaks: 'agreement', faulty, steps };
  }
  return silent ? { breaks: 'progress', faulty: replicas.filter((id) => id !== 'S1').slice(0, f), steps: [] } : null;
}

export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
  if (!isSynchronous) return true;
  return !isSigned;
}
