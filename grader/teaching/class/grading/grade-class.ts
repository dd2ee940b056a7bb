import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import { diagnose } from '../../../grading/diagnosis/diagnose.ts';
import type { LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import { isConclusive } from '../../../grading/results/verdicts.ts';
import { withDiagrams } from '../../../learning/report/diagram/with-diagrams.ts';
import type { RunResult, Task, TaskResult, TestResult } from '../../../grading/results/model.ts';
import type { RunListener } from '../../../grading/runner/parent/round.ts';
import { fingerprintResult } from '../storage/fingerprint.ts';
import { currentGrader, type GraderVersion } from '../storage/grader-version.ts';
import { readAllStored, removeStored, writeStored, type StoredSubmission, type StoredTask } from '../storage/stored.ts';
import { createSearchScope } from '../uploads/read-submission.ts';
import type { SearchScope } from '../uploads/find-copies.ts';
import { readWithHistory } from './read-with-history.ts';
import { settleSubmission, settleUntested, type Outcomes } from './settle-submission.ts';
import type { Entrant } from '../uploads/download.ts';
import { Stopwatch } from './stopwatch.ts';
import { countWorkers } from './worker-count.ts';
import { holds } from '../marking/holds.ts';

export interface ClassRequest {
  /** The workbook's folder. */
  readonly root: string;
  /** Folder of the results. */
  readonly out: string;
  /** Grades these tasks in one run, isolating each task's code from the suites and from the other tasks. */
  readonly run: (tasks: readonly Task[], listener: RunListener) => Promise<RunResult>;
  /** The students or teams to grade, each with their uploaded attempts. */
  readonly entrants: readonly Entrant[];
  /** All tasks of the workbook, because some tasks also run the student's code for earlier ones. */
  readonly tasks: readonly Task[];
  /** Ids of the tasks to grade. */
  readonly chosen: readonly string[];
  /** The names in a workbook's root folder. Others are reported as ignored. */
  readonly rootNames: readonly string[];
  /** By task id. */
  readonly suiteFingerprints: ReadonlyMap<string, string>;
  readonly options: SuiteOptions;
  readonly mistakes: readonly LoadedMistake[];
  /** Returns the results that a submission may reuse. Defaults to its own in `out`. */
  readonly readEarlier?: (id: string) => Promise<readonly StoredSubmission[]>;
  /** Returns the results that show which code a submission had before, by precedence. Defaults to those it may reuse. */
  readonly readHistory?: (id: string) => Promise<readonly StoredSubmission[]>;
  /** Returns another grader's suite fingerprints. A result that has them is kept, unless some of the code is new. */
  readonly keptFingerprints?: ((earlier: StoredSubmission) => Promise<ReadonlyMap<string, string>>) | undefined;
  /** Whether an author's mark was set by hand. The submission is then stored even if its tests can't be run. */
  readonly hasManualMark?: (id: string) => boolean;
  /** The instructor confirms that the current code has the current time, whatever earlier runs saw at that time. */
  readonly acceptsTime?: boolean;
  /** How many batches are graded at once. Defaults to what the cores and the memory allow. */
  readonly concurrency?: number;
}

interface ClassListener {
  /** Stops grading. A later run reuses the results stored so far. */
  readonly signal: AbortSignal;
  /** Called when a submission's result is complete, whether new or reused. */
  readonly onDone: (id: string) => void;
}

/**
 * How many tasks share a suite process. Larger batches spread its startup time (1–2 s), but lose more work if the
 * grader is killed.
 */
const BATCH_SIZE_MAX = 8;

/** One distinct file of one task. It is graded once, however many submissions contain it. */
interface Job {
  readonly task: Task;
  /** The submissions that wait for its result. */
  readonly owners: Set<PendingSubmission>;
  readonly print: string;
}

/** The jobs and results of a class, keyed by `fingerprintResult`. */
interface GradingState {
  readonly jobs: Map<string, Job>;
  /** From this run or an earlier one. */
  readonly results: Map<string, TaskResult>;
}

/** A submission that has been read, and waits for the results of its jobs. */
interface PendingSubmission {
  readonly id: string;
  /** Ids of the assigned tasks that it has code for. */
  readonly tasks: readonly string[];
  /** Returns its result, or else null after adding the jobs that it needs next. */
  readonly settle: () => StoredSubmission | null;
  readonly settleWithoutTests: () => StoredSubmission;
}

/** A class whose submissions and earlier results have been read. */
export interface OpenClass {
  readonly state: GradingState;
  readonly submissions: readonly PendingSubmission[];
  /** The submissions whose code has to run, each with the ids of the tasks whose tests it needs. */
  readonly ungraded: readonly { readonly id: string; readonly tasks: readonly string[] }[];
}

/** A submission that has no result because of a grader error. */
export interface GradingFailure {
  readonly id: string;
  readonly why: string;
}

/** Grades the files that have no result yet, and stores each submission as soon as it is complete. */
export async function gradeClass(
  request: ClassRequest,
  { signal: interrupt, onDone }: ClassListener,
  opened?: OpenClass,
): Promise<readonly GradingFailure[]> {
  const { root, out } = request;
  const concurrency = request.concurrency ?? countWorkers();
  const failedJobs = new Map<Job, string>();
  const failure = new AbortController();
  const signal = AbortSignal.any([interrupt, failure.signal]);

  const { state, submissions: all } = opened ?? (await openClass(request));
  const isDone = ({ print }: Job): boolean => state.results.has(print);
  const pending = new Set(signal.aborted ? [] : all);

  const storeComplete = async (submissions: Iterable<PendingSubmission>): Promise<void> => {
    for (const submission of submissions) {
      const stored = pending.has(submission) && submission.settle();
      if (!stored) continue;
      pending.delete(submission);
      await writeStored(root, out, stored);
      onDone(stored.id);
    }
  };
  await storeComplete(pending);

  /** Grades several jobs in one run. They share the suites' process, and each file gets a sandbox of its own. */
  const gradeBatch = async (batch: readonly Job[]): Promise<void> => {
    const stopwatch = new Stopwatch(out);
    const finish = async (job: Job | undefined, result: TaskResult | undefined): Promise<void> => {
      if (!job || isDone(job) || !result || !isConclusive(result)) return;
      state.results.set(job.print, await addExplanations(request, job.task, result));
      await stopwatch.appendRows([...job.owners].map(({ id }) => ({ id, task: job.task })));
      await storeComplete(job.owners);
    };
    const finishing: Promise<void>[] = [];
    const { tasks: results, graderError = 'Its tests ended without a verdict.' } = await request.run(
      batch.map(({ task }) => task),
      {
        signal,
        onTest: stopwatch.onTest,
        onTask: (task, result) => {
          const outcome = finish(
            batch.find((job) => job.task === task),
            result,
          );
          // Prevents an unhandled rejection; `Promise.all` below rethrows the error.
          outcome.catch(() => undefined);
          finishing.push(outcome);
        },
      },
    );
    await Promise.all(finishing);
    if (signal.aborted) return;
    for (const [i, job] of batch.entries()) await finish(job, results[i]);
    for (const job of batch.filter((one) => !isDone(one))) {
      // Another file of the batch may have caused the failure.
      if (batch.length > 1) await gradeBatch([job]);
      else failedJobs.set(job, graderError);
    }
  };

  const runWorker = async (queue: Job[]): Promise<void> => {
    // Batches shrink with the queue, so that the workers finish at about the same time.
    while (queue.length > 0 && !signal.aborted)
      await gradeBatch(queue.splice(0, Math.min(BATCH_SIZE_MAX, Math.ceil(queue.length / (2 * concurrency)))));
  };
  // Results can add jobs: a task that runs earlier ones waits until their versions are compared.
  while (!signal.aborted) {
    const queue = [...state.jobs.values()].filter((job) => !isDone(job) && !failedJobs.has(job));
    if (queue.length === 0) break;
    // If one worker fails, for example because it can't store a result, stop the others.
    const outcomes = await Promise.allSettled(
      Array.from({ length: concurrency }, () =>
        runWorker(queue).catch((error: unknown) => {
          failure.abort();
          throw error;
        }),
      ),
    );
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }
  const graderErrors = new Map([...failedJobs].flatMap(([{ owners }, why]) => [...owners].map((one) => [one, why])));
  // A result from an earlier run may be for a file that has since been replaced.
  for (const { id, settleWithoutTests } of graderErrors.keys())
    await (request.hasManualMark?.(id)
      ? writeStored(root, out, settleWithoutTests())
      : removeStored(out, settleWithoutTests()));
  return [...graderErrors].map(([{ id }, why]) => ({ id, why }));
}

/** Reads the submissions, and finds those whose code `gradeClass` would run. Writes nothing. */
export async function openClass(request: ClassRequest): Promise<OpenClass> {
  const state: GradingState = { jobs: new Map(), results: new Map() };
  const scope = await createSearchScope(request.root, request.tasks, request.chosen, request.rootNames);
  const submissions: PendingSubmission[] = [];
  for (const entrant of request.entrants) submissions.push(await openSubmission(request, scope, entrant, state));
  const ungraded = submissions
    .filter(({ settle }) => !settle())
    .map((submission) => {
      // The versions of an unassigned task are also graded, if an assigned one builds on it.
      const jobs = [...state.jobs.values()].filter(({ owners }) => owners.has(submission));
      return { id: submission.id, tasks: [...submission.tasks, ...jobs.map(({ task }) => task.id)] };
    });
  return { state, submissions, ungraded };
}

/** Reads a submission, and the results that earlier runs have stored for it. */
async function openSubmission(
  {
    out,
    chosen,
    suiteFingerprints,
    options,
    readEarlier,
    readHistory,
    keptFingerprints,
    acceptsTime = false,
  }: ClassRequest,
  scope: SearchScope,
  entrant: Entrant,
  { jobs, results }: GradingState,
): Promise<PendingSubmission> {
  const { id } = entrant;
  const earlier = await (readEarlier?.(id) ?? readAllStored(out, [id]));
  for (const { print, result } of earlier.flatMap(({ tasks }) => tasks)) results.set(print, result);
  const compared = earlier.flatMap((stored) => stored.compared ?? []);
  const history = (await readHistory?.(id)) ?? earlier;
  const submission = await readWithHistory(entrant, { scope, assigned: chosen, options, history, acceptsTime });
  const attempted = submission.tasks.map(({ task }) => task.id).filter((task) => chosen.includes(task));

  const settleWith = (
    fingerprints: ReadonlyMap<string, string>,
    gradedBy: GraderVersion,
    onMissing?: (task: Task, print: string) => void,
  ): StoredSubmission | null => {
    const fingerprintsOf = (task: Task): Pick<StoredTask, 'suites' | 'print'> => {
      const suites = fingerprints.get(task.id) ?? '';
      return { suites, print: fingerprintResult(task, suites, options) };
    };
    const resultOf: Outcomes['resultOf'] = (task) => {
      const { suites, print } = fingerprintsOf(task);
      const result = results.get(print);
      if (!result) onMissing?.(task, print);
      return result && { suites, print, result };
    };
    const pointsOf: Outcomes['pointsOf'] = (task) => {
      const { print } = fingerprintsOf(task);
      const points = compared.find((other) => other.print === print)?.points ?? resultOf(task)?.result.points;
      return points === undefined ? undefined : { print, points };
    };
    const settled = settleSubmission(entrant, submission, chosen, { pointsOf, resultOf });
    return settled && { gradedBy, ...settled };
  };
  const settleWithoutTests = (): StoredSubmission => ({
    gradedBy: currentGrader,
    ...settleUntested(entrant, submission, chosen, holds.untested()),
  });
  for (const stored of earlier) {
    const kept = keptFingerprints && settleWith(await keptFingerprints(stored), stored.gradedBy);
    if (kept) return { id, tasks: attempted, settle: () => kept, settleWithoutTests };
  }
  const addJob = (task: Task, print: string): void => {
    jobs.getOrInsertComputed(print, () => ({ task, print, owners: new Set<PendingSubmission>() })).owners.add(pending);
  };
  const pending = {
    id,
    tasks: attempted,
    settle: () => settleWith(suiteFingerprints, currentGrader, addJob),
    settleWithoutTests,
  };
  return pending;
}

/** Adds the likely mistakes and the diagrams of failing runs. */
async function addExplanations(
  { root, mistakes, options }: ClassRequest,
  { handedIn }: Task,
  result: TaskResult,
): Promise<TaskResult> {
  const source = typeof handedIn?.source === 'string' ? handedIn.source : '';
  // The code is not analysed: a crafted file could block this process, which enforces the other files' limits.
  const {
    tasks: [diagnosed = result],
  } = await diagnose({ ...options, tasks: [result] }, { root, mistakes, source, withCode: false });
  const illustrated = await withDiagrams(diagnosed);
  return { ...illustrated, tests: illustrated.tests.map(withoutPlayable) };
}

/** Drops the data for interactive replay, which is large and unused in class grading. */
function withoutPlayable(test: TestResult): TestResult {
  if (!test.failure) return test;
  const { playable: _, ...failure } = test.failure;
  return { ...test, failure };
}
