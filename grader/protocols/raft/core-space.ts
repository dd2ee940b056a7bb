import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { ConfigurationSpace, Level } from '../../harness/suite/fuzz/space.ts';
import { drawIndex, drawLeaderships, drawLogCommand } from './generators.ts';
import { raftSpace } from './space.ts';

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
