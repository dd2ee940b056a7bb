import type { ExecutionGraph, Step } from './execution-graph.ts';
import type { ChainFacts } from '../recorder/call-path.ts';

/** Summarizes a chain's steps as data, against which the diagnosis checks a mistake. */
export function chainFactsOf(graph: ExecutionGraph, chain: readonly Step[]): ChainFacts {
  const waits = chain.flatMap((step) => (graph.isInterrupted(step) ? step : (graph.interruptionBefore(step) ?? [])));
  return {
    functions: [...new Set(chain.flatMap(functionsOf))],
    changed: [...new Set(chain.flatMap(({ changes }) => changes.map(({ path }) => path.join('.'))))],
    changedDuringWait: [...new Set(waits.flatMap((wait) => wait.changesMeanwhile.map(({ path }) => String(path[0]))))],
  };
}

function functionsOf({ statement, caller }: Step): readonly string[] {
  return [statement.function, ...(caller ? functionsOf(caller) : [])];
}
