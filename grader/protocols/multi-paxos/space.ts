import { serversOf } from '../../harness/cluster/run-conditions.ts';
import { commonDimensions, type ConfigurationSpace } from '../../harness/suite/fuzz/space.ts';
import { edgeValues } from '../../harness/suite/fuzz/generators.ts';
import type { Refusal } from '../raft/messages.ts';
import { raftSpace } from '../raft/space.ts';
import type { Command } from '../raft/state.ts';
import { multiPaxosCheckerNames, multiPaxosRules } from './rules.ts';
import { read, roundOf, swap, write } from './script.ts';
import type { ReplicaState } from './state.ts';
import { parseBallot } from '../paxos/ballots.ts';

/**
 * Returns the only request of a client. A second one could overtake the first, and correct solutions differ on whether
 * the first is then executed.
 */
function requestOf(client: number): { readonly command: Command } {
  const id = `c${client}`;
  const value = edgeValues[Math.floor(client / 3) % edgeValues.length];
  return { command: [write(value, id), read(id), swap(value, client, id)][client % 3] as Command };
}

function isResult(reply: unknown): boolean {
  const { error } = (reply ?? {}) as Partial<Refusal>;
  return error !== 'not-leader' && error !== 'unknown';
}

/** The clusters in which Multi-Paxos must work. */
export const multiPaxosSpace: ConfigurationSpace = {
  servers: [2, 3, 3, 3, 3, 4, 5, 5, 7],
  faults: raftSpace.faults,
  reportOf: ({ promised, role, lastApplied = 0 }: Partial<ReplicaState>) => ({
    term: parseBallot(promised)?.[0] ?? 0,
    isLeader: role === 'leader',
    lastApplied,
  }),
  rounds: {
    name: 'ballot',
    endedBy: 'partition',
    holds: ['write', 'incoming', 'outgoing', 'timer'],
    directRequest: (count) => ({ command: write(count, `d${count}`) }),
    retries: { isResult, rule: multiPaxosRules.progress },
  },
  base: {
    checkers: multiPaxosCheckerNames,
    settleWithinMs: 30_000,
    mustAnswer: true,
  },
  dimensions: {
    ...commonDimensions,
    // A restarted leader proposes every slot again, each in its own message, so heavy loads get short runs.
    load: {
      'steady requests': ({ forMs }) => ({ everyMs: Math.max(80, Math.round(forMs / 30)) }),
      'rare requests': { everyMs: 700 },
      'heavy load': { everyMs: 25, forMs: 1000 },
      'bursts of requests': { everyMs: 400, burst: 12, forMs: 1200 },
    },
    commands: {
      'distinct requests': { command: requestOf },
      'immediate retries': { command: (count) => requestOf(Math.floor(count / 3)) },
      'late retries': { command: (count) => requestOf(count % 7) },
    },
    ballots: {
      'low ballots': {},
      'high ballots': (settings, random) => {
        const promised = roundOf(random.pick([8, 98, 2 ** 31 - 2]));
        return { start: Object.fromEntries(serversOf(settings).map((id) => [id, { promised, accepted: {} }])) };
      },
    },
  },
};
