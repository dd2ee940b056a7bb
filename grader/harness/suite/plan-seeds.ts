import { defaultRunLimits, type RunLimits } from '../cluster/cluster.ts';
import { hasFailed, runScenario, type Run, type SimulationOptions } from '../cluster/simulation.ts';
import type { Instance } from '../cluster/code-host.ts';
import { checkersNamed, nodeFactoryOf } from '../protocol/registry.ts';
import type { SuiteBinding, SuiteOptions } from './binding.ts';
import type { NodeOpener, PlannedSeed, Simulated } from './lookahead.ts';

/** What a run depends on besides its scenario, its seed and the code. */
interface RunSettings {
  readonly binding: SuiteBinding;
  readonly hasFlooded: boolean;
}

/**
 * One run in this many is repeated with the servers in separate module instances, to detect data that is stored outside
 * the node's state.
 */
const REPEAT_EVERY = 10;
/**
 * After a storm, the limit on pending messages is the message limit divided by this, so that each further storm ends
 * early. The result is twice as many messages as a correct design sends in a whole run.
 */
const FLOODED_QUEUE_DIVISOR = 10;

export function isRepeated({ onlyScripts, scenario }: SuiteOptions, runIndex: number): boolean {
  return !onlyScripts && (scenario !== undefined || runIndex % REPEAT_EVERY === 0);
}

/** Lists the seeds that `simulate` runs for these scenarios if they all pass. */
export function* planSeeds(
  scenarios: readonly Simulated[],
  suiteRun: RunSettings,
  firstIndex: number,
): Generator<PlannedSeed, void> {
  const { binding, hasFlooded } = suiteRun;
  const { firstSeed, seeds } = binding.options;
  let runIndex = firstIndex;
  for (const simulated of scenarios)
    for (let seed = firstSeed; seed < firstSeed + (seeds ?? simulated.seeds); seed++) {
      const index = runIndex++;
      const hasRepetition = isRepeated(binding.options, index);
      const start: PlannedSeed['start'] = async (createOpener) => {
        const options = { seed, ...optionsOf(simulated, { binding, hasFlooded }) };
        const opener = createOpener();
        const run = await runScenario({ ...options, open: (init) => opener.openNode(0, init) });
        if (!hasRepetition || hasFailed(run)) return { run };
        return { run, again: await runScenario({ ...options, ...repetitionOf(run, createOpener(), options) }) };
      };
      yield { index, scenarioName: simulated.scenario.name, seed, start };
    }
}

/**
 * Rotates module instances across servers and incarnations, so that code that relies on module-level state behaves
 * differently. A repetition that outlasts the run differs from it already, so it is stopped before it can flood.
 */
export function repetitionOf(
  run: Run,
  host: NodeOpener,
  { limits }: ScenarioOptions,
): Pick<SimulationOptions, 'open' | 'exchangeStates' | 'limits'> {
  return {
    limits: { ...limits, events: run.handled },
    open: (init) => host.openNode(((Number(init.node.slice(1)) + init.life) % 3) as Instance, init),
    exchangeStates: true,
  };
}

export type ScenarioOptions = Pick<SimulationOptions, 'scenario' | 'protocol' | 'checkers'> & {
  readonly limits: RunLimits;
};

export function optionsOf({ scenario, checkers }: Simulated, { binding, hasFlooded }: RunSettings): ScenarioOptions {
  const { part, messagesMax } = binding;
  const messages = messagesMax && messagesMax * (scenario.messageLimitFactor ?? 1);
  const queue = Math.min(defaultRunLimits.queue, hasFlooded && messages ? messages / FLOODED_QUEUE_DIVISOR : Infinity);
  return {
    scenario,
    protocol: nodeFactoryOf(part).view,
    checkers: checkersNamed(checkers, binding.task),
    limits: { ...defaultRunLimits, messages, queue },
  };
}
