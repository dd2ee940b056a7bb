import { logOf, raftRules, type Explored } from '#harness/suite';

/** S1 commits entry 3 and crashes. S2 starts an election without knowing about that commit. S3 lags behind. */
export const afterLeaderCrash: Omit<Explored, 'name' | 'may' | 'statesMax'> = {
  servers: 3,
  start: {
    S1: { currentTerm: 1, log: logOf(1, 1) },
    S2: { currentTerm: 1, log: logOf(1, 1) },
    S3: { currentTerm: 1, log: logOf(1) },
  },
  network: 'reordering',
  setup: [
    { do: 'fire', node: 'S1', timer: 'election' },
    { do: 'deliver', until: { node: 'S1', field: 'commitIndex', is: 3 } },
    { do: 'crash', node: 'S1' },
    { do: 'fire', node: 'S2', timer: 'election' },
  ],
  goals: [
    {
      node: 'S2',
      when: [{ field: 'commitIndex', is: 4 }],
      otherwise: 'S2 never reaches commitIndex 4, for which it must append a no-op as entry 4',
      rule: raftRules.firstEntry,
    },
  ],
  checkers: ['NO-OP', 'DUR', 'MAJORITY', 'COMMIT-MONO', 'LM', 'LC', 'SMS', 'APPLY-ORDER', 'READ-INDEX'],
};
