import { availableParallelism } from 'node:os';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import type { LoadedMistake } from '../diagnosis/load-mistakes.ts';
import { inspectSource } from '../workbook/inspect-source.ts';
import { isConclusive } from '../results/is-conclusive.ts';
import { withDiagrams } from '../report/diagram/with-diagrams.ts';
import type { SubmittedSource, RunResult, Task, TaskResult, TestResult } from '../results/model.ts';
import { missingFileProblem } from '../runner/read-source.ts';
import type { RunListener } from '../runner/round.ts';
import { fingerprintEntrant, fingerprintResult } from './fingerprint.ts';
import { readStored, removeStored, writeStored, type StoredSubmission, type StoredTask } from './stored.ts';
import type { WorkbookNames } from './find-files.ts';
import { readSubmission, type Submission, type SubmittedFile } from './read-submission.ts';
import type { Entrant } from './download.ts';
import { Stopwatch } from './stopwatch.ts';
import { taskFolder } from '../workbook/task-folders.ts';
import { isElective } from '../workbook/task-id.ts';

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
  /** The file and folder names expected in a workbook. Others are reported as ignored. */
  readonly workbookNames: WorkbookNames;
  /** By task id. */
  readonly suiteFingerprints: ReadonlyMap<string, string>;
  readonly options: SuiteOptions;
  readonly mistakes: readonly LoadedMistake[];
  /** How many batches are graded at once. Defaults to the number of cores. */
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
  readonly metadata: Omit<StoredTask, 'result' | 'timing'>;
  /** The submissions that contain this file. */
  readonly owners: PendingSubmission[];
  result?: TaskResult;
}

