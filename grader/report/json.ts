import type { Results, RunResult } from '../results/model.ts';
import { exitCodeOf, exitCodes } from '../results/exit-code.ts';
import { pathIn } from '../support/path-in.ts';
import { totalPoints, type Points } from '../results/total-points.ts';
import { version as workbookVersion } from '../../package.json';

const JSON_FORMAT = 'the-consensus/run';
const JSON_VERSION = 1;

/** The output of `--json`. `grade report` omits `firstSeed` and `seeds`. */
interface JsonDocument extends Results, Partial<Pick<RunResult, 'firstSeed' | 'seeds'>> {
  readonly format: typeof JSON_FORMAT;
  readonly version: typeof JSON_VERSION;
  /** The version that wrote the document. Absent in 0.1.0. */
  readonly workbookVersion?: string;
  /** The exit code for these results. That of `grade report` itself may differ. */
  readonly exitCode: number;
  /**
   * The points earned in all listed tasks, out of `maxPoints`. Null after a grader error or an interruption. In a class's
   * feedback, this is the student's mark.
   */
  readonly points: number | null;
  readonly maxPoints: number;
}

/**
 * Serializes grading results with paths relative to the workbook. Increase `JSON_VERSION` when a field changes its
 * meaning.
 */
export function jsonReport(result: Results, root: string, { points, maxPoints }: Points = totalPoints(result)): string {
  const head = { format: JSON_FORMAT, version: JSON_VERSION, workbookVersion, exitCode: exitCodeOf(result) } as const;
  const isComplete = head.exitCode !== exitCodes.graderError && head.exitCode !== exitCodes.interrupted;
  return jsonWithRelativePaths(root, {
    ...head,
    points: isComplete ? points : null,
    maxPoints,
    ...result,
  } satisfies JsonDocument);
}

/**
 * Serializes a value with every `file` field relative to `root`, so the output doesn't depend on the workbook's
 * location.
 */
export function jsonWithRelativePaths(root: string, value: unknown): string {
  const withoutRoot = (key: string, one: unknown): unknown =>
    key === 'file' && typeof one === 'string' ? pathIn(root, one) : one;
  return `${JSON.stringify(value, withoutRoot, 2)}\n`;
}

/** Returns the error document that replaces the report when nothing could be graded. */
export function jsonError(message: string, exitCode: number): string {
  return `${JSON.stringify({ format: JSON_FORMAT, version: JSON_VERSION, exitCode, error: message }, null, 2)}\n`;
}
