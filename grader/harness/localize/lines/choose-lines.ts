import type { FailureFacts } from '../findings.ts';
import type { Repair } from './find-repairs.ts';
import { faultyHits, localNameOf, type Hit, type Observation } from './observation.ts';
import type { ChangeKind } from './probes.ts';

/** Of repairs that fix equally many cases, the more specific kind is more likely to be the actual bug. */
const SPECIFICITY: Readonly<Partial<Record<ChangeKind, number>>> = {
  persist: 3,
  operator: 2,
  'no-decrease': 2,
  'no-wait': 1,
  increment: 1,
  decrement: 1,
  distinct: 1,
};
/** If more lines can be changed with equal success, the tests don't single out any of them. */
const TIED_LINES_MAX = 2;
const LINES_MAX = 3;

/** Returns the repairs that point to the bug, one per line and best first. Returns none if the evidence is weak. */
export function bestRepairs(observation: Observation, found: readonly Repair[]): readonly Repair[] {
  const { failure, probes, hits } = observation;
  const lineOf = ({ probe }: Repair): number => probes[probe]?.line ?? 0;
  const credible = found.filter((repair) => !mayBeAccidental(repair, failure));
  const best = withHighest(
    withHighest(credible, ({ fixed }) => fixed),
    ({ change }) => SPECIFICITY[change] ?? 0,
  );
  // A write also saves all earlier changes, so only the latest change, which was tried first, needs one.
  if (best[0]?.change === 'persist') return best.slice(0, 1);
  const perLine = best.filter((repair, i) => best.findIndex((other) => lineOf(other) === lineOf(repair)) === i);
  // A wrong value can also be compensated for where it is used, so the line that finishes earlier comes first.
  const endOf = (repair: Repair): number => hits.findLastIndex(({ line }) => line === lineOf(repair));
  return perLine.length > TIED_LINES_MAX ? [] : perLine.toSorted((a, b) => endOf(a) - endOf(b));
}

/**
 * Whether a repair may work by chance. In a single row, some other variable often has the right value. In a cluster
 * run, almost any change shifts the timing, so the faulty call must visibly differ from the reference. The repair must
 * then fix another run too, or skip a statement of a call that does more than the reference.
 */
function mayBeAccidental({ change, fixed }: Repair, { rows, cause }: FailureFacts): boolean {
  if (change === 'persist' || change === 'no-wait') return false;
  if (rows) return fixed === 1 && change === 'substitute';
  if (fixed > 1) return cause?.did === undefined;
  const doesTooMuch = cause?.deviations?.some(({ kind, changed }) => kind === 'extra-effect' || changed);
  return change !== 'skip' || !doesTooMuch;
}

function withHighest<T>(items: readonly T[], scoreOf: (item: T) => number): readonly T[] {
  const highest = Math.max(...items.map(scoreOf));
  return items.filter((item) => scoreOf(item) === highest);
}

/** Returns the lines to mark, best first: those of the repairs, and the one that threw. */
export function chooseLines(
  observation: Observation,
  repairs: readonly Repair[],
  thrownAt: number | undefined,
): readonly number[] {
  const lines = [
    ...repairs.flatMap((repair) => linesOfRepair(repair, observation)),
    ...(thrownAt === undefined ? [] : [thrownAt]),
  ];
  return lines.length > 0 ? [...new Set(lines)].slice(0, LINES_MAX) : onlyLineOfCause(observation);
}

/** Returns the faulty function's line if the function has only one, and nothing else ran in the faulty call. */
function onlyLineOfCause(observation: Observation): readonly number[] {
  const name = localNameOf(observation.failure.cause?.function);
  const own = observation.probes.filter((probe) => probe.function === name);
  const executed = faultyHits(observation);
  const all = new Set([...own, ...executed].map(({ line }) => line));
  return own.length > 0 && executed.length > 0 && all.size === 1 ? [...all] : [];
}

function linesOfRepair({ probe, change }: Repair, { probes, hits }: Observation): readonly number[] {
  const repaired = probes[probe];
  if (!repaired) return [];
  const { line } = repaired;
  if (change === 'persist') return [lastLineOfUpdate(hits, probe) ?? line, line];
  if (change !== 'no-wait') return [line];
  // The statement that the `await` delays may never have run.
  const delayed = probes.find((other) => other.function === repaired.function && other.line > line);
  return delayed ? [line, delayed.line] : [line];
}

/** Returns the last of the adjacent state changes that begin at the probe. The missing write belongs after it. */
function lastLineOfUpdate(hits: readonly Hit[], probe: number): number | undefined {
  const start = hits.findLastIndex((hit) => hit.probe === probe);
  let end = hits[start];
  for (const hit of hits.slice(start + 1).filter(({ kind }) => kind === 'action')) {
    if (!end || hit.turn !== end.turn || hit.line !== end.line + 1 || hit.effects.length > 0) break;
    end = hit;
  }
  return end?.line;
}
