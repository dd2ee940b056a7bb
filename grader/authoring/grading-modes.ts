import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { Variant } from './variant.ts';

/** How much `grade dev check` finds out about a variant's failures. */
type GradingMode = 'allFailures' | 'asLearner' | 'verdictsOnly' | 'killOnly';

export function modeOf({ kind, step, isKillOnly, task }: Variant): GradingMode {
  if (isKillOnly) return 'killOnly';
  if (!task.manifest.checkpoints || (kind === 'mutant' && step === undefined)) return 'allFailures';
  return kind === 'do-nothing' || kind === 'unnamed-mutant' ? 'verdictsOnly' : 'asLearner';
}

export function optionsByMode(options: SuiteOptions, isBrief: boolean): Readonly<Record<GradingMode, SuiteOptions>> {
  const verdictsOnly: SuiteOptions = { ...options, withoutReport: true, withoutCauses: true, withoutShrinking: true };
  return {
    // Locating the faulty function improves the diagnosis but is slow, so `--brief` skips it.
    allFailures: { ...options, withoutReport: true, shrinksAll: true, ...(isBrief && { withoutCauses: true }) },
    asLearner: options,
    verdictsOnly,
    killOnly: { ...verdictsOnly, untilFailure: true },
  };
}
