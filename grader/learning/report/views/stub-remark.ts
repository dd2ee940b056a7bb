import { hasPassingCode, isNotWritten } from '../../../grading/results/is-not-written.ts';
import { firstStepOf } from '../../../grading/results/lesson-steps.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { currentStep, stepProgress } from '../../../grading/results/step-progress.ts';
import { typeErrorsOf } from '../../../grading/results/type-errors.ts';
import { escapeText } from '../../../base/text/escape.ts';

const NOT_WRITTEN = 'Not written yet.';

/** Returns the remark before “Next, write …”, which may be empty. */
export function stubRemarkOf(result: TaskResult): string {
  const { tests, steps = [] } = result;
  const typeErrors = typeErrorsOf(result);
  const stubLines = tests.filter(isNotWritten).map(({ failure }) => failure?.location?.line);
  const leftover = typeErrors.find(({ kind, line }) => kind === 'lint' && stubLines.includes(line));
  if (leftover) return `Line ${leftover.line} still calls notWritten.`;
  const faulty = [...new Set(typeErrors.flatMap(({ functions = [] }) => functions))];
  if (faulty.length > 0) return escapeText(`Fix first: ${faulty.join(', ')}.`);
  const current = currentStep(stepProgress(result));
  if (!current) return tests.some(hasPassingCode) ? 'Right so far.' : NOT_WRITTEN;
  const [stub = ''] = current.stubs;
  const stubStep = firstStepOf(stub, steps);
  if (stubStep > current.number)
    return escapeText(
      `With your code, the tests of step ${current.number} reach ${stub}, which belongs to step ${stubStep}. Check that they should.`,
    );
  return tests.every(isNotWritten) && stub === steps[0]?.functions[0] ? NOT_WRITTEN : '';
}
