import { clientsOf } from '../../cluster/circumstances.ts';
import type { Scenario } from '../../cluster/scenario.ts';
import { outlastRounds, type Held, type Rounds } from '../../cluster/search/outlast.ts';
import type { Random } from '../../kernel/random.ts';
import type { Simulated } from '../simulate.ts';
import { drawConfiguration, simulationOf, type Configuration, type ConfigurationSpace } from './space.ts';

/** Such a run has several elections, and a server may retry for as long as it is held up. */
const MESSAGE_LIMIT_FACTOR = 4;

const HELD_TEXTS: Readonly<Record<Held, string>> = {
  write: 'a server’s write to disk is',
  execution: 'a server’s call of the state machine is',
  timer: 'a server’s timers are',
  incoming: 'the messages to a server are',
  outgoing: 'a server’s messages are',
};

/**
 * Builds a scenario for each kind of event that the space's `rounds` can hold, for `simulateAll`. The two seeds end one
 * round and two.
 */
export function outlastingRuns(
  space: ConfigurationSpace,
  configuration: Configuration = { servers: 3 },
): Omit<Simulated, 'scenario'> & { readonly scenarios: readonly Scenario[] } {
  return {
    scenarios: roundsOf(space).holds.map((held) => outlastingRun(space, configuration, held).scenario),
    checkers: simulationOf(space, configuration).checkers,
    seeds: 2,
  };
}

/** Draws a configuration, and replaces its faults and workload with a run that holds one kind of event. */
export function drawOutlastingRun(space: ConfigurationSpace, random: Random): Simulated {
  const held = random.pick(roundsOf(space).holds);
  // Fewer servers can't go on without their leader, and more are slow.
  const servers = random.pick(space.servers.filter((count) => count >= 3 && count <= 5));
  return outlastingRun(space, { ...drawConfiguration(space, random), servers }, held);
}

function outlastingRun(space: ConfigurationSpace, configuration: Configuration, held: Held): Simulated {
  const { scenario, ...simulated } = simulationOf(space, { ...configuration, faults: [] });
  const { faults: _faults, workload, ...cluster } = scenario;
  const [rounds, reportOf] = [roundsOf(space), space.reportOf];
  if (!reportOf) throw new Error('A space needs `reportOf` to hold events across its rounds.');
  const target = {
    rounds,
    held,
    reportOf,
    firesElections: space.faults.includes('election'),
    clients: clientsOf(scenario),
    command: workload?.command,
  };
  return {
    ...simulated,
    scenario: {
      ...cluster,
      name: `${scenario.servers} servers; ${HELD_TEXTS[held]} delayed until a later ${rounds.name}`,
      messageLimitFactor: MESSAGE_LIMIT_FACTOR * (scenario.messageLimitFactor ?? 1),
      reactions: (run) => outlastRounds(run, target),
    },
  };
}

function roundsOf({ rounds }: ConfigurationSpace): Rounds {
  if (!rounds) throw new Error('A space needs `rounds` to hold events across them.');
  return rounds;
}
