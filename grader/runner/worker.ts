import { workerData } from 'node:worker_threads';
import { test as registerTest } from '@vitest/runner';
import type { SuiteBinding } from '../harness/suite/binding.ts';
import { bindUnit } from './bind-unit.ts';
import { passGate } from './gate.ts';
import type { Job } from './job.ts';
import { writeLine } from './write-line.ts';

/** Each test with the reference in the place of the submission. */
const exercises: (() => Promise<void>)[] = [];
let hasToStop = (): boolean => false;
/** One look at whether they are called costs as much as a few answers. */
const ANSWERS_PER_LOOK = 32;
let answers = 0;

/** Ties one suite to one submission; the compiled suites call it in the worker thread. */
export function bindWorker(unitIndex: number, suiteName: string): SuiteBinding {
  const job = workerData as Job;
  if (!job.waits) return bindUnit(job, unitIndex, suiteName, (test, body) => registerTest(test, body));
  const begin = (): Promise<void> => passGate({ onReady: () => writeLine({ kind: 'poised' }), practise });
  const binding = bindUnit(job, unitIndex, suiteName, (test, body, exercise) => {
    exercises.push(exercise);
    registerTest(test, () => begin().then(body));
  });
  return {
    ...binding,
    onAnswer: () => {
      if (++answers % ANSWERS_PER_LOOK === 0 && hasToStop()) throw new Error('Warm-up has ended.');
      binding.onAnswer?.();
    },
  };
}

async function practise(isCalled: () => boolean): Promise<void> {
  hasToStop = isCalled;
  for (const exercise of exercises) {
    if (isCalled()) break;
    await exercise().catch(() => undefined);
  }
  hasToStop = () => false;
}
