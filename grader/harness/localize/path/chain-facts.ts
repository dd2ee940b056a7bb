import { ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import type { ChainFacts } from './call-path.ts';
import type { Recording } from './recording.ts';
import type { Statement } from './statements.ts';

/** Summarizes a chain's steps as data, against which the diagnosis checks a mistake. */
export function chainFactsOf(
  recording: Recording,
  statements: readonly Statement[],
  chain: readonly Step[],
): ChainFacts {
  const graph = new ExecutionGraph(recording, statements);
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
