import { rangeRow, verdictsRow, type AttackedSizes, type Row } from '#harness/suite';
import type { SystemModel } from '#tasks/task-19-fault-threshold';

/** `maxFaults(n)` must return `f`. */
export const maxFaultsRow = (n: number, f: number, because: string): Row => ({
  name: `n = ${n}`,
  inputs: { n },
  calls: [{ call: 'maxFaults', args: [n] }],
  returns: f,
  because,
});

/** `quorumRange(n, f)` must return exactly the sizes that are both safe and live, or null if there are none. */
export const quorumRangeRow = (n: number, f: number, because: string): Row => rangeRow({ n, f, because });

/** `verify(n, f, quorum)` must say whether the size is safe. If it isn't, two quorums must show why. */
export const safetyRow = (n: number, f: number, quorum: number, because: string): Row =>
  verdictsRow({ n, f, quorums: [quorum], looksAt: 'safe', because });

/** `verify(n, f, quorum)` must say whether the size is live. If it isn't, the silent replicas must show why. */
export const livenessRow = (n: number, f: number, quorum: number, because: string): Row =>
  verdictsRow({ n, f, quorums: [quorum], looksAt: 'live', because });

/** `findAttack(n, f, quorum)` must return an attack that breaks agreement or progress when it is replayed. */
export const attackRow = (n: number, f: number, quorum: number, because: string): AttackedSizes => ({
  n,
  f,
  quorum,
  because,
});

/** `findAttack(n, f, quorum)` must return null. Pass only a size that is safe and live. */
export const noAttackRow = (n: number, f: number, quorum: number): AttackedSizes => ({
  n,
  f,
  quorum,
  because: `Any two quorums of ${quorum} share a correct replica, and the correct replicas alone can form a quorum.`,
});

interface ModelExample extends Pick<Row, 'name' | 'tags' | 'because'> {
  readonly model: SystemModel;
  readonly returns: boolean;
}

/** `needsThirds(model)` must return `returns`. */
export const modelRow = ({ model, ...row }: ModelExample): Row => ({
  ...row,
  calls: [{ call: 'needsThirds', args: [model] }],
});

/** Every cluster of up to `nMax` replicas, with up to three faulty ones and at least one correct one. */
export function clustersUpTo(nMax: number): readonly { readonly n: number; readonly f: number }[] {
  return Array.from({ length: nMax }, (_, i) => i + 1).flatMap((n) =>
    [0, 1, 2, 3].filter((f) => f < n).map((f) => ({ n, f })),
  );
}
