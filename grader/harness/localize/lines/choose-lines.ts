import type { Repair } from './find-repairs.ts';
import { faultyHits, localNameOf, type Hit, type Observation } from './observation.ts';

const LINES_MAX = 3;

/** Returns the lines to mark as faulty, best first: those where a change repairs the failure, and the one that threw. */
export function chooseLines(
  observation: Observation,
  repairs: readonly Repair[],
  throwingLine: number | undefined,
): readonly number[] {
  const lines = [
    ...repairs.flatMap((repair) => linesOfRepair(repair, observation)),
    ...(throwingLine === undefined ? [] : [throwingLine]),
  ];
  return lines.length > 0 ? [...new Set(lines)].slice(0, LINES_MAX) : lineOfOneLineFunction(observation);
}

/** Returns the faulty function's line if the function has only one, and nothing else ran in the faulty call. */
function lineOfOneLineFunction(observation: Observation): readonly number[] {
  const name = localNameOf(observation.failure.cause?.function);
  const inFunction = observation.probes.filter((probe) => probe.function === name);
  const executed = faultyHits(observation);
  if (inFunction.length === 0 || executed.length === 0) return [];
  const lines = new Set([...inFunction, ...executed].map(({ line }) => line));
  return lines.size === 1 ? [...lines] : [];
}

/** Returns the repaired line. A missing write and a harmful `await` each involve a second line. */
function linesOfRepair({ probe, change }: Repair, { probes, hits }: Observation): readonly number[] {
  const repaired = probes[probe];
  if (!repaired) return [];
  const { line } = repaired;
  if (change === 'persist') return [lastLineOfUpdate(hits, probe) ?? line, line];
  if (change !== 'no-wait') return [line];
  // The statement that the `await` delays may never have run, so look in the source and not among the hits.
  const delayed = probes.find((other) => other.function === repaired.function && other.line > line);
  return delayed ? [line, delayed.line] : [line];
}

/** Returns the last of the adjacent state changes that begin at the probe. The missing write belongs after it. */
function lastLineOfUpdate(hits: readonly Hit[], probe: number): number | undefined {
  const start = hits.findLastIndex((hit) => hit.probe === probe);
  let last = hits[start];
  if (!last) return undefined;
  const laterActions = hits.slice(start + 1).filter(({ kind }) => kind === 'action');
  for (const action of laterActions) {
    const isAdjacent = action.turn === last.turn && action.line === last.line + 1;
    if (!isAdjacent || action.effects.length > 0) break;
    last = action;
  }
  return last.line;
}
