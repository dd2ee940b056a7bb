import type { Results } from '../results/model.ts';
import { exitCodeOf } from '../results/exit-code.ts';
import { pathIn } from '../support/path-in.ts';
import { totalPoints } from '../results/total-points.ts';

export const JSON_FORMAT = 'the-consensus/run';
export const JSON_VERSION = 1;

/** One document for programs; `version` changes when a field changes its meaning. Paths are relative to the workbook. */
export function jsonReport(result: Results, root: string): string {
  const head = { format: JSON_FORMAT, version: JSON_VERSION, exitCode: exitCodeOf(result), ...totalPoints(result) };
  return jsonWithin(root, { ...head, ...result });
}

/** JSON in which every `file` is named relative to the workbook: the same text wherever that lies. */
export function jsonWithin(root: string, value: unknown): string {
  const withoutRoot = (key: string, one: unknown): unknown =>
    key === 'file' && typeof one === 'string' ? pathIn(root, one) : one;
  return `${JSON.stringify(value, withoutRoot, 2)}\n`;
}

/** What stands in its place when there was nothing to grade. */
export function jsonError(message: string, exitCode: number): string {
  return `${JSON.stringify({ format: JSON_FORMAT, version: JSON_VERSION, exitCode, error: message }, null, 2)}\n`;
}
