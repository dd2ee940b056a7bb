import { findFaultyTurn } from '../faulty-event.ts';
import type { LineFindings } from '../findings.ts';
import { buildFrame } from './build-frame.ts';
import type { FailedTest } from './case-log.ts';
import type { Experiments } from './experiments.ts';
import { exportsHit, toHits } from './observation.ts';

/** Enough to be well inside the loop, and few enough to record a state that grows in every iteration. */
const RECORDED_HITS_MAX = 1500;
const OTHER_LINES_MAX = 2;

export interface LoopSite {
  /** The line at which the code was stopped. */
  readonly line: number;
  readonly source: readonly string[];
  readonly exports: readonly string[];
}

/** Marks an endless loop and the lines that it keeps executing, with the values of one iteration. */
export async function locateLoop(
  experiments: Experiments,
  { failure, reproduce }: FailedTest,
  { line, source, exports }: LoopSite,
): Promise<LineFindings> {
  const faulty = findFaultyTurn(failure.cause, (await experiments.baseline(reproduce)).outcome);
  if (!faulty) return {};
  const { node, turn, faultyEvent } = faulty;
  const range = { ...(node !== undefined && { node }), from: turn, to: turn, hitsMax: RECORDED_HITS_MAX };
  const { probes } = experiments;
  const { log: recorded } = await experiments.record(reproduce, range);
  // The recording ends in the middle of an iteration, so drop everything from that iteration's start.
  const marker = recorded.find(
    ({ probe }, i) => probes[probe]?.line === line && recorded.findLastIndex((hit) => hit.probe === probe) > i,
  );
  const starts = [...recorded.keys()].filter((i) => recorded[i]?.probe === marker?.probe);
  const log = starts.length > 1 ? recorded.slice(0, starts.at(-1)) : recorded;
  const hits = toHits(log, probes);
  const enclosing = probes.find((probe) => probe.line === line)?.function;
  const repeated = hits.slice(starts.at(-2) ?? hits.length).filter((hit) => hit.function === enclosing);
  // The last lines of an iteration are those that should bring the loop closer to its end.
  const others = [...new Set(repeated.map((hit) => hit.line))]
    .filter((other) => other !== line)
    .slice(-OTHER_LINES_MAX);
  const name = exportsHit(hits, exports).at(-1);
  return {
    frame: buildFrame(
      [line, ...others],
      { failure, probes, hits, faultyTurn: turn },
      { source, decisiveHits: [], timeOf: () => undefined },
    ),
    ...(name !== undefined && { cause: { function: name } }),
    ...(faultyEvent !== undefined && { faultyEvent }),
  };
}
