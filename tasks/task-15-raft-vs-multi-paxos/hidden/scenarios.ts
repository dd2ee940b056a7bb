import type { Compared } from '#harness/suite';

/** Small clusters with some message loss, so that measured results differ from any formula. */
export const defaultOptions = {
  n: [3, 5],
  workload: { entries: 10, everyMs: 70 },
  loss: 0.05,
  uncommitted: [2, 6],
  seeds: 6,
} satisfies Partial<Compared>;

/** Three servers and a short steady phase, after which the leader crashes with four to eight uncommitted entries. */
export const shortRun = {
  name: 'a leader change with a few uncommitted entries',
  n: [3],
  workload: { entries: 4, everyMs: 40 },
  loss: 0.04,
  uncommitted: [4, 8],
  seeds: 6,
} satisfies Partial<Compared>;
