import type { CodeHost } from '../../cluster/code-host.ts';
import { isEndlessLoop } from '../../cluster/fault.ts';
import { rankCounterexamples } from '../counterexamples.ts';
import { findFaultyTurn, type FaultyTurn } from '../faulty-event.ts';
import type { Reproducer } from '../cause/trials.ts';
import { selectKeyEvents } from '../key-events.ts';
import type { LineFindings } from '../findings.ts';
import { buildFrame } from './build-frame.ts';
import type { CaseLog, FailedTest } from './case-log.ts';
import { Experiments, workOf } from './experiments.ts';
import {
  findDecisiveHit,
  findRepairs,
  measureSuspicion,
  retryRepairs,
  type Repair,
  type Sample,
} from './find-repairs.ts';
import { locateLoop } from './locate-loop.ts';
import type { Probe, ProbeHit } from './probes.ts';
import { rankLines, type LineEvidence } from './rank-lines.ts';

/** A submission with probes, loaded in a code host of its own. */
export interface InstrumentedSubmission {
  /** `withOutput` captures the submission's prints in full while `run` executes. */
  readonly host: CodeHost & { withOutput<T>(run: () => Promise<T>): Promise<T> };
  readonly probes: readonly Probe[];
  /** The path and the lines of the original file. */
  readonly file: string;
  readonly source: readonly string[];
  readonly exports: readonly string[];
}

/** The budget, in node steps, for running the sampled table rows once. */
const SAMPLE_WORK = 1500;
const FAILING_ROWS_MAX = 6;
const PASSING_ROWS_MAX = 80;
/** The failing row's neighbours are the most similar to it, and so the best at refuting a repair. */
const NEARBY_ROWS = 12;
/** Failures after the simplest one only retry its best repairs, and only if they are this cheap to rerun. */
const FOLLOW_UP_WORK = 300;
/** How many turns before the faulty one are recorded, because a wrong value may have been stored earlier. */
const EARLIER_TURNS = 30;

/**
 * Finds the faulty lines for each failure that could be shown as the task's counterexample. It reruns the failure with
 * one value or statement changed at a time, and combines the changes that fix it with what each line was seen to do.
 */
export async function* locateLines(
  task: string,
  cases: CaseLog,
  { host, probes, file, source, exports }: InstrumentedSubmission,
): AsyncGenerator<readonly [FailedTest, LineFindings]> {
  if (await host.load(0)) return;
  const experiments = new Experiments(host, probes);
  const candidates = rankCounterexamples(task, cases.failedTests);
  const [first] = candidates;
  if (first && isEndlessLoop(first.failure)) {
    // Only the counterexample and the run that `grade replay` shows are worth reproducing.
    const firstRun = candidates.find(({ failure }) => isEndlessLoop(failure) && !failure.rows) ?? first;
    for (const test of new Set([first, firstRun])) {
      const { location } = test.failure;
      if (location?.file === file)
        yield [test, await locateLoop(experiments, test, { line: location.line, source, exports })];
    }
    return;
  }
  const sample = await drawSample(experiments, cases, first);
  let known: readonly Repair[] | undefined;
  for (const test of candidates) {
    const { failure, reproduce } = test;
    if (isEndlessLoop(failure) || (known && (failure.events ?? 0) > FOLLOW_UP_WORK)) continue;
    // The key events are taken from this run.
    const baseline = await host.withOutput(() => experiments.baseline(reproduce));
    if (baseline.outcome.failure === undefined || (known && workOf(baseline) > FOLLOW_UP_WORK)) continue;
    const suspicion = await measureSuspicion(experiments, reproduce, sample);
    const repairs = known
      ? await retryRepairs(experiments, reproduce, known)
      : await findRepairs(experiments, test, await prioritize(experiments, test, suspicion), sample);
    known ??= repairs;
    const thrownAt = failure.location?.file === file ? failure.location.line : undefined;
    yield [test, await observe(experiments, reproduce, { failure, probes, suspicion, repairs, thrownAt }, source)];
  }
}

/** Favours suspicious probes, those in the faulty turn, and those that read the submission's private state. */
async function prioritize(
  experiments: Experiments,
  { failure, reproduce }: FailedTest,
  suspicion: ReadonlyMap<number, number>,
): Promise<(probe: number) => number> {
  const faulty = findFaultyTurn(failure.cause, (await experiments.baseline(reproduce)).outcome);
  const log = await recordUpTo(experiments, reproduce, faulty, 0);
  const inFaultyTurn = new Set(log.map(({ probe }) => probe));
  return (id) =>
    (suspicion.get(id) ?? 0) +
    Number(inFaultyTurn.has(id)) +
    Number(/\.own\b/.test(experiments.probes[id]?.text ?? ''));
}

