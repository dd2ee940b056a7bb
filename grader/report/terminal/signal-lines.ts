import type { Diagnosis } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';

/** Lists a mutant's diagnoses, best first, each with the signals that support it. */
export function signalLines(heading: string, diagnoses: readonly Diagnosis[]): readonly string[] {
  const lines = diagnoses.flatMap(({ mistake, signs }) => [
    `  ${mistake}`,
    ...signs.map(({ kind, says, line }) => `    [${kind}${line === undefined ? '' : `, line ${line}`}] ${says}`),
  ]);
  return [heading, ...(lines.length > 0 ? lines : ['  no diagnosis'])].map(escapeText);
}
