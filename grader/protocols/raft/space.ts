import type { ServerReport } from '../../harness/cluster/search/search-target.ts';
import { errorCodes, type KvReply } from '../../harness/node/kv.ts';
import { commonDimensions } from '../../harness/suite/fuzz/dimensions.ts';
import { edgeValues } from '../../harness/suite/fuzz/generators.ts';
import type { Rounds } from '../../harness/suite/fuzz/rounds.ts';
import type { ConfigurationSpace } from '../../harness/suite/fuzz/space.ts';
import { put } from './script.ts';
import type { RaftState } from './state.ts';

export const raftRounds: Rounds = {
  name: 'term',
  endedBy: 'partition',
  holds: ['write', 'incoming', 'outgoing', 'timer'],
  directRequest: (count) => put(`d${count}`),
};

/** Whether a key-value server has answered a read, and not refused it. */
export function isReadResult(value: unknown): boolean {
  const reply = value as KvReply | null | undefined;
  return reply?.type === 'read_ok' || (reply?.type === 'error' && reply.code === errorCodes['key-does-not-exist'].code);
}

export function reportOfRaft({ currentTerm = 0, role, lastApplied = 0 }: Partial<RaftState>): ServerReport {
  return { term: currentTerm, isLeader: role === 'leader', lastApplied };
}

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
  reportOf: reportOfRaft,
  rounds: raftRounds,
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
