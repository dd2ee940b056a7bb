import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { TestLine } from '../harness/suite/outcome.ts';
import type { RunResult, Task } from '../results/model.ts';
import { needsTypeCheck, type TestOutcome } from './needs-diagnosis.ts';

/** A message to the thread: either type-check a file that failed a test, or diagnose a finished run. */
export type DiagnosisRequest = { readonly root: string } & (
  | { readonly failing: string }
  | { readonly result: RunResult }
);

/** The thread's reply to a request to diagnose a run. */
export type DiagnosisResponse = { readonly diagnosed: RunResult } | { readonly problem: string };

/**
 * Runs the diagnosis in a worker thread. The thread starts at the first failure, so that loading the TypeScript
 * compiler (about a second) overlaps with the remaining tests. On one core that would only add to the peak memory, so
 * there it starts after them.
 */
export interface DiagnosisWorker {
  /** Creates a listener for the test events of one run. */
  readonly listener: () => (task: Task, line: TestLine) => void;
  /** Resolves to null if no failure has started the thread, or if it has crashed. */
  readonly diagnose: (result: RunResult) => Promise<DiagnosisResponse | null>;
  readonly close: () => Promise<unknown>;
}

/** `file` is the thread's entry point. The thread is reused across runs, so the compiler loads only once. */
export function createDiagnosisWorker(file: string, root: string): DiagnosisWorker {
  let thread: Worker | undefined;
  const deferred: DiagnosisRequest[] = [];
  // Node.js 22 and later cache the compiled code of TypeScript (9 MB) here, which halves later load times.
  const env = { NODE_COMPILE_CACHE: join(dirname(file), 'compile-cache'), ...process.env };
  const send = (request: DiagnosisRequest): Worker => {
    // The thread's output is not shown. Errors need no handling, because an `exit` event follows.
    thread ??= new Worker(file, { env, stdout: true, stderr: true })
      .on('error', () => undefined)
      .on('exit', () => (thread = undefined));
    // The thread keeps the process alive only while a diagnosis is awaited.
    thread.unref();
    thread.postMessage(request);
    return thread;
  };
  return {
    listener: () => {
      const failing = new Set<string>();
      const outcomes = new Map<string, readonly TestOutcome[]>();
      return ({ submission }, line) => {
        const outcome = outcomeOf(line);
        if (!outcome || failing.has(submission)) return;
        const known = [...(outcomes.get(submission) ?? []), outcome];
        outcomes.set(submission, known);
        if (!needsTypeCheck(known)) return;
        failing.add(submission);
        if (thread || availableParallelism() > 1) send({ root, failing: submission });
        else deferred.push({ root, failing: submission });
      };
    },
    diagnose: async (result) => {
      for (const request of deferred.splice(0)) send(request);
      if (!thread) return null;
      const worker = send({ root, result });
      return new Promise((resolve) => {
        const finish = (response: DiagnosisResponse | null): void => {
          worker.removeAllListeners('message').off('exit', onExit).unref();
          resolve(response);
        };
        const onExit = (): void => finish(null);
        worker.on('exit', onExit).on('message', finish).ref();
      });
    },
    close: async () => thread?.terminate(),
  };
}

function outcomeOf(line: TestLine): TestOutcome | undefined {
  // `ended` carries a test's provisional verdict, and `end` its final one.
  return line.kind === 'ended' || line.kind === 'end' ? line : undefined;
}
