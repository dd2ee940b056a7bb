import { commonDimensions } from '../../harness/suite/fuzz/dimensions.ts';
import { edgeValues } from '../../harness/suite/fuzz/generators.ts';
import type { ConfigurationSpace } from '../../harness/suite/fuzz/space.ts';
import { put } from './script.ts';
import type { RaftState } from './state.ts';

/** The clusters in which Raft must work. Each task adds its checkers. */
export const raftSpace: ConfigurationSpace = {
  servers: [1, 2, 3, 3, 3, 3, 4, 5, 5, 7],
  faults: [
    'crash',
    'reboot',
    'power-cut',
    'pause',
    'split',
    'isolate',
    'one-way',
    'bridge',
    'flapping',
    'random-links',
    'slow-disk',
    'election',
  ],
  reportOf: ({ currentTerm = 0, role, lastApplied = 0 }: Partial<RaftState>) => ({
    term: currentTerm,
    isLeader: role === 'leader',
    lastApplied,
  }),
  base: { settleWithinMs: 20_000 },
  dimensions: {
    ...commonDimensions,
    commands: {
      'distinct commands': { command: (count) => put(`key ${count}`) },
      'edge values': {
        command: (count) => ({
          command: { op: 'put', key: `key ${count % 3}`, value: edgeValues[count % edgeValues.length] },
        }),
      },
    },
  },
};
