import { attempt } from '../harness/localize/attempt.ts';
import type { Diagnosis, MatchedSignal } from '../results/model.ts';
import type { Code } from './syntax/code.ts';
import type { Evidence } from './evidence.ts';
import type { Mistake } from './mistake.ts';

/** A mistake is suggested if the weights of its matching signals (diagnostic predicates) sum to at least this. */
export const SCORE_MIN = 3;

/** Returns the evidence that a mistake's signals may see, if there is any. */
export type EvidenceFor = (mistake: Mistake) => Evidence | undefined;

interface WeightedSignal extends MatchedSignal {
  readonly weight: number;
}

/**
 * Returns the mistakes that match the evidence, most likely first, each with its supporting signals (`signs`). Patterns
 * in the source code alone are never enough, because the code may be correct in an unforeseen way.
 */
export function rankMistakes(
  mistakes: readonly Mistake[],
  evidenceFor: EvidenceFor,
  code?: Code,
): readonly Diagnosis[] {
  return mistakes
    .map((mistake) => ({ mistake, matched: matchSignals(mistake, evidenceFor(mistake), code) }))
    .map(({ mistake, matched }) => ({
      mistake,
      supporting: matched.filter(({ weight }) => weight > 0).sort((a, b) => b.weight - a.weight),
      sum: totalWeight(matched),
    }))
    .filter(({ supporting, sum }) => sum >= SCORE_MIN && supporting.some(({ kind }) => kind !== 'code'))
    // Break ties by the strongest single signal.
    .sort((a, b) => b.sum - a.sum || strongestWeight(b.supporting) - strongestWeight(a.supporting))
    .map(({ mistake: { id, title }, supporting }) => ({ mistake: id, title, signs: supporting.map(withoutWeight) }));
}

function matchSignals(
  { signals = [] }: Mistake,
  evidence: Evidence | undefined,
  code: Code | undefined,
): readonly WeightedSignal[] {
  if (!evidence) return [];
  return signals.flatMap((signal): WeightedSignal[] => {
    const { kind, weight, says } = signal;
    if (signal.kind !== 'code') return attempt(() => signal.seen(evidence)) ? [{ kind, weight, says }] : [];
    // oxlint-disable-next-line typescript/no-deprecated
    const location = code && signal.find(code);
    return location ? [{ kind, weight, says, line: location.line }] : [];
  });
}

function strongestWeight([first]: readonly WeightedSignal[]): number {
  return first?.weight ?? 0;
}

function totalWeight(matched: readonly WeightedSignal[]): number {
  return matched.reduce((sum, { weight }) => sum + weight, 0);
}

function withoutWeight({ kind, says, line }: WeightedSignal): MatchedSignal {
  return { kind, says, ...(line !== undefined && { line }) };
}
