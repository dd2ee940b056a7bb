import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { ObservedRun } from '../../harness/cluster/reactions.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { commonDimensions, type ConfigurationSpace, type Level } from '../../harness/suite/fuzz/space.ts';
import { put } from '../raft/script.ts';
import { raftRounds, raftSpace, reportOfRaft } from '../raft/space.ts';
import { configurationAt } from './configuration.ts';
import { membershipInvariants } from './rules.ts';
import { addServer, foundedBy, removeServer } from './script.ts';
import type { ServerState } from './state.ts';

/** A workload that draws each request from `kinds`. */
function requestMix(...kinds: readonly ((server: string) => object)[]): Level {
  return (settings, random) => {
    const requests = Array.from({ length: 61 }, () => random.pick(kinds)(random.pick(serversOf(settings))));
    return { command: (count) => requests[count % requests.length] };
  };
}

/** The members may disagree about the configuration, so they must be a majority of each one's. */
function isQuorum(group: readonly NodeId[], run: ObservedRun): boolean {
  const configurations = group.flatMap((server) => {
    const state = run.state(server) as ServerState | undefined;
    return state ? [configurationAt(state).servers] : [];
  });
  const isMajorityOf = (servers: readonly NodeId[]): boolean =>
    2 * servers.filter((server) => group.includes(server)).length > servers.length;
  return configurations.length > 0 && configurations.every(isMajorityOf);
}

export const membershipSpace: ConfigurationSpace = {
  servers: [2, 3, 4, 4, 5, 5, 6],
  faults: raftSpace.faults,
  reportOf: reportOfRaft,
  rounds: { ...raftRounds, isQuorum },
  base: { checkers: membershipInvariants, settleWithinMs: 30_000, mustAnswer: true, forMs: 2000 },
  dimensions: {
    ...commonDimensions,
    founders: {
      'one spare server': ({ servers }) => foundedBy(servers - 1, 1),
      'no spare server': {},
      'a single founder': ({ servers }) => foundedBy(1, servers - 1),
    },
    requests: {
      'changes and commands': requestMix(put, put, addServer, addServer, removeServer),
      'only changes': requestMix(addServer, addServer, removeServer),
      'a growing cluster': requestMix(put, addServer),
      'a shrinking cluster': requestMix(put, removeServer),
    },
  },
};
