import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { Variant } from './variant.ts';

/** How much `grade dev check` finds out about a variant's failures. */
type GradingMode = 'allFailures' | 'asLearner' | 'verdictsOnly' | 'killOnly';

export function modeOf(variant: Variant): GradingMode {
  const { kind, step, isKillOnly, task } = variant;
  if (isKillOnly) return 'killOnly';
  if (kind === 'do-nothing' || kind === 'unnamed-mutant' || needsOnlySignature(variant)) return 'verdictsOnly';
  return !task.manifest.checkpoints || (kind === 'mutant' && step === undefined) ? 'allFailures' : 'asLearner';
}

/** Whether the mutant's diagnosis is the same without traces and without the faulty function. */
export function needsOnlySignature({ mistake }: Variant): boolean {
  return mistake !== undefined && !mistake.signals && !mistake.affects && !mistake.fitsChain;
}

export function optionsByMode(options: SuiteOptions): Readonly<Record<GradingMode, SuiteOptions>> {
  const verdictsOnly: SuiteOptions = { ...options, withoutReport: true, withoutCauses: true, withoutShrinking: true };
  return {
    allFailures: { ...options, withoutReport: true, shrinksAll: true },
    asLearner: options,
    verdictsOnly,
    killOnly: { ...verdictsOnly, untilFailure: true },
  };
}
