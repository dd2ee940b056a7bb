import { isNotWritten } from './is-not-written.ts';
import type { TaskStep, TestResult } from './model.ts';
import { isRevisionStep, stepOfFailure } from './step-of-failure.ts';
import { currentStep, stepProgress } from './step-progress.ts';
import { hasCheckpoints } from './current-step.ts';

/**
 * A lesson may ask for a simple version of a function first, and break it in a later step. While the learner still has
 * an earlier step to write, the tests of that later step are reported as not written. They earn no points either way.
 * The result itself is changed, so that every output agrees.
 */
export function deferFailures(tests: readonly TestResult[], steps: readonly TaskStep[] = []): readonly TestResult[] {
  if (hasCheckpoints(steps)) return tests;
  const current = currentStep(stepProgress({ steps, tests }));
  const [unwritten] = current?.status === 'unwritten' ? current.stubs : [];
  if (!current || unwritten === undefined) return tests;
  return tests.map((test) => {
    const step = stepOfFailure(test, steps) ?? 0;
    // Other verdicts, such as a timeout or a crash, are always reported at once.
    if (step <= current.number || !isRevisionStep(step, steps) || test.verdict !== 'fail') return test;
    if (!test.failure || isNotWritten(test)) return withoutWarning(test);
    const summary = `Step ${step} deals with this test. First write ${unwritten}, in step ${current.number}.`;
    return { ...test, failure: { summary, finding: 'NOT-WRITTEN', unwritten } };
  });
}

function withoutWarning(test: TestResult): TestResult {
  if (!test.earlyCheck?.warning) return test;
  const { warning: _warning, ...earlyCheck } = test.earlyCheck;
  return { ...test, earlyCheck };
}
