import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { ServerReport } from '../../harness/cluster/search/search-target.ts';
import { errorCodes, type KvReply } from '../../harness/node/kv.ts';
import { edgeValues } from '../../harness/suite/fuzz/generators.ts';
import type { Rounds } from '../../harness/suite/fuzz/rounds.ts';
import { commonDimensions, type ConfigurationSpace, type Level } from '../../harness/suite/fuzz/space.ts';
import { drawIndex, drawLeaderships, drawLogCommand } from './generated-logs.ts';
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

/** Starts the cluster as if several terms had passed. Each server has a prefix of an earlier leader's log. */
function divergedLogs(entriesMax: number, inheritedCount = 0): Level {
  return (settings, random) => {
    const servers = serversOf(settings);
    const leaders = drawLeaderships(random, servers, entriesMax);
    const [first] = leaders;
    const inherited = Array.from({ length: inheritedCount }, () => ({ term: first?.term, command: { op: 'noop' } }));
    const states = servers.map((id) => {
      const log = [...inherited, ...random.pick(leaders).log];
      return [id, { currentTerm: leaders.at(-1)?.term, log: log.slice(0, drawIndex(random, 0, log.length)) }] as const;
    });
    return { start: Object.fromEntries(states) };
  };
}

/** The clusters of tasks 1 to 5, with the invariants of Raft Fig. 3 and a task's own checkers. */
export function raftCoreSpace(checkers: readonly string[]): ConfigurationSpace {
  return {
    ...raftSpace,
    servers: [1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 4, 4, 5, 5, 5, 6, 7, 11],
    base: {
      checkers: ['ROLES', ...checkers, 'COMMIT-MONO', 'LAO', 'LM', 'MAJORITY', 'ONE-VOTE', 'ES', 'LC', 'SMS'],
      // A correct leader may lower nextIndex, and then replicate, by only one entry per heartbeat.
      settleWithinMs: 60_000,
    },
    dimensions: {
      ...raftSpace.dimensions,
      history: { 'empty logs': {}, 'diverged logs': divergedLogs(12), 'long diverged logs': divergedLogs(12, 95) },
      commands: {
        ...raftSpace.dimensions['commands'],
        'repeated commands': (_, random) => {
          const commands = Array.from({ length: 4 }, () => drawLogCommand(random));
          return { command: (count) => ({ command: commands[(count >> 1) % commands.length] }) };
        },
      },
    },
  };
}
