import { version } from '../../../package.json';
import type { Diagram } from '../../explain/diagram/diagram.ts';
import type { Cause, TaskResult, TestResult } from './model.ts';
import { causingTypeErrorOf, replaceTypeErrors } from './type-errors.ts';

/** Stored with each of a learner's results. Those of 1.2.0 and earlier have no version. */
export const WORKBOOK_VERSION: string = version;

/** Marks a stored result if it was not graded by this version of the workbook. */
export function withGradingVersion(result: TaskResult, gradedBy: unknown): TaskResult {
  if (gradedBy === WORKBOOK_VERSION) return result;
  const isLater = typeof gradedBy === 'string' && gradedBy.localeCompare(WORKBOOK_VERSION, 'en', { numeric: true }) > 0;
  return { ...result, otherVersion: isLater ? 'later' : 'earlier' };
}

/**
 * Removes the line numbers from another version's result, before a learner sees it. Each version chooses and ranks lines
 * in its own way, so this one would stress lines that were not meant as suspects. A failure with a slip keeps its
 * lines, because a trial has proved the slip's line faulty.
 */
export function withoutOutdatedLines(result: TaskResult): TaskResult {
  if (!result.otherVersion) return result;
  const { lessonLine: _, cause, diagnoses, tests, ...rest } = replaceTypeErrors(result, []);
  return {
    ...rest,
    ...(cause && { cause: causeWithoutLines(cause) }),
    // A type error takes precedence over the diagnoses, so they must not appear in its place.
    diagnoses: (causingTypeErrorOf(result) ? [] : (diagnoses ?? [])).map((diagnosis) => ({
      ...diagnosis,
      signals: diagnosis.signals.map(({ kind, says }) => ({ kind, says })),
    })),
    tests: tests.map(testWithoutLines),
  };
}

function causeWithoutLines({ line: _line, order: _order, ...cause }: Cause): Cause {
  return cause;
}

function testWithoutLines(test: TestResult): TestResult {
  if (!test.failure || test.failure.path?.slip) return test;
  const { path: _path, stoppingLine: _line, place: _place, location: _location, cause, ...failure } = test.failure;
  const place = cause && !cause.isDoubtful && ({ kind: 'function', proof: 'trial', function: cause.function } as const);
  const { diagram } = test;
  return {
    ...test,
    failure: { ...failure, ...(cause && { cause: causeWithoutLines(cause) }), ...(place && { place }) },
    ...(diagram?.fault && { diagram: withoutFault(diagram) }),
  };
}

function withoutFault({ fault: _, ...diagram }: Diagram): Diagram {
  return diagram;
}
