import { availableParallelism } from 'node:os';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import type { FiledMistake } from '../diagnosis/load-mistakes.ts';
import { inspectSource } from '../workbook/inspect-source.ts';
import { isJudged } from '../results/is-judged.ts';
import { withDiagrams } from '../report/last-run.ts';
import type { HandedIn, RunResult, Task, TaskResult, TestResult } from '../results/model.ts';
import { missing } from '../runner/read-source.ts';
import type { Listener } from '../runner/round.ts';
import { entrantPrint, resultPrint } from './fingerprint.ts';
import { readStored, removeStored, writeStored, type StoredSubmission, type StoredTask } from './stored.ts';
import type { WorkbookNames } from './find-files.ts';
import { readSubmission, type Submission, type SubmittedFile } from './read-submission.ts';
import type { Entrant } from './download.ts';
import { Stopwatch } from './stopwatch.ts';

export interface ClassRequest {
  /** The workbook's folder. */
  readonly root: string;
  /** Folder of the results. */
  readonly out: string;
  /** Grades these tasks in one run, each held apart from the suites and from the others. */
  readonly run: (tasks: readonly Task[], listener: Listener) => Promise<RunResult>;
  readonly entrants: readonly Entrant[];
  /** All tasks of the workbook: capstones stand on the others. */
  readonly tasks: readonly Task[];
  /** Folder names of those that are graded. */
  readonly chosen: readonly string[];
  readonly known: WorkbookNames;
  readonly suites: ReadonlyMap<string, string>;
  readonly options: SuiteOptions;
  readonly mistakes: readonly FiledMistake[];
  /** Submissions that are graded side by side; one for each core unless given. */
  readonly lanes?: number;
}

interface ClassListener {
  /** Ends the grading early; what was stored by then is not done again. */
  readonly signal: AbortSignal;
  /** A submission's result is there, now or since an earlier run. */
  readonly onDone: (id: string) => void;
}

/** Tasks that share a process of the suites. Its start costs a second or two; what it does is lost when the grader is killed. */
const TASKS_AT_ONCE = 8;

/** One distinct file of one task. It is graded once, however many submissions contain it. */
interface Job {
  readonly task: Task;
  readonly about: Omit<StoredTask, 'result' | 'timing'>;
  readonly owners: Pending[];
  result?: TaskResult;
}

/** A submission that has been read, and waits for the results of its jobs. */
interface Pending {
  readonly about: Omit<StoredSubmission, 'tasks'>;
  readonly files: readonly (Omit<SubmittedFile, 'source'> & { readonly job: Job })[];
}

/** A submission that the grader itself could not judge, and why. */
export interface Unjudged {
  readonly id: string;
  readonly why: string;
}

/** Grades the files that have no result yet, and stores each submission as soon as it is complete. */
export async function gradeClass(
  request: ClassRequest,
  { signal: interrupt, onDone }: ClassListener,
): Promise<readonly Unjudged[]> {
  const { root, out, entrants } = request;
  const lanes = request.lanes ?? availableParallelism();
  const unjudged = new Map<string, string>();
  const failure = new AbortController();
  const signal = AbortSignal.any([interrupt, failure.signal]);

  const jobs = new Map<string, Job>();
  const pending = new Set<Pending>();
  for (const entrant of entrants) if (!signal.aborted) pending.add(await openSubmission(request, entrant, jobs));

  const storeComplete = async (submissions: Iterable<Pending>): Promise<void> => {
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
      if (!job || job.result || !result || !isJudged(result)) return;
      job.result = await explain(request, job.task, result);
      await stopwatch.note(job.owners.map(({ about }) => ({ id: about.id, task: job.task })));
      await storeComplete(job.owners);
    };
    const finishing: Promise<void>[] = [];
    const { tasks: results, graderError = 'Its tests ended without a verdict.' } = await request.run(
      batch.map(({ task }) => task),
      {
        signal,
        onTest: stopwatch.hear,
        onTask: (task, result) => {
          const end = finish(
            batch.find((job) => job.task === task),
            result,
          );
          // The error is thrown below.
          end.catch(() => undefined);
          finishing.push(end);
        },
      },
    );
    await Promise.all(finishing);
    if (signal.aborted) return;
    for (const [i, job] of batch.entries()) await finish(job, results[i]);
    for (const job of batch.filter(({ result }) => !result)) {
      // Another file of the batch may have caused the failure.
      if (batch.length > 1) await gradeBatch([job]);
      else for (const { about } of job.owners) unjudged.set(about.id, graderError);
    }
  };

  const queue = [...jobs.values()].filter(({ result }) => !result);
  const lane = async (): Promise<void> => {
    // Batches shrink with the queue, so that the lanes end at about the same time.
    while (queue.length > 0 && !signal.aborted)
      await gradeBatch(queue.splice(0, Math.min(TASKS_AT_ONCE, Math.ceil(queue.length / (2 * lanes)))));
  };
  // Where a result can't be stored, it is no use that the other lanes go on.
  const ends = await Promise.allSettled(
    Array.from({ length: lanes }, () =>
      lane().catch((error: unknown) => {
        failure.abort();
        throw error;
      }),
    ),
  );
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
  // A result from an earlier run may be for a file that has since been replaced.
  for (const id of unjudged.keys()) await removeStored(out, id);
  return [...unjudged].map(([id, why]) => ({ id, why }));
}

