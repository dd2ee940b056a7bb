import { clientsOf } from '../../cluster/circumstances.ts';
import type { Scenario } from '../../cluster/scenario.ts';
import { leadAgain } from '../../cluster/search/lead-again.ts';
import { outlastRounds } from '../../cluster/search/outlast.ts';
import type { Held, Rounds } from '../../cluster/search/round-driver.ts';
import type { Random } from '../../kernel/random.ts';
import type { Simulated } from '../simulate.ts';
import { drawConfiguration, simulationOf, type Configuration, type ConfigurationSpace } from './space.ts';

/** Such a run has several elections, and a server may retry for as long as it is held up. */
const MESSAGE_LIMIT_FACTOR = 4;

/** What outlasts its round: an event that is held, or the memory of a leader that leads again. */
type Outlasting = Held | 'memory';

const HELD_TEXTS: Readonly<Record<Held, string>> = {
  write: "a server's write to disk is",
  execution: "a server's call of the state machine is",
  timer: "a server's timers are",
  incoming: 'the messages to a server are',
  outgoing: "a server's messages are",
};

/**
 * Builds a scenario for each kind of event that the space's `rounds` can hold, and one in which a leader leads again,
 * for `simulateAll`.
 */
export function outlastingRuns(
  space: ConfigurationSpace,
  configuration: Configuration = { servers: 3 },
): Omit<Simulated, 'scenario'> & { readonly scenarios: readonly Scenario[] } {
  return {
    scenarios: kindsIn(space).map((kind) => outlastingRun(space, configuration, kind).scenario),
    checkers: withReadChecker(simulationOf(space, configuration).checkers, roundsOf(space)),
    seeds: 3,
  };
}

/** Draws a configuration, and replaces its faults and workload with one of those scenarios. */
export function drawOutlastingRun(space: ConfigurationSpace, random: Random): Simulated {
  const kind = random.pick(kindsIn(space));
  // Fewer servers can't go on without their leader, and more are slow.
  const servers = random.pick(space.servers.filter((count) => count >= 3 && count <= 5));
  return outlastingRun(space, { ...drawConfiguration(space, random), servers }, kind);
}

function outlastingRun(space: ConfigurationSpace, configuration: Configuration, kind: Outlasting): Simulated {
  const { scenario, ...simulated } = simulationOf(space, { ...configuration, faults: [] });
  const { faults: _faults, workload, ...cluster } = scenario;
  const [rounds, reportOf] = [roundsOf(space), space.reportOf];
  if (!reportOf) throw new Error('A space needs `reportOf` to hold events across its rounds.');
  const target = {
    rounds,
    reboots: space.faults.includes('reboot') && rounds.holds.includes('write'),
    reportOf,
    firesElections: space.faults.includes('election'),
    clients: clientsOf(scenario),
    command: workload?.command,
  };
  return {
    ...simulated,
    checkers: withReadChecker(simulated.checkers, rounds),
    scenario: {
      ...cluster,
      name: `${scenario.servers} servers; ${kind === 'memory' ? 'a leader is cut off, and may lead again in' : `${HELD_TEXTS[kind]} delayed until`} a later ${rounds.name}`,
      messageLimitFactor: MESSAGE_LIMIT_FACTOR * (scenario.messageLimitFactor ?? 1),
      reactions: (run) => (kind === 'memory' ? leadAgain(run, target) : outlastRounds(run, target, kind)),
    },
  };
}

function withReadChecker(checkers: readonly string[], { directRead }: Rounds): readonly string[] {
  return directRead ? [...checkers, directRead.checker] : checkers;
}

function kindsIn(space: ConfigurationSpace): readonly Outlasting[] {
  const { holds, endedBy } = roundsOf(space);
  return endedBy === 'partition' ? [...holds, 'memory'] : holds;
}

function roundsOf({ rounds }: ConfigurationSpace): Rounds {
  if (!rounds) throw new Error('A space needs `rounds` to hold events across them.');
  return rounds;
}
