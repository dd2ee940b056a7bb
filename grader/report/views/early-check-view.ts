import type { EarlyCheck } from '../../harness/suite/outcome.ts';
import type { TaskResult, TestResult, TypeDiagnostic } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { titleOf } from '../../results/test-title.ts';
import { hasCheckpoints } from '../../results/current-step.ts';
import { isNotWritten } from '../../results/is-not-written.ts';
import { firstStepOf } from '../../results/step-of-failure.ts';
import { currentStep, stepProgress } from '../../results/step-progress.ts';

/** Feedback on the written functions of a file in which no test fails except at a stub. */
export interface EarlyCheckView {
  /** Such as `Right so far: isUpToDate.` */
  readonly status: string;
  /** Paragraphs that describe a likely mistake; empty if none was found. */
  readonly warning: readonly string[];
}

export function earlyCheckView(result: TaskResult): EarlyCheckView {
  const { tests, steps, typeSlips = [] } = result;
  if (hasCheckpoints(steps)) return { status: escapeText(stubStatusOf(result)), warning: [] };
  for (const test of tests) {
    const warning = test.earlyCheck?.warning;
    if (warning)
      return { status: 'Check this first.', warning: describeWarning(titleOf(test), warning).map(escapeText) };
  }
  return { status: escapeText(statusOf(tests, typeSlips)), warning: [] };
}

/** For a task with checkpoints, returns the remark before “Next, write …”, which may be empty. */
function stubStatusOf(result: TaskResult): string {
  const { tests, steps = [], typeSlips = [] } = result;
  const faulty = [...new Set(typeSlips.flatMap(({ functions = [] }) => functions))];
  if (faulty.length > 0) return `Fix first: ${faulty.join(', ')}.`;
  const { number = 1, stubs: [stub = ''] = [] } = currentStep(stepProgress(result)) ?? {};
  const stubStep = firstStepOf(stub, steps);
  if (stubStep > number)
    return `With your code, the tests of step ${number} reach ${stub}, which belongs to step ${stubStep}. Check that they should.`;
  return tests.every(isNotWritten) && stub === steps[0]?.functions[0] ? 'Not written yet.' : '';
}

/** Returns the written functions that the early checks have run. Empty if a check has a warning. */
export function functionsRightSoFar({
  tests,
  typeSlips = [],
}: Pick<TaskResult, 'tests' | 'typeSlips'>): readonly string[] {
  const checks = tests.flatMap(({ earlyCheck }) => earlyCheck ?? []);
  if (checks.some(({ warning }) => warning)) return [];
  return (checks[0]?.written ?? []).filter(
    (name) =>
      checks.some(({ checked }) => checked.includes(name)) &&
      !typeSlips.some(({ functions }) => functions?.includes(name)),
  );
}

function statusOf(tests: readonly TestResult[], typeErrors: readonly TypeDiagnostic[]): string {
  const checks = tests.flatMap(({ earlyCheck }) => earlyCheck ?? []);
  const written = checks[0]?.written;
  const faulty = [...new Set(typeErrors.flatMap(({ functions = [] }) => functions))];
  const toFix = faulty.length > 0 ? [`Fix first: ${faulty.join(', ')}.`] : [];
  if (!written && toFix.length > 0) return toFix.join('');
  if (!written)
    return tests.some(({ verdict, failure }) => verdict === 'pass' || failure?.passedCalls)
      ? 'Right so far.'
      : 'Not written yet.';
  const wellTyped = written.filter((name) => !faulty.includes(name));
  const right = functionsRightSoFar({ tests, typeSlips: typeErrors });
  const waiting = wellTyped.filter((name) => !right.includes(name));
  return [
    ...toFix,
    ...(right.length > 0 ? [`Right so far: ${right.join(', ')}.`] : []),
    ...(waiting.length > 0 ? [`Not testable yet: ${waiting.join(', ')}.`] : []),
  ].join(' ');
}

function describeWarning(
  test: string,
  { summary, during, got, expected, functions, standIns }: NonNullable<EarlyCheck['warning']>,
): readonly string[] {
  return [
    `Likely mistake in ${functions.length > 1 ? 'one of ' : ''}${functions.join(', ')}: “${test}” would fail.`,
    summary,
    ...Object.entries({ During: during, Got: got, Expected: expected }).flatMap(([label, text]) =>
      text === undefined ? [] : `${label}: ${text}`,
    ),
    `This check used the reference for ${standIns.join(', ') || 'your stubs'}. Ignore it if your own code there will handle the case.`,
  ];
}
