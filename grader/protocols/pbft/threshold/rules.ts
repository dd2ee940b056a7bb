import type { Rule } from '../../../harness/trace/checker.ts';

/** The rules that failure reports cite in task 19 (quorum sizes and the fault threshold). */
export const thresholdRules = {
  threshold: {
    id: 'THRESHOLD',
    name: 'There are quorums that are both safe and live exactly if n ≥ 3f + 1',
    source: 'Pease, Shostak & Lamport 1980',
  },
  overlap: {
    id: 'OVERLAP',
    name: 'Any two quorums share at least f + 1 replicas, so at least one correct one',
    source: 'Malkhi & Reiter 1998',
  },
  availability: {
    id: 'AVAILABILITY',
    name: 'If any f replicas are silent, the others are still enough for a quorum',
    source: 'Malkhi & Reiter 1998',
  },
  attack: {
    id: 'ATTACK',
    name: 'When replayed, an attack breaks the property that it claims to break',
    source: 'Lamport, Shostak & Pease 1982, §2',
  },
  model: {
    id: 'MODEL',
    name: 'Which bound holds depends on the model',
    source: 'Dwork, Lynch & Stockmeyer 1988; Dolev & Strong 1983',
  },
} as const satisfies Record<string, Rule>;
