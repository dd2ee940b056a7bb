import type { Failure } from '../../explain/failure.ts';
import type { Rule } from '../../harness/trace/checker.ts';
import { counterexampleOf } from '../results/counterexample.ts';
import { testsSoFar } from '../results/lesson-steps.ts';
import type { FoundTypeError, TaskResult, TestResult } from '../results/model.ts';
import { withPlace, withStoppingLine } from '../results/place.ts';
import { withDeclarationLine, findHiddenStateCause } from './cause.ts';
import { withBlamedStep, findFailingLaterStep } from './later-steps.ts';
import { withLeftoverStubs } from './leftover-stubs.ts';
import type { LoadedMistake } from './load-mistakes.ts';
import { withUnconfirmedMistakes } from './mistakes-to-check.ts';
import { nameMistakes } from './name-mistakes.ts';
import { failureToDiagnose } from './needs-diagnosis.ts';
import { withTypeErrors } from './rank-type-errors.ts';

/** Ten times the longest reference solution. Analysing much more would keep the learner waiting too long. */
const SOURCE_LENGTH_MAX = 32 * 1024;

export interface TaskDiagnosisOptions {
  readonly mistakes: readonly LoadedMistake[];
  /** The graded source. Without it, the compiler is not loaded. */
  readonly source?: string | undefined;
  /** Whether to analyse the source too; defaults to true. A diagnosis always needs evidence from a run. */
  readonly withCode?: boolean;
  readonly typeErrors?: readonly FoundTypeError[] | undefined;
}

/**
 * Adds the counterexample, with its most likely mistakes and faulty function, and the type errors to a task's result.
 * Also corrects the rule cited by a table-test row that failed because of a different rule.
 */
export async function diagnoseTask(result: TaskResult, options: TaskDiagnosisOptions): Promise<TaskResult> {
  // A shared mistake can be made in any step.
  const ownMistakes = options.mistakes.filter(({ task }) => task === result.task);
  const named = withBlamedStep(await withMistakes(result, options), ownMistakes);
  const diagnosed = withTypeErrors(named, options.typeErrors ?? []);
  const placed = withStoppingLine(withPlace(withLeftoverStubs(diagnosed, options.source)), options.source);
  return withUnconfirmedMistakes(placed, ownMistakes);
}

async function withMistakes(result: TaskResult, options: TaskDiagnosisOptions): Promise<TaskResult> {
  const { source, withCode = true } = options;
  const simplest = failureToDiagnose(result);
  const mistakes = options.mistakes.filter(({ task }) => task === null || task === result.task);
  if (!simplest) {
    const failingLaterStep = findFailingLaterStep(result, mistakes, source);
    return { ...result, diagnoses: [], ...(failingLaterStep !== undefined && { failingLaterStep }) };
  }
  const buildResult = async (analyzed?: string): Promise<TaskResult> => {
    const focused = analyzed === undefined ? result : await focusOnHiddenState(result, analyzed);
    const counterexample = counterexampleOf(focused) ?? simplest;
    const found = counterexample.failure.cause;
    const cause = found && source !== undefined ? withDeclarationLine(source, found) : found;
    return {
      ...result,
      tests: reattributeRules(result.tests),
      ...(cause && { cause }),
      counterexample: counterexample.name,
      diagnoses: nameMistakes(focused, counterexample, mistakes),
    };
  };
  try {
    return await buildResult(
      withCode && source !== undefined && source.length <= SOURCE_LENGTH_MAX ? source : undefined,
    );
  } catch (error) {
    // Deeply nested code can overflow the stack. Fall back to the evidence from the run.
    if (!(error instanceof RangeError)) throw error;
    return buildResult();
  }
}

/**
 * If the code stores data outside the node's state (G-HIDDEN-STATE) and one function is to blame, drops the other
 * failures, which are then meaningless.
 */
async function focusOnHiddenState(result: TaskResult, source: string): Promise<TaskResult> {
  if (!testsSoFar(result).some(isHiddenState)) return result;
  // Imported lazily because the compiler takes half a second to load.
  const cause = await import('./syntax/changed-globals.ts')
    .then(({ findChangedGlobals }) => findHiddenStateCause(findChangedGlobals(source)))
    .catch(() => undefined);
  if (!cause) return result;
  const tests = result.tests
    .filter((test) => !test.failure || isHiddenState(test))
    .map((test) => (test.failure ? { ...test, failure: { ...test.failure, cause } } : test));
  return { ...result, tests };
}

function isHiddenState({ failure }: TestResult): boolean {
  return failure?.kind === 'divergence';
}

/**
 * Corrects the protocol rule that each failed table test cites. A table row is written for one rule but can fail
 * because of another. Violations in simulated runs are certain and stay unchanged.
 */
export function reattributeRules(tests: readonly TestResult[]): readonly TestResult[] {
  return tests.map((test) => {
    const { failure } = test;
    if (!failure?.rule || failure.kind === 'violation') return test;
    const failures = tests.filter(({ step }) => step === test.step).flatMap((other) => other.failure ?? []);
    return { ...test, failure: { ...failure, rule: selectRule(failure.rule, failure.cause, failures) } };
  });
}

/**
 * Picks a violated rule that governs a field in which the code differs from the reference solution. A rule lists the
 * fields that it governs in `about`.
 */
function selectRule(rule: Rule, cause: Failure['cause'], failures: readonly Failure[]): Rule {
  // Another function's rule may be about another role.
  const violatedRules = failures
    .filter((other) => other.cause?.function === cause?.function)
    .flatMap((other) => other.rule ?? []);
  for (const field of cause?.fields ?? []) {
    const match = [rule, ...violatedRules].find(({ about }) => about?.includes(field));
    if (match) return match;
  }
  return rule;
}
