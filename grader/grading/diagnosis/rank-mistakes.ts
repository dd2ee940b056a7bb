import { attempt } from '../../explain/attempt.ts';
import type { Diagnosis } from '../results/model.ts';
import type { Evidence } from './evidence.ts';
import type { EvidenceSignal, Mistake } from './mistake.ts';

/** A mistake is suggested if the weights of its matching signals (diagnostic predicates) sum to at least this. */
export const SCORE_MIN = 3;

/** Returns the evidence that a mistake's signals may see, if there is any. */
export type EvidenceFor = (mistake: Mistake) => Evidence | undefined;

/** Returns the mistakes that match the evidence, most likely first, each with its supporting signals (`signals`). */
export function rankMistakes(mistakes: readonly Mistake[], evidenceFor: EvidenceFor): readonly Diagnosis[] {
  return mistakes
    .map((mistake) => ({ mistake, matched: matchSignals(mistake, evidenceFor(mistake)) }))
    .map(({ mistake, matched }) => ({
      mistake,
      supporting: matched.filter(({ weight }) => weight > 0).sort((a, b) => b.weight - a.weight),
      sum: totalWeight(matched),
    }))
    .filter(({ sum }) => sum >= SCORE_MIN)
    // Break ties by the strongest single signal.
    .sort((a, b) => b.sum - a.sum || strongestWeight(b.supporting) - strongestWeight(a.supporting))
    .map(({ mistake: { id, title }, supporting }) => ({
      mistake: id,
      title,
      signals: supporting.map(({ kind, says }) => ({ kind, says })),
    }));
}

function matchSignals({ signals = [] }: Mistake, evidence: Evidence | undefined): readonly EvidenceSignal[] {
  return evidence ? signals.filter((signal) => attempt(() => signal.seen(evidence))) : [];
}

function strongestWeight([first]: readonly EvidenceSignal[]): number {
  return first?.weight ?? 0;
}

function totalWeight(matched: readonly EvidenceSignal[]): number {
  return matched.reduce((sum, { weight }) => sum + weight, 0);
}
