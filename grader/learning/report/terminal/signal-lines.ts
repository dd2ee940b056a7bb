import type { Diagnosis } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';

/**
 * Lists the diagnoses of a solution with an injected bug, best first. Under each are the signals that support it
 * (`signals`), with their descriptions (`says`).
 */
export function signalLines(heading: string, diagnoses: readonly Diagnosis[]): readonly string[] {
  const lines = diagnoses.flatMap(({ mistake, signals }) => [
    `  ${mistake}`,
    ...signals.map(({ kind, says, line }) => `    [${kind}${line === undefined ? '' : `, line ${line}`}] ${says}`),
  ]);
  return [heading, ...(lines.length > 0 ? lines : ['  no diagnosis'])].map(escapeText);
}
