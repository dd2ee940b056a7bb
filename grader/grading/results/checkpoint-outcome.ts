import { canonicalText } from '../../harness/kernel/plain.ts';
import { digestOf } from '../../harness/trace/trace.ts';
import { isFailed } from './lesson-steps.ts';
import type { CheckpointOutcome, TaskResult, TestResult } from './model.ts';

type SteppedResult = Pick<TaskResult, 'steps' | 'tests'>;

const DIGEST_LENGTH = 12;

/** Returns how a test ended, without what depends on seeds, names or wording. */
export function outcomeOf({ verdict, failure, events, openRows = [] }: TestResult): CheckpointOutcome {
  if (verdict === 'pass') return {};
  const rows = failure?.rows ?? [];
  // Rows that are generated, or that follow a test's runs, may change with the seed.
  const isTable = rows.length > 0 && events === 0 && !rows.some(({ tags }) => tags?.includes('generated'));
  if (!isTable) return { reason: failure?.finding ?? (verdict === 'fail' ? failure?.rule?.id : undefined) ?? verdict };
  const fixed = rows.filter(({ name }) => !openRows.includes(name));
  // A row that throws or reaches a stub doesn't fail as one with a wrong result does.
  const keys = fixed.map(({ name, mismatch: { kind } = {} }) =>
    kind === 'error' || kind === 'not-written' ? `${name}: ${kind}` : name,
  );
  const values = fixed.map(({ name, mismatch }) => canonicalText([name, mismatch]));
  return keys.length === 0 ? {} : { rows: keys.length, digest: digestOfAll(keys), values: digestOfAll(values) };
}

function digestOfAll(texts: readonly string[]): string {
  return digestOf(texts.toSorted().join('\n')).slice(0, DIGEST_LENGTH);
}

/** Whether it is recorded how the previous step's checkpoint fares in a step's tests. */
export function hasOutcomes({ tests }: SteppedResult, step: number): boolean {
  return tests.some((test) => test.step === step && test.beforeStep !== undefined);
}

/**
 * Returns the finished tests of a step in which the file doesn't behave as the previous step's checkpoint.
 *
 * Rows and the lesson's example must end alike. Whether another run meets the checkpoint's flaw depends on seeds and
 * on the design's timing, so it may differ, unless the step has only such runs.
 */
export function testsUnlikeCheckpoint({ steps, tests }: SteppedResult, step: number): readonly TestResult[] {
  const recorded = tests.filter((test) => test.step === step && test.beforeStep !== undefined);
  const isFixed = ({ name, beforeStep }: TestResult): boolean =>
    name === steps?.[step - 1]?.example || beforeStep?.digest !== undefined;
  const reasons = new Set(recorded.flatMap(({ beforeStep }) => beforeStep?.reason ?? []));
  const isAlike = (test: TestResult): boolean => {
    const [{ reason, digest }, expected] = [outcomeOf(test), test.beforeStep ?? {}];
    if (reason === expected.reason && digest === expected.digest) return true;
    if (isFixed(test) || !recorded.some(isFixed) || digest !== undefined) return false;
    // One flaw can break several rules, and a run stops at the first.
    return reason === undefined || reasons.has(reason) || (expected.reason !== undefined && test.verdict === 'fail');
  };
  return recorded.filter((test) => (test.verdict === 'pass' || isFailed(test)) && !isAlike(test));
}

/** Whether all recorded tests of a step have ended, and as they do for the previous step's checkpoint. */
export function behavesAsCheckpoint(result: SteppedResult, step: number): boolean {
  const hasEnded = result.tests.every(
    (test) => test.step !== step || !test.beforeStep || test.verdict === 'pass' || isFailed(test),
  );
  return hasOutcomes(result, step) && hasEnded && testsUnlikeCheckpoint(result, step).length === 0;
}

/** Like `behavesAsCheckpoint`, but the rows must also have the checkpoint's wrong values, if those are recorded. */
export function equalsCheckpoint(result: SteppedResult, step: number): boolean {
  return behavesAsCheckpoint(result, step) && !result.tests.some((test) => test.step === step && hasOtherValues(test));
}

/** Whether a test's wrong values differ from those recorded for the previous step's checkpoint. */
export function hasOtherValues(test: TestResult): boolean {
  return test.beforeStep?.values !== undefined && test.beforeStep.values !== outcomeOf(test).values;
}

/**
 * Counts the tests of a step in which a file does better than the previous step's checkpoint. Returns 0 if it does worse
 * in any, as code does that lacks the step and passes some tests by refusing too much.
 */
export function gainsOverCheckpoint({ tests }: SteppedResult, step: number): number {
  const gains = tests.filter((test) => test.step === step && (test.verdict === 'pass' || isFailed(test))).map(gainOf);
  return gains.some((gain) => gain < 0) ? 0 : gains.filter((gain) => gain > 0).length;
}

/** Positive if a test ends better than it does for the checkpoint, and negative if worse. */
function gainOf(test: TestResult): number {
  if (!test.beforeStep) return 0;
  const [own, recorded] = [outcomeOf(test), test.beforeStep];
  if (own.rows !== undefined && recorded.rows !== undefined) return recorded.rows - own.rows;
  const fails = ({ reason, rows }: CheckpointOutcome): number => Number(reason !== undefined || rows !== undefined);
  return fails(recorded) - fails(own);
}
