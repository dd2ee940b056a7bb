import { put, vrInvariants, type Explored } from '#harness/suite';

/** S1 has committed an operation that only S1 and S3 have in their logs. */
export const afterCommit: Omit<Explored, 'name' | 'may' | 'network'> = {
  servers: 3,
  setup: [
    { do: 'ask', node: 'S1', message: put('a') },
    { do: 'deliver', among: ['S1', 'S3'] },
  ],
  checkers: vrInvariants,
  statesMax: 60_000,
};
