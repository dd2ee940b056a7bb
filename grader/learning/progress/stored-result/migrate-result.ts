import type { Diagnosis, TaskResult, TestResult } from '../../../grading/results/model.ts';

import { shortSeed } from '../../../base/seed.ts';
import { REWORDED_TESTS } from '../../../grading/workbook/reworded-tests.ts';
import { getOwn } from '../task-records.ts';
import { migrateDiagram } from './migrate-diagram.ts';

interface StoredDiagnosis extends Diagnosis {
  /** The test that shows this mistake, if the counterexample doesn't. */
  readonly foundIn?: string;
}

/** Converts a valid result of any release to today's shape, apart from its failures. A result that already has it is unchanged. */
export function migrateResult(stored: TaskResult): TaskResult {
  const result = withCurrentNames(withFittingDiagnoses(stored));
  return { ...result, tests: result.tests.map(migrateTest) };
}

function withCurrentNames(result: TaskResult): TaskResult {
  const { counterexample, steps, standIns, tests } = result;
  const table = getOwn(REWORDED_TESTS, result.task) ?? {};
  const added = new Set(tests.filter((test) => test.added).map(({ name }) => name));
  const rename = (name: string): string => (added.has(name) ? name : (getOwn(table, name) ?? name));
  return {
    ...result,
    tests: tests.map((test) => withName(test, rename(test.name))),
    ...(counterexample !== undefined && { counterexample: rename(counterexample) }),
    ...(steps && { steps: steps.map((step) => (step.example ? { ...step, example: rename(step.example) } : step)) }),
    ...(standIns && {
      standIns: standIns.map((part) =>
        part.fails ? { ...part, fails: { ...part.fails, test: rename(part.fails.test) } } : part,
      ),
    }),
  };
}

/** A reworded test was stored with its new wording as `title`. Only a course's title, which differs from the name, stays. */
function withName(test: TestResult, name: string): TestResult {
  const { title, ...untitled } = test;
  return name === test.name && title !== name ? test : { ...untitled, name };
}

/** A mistake that only another test shows doesn't explain the counterexample, so it is unconfirmed. */
function withFittingDiagnoses(result: TaskResult): TaskResult {
  const stored: readonly StoredDiagnosis[] = result.diagnoses ?? [];
  const separate = stored.flatMap(({ foundIn, ...diagnosis }) => (foundIn === undefined ? [] : diagnosis));
  if (separate.length === 0) return result;
  return {
    ...result,
    diagnoses: stored.filter(({ foundIn }) => foundIn === undefined),
    unconfirmedMistakes: [...(result.unconfirmedMistakes ?? []), ...separate],
  };
}

function migrateTest(test: TestResult): TestResult {
  const { diagram, suiteFaults } = test;
  return {
    ...test,
    ...(suiteFaults && { suiteFaults: suiteFaults.map((fault) => ({ ...fault, seed: shortSeed(fault.seed) })) }),
    ...(diagram && { diagram: migrateDiagram(diagram) }),
  };
}
