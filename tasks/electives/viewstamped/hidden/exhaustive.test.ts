import { explore, put, test, vrInvariants, vrRules, type Explored } from '#harness/suite';

/** S1 has committed an operation that only S1 and S3 have in their logs. */
const afterCommit: Omit<Explored, 'name' | 'may' | 'network'> = {
  servers: 3,
  setup: [
    { do: 'ask', node: 'S1', message: put('a') },
    { do: 'deliver', among: ['S1', 'S3'] },
  ],
  checkers: vrInvariants,
  statesMax: 60_000,
};

test('loses no operation, even if a replica restarts during view changes', async () => {
  await explore({
    ...afterCommit,
    name: 'two view changes and another request; messages arrive at once or are lost',
    network: 'immediate',
    may: [
      { do: 'fire', nodes: ['S3'], timer: 'view', when: [{ field: 'view', atMost: 1 }] },
      { do: 'ask', nodes: ['S2'], message: put('b'), when: [{ field: 'lastNormalView', is: 1 }], times: 1 },
    ],
    goals: [
      {
        node: 'S3',
        when: [
          { field: 'lastNormalView', is: 2 },
          { field: 'commitNumber', is: 2 },
        ],
        otherwise: 'S3 never reaches lastNormalView = 2 with commitNumber = 2',
        rule: vrRules.progress,
      },
    ],
  });
  await explore({
    ...afterCommit,
    name: 'S3 restarts, and S2 begins a view change; messages may be reordered, duplicated or lost',
    network: 'reordering',
    may: [
      { do: 'fire', nodes: ['S2'], timer: 'view', times: 1 },
      { do: 'crash', nodes: ['S3'], times: 1 },
      { do: 'restart' },
    ],
    goals: [
      {
        node: 'S3',
        when: [
          { field: 'nonce', is: 1 },
          { field: 'lastNormalView', is: 1 },
        ],
        otherwise: 'S3 never reaches lastNormalView = 1 after its restart',
        rule: vrRules.progress,
      },
    ],
  });
});
