import { dirname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { TestLine } from '../harness/suite/outcome.ts';
import type { RunResult, Task } from '../results/model.ts';

/** What the thread is told: to get ready for a file of which a test has failed, and to diagnose the whole run. */
export type Request = { readonly root: string } & ({ readonly failing: string } | { readonly result: RunResult });

/** What it answers to the latter. */
export type Answer = { readonly diagnosed: RunResult } | { readonly problem: string };

/**
 * Diagnoses in a thread of its own, which gets ready as soon as something fails: it takes a second until the compiler is loaded and has read the types, and
 * nobody waits for it while the run goes on.
 */
export interface Beside {
  /** Listens to one run. */
  readonly listener: () => (task: Task, line: TestLine) => void;
  /** Null where there is no thread: nothing has failed that was worth one, or it has broken. */
  readonly diagnose: (result: RunResult) => Promise<Answer | null>;
  readonly close: () => Promise<unknown>;
}

/** `file` is what the thread runs. It stays for the next run: then most is known. */
export function openBeside(file: string, root: string): Beside {
  let thread: Worker | undefined;
  // Node.js 22 and later keep there what they have made of TypeScript's nine megabytes: from the second time on, these load in half the time.
  const env = { NODE_COMPILE_CACHE: join(dirname(file), 'compile-cache'), ...process.env };
  const tell = (request: Request): Worker => {
    // What it prints is for nobody. After an error comes its end.
    thread ??= new Worker(file, { env, stdout: true, stderr: true })
      .on('error', () => undefined)
      .on('exit', () => (thread = undefined));
    // It keeps the process only while somebody waits for it.
    thread.unref();
    thread.postMessage(request);
    return thread;
  };
  return {
    listener: () => {
      const failing = new Set<string>();
      return ({ submission }, line) => {
        const failure = line.kind === 'ended' || line.kind === 'end' ? line.failure : undefined;
        if (!failure || failure.finding === 'NOT-WRITTEN' || failing.has(submission)) return;
        failing.add(submission);
        tell({ root, failing: submission });
      };
    },
    diagnose: async (result) => {
      if (!thread) return null;
      const asked = tell({ root, result });
      return new Promise((resolve) => {
        const end = (answer: Answer | null): void => {
          asked.removeAllListeners('message').off('exit', stop).unref();
          resolve(answer);
        };
        const stop = (): void => end(null);
        asked.on('exit', stop).on('message', end).ref();
      });
    },
    close: async () => thread?.terminate(),
  };
}
