import type { TestLine } from '../../../harness/suite/outcome.ts';
import { SLOW_START } from '../../../harness/suite/termination.ts';
import { firstOpenStep } from '../../results/lesson-steps.ts';
import type { Task, TaskResult, RunResult } from '../../results/model.ts';
import type { ChildLine, Job } from '../job.ts';
import type { SuiteProcess, ChildExit } from '../backend.ts';
import type { TestLedger } from './ledger.ts';

/** A submission, its task and its results so far. */
export interface Unit {
  /** The index in `Job.units`. */
  readonly index: number;
  readonly task: Task;
  readonly ledger: TestLedger;
}

/**
 * A new child spends seconds on optimising the harness again. But a child keeps every suite that it has loaded, which
 * takes up to 8 MB per unit, and must stay well below `heapMbMax`.
 */
const BATCH_SIZE_MAX = 64;

export interface RoundRequest {
  readonly units: readonly Unit[];
  /** How many child processes run at once. */
  readonly children: number;
  readonly launch: (onLine: (line: ChildLine) => void) => SuiteProcess;
}

export interface RunListener {
  /** Stops the run, which then returns partial results. */
  readonly signal?: AbortSignal;
  readonly onTest?: (task: Task, line: TestLine) => void;
  /** Called once per task, if its counterexample is known while other tests are still running. */
  readonly onCounterexample?: (partial: RunResult) => void;
  /**
   * Called when a task's last test reports its verdict. Tasks that end otherwise, such as by a crash, appear only in
   * the final result.
   */
  readonly onTask?: (task: Task, result: TaskResult) => void;
  /** Called when a process crashes or exceeds a limit while it works on the task. */
  readonly onAbnormalExit?: (task: Task) => void;
}

/** One grading pass over a set of units, with the child processes that run it. It can be run only once. */
export interface Round {
  readonly units: readonly Unit[];
  /** Makes the children load everything except the submissions. Resolves when each is ready or has exited. */
  readonly preload: (job: Job) => Promise<void>;
  /** Makes preloaded children warm up the JIT on the reference solution until the run starts. */
  readonly warmUp: () => void;
  /** Runs all pending tests. Returns an error message if a child could not start any; otherwise null. */
  readonly run: (job: Job, listener: RunListener) => Promise<string | null>;
  /** Ends the run, kills all its children and waits for them to exit. */
  readonly stop: () => Promise<void>;
}

/** Spawns the children immediately, so that their slow startup overlaps with compilation. */
export function startRound({ units, children, launch: spawn }: RoundRequest): Round {
  const stopped = new AbortController();
  const running = new Set<SuiteProcess>();
  const launch: typeof spawn = (onLine) => {
    const child = spawn(onLine);
    running.add(child);
    void child.ended.then(() => running.delete(child));
    return child;
  };
  const queue = splitIntoBatches(units, children);
  const first = queue.splice(0, children).map((batch) => ({ units: batch, attempt: startAttempt(launch, batch) }));
  return {
    units,
    preload: async (job) => {
      await Promise.all(first.map(({ units: batch, attempt }) => attempt.preload(withPendingTests(job, batch))));
    },
    warmUp: () => {
      for (const { attempt } of first) if (attempt.isPreloaded()) attempt.child.warmUp();
    },
    run: async (job, { signal, ...callbacks }) => {
      const errors: (string | null)[] = [];
      await Promise.all(
        first.map(async (batch) => {
          // Each child has its own signal, because Node.js warns above ten listeners.
          const listener = { ...callbacks, signal: AbortSignal.any([stopped.signal, ...(signal ? [signal] : [])]) };
          errors.push(await runBatch(launch, batch, job, listener));
          for (let next = queue.shift(); next && !listener.signal.aborted; next = queue.shift()) {
            errors.push(await runBatch(launch, { units: next, attempt: startAttempt(launch, next) }, job, listener));
          }
        }),
      );
      return errors.find((error) => error !== null) ?? null;
    },
    stop: async () => {
      stopped.abort();
      for (const child of running) child.stop();
      await Promise.all([...running].map(({ ended }) => ended));
    },
  };
}

/** Assigns the units round-robin, because adjacent ones take similar times. Every child gets the same number of batches. */
function splitIntoBatches(units: readonly Unit[], children: number): (readonly Unit[])[] {
  const count = children * Math.max(1, Math.ceil(units.length / (children * BATCH_SIZE_MAX)));
  return Array.from({ length: count }, (_, batch) => units.filter((_unit, position) => position % count === batch));
}

interface Batch {
  readonly units: readonly Unit[];
  readonly attempt: Attempt;
}

