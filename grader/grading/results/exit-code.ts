import type { Results } from './model.ts';

export const exitCodes = {
  passed: 0,
  failed: 1,
  usage: 2,
  graderError: 3,
  notLoaded: 4,
  interrupted: 130,
} as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** Returns the exit code for the most severe outcome. */
export function exitCodeOf({ tasks, graderError, interrupted }: Results): ExitCode {
  const tests = tasks.flatMap((task) => task.tests);
  if (interrupted) return exitCodes.interrupted;
  if (graderError !== undefined) return exitCodes.graderError;
  if (tests.some(({ verdict }) => verdict === 'grader-error')) return exitCodes.graderError;
  if (tasks.some(({ problem, reference }) => problem && !reference)) return exitCodes.notLoaded;
  return tests.every(({ verdict }) => verdict === 'pass') ? exitCodes.passed : exitCodes.failed;
}
