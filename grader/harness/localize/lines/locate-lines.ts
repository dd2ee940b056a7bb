import type { CodeHost } from '../../cluster/code-host.ts';
import { isEndlessLoop } from '../../cluster/code-error.ts';
import type { RerunOutcome } from '../cause/trials.ts';
import { findFaultyTurn, type FaultyTurn } from '../faulty-event.ts';
import type { Cause, CodeFrame, LineFindings } from '../findings.ts';
import { storyOf } from '../events/key-events.ts';
import { bestRepairs } from './best-repairs.ts';
import { buildFrame } from './build-frame.ts';
import type { CaseLog, FailedTest } from './case-log.ts';
import { chooseLines } from './choose-lines.ts';
import { drawSample } from './draw-sample.ts';
import { Experiments, workOf } from './experiments.ts';
import { describeMissingWrite, findMissingAction } from './find-missing-action.ts';
import { findDecisiveHit, findRepairs, type Repair } from './find-repairs.ts';
import { listInterventions } from './list-interventions.ts';
import { locateLoop } from './locate-loop.ts';
import { exportsHit, localNameOf, toHits, unsavedChanges, type Observation } from './observation.ts';
import type { Probe, ProbeHit } from './probes.ts';
import { vetRepairs, type VettedRepair } from './vet-repairs.ts';

/*
 * The counterexample is rerun with one probe changed at a time: a condition forced, another operator or variable, a
 * number off by one, a statement skipped, a write added. Doing nothing satisfies most invariants, so a repair must
 * break no passing row or run of a sample. Other failing cases only rank the repairs, since they may have bugs of their
 * own. The best are then tried on every passing row and on one seed of every passing scenario, and a hint suggests one
 * only if that check fits its budget. `best-repairs.ts` discards them all if more than two lines tie. Coverage and the
 * line that wrote the wrong value are not used, because they usually point to correct code when a guard or a statement
 * is missing. The budget counts steps, not time. Exhaustive tests may run in another process, which has no passing
 * cases, so their runs get no repairs.
 */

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

/** How many turns before the faulty one are recorded, because a wrong value may have been stored earlier. */
const EARLIER_TURNS = 30;
/** `findDecisiveHit` is skipped if a rerun costs more than this many node steps. */
const BISECTION_WORK = 300;

/**
 * Finds the faulty lines of one failure, or the action that is missing. It reruns the failure with one value or
 * statement changed at a time, and checks the changes that fix it against the other `cases`.
 */
export async function locateLines(
  test: FailedTest,
  cases: CaseLog,
  { host, probes, file, source, exports }: InstrumentedSubmission,
): Promise<LineFindings | undefined> {
  if (await host.load(0)) return undefined;
  const experiments = new Experiments(host, probes);
  const { failure, reproduce } = test;
  const stoppedAt = failure.location?.file === file ? failure.location.line : undefined;
  if (isEndlessLoop(failure))
    return stoppedAt === undefined ? undefined : locateLoop(experiments, test, { line: stoppedAt, source, exports });
  // The key events are taken from this run.
  const baseline = await host.withOutput(() => experiments.baseline(reproduce));
  const { outcome } = baseline;
  if (outcome.failure === undefined || outcome.run?.ceiling) return undefined;
  const faulty = findFaultyTurn(failure.cause, outcome);
  const { node, turn = 0, faultyEvent } = faulty ?? {};
  const range = { ...(node !== undefined && { node }), from: turn - EARLIER_TURNS, to: turn };
  const recorded = faulty ? await experiments.record(reproduce, range) : baseline;
  const observation: Observation = { failure, probes, hits: toHits(recorded.log, probes), faultyTurn: turn };
  const interventions = listInterventions(observation, recorded);
  const found =
    interventions.length === 0
      ? []
      : await findRepairs(experiments, test, interventions, await drawSample(experiments, cases, test));
  const best = bestRepairs(observation, found);
  const repairs = await vetRepairs(experiments, cases, best);
  // A finding, such as a promise in the state, is noticed on a later line than the one that causes it.
  const lines = chooseLines(observation, repairs, failure.finding === undefined ? stoppedAt : undefined);
  const decisiveHits: ProbeHit[] = [];
  for (const repair of workOf(baseline) > BISECTION_WORK ? [] : repairs) {
    const hit = await findDecisiveHit(experiments, reproduce, repair, recorded.log);
    if (hit) decisiveHits.push(hit);
  }
  const frame =
    lines.length > 0
      ? buildFrame(lines, observation, {
          source,
          repair: repairs[0],
          decisiveHits,
          timeOf: timeIn(outcome, faulty ?? { turn }),
        })
      : undefined;
  // If a change of the existing code fixes the failure, even a harmful one, then no action is known to be missing.
  const cause = withMissingAction(observation, repairs[0], lines.length + best.length === 0, exports);
  const markedEvents = frame?.marks.flatMap(({ at }) => at ?? []) ?? [];
  return {
    ...(cause && { cause }),
    ...(frame && { frame: { ...frame, ...describeRepair(repairs[0], observation, exports) } }),
    ...(outcome.run &&
      faultyEvent !== undefined && {
        faultyEvent,
        ...storyOf(outcome.run, [faultyEvent, ...markedEvents]),
      }),
  };
}

/** Says whether the best repair may be suggested, and which export it changes if that isn't the blamed one. */
function describeRepair(
  repair: VettedRepair | undefined,
  { failure: { cause }, probes, hits }: Observation,
  exports: readonly string[],
): Pick<CodeFrame, 'isHarmless' | 'repairedExport'> {
  if (!repair) return {};
  const turns = new Set(hits.filter(({ probe }) => probe === repair.probe).map(({ turn }) => turn));
  const callers = exportsHit(
    hits.filter(({ turn }) => turns.has(turn)),
    exports,
  );
  const repairedExport =
    exports.find((name) => localNameOf(name) === probes[repair.probe]?.function) ??
    callers.find((name) => name === cause?.function) ??
    callers[0];
  return {
    ...(repair.isHarmless && { isHarmless: true }),
    ...(cause && repairedExport !== undefined && repairedExport !== cause.function && { repairedExport }),
  };
}

/** Returns a function that converts a turn to the number of a run's event, or of a row's call other than the last. */
function timeIn(
  { steps }: RerunOutcome,
  { turn, eventNumbers, faultyEvent }: FaultyTurn,
): (turn: number) => number | undefined {
  return (at) => {
    if (eventNumbers) return at === turn ? faultyEvent : eventNumbers[at - 1];
    return at === steps.at(-1)?.callNumber ? undefined : at;
  };
}

/** Returns the cause with the action that it omits, if an added write is the repair or no line is to blame. */
function withMissingAction(
  observation: Observation,
  repair: Repair | undefined,
  isUnexplained: boolean,
  exports: readonly string[],
): Cause | undefined {
  const { cause } = observation.failure;
  const unsaved = unsavedChanges(observation).find(
    ({ probe }) => repair?.change === 'persist' && probe === repair.probe,
  );
  if (!unsaved) {
    const missing = isUnexplained ? findMissingAction(observation) : undefined;
    return cause && missing !== undefined ? { ...cause, missing } : undefined;
  }
  const missing = describeMissingWrite(unsaved);
  const turnHits = observation.hits.filter(({ turn }) => turn === unsaved.turn);
  const called = exportsHit(turnHits, exports);
  if (cause && called.includes(cause.function)) return { ...cause, missing };
  return called[0] === undefined ? undefined : { function: called[0], missing };
}
