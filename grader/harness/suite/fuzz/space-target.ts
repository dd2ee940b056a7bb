import type { ObservedRun } from '../../cluster/reactions.ts';
import type { Scenario } from '../../cluster/scenario.ts';
import { currentReport, type SearchTarget, type ServerReport } from '../../cluster/search/search-target.ts';
import type { FaultKind } from '../../fault-injection/fault-schedule.ts';
import type { NodeId } from '../../node/node.ts';
import { requireQuorumProgress } from './quorum-progress.ts';
import type { Rounds } from './rounds.ts';
import { FILLER_PART_SIZE, SearchLoad } from './search-load.ts';
import type { ConfigurationSpace } from './space.ts';

/** A space without these faults loses no message. */
const LOSSES: readonly FaultKind[] = ['crash', 'split', 'isolate', 'one-way', 'bridge', 'flapping', 'random-links'];

/** Derives what the search must know from a space and one of its scenarios. */
export function targetOf(
  space: ConfigurationSpace,
  rounds: Rounds,
  scenario: Scenario,
  run: ObservedRun,
): SearchTarget {
  const { reportOf } = space;
  if (!reportOf) throw new Error('A space needs `reportOf` to be searched.');
  const { settleWithinMs, adversaries = {} } = scenario;
  const servers = rounds.participants?.(run.servers) ?? run.servers;
  const quorumSize = rounds.endedBy === 'partition' ? (servers.length >> 1) + 1 : servers.length;
  const isQuorum = (group: readonly NodeId[]): boolean => {
    const correct = group.filter((server) => !(server in adversaries));
    return rounds.isQuorum?.(correct, run) ?? correct.length >= quorumSize;
  };
  const reportOfServer = (server: NodeId): ServerReport => currentReport(run, reportOf, server);
  const load = new SearchLoad(run, rounds, scenario);
  const terms = { run, load, reportOf: reportOfServer, isQuorum, retryRule: rounds.retries?.rule };
  return {
    reportOf,
    crashes: space.faults.includes('crash'),
    isLossless: !space.faults.some((kind) => LOSSES.includes(kind)) && rounds.endedBy !== 'partition',
    isRepeatable: () => rounds.repeatsRequests ?? false,
    endedBy: rounds.endedBy,
    servers,
    isQuorum,
    ...(load.isIndirect && { clients: load.clients }),
    ...(load.takesRequests && { submit: (server) => load.submit(server) }),
    ...(rounds.directRead && { read: (server) => load.read(server) }),
    ...(rounds.filler && {
      filler: { parts: Math.ceil(rounds.filler.count / FILLER_PART_SIZE), submit: (server) => load.fill(server) },
    }),
    resubmit: (server) => load.resubmit(server, load.open),
    isServed: () => load.isServed(),
    ...(settleWithinMs !== undefined && {
      requireProgress: (members) => requireQuorumProgress({ ...terms, withinMs: settleWithinMs }, members),
    }),
  };
}