/** A submission that has been read, and waits for the results of its jobs. */
interface PendingSubmission {
  readonly metadata: Omit<StoredSubmission, 'tasks'>;
  readonly files: readonly (Omit<SubmittedFile, 'source'> & { readonly job: Job })[];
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
): Promise<readonly GradingFailure[]> {
  const { root, out, entrants } = request;
  const concurrency = request.concurrency ?? availableParallelism();
  const graderErrors = new Map<string, string>();
  const failure = new AbortController();
  const signal = AbortSignal.any([interrupt, failure.signal]);

  const jobs = new Map<string, Job>();
  const pending = new Set<PendingSubmission>();
  for (const entrant of entrants) if (!signal.aborted) pending.add(await openSubmission(request, entrant, jobs));

  const storeComplete = async (submissions: Iterable<PendingSubmission>): Promise<void> => {
    for (const submission of submissions) {
      const stored = toStored(submission);
      if (!stored || !pending.delete(submission)) continue;
      await writeStored(root, out, stored);
      onDone(stored.id);
    }
  };
  await storeComplete(pending);

  /** Grades several jobs in one run. They share the suites' process, and each file gets a sandbox of its own. */
  const gradeBatch = async (batch: readonly Job[]): Promise<void> => {
    const stopwatch = new Stopwatch(out);
    const finish = async (job: Job | undefined, result: TaskResult | undefined): Promise<void> => {
      if (!job || job.result || !result || !isConclusive(result)) return;
      job.result = await addExplanations(request, job.task, result);
      await stopwatch.appendRows(job.owners.map(({ metadata }) => ({ id: metadata.id, task: job.task })));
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
    for (const job of batch.filter(({ result }) => !result)) {
      // Another file of the batch may have caused the failure.
      if (batch.length > 1) await gradeBatch([job]);
      else for (const { metadata } of job.owners) graderErrors.set(metadata.id, graderError);
    }
  };

  const queue = [...jobs.values()].filter(({ result }) => !result);
  const runWorker = async (): Promise<void> => {
    // Batches shrink with the queue, so that the workers finish at about the same time.
    while (queue.length > 0 && !signal.aborted)
      await gradeBatch(queue.splice(0, Math.min(BATCH_SIZE_MAX, Math.ceil(queue.length / (2 * concurrency)))));
  };
  // If one worker fails, for example because it can't store a result, stop the others.
  const outcomes = await Promise.allSettled(
    Array.from({ length: concurrency }, () =>
      runWorker().catch((error: unknown) => {
        failure.abort();
        throw error;
      }),
    ),
  );
  for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  // A result from an earlier run may be for a file that has since been replaced.
  for (const id of graderErrors.keys()) await removeStored(out, id);
  return [...graderErrors].map(([id, why]) => ({ id, why }));
}

/** Reads a submission and adds its files to `jobs`, with any results that an earlier run has stored. */
async function openSubmission(
  { out, tasks, chosen, workbookNames, suiteFingerprints, options }: ClassRequest,
  entrant: Entrant,
  jobs: Map<string, Job>,
): Promise<PendingSubmission> {
  // Unassigned numbered tasks are read too, because an assigned task may run their code.
  const relevant = tasks.filter(({ id }) => !isElective(id) || chosen.includes(id));
  const submission = await readSubmission(entrant, relevant, workbookNames, chosen);
  const stored = await readStored(out, entrant.id);
  const files = tasks.flatMap((one) => {
    const file = submission.tasks.get(one.id);
    if (!file || !chosen.includes(one.id)) return [];
    const task = withSources(one, submission);
    const suiteFingerprint = suiteFingerprints.get(task.id) ?? '';
    const fingerprint = fingerprintResult(task, suiteFingerprint, options);
    const { source, ...rest } = file;
    const job = jobs.get(fingerprint) ?? {
      task,
      metadata: { suites: suiteFingerprint, print: fingerprint, ...sourceMetadata(source) },
      owners: [],
    };
    jobs.set(fingerprint, job);
    const earlier = stored?.tasks.find((other) => other.print === fingerprint);
    if (earlier) job.result ??= earlier.result;
    return [{ ...rest, job }];
  });
  const { senders: _, attempts, notes: entrantNotes = [], holds: entrantHolds = [], ...identity } = entrant;
  const notes = [...entrantNotes, ...submission.notes];
  const holds = [...entrantHolds, ...submission.holds];
  const feedbackFile = [...attempts, ...submission.uploads].findLast((one) => one.feedbackFile)?.feedbackFile;
  const metadata = {
    ...identity,
    ...(feedbackFile !== undefined && { feedbackFile }),
    ...(notes.length > 0 && { notes }),
    ...(holds.length > 0 && { holds }),
    uploads: submission.uploads.map(({ name }) => name),
    ...(attempts.some(({ isLate }) => isLate) && { isMarkedLate: true }),
    // Lets a later run detect that the names, attempts or deadline have changed.
    entrantPrint: fingerprintEntrant(entrant, chosen),
    problem: submission.problem,
    ignored: submission.ignored,
  };
  const pending = { metadata, files };
  for (const { job } of files) job.owners.push(pending);
  return pending;
}

function sourceMetadata(source: SubmittedSource['source']): Pick<StoredTask, 'codeHash' | 'isStarter'> {
  if (typeof source !== 'string') return {};
  const { codeHash, isStarter } = inspectSource(source);
  return { codeHash, isStarter };
}

/** Attaches the submitted source (`handedIn`) to the task and to the earlier tasks that it builds on (`own`). */
function withSources(task: Task, { tasks }: Submission): Task {
  const withSource = (one: Task): Task => {
    const source =
      tasks.get(one.id)?.source ??
      missingFileProblem(`${taskFolder(one.id)}/${one.manifest.file}`, 'was not submitted');
    return { ...one, handedIn: { source, ignored: [] } };
  };
  return { ...withSource(task), ...(task.own && { own: task.own.map(withSource) }) };
}

/** Returns null until every file has a result. */
function toStored({ metadata, files }: PendingSubmission): StoredSubmission | null {
  const tasks: StoredTask[] = [];
  for (const { job, ignored, timing } of files) {
    if (!job.result) return null;
    // The result may come from another submission, which had other files beside the graded one.
    const { ignored: _, ...result } = job.result;
    tasks.push({
      ...job.metadata,
      ...(timing && { timing }),
      result: { ...result, ...(ignored.length > 0 && { ignored }) },
    });
  }
  return { ...metadata, tasks };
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
