import type { Rule } from '../../../harness/trace/checker.ts';

/** The rules that failure reports cite in task 19 (quorum sizes and the fault threshold). */
export const thresholdRules = {
  threshold: {
    id: 'THRESHOLD',
    name: 'A quorum size that is both safe and live exists if and only if n ≥ 3f + 1',
    source: 'Pease, Shostak & Lamport 1980',
  },
  overlap: {
    id: 'OVERLAP',
    name: 'A quorum size is safe exactly when any two quorums share at least f + 1 replicas, and so a correct one',
    source: 'Malkhi & Reiter 1998',
  },
  availability: {
    id: 'AVAILABILITY',
    name: 'A quorum size is live exactly when the replicas that remain if any f are silent still form a quorum',
    source: 'Malkhi & Reiter 1998',
  },
  attack: {
    id: 'ATTACK',
    name: 'When replayed, an attack breaks the property that it claims to break',
    source: 'Lamport, Shostak & Pease 1982, §2',
  },
  model: {
    id: 'MODEL',
    name: 'The number of replicas needed depends on the system model',
    source: 'Dwork, Lynch & Stockmeyer 1988; Dolev & Strong 1983',
  },
} as const satisfies Record<string, Rule>;
