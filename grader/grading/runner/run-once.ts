import type { RunResult } from '../results/model.ts';
import type { RunListener } from './parent/round.ts';
import { openRunner, type RunnerRequest } from './node-runner.ts';

export interface RunRequest extends RunnerRequest, RunListener {}

/** Grades the tasks once in child processes and returns a result for every listed test. */
export async function run(request: RunRequest): Promise<RunResult> {
  const runner = openRunner(request);
  try {
    return await runner.grade(request);
  } finally {
    await runner.close();
  }
}
