import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { TestLine } from '../../harness/suite/outcome.ts';
import type { RunResult, Task } from '../results/model.ts';
import { needsTypeCheck, type TestOutcome } from './needs-diagnosis.ts';

/** A message to the thread: type-check a file that failed a test, diagnose a result, or add solved files' type errors. */
export type DiagnosisRequest = {
  readonly root: string;
  /** The grading's serial number, and the ids of its tasks. */
  readonly grading: number;
  readonly tasks: readonly string[];
} & DiagnosisWork;

type DiagnosisWork = { readonly failing: string } | { readonly result: RunResult } | { readonly solved: RunResult };

/** The thread's reply to a request to diagnose a run. */
export type DiagnosisResponse = { readonly diagnosed: RunResult } | { readonly problem: string };

/**
 * Runs the diagnosis in a worker thread. The thread starts at the first failure, so that loading the TypeScript
 * compiler (about a second) overlaps with the remaining tests. On one core that would only add to the peak memory, so
 * there it starts after them.
 */
export interface DiagnosisWorker {
  /** Creates a listener for the test events of one run. */
  readonly listener: (tasks: readonly Task[]) => (task: Task, line: TestLine) => void;
  /** Whether the thread has loaded the compiler, so that it answers quickly. */
  readonly isWarm: () => boolean;
  /** Resolves to null if no failure has started the thread, or if it has crashed. Calls must not overlap. */
  readonly diagnose: (result: RunResult) => Promise<DiagnosisResponse | null>;
  /** Like `diagnose`, but adds the type errors of the solved tasks, and starts the thread if necessary. */
  readonly checkSolved: (result: RunResult) => Promise<DiagnosisResponse | null>;
  readonly close: () => Promise<unknown>;
}

/** `file` is the thread's entry point. The thread is reused across runs, so the compiler loads only once. */
export function createDiagnosisWorker(file: string, root: string): DiagnosisWorker {
  let thread: Worker | undefined;
  let isWarm = false;
  let current = { grading: 0, tasks: [] as readonly string[] };
  const deferred: DiagnosisWork[] = [];
  const send = (work: DiagnosisWork): Worker => {
    // The thread's output is not shown. Errors need no handling, because an `exit` event follows.
    thread ??= new Worker(file, { stdout: true, stderr: true })
      .on('error', () => undefined)
      .on('exit', () => ([thread, isWarm] = [undefined, false]));
    // The thread keeps the process alive only while a diagnosis is awaited.
    thread.unref();
    thread.postMessage({ root, ...current, ...work } satisfies DiagnosisRequest);
    return thread;
  };
  const request = (work: DiagnosisWork): Promise<DiagnosisResponse | null> => {
    const worker = send(work);
    return new Promise((resolve) => {
      const finish = (response: DiagnosisResponse | null): void => {
        worker.removeAllListeners('message').off('exit', onExit).unref();
        isWarm = response !== null;
        resolve(response);
      };
      const onExit = (): void => finish(null);
      worker.on('exit', onExit).on('message', finish).ref();
    });
  };
  return {
    isWarm: () => isWarm,
    listener: (tasks) => {
      current = { grading: current.grading + 1, tasks: tasks.map(({ id }) => id) };
      const failing = new Set<string>();
      const outcomes = new Map<string, readonly TestOutcome[]>();
      return ({ submission }, line) => {
        const outcome = outcomeOf(line);
        if (!outcome || failing.has(submission)) return;
        const known = [...(outcomes.get(submission) ?? []), outcome];
        outcomes.set(submission, known);
        if (!needsTypeCheck(known)) return;
        failing.add(submission);
        if (thread || availableParallelism() > 1) send({ failing: submission });
        else deferred.push({ failing: submission });
      };
    },
    diagnose: async (result) => {
      for (const work of deferred.splice(0)) send(work);
      return thread ? request({ result }) : null;
    },
    checkSolved: (solved) => request({ solved }),
    close: async () => thread?.terminate(),
  };
}

function outcomeOf(line: TestLine): TestOutcome | undefined {
  // `ended` carries a test's provisional verdict, and `end` its final one.
  return line.kind === 'ended' || line.kind === 'end' ? line : undefined;
}
