import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { TestResult } from './model.ts';

export type StopOptions = Pick<SuiteOptions, 'untilFailure' | 'untilFailureInStep'>;

/** Whether the options skip a submission's remaining tests after this one. */
export function endsTesting(options: StopOptions, { step, verdict }: Pick<TestResult, 'step' | 'verdict'>): boolean {
  if (verdict === 'pass') return false;
  return options.untilFailure ?? (step !== undefined && step === options.untilFailureInStep);
}
