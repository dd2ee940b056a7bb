import { availableParallelism } from 'node:os';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import { diagnose } from '../pipeline/diagnose.ts';
import type { FiledMistake } from '../pipeline/diagnose/load-mistakes.ts';
import { isJudged } from '../pipeline/is-judged.ts';
import { withDiagrams } from '../pipeline/last-run.ts';
import type { HandedIn, RunResult, Task, TaskResult, TestResult } from '../pipeline/model.ts';
import { missing } from '../pipeline/run/read-source.ts';
import type { Listener } from '../pipeline/run/round.ts';
import { resultPrint } from './fingerprint.ts';
import { readStored, writeStored, type StoredTask } from './stored.ts';
import type { WorkbookNames } from './find-files.ts';
import { readSubmission, type Submission } from './read-submission.ts';
import type { Entrant } from './roster.ts';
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

/** A submission that has been read, with what is known of it from an earlier run. */
interface Opened {
  readonly entrant: Entrant;
  readonly submission: Submission;
  /** In the workbook's order; without a result where it is yet to be graded. */
  readonly tasks: readonly { readonly task: Task; readonly print: string; readonly known: StoredTask | undefined }[];
}

/** A submission that the grader itself could not judge, and why. */
export interface Unjudged {
  readonly id: string;
  readonly why: string;
}

/** Grades what of a class has no result yet, and stores each submission's as it is done. */
export async function gradeClass(
  request: ClassRequest,
  { signal: interrupt, onDone }: ClassListener,
): Promise<readonly Unjudged[]> {
  const { root, out, entrants } = request;
  const lanes = request.lanes ?? availableParallelism();
  const queue = [...entrants];
  const unjudged: Unjudged[] = [];
  const failure = new AbortController();
  const signal = AbortSignal.any([interrupt, failure.signal]);

  const store = async (
    { entrant: { id, name, group, notes = [] }, submission, tasks }: Opened,
    results: ReadonlyMap<Task, TaskResult>,
  ): Promise<void> => {
    const graded = tasks.map(({ task, print, known }): StoredTask | undefined => {
      const result = results.get(task);
      return result ? { suites: request.suites.get(task.id) ?? '', print, result } : known;
    });
    const said = [...notes, ...submission.notes];
    const about = {
      id,
      ...(name !== undefined && { name }),
      ...(group !== undefined && { group }),
      ...(said.length > 0 && { notes: said }),
    };
    await writeStored(root, out, {
      ...about,
      problem: submission.problem,
      ignored: submission.ignored,
      tasks: graded.filter((one) => one !== undefined),
    });
    onDone(id);
  };

  /** The fewer are left, the smaller the pieces: no lane works on when the others have ended long ago. */
  const nextPiece = async (): Promise<readonly Opened[]> => {
    const tasksMax = Math.min(TASKS_AT_ONCE, Math.ceil(queue.length / (2 * lanes)));
    const piece: Opened[] = [];
    let open = 0;
    for (let next = queue.shift(); next; next = open < tasksMax && !signal.aborted ? queue.shift() : undefined) {
      const opened = await openSubmission(request, next);
      const count = openTasks(opened).length;
      if (count === 0) await store(opened, new Map());
      else piece.push(opened);
      open += count;
    }
    return piece;
  };

  /** One run for all of them: they share what is compiled and the process of the suites, and each is held in a process of its own. */
  const gradePiece = async (piece: readonly Opened[]): Promise<void> => {
    const stopwatch = new Stopwatch(out);
    const results = new Map<Task, TaskResult>();
    const stored = new Set<Opened>();
    const isDone = (task: Task): boolean => {
      const result = results.get(task);
      return result !== undefined && isJudged(result);
    };
    /** Each is stored as soon as all of it is judged, and not when the others are. */
    const take = async (task: Task, result: TaskResult): Promise<void> => {
      results.set(task, await told(request, result));
      const opened = piece.find(({ tasks }) => tasks.some((one) => one.task === task));
      if (!opened || stored.has(opened) || !openTasks(opened).every(isDone)) return;
      stored.add(opened);
      await stopwatch.note(openTasks(opened).map((one) => ({ id: opened.entrant.id, task: one })));
      await store(opened, results);
    };
    const taken: Promise<void>[] = [];
    const tasks = piece.flatMap(openTasks);
    const { tasks: all, graderError = 'Its tests ended without a verdict.' } = await request.run(tasks, {
      signal,
      onTest: stopwatch.hear,
      onTask: (task, result) => {
        const end = take(task, result);
        // What can't be stored is told below.
        end.catch(() => undefined);
        taken.push(end);
      },
    });
    await Promise.all(taken);
    if (signal.aborted) return;
    for (const [i, task] of tasks.entries()) if (all[i] && !isDone(task)) await take(task, all[i]);
    for (const opened of piece.filter((one) => !stored.has(one))) {
      // Whoever was judged beside it may have been in the way.
      if (piece.length > 1) await gradePiece([opened]);
      else unjudged.push({ id: opened.entrant.id, why: graderError });
    }
  };

  const lane = async (): Promise<void> => {
    for (let piece = await nextPiece(); piece.length > 0 && !signal.aborted; piece = await nextPiece())
      await gradePiece(piece);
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
  return unjudged;
}

async function openSubmission(
  { out, tasks, chosen, known, suites, options }: ClassRequest,
  entrant: Entrant,
): Promise<Opened> {
  const submission = await readSubmission(entrant, tasks, known);
  const stored = await readStored(out, entrant.id);
  const handedIn = tasks
    .filter(({ id }) => chosen.includes(id) && submission.tasks.has(id))
    .map((task) => asHandedIn(task, submission));
  return {
    entrant,
    submission,
    tasks: handedIn.map((task) => {
      const print = resultPrint(task, suites.get(task.id) ?? '', options);
      return { task, print, known: stored?.tasks.find((one) => one.print === print) };
    }),
  };
}

/** The task with this submission's file; a capstone with all of them. */
function asHandedIn(task: Task, { tasks }: Submission): Task {
  const of = (one: Task): HandedIn =>
    tasks.get(one.id) ?? { source: missing(`tasks/${one.id}/${one.manifest.file}`, 'was not handed in'), ignored: [] };
  return {
    ...task,
    handedIn: of(task),
    ...(task.own && { own: task.own.map((one) => ({ ...one, handedIn: of(one) })) }),
  };
}

/** What is yet to be graded of a submission. */
function openTasks({ tasks }: Opened): readonly Task[] {
  return tasks.filter(({ known }) => !known).map(({ task }) => task);
}

/** The result with what it most likely comes from, and its runs drawn. */
async function told({ root, mistakes, options }: ClassRequest, result: TaskResult): Promise<TaskResult> {
  // Nobody's code is looked into here: a file made for it would keep this process from watching over the others.
  const {
    tasks: [diagnosed = result],
  } = await diagnose({ ...options, tasks: [result] }, { root, mistakes, withCode: false });
  const drawn = await withDiagrams(diagnosed);
  return { ...drawn, tests: drawn.tests.map(withoutPlayable) };
}

/** Nobody plays a class's runs by hand, and a long one takes more room than all else. */
function withoutPlayable(test: TestResult): TestResult {
  if (!test.failure) return test;
  const { playable: _, ...failure } = test.failure;
  return { ...test, failure };
}