/** Reads a submission and adds its files to `jobs`, with any results that an earlier run has stored. */
async function openSubmission(
  { out, tasks, chosen, known, suites, options }: ClassRequest,
  entrant: Entrant,
  jobs: Map<string, Job>,
): Promise<Pending> {
  const submission = await readSubmission(entrant, tasks, known);
  const stored = await readStored(out, entrant.id);
  const files = tasks.flatMap((one) => {
    const file = submission.tasks.get(one.id);
    if (!file || !chosen.includes(one.id)) return [];
    const task = withSources(one, submission);
    const suitePrint = suites.get(task.id) ?? '';
    const print = resultPrint(task, suitePrint, options);
    const { source, ...rest } = file;
    const job = jobs.get(print) ?? { task, about: { suites: suitePrint, print, ...factsOf(source) }, owners: [] };
    jobs.set(print, job);
    const earlier = stored?.tasks.find((other) => other.print === print);
    if (earlier) job.result ??= earlier.result;
    return [{ ...rest, job }];
  });
  const { senders: _, attempts, notes: entrantNotes = [], ...identity } = entrant;
  const notes = [...entrantNotes, ...submission.notes];
  const about = {
    ...identity,
    ...(notes.length > 0 && { notes }),
    ...(attempts.some(({ isLate }) => isLate) && { isMarkedLate: true }),
    entrantPrint: entrantPrint(entrant, chosen),
    problem: submission.problem,
    ignored: submission.ignored,
  };
  const pending = { about, files };
  for (const { job } of files) job.owners.push(pending);
  return pending;
}

function factsOf(source: HandedIn['source']): Pick<StoredTask, 'codeHash' | 'isStarter'> {
  if (typeof source !== 'string') return {};
  const { codeHash, isStarter } = inspectSource(source);
  return { codeHash, isStarter };
}

/** The task with this submission's file; a capstone with all of them. */
function withSources(task: Task, { tasks }: Submission): Task {
  const withSource = (one: Task): Task => {
    const source = tasks.get(one.id)?.source ?? missing(`tasks/${one.id}/${one.manifest.file}`, 'was not submitted');
    return { ...one, handedIn: { source, ignored: [] } };
  };
  return { ...withSource(task), ...(task.own && { own: task.own.map(withSource) }) };
}

/** Returns null until every file has a result. */
function toStored({ about, files }: Pending): StoredSubmission | null {
  const tasks: StoredTask[] = [];
  for (const { job, ignored, timing } of files) {
    if (!job.result) return null;
    // The result may come from another submission, which had other files beside the graded one.
    const { ignored: _, ...result } = job.result;
    tasks.push({
      ...job.about,
      ...(timing && { timing }),
      result: { ...result, ...(ignored.length > 0 && { ignored }) },
    });
  }
  return { ...about, tasks };
}

/** Adds the likely mistakes and the diagrams of failing runs. */
async function explain(
  { root, mistakes, options }: ClassRequest,
  { handedIn }: Task,
  result: TaskResult,
): Promise<TaskResult> {
  const source = typeof handedIn?.source === 'string' ? handedIn.source : '';
  // The code is not analysed: a crafted file could block this process, which enforces the other files' limits.
  const {
    tasks: [diagnosed = result],
  } = await diagnose({ ...options, tasks: [result] }, { root, mistakes, source, withCode: false });
  const drawn = await withDiagrams(diagnosed);
  return { ...drawn, tests: drawn.tests.map(withoutPlayable) };
}

/** Nobody plays a class's runs by hand, and a long one takes more room than all else. */
function withoutPlayable(test: TestResult): TestResult {
  if (!test.failure) return test;
  const { playable: _, ...failure } = test.failure;
  return { ...test, failure };
}
