import type { SearchTarget } from '../../cluster/search/search-target.ts';
import type { Random } from '../../kernel/random.ts';
import type { Simulated } from '../simulate.ts';
import { drawConfiguration, simulationOf, type ConfigurationSpace } from './space.ts';

/** A search has many more elections than an ordinary run. */
const MESSAGE_LIMIT_FACTOR = 8;

/** Draws a configuration, and replaces its timing, faults and workload with a search by phases. Leaders get the requests directly. */
export function drawSearch(space: ConfigurationSpace, compacts: boolean, random: Random): Simulated {
  const { reportOf } = space;
  if (!reportOf) throw new Error('A space needs `reportOf` to be searched by phases.');
  const servers = random.pick([3, 3, 5]);
  const { scenario, ...simulated } = simulationOf(space, { ...drawConfiguration(space, random), servers });
  const { faults: _faults, network: _network, workload, ...cluster } = scenario;
  const search = (): SearchTarget => {
    let requestCount = 0;
    return {
      reportOf,
      compacts,
      crashes: space.faults.includes('crash'),
      ...(workload && {
        *submit(node, phaseRandom) {
          for (let left = phaseRandom.pick([1, 1, 3]); left > 0; left--)
            yield { do: 'ask', node, message: workload.command(++requestCount) };
        },
      }),
    };
  };
  const name = `${servers} servers run in changing groups, and get old messages`;
  return { ...simulated, scenario: { ...cluster, name, messageLimitFactor: MESSAGE_LIMIT_FACTOR, search } };
}
