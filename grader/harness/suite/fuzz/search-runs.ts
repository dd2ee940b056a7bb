import type { ObservedRun } from '../../cluster/reactions.ts';
import { serversOf } from '../../cluster/run-conditions.ts';
import type { Scenario } from '../../cluster/scenario.ts';
import { currentReport, type Held, type SearchTarget, type ServerReport } from '../../cluster/search/search-target.ts';
import { fastDisk } from '../../disk/disk.ts';
import type { FaultKind } from '../../fault-injection/fault-schedule.ts';
import type { Random } from '../../kernel/random.ts';
import { calmNetwork } from '../../network/network.ts';
import type { NodeId } from '../../node/node.ts';
import type { Simulated } from '../verbs/simulate.ts';
import { requireQuorumProgress } from './quorum-progress.ts';
import type { Rounds } from './rounds.ts';
import { FILLER_PART_SIZE, SearchLoad } from './search-load.ts';
import { drawConfiguration, simulationOf, type Configuration, type ConfigurationSpace } from './space.ts';

// Each of these runs is a configuration of a space, with a search in place of its faults and its workload.
// The probe of a bare quorum needs `settleWithinMs`. The quorum must apply a new command, and answer retries and a
// read; if only client nodes take requests, their operations must end. The probe of a former leader needs `directRead`.

/** A search has many more elections than an ordinary run, and a server may retry for as long as it is held up. */
const MESSAGE_LIMIT_FACTOR = 8;

type RoundsFocus = Held | 'return' | 'roles';

const STORIES: Readonly<Record<RoundsFocus, (round: Rounds['name']) => string>> = {
  write: (round) => `a server's write to disk is delayed until a later ${round}`,
  execution: (round) => `a server's call of the state machine is delayed until a later ${round}`,
  timer: (round) => `a server's timers are delayed until a later ${round}`,
  incoming: (round) => `the messages to a server are delayed until a later ${round}`,
  outgoing: (round) => `a server's messages are delayed until a later ${round}`,
  return: (round) => `a leader is cut off, and may lead again in a later ${round}`,
  roles: (round) => `changing quorums serve several ${round}s, while the others are out of reach`,
};

/** Builds a scenario for each kind of event that the space's `rounds` can hold, and one in which a leader returns, for `simulateAll`. */
export function outlastingRuns(
  space: ConfigurationSpace,
  configuration: Configuration = { servers: 3 },
): Omit<Simulated, 'scenario'> & { readonly scenarios: readonly Scenario[] } {
  return {
    scenarios: outlastingKindsIn(space).map((kind) => roundsRun(space, configuration, kind).scenario),
    checkers: roundsRun(space, configuration, 'roles').checkers,
    seeds: 3,
  };
}

/** Builds runs in which the same servers have the same roles in several rounds, for `simulate`. */
export function repeatedRoles(space: ConfigurationSpace, configuration: Configuration, seeds: number): Simulated {
  return { ...roundsRun(space, configuration, 'roles'), seeds };
}

/** Builds runs in which groups of servers take turns, for `simulate`. The protocol must have leaders and majorities. */
export function changingGroups(
  space: ConfigurationSpace,
  configuration: Configuration,
  seeds: number,
  compacts = space.rounds?.filler !== undefined,
): Simulated {
  const rounds = space.rounds ?? { name: 'term', endedBy: 'partition', holds: [] };
  const { scenario, checkers } = searchRun(space, rounds, configuration, (target) => ({
    ...target,
    compacts,
    ...(target.submit && {
      *submit(server, random) {
        for (let left = random.pick([1, 1, 3]); left > 0; left--) yield* target.submit?.(server, random) ?? [];
      },
    }),
  }));
  const { network: _network, disk: _disk, ...cluster } = scenario;
  const name = `${scenario.servers} servers run in changing groups, and get old messages`;
  return { scenario: { ...cluster, name }, checkers, seeds };
}

/** Draws a configuration for one of the `outlastingRuns`, or for `repeatedRoles`. */
export function drawRoundsRun(space: ConfigurationSpace, random: Random): Simulated {
  const kinds = outlastingKindsIn(space);
  const focus = kinds.length > 0 && random.chance(0.5) ? random.pick(kinds) : 'roles';
  // Fewer servers can't go on without their leader, and more are slow.
  const { participants = (servers) => servers } = roundsOf(space);
  const sizes = space.servers.filter((servers) => servers <= 5 && participants(serversOf({ servers })).length >= 3);
  return roundsRun(space, { ...drawConfiguration(space, random), servers: random.pick(sizes) }, focus);
}

export function drawChangingGroups(
  space: ConfigurationSpace,
  compacts: boolean | undefined,
  random: Random,
): Simulated {
  const servers = random.pick([3, 3, 5]);
  return changingGroups(space, { ...drawConfiguration(space, random), servers }, 1, compacts);
}

/** Keeps the configuration's delays, so that requests overlap and messages overtake each other. */
function roundsRun(space: ConfigurationSpace, configuration: Configuration, focus: RoundsFocus): Simulated {
  const rounds = roundsOf(space);
  // A server without a disk needs more than a bare quorum to recover from a restart.
  const hasDisks = rounds.holds.includes('write');
  const { scenario, ...simulated } = searchRun(space, rounds, configuration, (target) => ({
    ...target,
    focus,
    crashes: target.crashes && hasDisks,
  }));
  return {
    ...simulated,
    scenario: {
      ...scenario,
      name: `${scenario.servers} servers; ${STORIES[focus](rounds.name)}`,
      network: { ...calmNetwork, ...scenario.network },
      disk: { ...fastDisk, ...scenario.disk },
    },
  };
}

function searchRun(
  space: ConfigurationSpace,
  rounds: Rounds,
  configuration: Configuration,
  adapt: (target: SearchTarget) => SearchTarget,
): Simulated {
  const { scenario, checkers } = simulationOf(space, { ...configuration, faults: [] });
  const { faults: _faults, workload: _workload, reactions: _reactions, ...cluster } = scenario;
  return {
    scenario: {
      ...cluster,
      messageLimitFactor: MESSAGE_LIMIT_FACTOR * (scenario.messageLimitFactor ?? 1),
      search: (run) => adapt(targetOf(space, rounds, scenario, run)),
    },
    checkers: rounds.directRead ? [...checkers, rounds.directRead.checker] : checkers,
    seeds: 1,
  };
}

function outlastingKindsIn(space: ConfigurationSpace): readonly RoundsFocus[] {
  const { holds, endedBy } = roundsOf(space);
  return endedBy === 'partition' ? [...holds, 'return'] : holds;
}

function roundsOf({ rounds }: ConfigurationSpace): Rounds {
  if (!rounds) throw new Error('A space needs `rounds` for runs that change them.');
  return rounds;
}

/** A space without these faults loses no message. */
const LOSSES: readonly FaultKind[] = ['crash', 'split', 'isolate', 'one-way', 'bridge', 'flapping', 'random-links'];

/** Derives what the search must know from a space and one of its scenarios. */
function targetOf(space: ConfigurationSpace, rounds: Rounds, scenario: Scenario, run: ObservedRun): SearchTarget {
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