async function recordUpTo(
  experiments: Experiments,
  reproduce: Reproducer,
  faulty: FaultyTurn | undefined,
  earlierTurns: number,
): Promise<readonly ProbeHit[]> {
  if (!faulty) return [];
  const { node, turn } = faulty;
  return (
    await experiments.record(reproduce, { ...(node !== undefined && { node }), from: turn - earlierTurns, to: turn })
  ).log;
}

/** Records the faulty turn, then chooses and annotates the lines. */
async function observe(
  experiments: Experiments,
  reproduce: Reproducer,
  clues: Omit<LineEvidence, 'log' | 'faultyTurn'>,
  source: readonly string[],
): Promise<LineFindings> {
  const baseline = await experiments.baseline(reproduce);
  const { outcome } = baseline;
  const { run } = outcome;
  const [best] = clues.repairs;
  const repaired = run && best && (await experiments.intervene(reproduce, best));
  const faulty = findFaultyTurn(clues.failure.cause, outcome, repaired);
  const { turn = 0, eventNumbers, faultyEvent } = faulty ?? {};
  const evidence = { ...clues, faultyTurn: turn, log: await recordUpTo(experiments, reproduce, faulty, EARLIER_TURNS) };
  const isRepaired = (line: number): boolean => clues.repairs.some(({ probe }) => clues.probes[probe]?.line === line);
  const lines = rankLines(evidence).filter((line) => !run?.ceiling || isRepaired(line));
  const decisiveHits: ProbeHit[] = [];
  for (const line of workOf(baseline) > FOLLOW_UP_WORK ? [] : lines) {
    // A weak repair on a secondary line, or in a cluster run, may work by accident, at an unrelated moment.
    const repair = clues.repairs.find(
      ({ probe, quality }) => clues.probes[probe]?.line === line && (quality >= 0.5 || (!run && line === lines[0])),
    );
    const hit = repair && (await findDecisiveHit(experiments, reproduce, repair, evidence.log));
    if (hit) decisiveHits.push(hit);
  }
  const timeOf = (at: number): number | undefined => {
    if (eventNumbers) return at === turn ? faultyEvent : eventNumbers[at - 1];
    return at === outcome.steps.at(-1)?.callNumber ? undefined : at;
  };
  const frame = lines.length > 0 ? buildFrame(lines, evidence, { source, decisiveHits, timeOf }) : undefined;
  const markedEvents = frame?.marks.flatMap(({ at }) => at ?? []) ?? [];
  return {
    ...(frame && { frame }),
    ...(run &&
      faultyEvent !== undefined && { faultyEvent, keyEvents: selectKeyEvents(run, [faultyEvent, ...markedEvents]) }),
  };
}

/** Picks table rows from all over the suites, preferring those that call the faulty function. */
async function drawSample(experiments: Experiments, cases: CaseLog, test: FailedTest | undefined): Promise<Sample> {
  const rows = cases.rows.toSorted((a, b) => a.testIndex - b.testIndex);
  const name = test?.failure.cause?.function;
  const position = rows.findIndex(({ reproduce }) => reproduce === test?.reproduce);
  const nearby = position < 0 ? [] : rows.slice(Math.max(0, position - NEARBY_ROWS), position + NEARBY_ROWS);
  const draw = async (hasPassed: boolean, count: number): Promise<readonly Reproducer[]> => {
    const all = rows.filter((row) => row.hasPassed === hasPassed);
    const related = all.filter(({ calls }) => calls.some(({ call }) => call === name));
    const others = hasPassed || related.length === 0 ? spread(all, count) : [];
    const limit = experiments.work + SAMPLE_WORK;
    const drawn: Reproducer[] = [];
    for (const { reproduce } of new Set([
      ...related.filter((row) => nearby.includes(row)),
      ...spread(related, count),
      ...others,
    ])) {
      if (drawn.length === count || experiments.work > limit) break;
      const { outcome } = await experiments.baseline(reproduce);
      if ((outcome.failure === undefined) === hasPassed) drawn.push(reproduce);
    }
    return drawn;
  };
  return { failing: await draw(false, FAILING_ROWS_MAX), passing: await draw(true, PASSING_ROWS_MAX) };
}

/** Returns at most `count` evenly spaced items. */
function spread<T>(items: readonly T[], count: number): readonly T[] {
  return items.filter((_, i) => (i * count) % items.length < count);
}
