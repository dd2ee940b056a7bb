import { isSlipKind } from '../../../explain/slips/slip.ts';
import type { Failure } from '../../../harness/suite/outcome.ts';
import type { Diagnosis, TaskResult, TestResult } from '../../../grading/results/model.ts';

import { shortSeed } from '../../../base/seed.ts';
import { REWORDED_TESTS } from '../../../grading/workbook/reworded-tests.ts';
import { getOwn } from '../task-records.ts';
import { migrateDiagram } from './migrate-diagram.ts';

export interface StoredFailure extends Failure {
  /** Up to 1.4.0: the line at which the code stopped, among other marked lines. */
  readonly frame?: {
    readonly marks: readonly { readonly line: number; readonly notes: readonly string[] }[];
    readonly source: readonly { readonly line: number; readonly text: string }[];
  };
}

interface StoredDiagnosis extends Diagnosis {
  /** The test that shows this mistake, if the counterexample doesn't. */
  readonly foundIn?: string;
}

/** A stored seed of at least this value belongs to a search scenario, which a replay must now select by name. */
const SEARCH_SEED_MIN = 20_000_000_000;

/** Converts a valid result of any release to today's shape. A result that already has it is unchanged. */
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
  const { failure, diagram, suiteFaults } = test;
  return {
    ...test,
    ...(failure && { failure: withShortSeed(withoutUntriedSlip(withoutFrame(failure))) }),
    ...(suiteFaults && { suiteFaults: suiteFaults.map((fault) => ({ ...fault, seed: shortSeed(fault.seed) })) }),
    ...(diagram && { diagram: migrateDiagram(diagram) }),
  };
}

function withShortSeed(failure: Failure): Failure {
  const { seed, during } = failure;
  if (seed === undefined) return failure;
  const scenario = seed >= SEARCH_SEED_MIN ? during?.split('; ')[0] : undefined;
  return { ...failure, seed: shortSeed(seed), ...(scenario !== undefined && { scenario }) };
}

/** Keeps the line at which the code stopped. A frame's other marks were only suspects. */
function withoutFrame({ frame, ...failure }: StoredFailure): Failure {
  const mark = frame?.marks.find(({ line }) => line === failure.location?.line);
  const text = frame?.source.find(({ line }) => line === mark?.line)?.text.trim();
  if (!mark || !text || failure.path?.excerpt.length) return failure;
  const { line, notes } = mark;
  return { ...failure, stoppingLine: { line, lastLine: line, text, depth: 0, notes } };
}

/** 1.3.0 also named kinds of slip whose correction it had not tried. They prove no line faulty. */
function withoutUntriedSlip(failure: Failure): Failure {
  if (!failure.path?.slip || isSlipKind(failure.path.slip.kind)) return failure;
  const { place, ...rest } = failure;
  const { slip: _, ...path } = failure.path;
  return { ...rest, ...(place && place.proof !== 'slip' && { place }), path };
}
