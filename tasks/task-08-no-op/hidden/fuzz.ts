import { put, raftSpace, swarm, type ConfigurationSpace, type FuzzTarget } from '#harness/suite';

export const space: ConfigurationSpace = {
  ...raftSpace,
  base: {
    ...raftSpace.base,
    mustAnswer: true,
    checkers: [
      'NO-OP',
      'DUR',
      'COMMIT-MONO',
      'LM',
      'MAJORITY',
      'LC',
      'SMS',
      'APPLY-ORDER',
      'RESULT',
      'REPLICAS',
      'ES',
      'READ-INDEX',
      'ANSWER',
    ],
  },
  dimensions: {
    ...raftSpace.dimensions,
    commands: {
      'reads and writes': { command: (count) => (count % 2 === 0 ? { read: true } : put(`key ${count}`)) },
      'only reads': { command: () => ({ read: true }) },
    },
  },
};

export const targets: readonly FuzzTarget[] = [swarm(space)];
