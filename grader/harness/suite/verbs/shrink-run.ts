import { extraCostOf, isEndlessLoop } from '../../cluster/code-error.ts';
import type { RunConditions } from '../../cluster/run-conditions.ts';
import type { Schedule, ScheduleStep } from '../../cluster/schedule.ts';
import type { Run } from '../../cluster/simulation.ts';
import { extraCostOfRun } from '../../cluster/state-cost.ts';
import { tryRemovingEach, shrinkList, type ShrinkOracle } from '../../trace/shrink.ts';

/**
 * The event budget for all shrinking attempts: about two seconds. Further attempts remove little and delay the report.
 */
const EVENTS_MAX = 60_000;

/** Reruns a reduced input. `width` is the number of reruns that may be concurrent. */
export interface Rerun<Input> {
  readonly run: (input: Input) => Promise<Run>;
  readonly width: number;
}

/**
 * Minimizes a run's schedule while preserving its failure. Returns null for a liveness failure or an endless loop,
 * or if the replay doesn't reproduce it.
 */
export async function shrinkRun(run: Run, { run: replay, width }: Rerun<Schedule>): Promise<Run | null> {
  if (!isShrinkable(run) || isEndlessLoop(run.error?.fault)) return null;
  const steps = run.schedule;
  const progress = new ShrinkProgress(run, await replay(steps));
  if (!progress.best) return null;
  const oracle: ShrinkOracle<ScheduleStep, Run> = {
    attempt: (candidate) => {
      const kept = new Set(candidate);
      return replay(steps.filter((step) => isMandatory(step) || kept.has(step)));
    },
    evaluate: (tried) => (progress.acceptIfSameFailure(tried) ? removableOf(tried.schedule) : null),
    isBudgetSpent: () => progress.isSpent,
    width,
  };
  let kept = removableOf(progress.best.schedule);
  // First try removing whole groups, which is fast: all steps of a server, of a timer, or of a kind.
  for (const kindOf of [serverOf, timerOf]) kept = await tryRemovingEach(kept, groupsBy(kept, kindOf), oracle);
  await shrinkList(kept, oracle);
  return progress.best;
}

/**
 * Minimizes the faults and requests of a run that makes no progress; removing deliveries would stall any run trivially.
 * Returns null for safety violations and errors, or if nothing can be removed.
 */
export async function shrinkFaults(
  run: Run,
  original: RunConditions,
  { run: rerun, width }: Rerun<RunConditions>,
): Promise<Run | null> {
  if (isShrinkable(run)) return null;
  if (original.phases) return shrinkPhases(run, original, { run: rerun, width });
  const isAlreadyMinimal =
    original.faults.length + original.requests.length + Object.keys(original.network).length === 0;
  if (isAlreadyMinimal) return null;
  const progress = new ShrinkProgress(run);
  if (progress.acceptIfSameFailure(await rerun({ network: {}, faults: [], requests: [] }))) return progress.best;
  if (progress.isSpent) return null;
  const network = progress.acceptIfSameFailure(await rerun({ ...original, network: {} })) ? {} : original.network;
  const disturbances: readonly Disturbance[] = [
    ...original.faults.map((fault) => ({ fault })),
    ...original.requests.map((request) => ({ request })),
  ];
  await shrinkList<Disturbance, Attempt>(disturbances, {
    attempt: async (candidate) => {
      const faults = candidate.flatMap(({ fault }) => fault ?? []);
      const requests = candidate.flatMap(({ request }) => request ?? []);
      return { candidate, tried: await rerun({ network, faults, requests }) };
    },
    evaluate: ({ candidate, tried }) => (progress.acceptIfSameFailure(tried) ? candidate : null),
    isBudgetSpent: () => progress.isSpent,
    width,
  });
  return progress.best;
}

/** Minimizes the phases of a search. */
async function shrinkPhases(
  run: Run,
  original: RunConditions,
  { run: rerun, width }: Rerun<RunConditions>,
): Promise<Run | null> {
  const progress = new ShrinkProgress(run);
  if (progress.acceptIfSameFailure(await rerun({ ...original, phases: [] }))) return progress.best;
  await shrinkList<number, Run>(original.phases ?? [], {
    attempt: (phases) => rerun({ ...original, phases }),
    evaluate: (tried) => (progress.acceptIfSameFailure(tried) ? (tried.conditions?.phases ?? null) : null),
    isBudgetSpent: () => progress.isSpent,
    width,
  });
  return progress.best;
}

/** Either a fault or a request. */
interface Disturbance {
  readonly fault?: RunConditions['faults'][number];
  readonly request?: RunConditions['requests'][number];
}

interface Attempt {
  readonly candidate: readonly Disturbance[];
  readonly tried: Run;
}

/** Tracks the event budget and the latest attempt that reproduced the failure. */
class ShrinkProgress {
  best: Run | null = null;
  readonly #run: Run;
  #events = 0;

  constructor(run: Run, first?: Run) {
    this.#run = run;
    if (first) this.acceptIfSameFailure(first);
  }

  get isSpent(): boolean {
    return this.#events > EVENTS_MAX;
  }

  acceptIfSameFailure(tried: Run): boolean {
    if (this.isSpent) return false;
    this.#events += tried.handled + extraCostOfRun(tried.trace.events) + extraCostOf(tried.error?.fault);
    if (!hasSameFailure(this.#run, tried)) return false;
    this.best = tried;
    return true;
  }
}

function groupsBy(steps: Schedule, kindOf: (step: ScheduleStep) => string): Schedule[] {
  return [...new Set(steps.map(kindOf))].map((kind) => steps.filter((step) => kindOf(step) === kind));
}

function serverOf({ choice }: ScheduleStep): string {
  return 'node' in choice ? choice.node : 'to' in choice ? choice.to : '';
}

function timerOf({ choice }: ScheduleStep): string {
  return `${choice.do} ${choice.do === 'fire' ? `${choice.node} ${choice.timer}` : ''}`;
}

/** Only errors and safety violations remain meaningful when steps are removed. */
function isShrinkable({ broken, error }: Run): boolean {
  return error !== undefined || (broken?.isInvariant ?? false);
}

/** Whether both runs violate the same rule (`broken`), exceed the same limit (`exceeded`) or have the same error. */
function hasSameFailure(run: Run, { broken, error, exceeded }: Run): boolean {
  if (run.broken) return broken?.rule.id === run.broken.rule.id;
  if (run.exceeded) return exceeded?.kind === run.exceeded.kind;
  return error?.fault.summary === run.error?.fault.summary && error?.fault.finding === run.error?.fault.finding;
}

function removableOf(schedule: Schedule): Schedule {
  return schedule.filter((step) => !isMandatory(step));
}

/** Starts and notes are never removed. */
function isMandatory({ choice }: ScheduleStep): boolean {
  return choice.do === 'start' || choice.do === 'note';
}
