import type { RunResult } from '../results/model.ts';
import type { Listener } from './round.ts';
import { openRunner, type RunnerRequest } from './runner.ts';

export interface RunRequest extends RunnerRequest, Listener {}

/** Grades every task once, in processes that can be killed, and says what is known about each listed test. */
export async function run({ signal, onTest, onTask, ...request }: RunRequest): Promise<RunResult> {
  const runner = openRunner(request);
  try {
    return await runner.grade({ ...(signal && { signal }), ...(onTest && { onTest }), ...(onTask && { onTask }) });
  } finally {
    await runner.close();
  }
}