/** Runs a batch, starting new children until every test has a verdict. A hang or crash fails only the running test. */
async function runBatch(
  launch: RoundRequest['launch'],
  { units, attempt: first }: Batch,
  job: Job,
  listener: RunListener,
): Promise<string | null> {
  let attempt = first;
  let mayHaveDiedIdle = first.isPreloaded();
  const { signal } = listener;
  const stop = (): void => attempt.child.stop();
  signal?.addEventListener('abort', stop);
  try {
    for (;;) {
      const before = countUnfinished(units);
      if (before === 0 || signal?.aborted) stop();
      else attempt = await startJob(launch, units, attempt, withPendingTests(job, units), listener);
      // The abort may have arrived while the child was being replaced.
      if (signal?.aborted) stop();
      const exit = await attempt.child.ended;
      recordExit(units, exit, attempt.lastUnit(), listener);
      const after = countUnfinished(units);
      if (after === 0 || signal?.aborted) return null;
      // No progress means that tests can't start, unless a preloaded child died while idle or a retry is due.
      const failedToStart = after === before && !mayHaveDiedIdle && !units.some(({ ledger }) => ledger.retryTiming());
      mayHaveDiedIdle = false;
      if (failedToStart) {
        for (const { ledger } of units) ledger.giveUp('grader-error', 'The tests could not be started.');
        return describeStartFailure(exit);
      }
      attempt = startAttempt(launch, units);
    }
  } finally {
    signal?.removeEventListener('abort', stop);
  }
}

/** Starts the job, first replacing the child if it preloaded a different one. */
async function startJob(
  launch: RoundRequest['launch'],
  units: readonly Unit[],
  attempt: Attempt,
  job: Job,
  { onTest }: RunListener,
): Promise<Attempt> {
  const usable = attempt.canRun(job) ? attempt : startAttempt(launch, units);
  if (usable !== attempt) {
    attempt.child.stop();
    await attempt.child.ended;
  }
  usable.start(job, onTest);
  return usable;
}

/** One child process's attempt to run a batch. */
interface Attempt {
  readonly child: SuiteProcess;
  /** The unit of the child's latest message. */
  readonly lastUnit: () => Unit | undefined;
  readonly preload: (job: Job) => Promise<void>;
  readonly isPreloaded: () => boolean;
  readonly canRun: (job: Job) => boolean;
  readonly start: (job: Job, onTest: RunListener['onTest']) => void;
}

function startAttempt(launch: RoundRequest['launch'], units: readonly Unit[]): Attempt {
  let lastUnit: Unit | undefined;
  let preloadedJob: string | undefined;
  let testListener: RunListener['onTest'];
  let markReady: () => void = () => undefined;
  const ready = new Promise<void>((resolve) => {
    markReady = resolve;
  });
  const child = launch((line) => {
    if (line.kind === 'preloaded') markReady();
    if (!('unit' in line)) return;
    const unit = units.find(({ index }) => index === line.unit);
    if (!unit) return;
    lastUnit = unit;
    const isAccepted = unit.ledger.record(line);
    if (line.kind !== 'test') return;
    if (isAccepted) testListener?.(unit.task, line.line);
    // After the last test, don't wait for a loop that the test left running.
    if (line.line.kind === 'end' && (countUnfinished(units) === 0 || unit.ledger.retryTiming() === 'at once'))
      child.stop();
  });
  void child.ended.then(markReady);
  return {
    child,
    lastUnit: () => lastUnit,
    preload: (job) => {
      if (preloadedJob === undefined) child.preload(job);
      preloadedJob ??= JSON.stringify(job);
      return ready;
    },
    isPreloaded: () => preloadedJob !== undefined,
    canRun: (job) => preloadedJob === undefined || preloadedJob === JSON.stringify(job),
    start: (job, onTest) => {
      testListener = onTest;
      if (preloadedJob === undefined) child.run(job);
      else child.start();
    },
  };
}

function recordExit(units: readonly Unit[], exit: ChildExit, lastUnit: Unit | undefined, listener: RunListener): void {
  if (exit.kind === 'stopped') return;
  const { finalMessage } = exit;
  if (finalMessage && !finalMessage.died) for (const { ledger } of units) ledger.finish(finalMessage);
  else if (lastUnit) {
    lastUnit.ledger.recordAbnormalExit(exit);
    listener.onAbnormalExit?.(lastUnit.task);
  }
}

/**
 * Fills in the pending tests of these units. Other units stay in the job without suites, so that indexes don't change.
 */
function withPendingTests(job: Job, units: readonly Unit[]): Job {
  const ledgers = new Map(units.map(({ index, ledger }) => [index, ledger]));
  return {
    ...job,
    units: job.units.map((unit, index) => {
      const ledger = ledgers.get(index);
      return {
        ...unit,
        // The learner's solutions to earlier tasks that these tests should use.
        own: ledger?.begin(unit.own) ?? {},
        suites: ledger?.pending() ?? [],
        openStep: firstOpenStep({ steps: unit.steps, tests: ledger?.results() ?? [] }),
        ...(ledger?.diedInCauseSearch() && { options: { ...unit.options, withoutCauses: true } }),
      };
    }),
  };
}

function countUnfinished(units: readonly Unit[]): number {
  return units.reduce((total, { ledger }) => total + ledger.unfinished().length, 0);
}

function describeStartFailure({ kind, output }: ChildExit): string {
  if (kind === 'silent') return SLOW_START;
  const details = output.trim() === '' ? '' : ` Output: ${output.trim()}`;
  return `The process that runs the tests ended (${kind}) before any of them began.${details}`;
}
