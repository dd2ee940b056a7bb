import { hasFailingRows } from '../../grading/results/mutant-outcome.ts';
import { needsOnlySignature, type Variant } from './variant.ts';
import { withTestsToRecord } from './record-mutants.ts';

/** For a task that builds on earlier ones, how many combinations (mixes) of their solutions `--brief` tries. */
const BRIEF_MIXES = 2;

/**
 * Selects the variants for `--brief`. Each mistake is diagnosed once in a finished file and once in a checkpoint. The
 * other finished mutants only have to fail.
 */
export function briefVariants(variants: readonly Variant[]): readonly Variant[] {
  const isDiagnosed = (variant: Variant): boolean => {
    const mutants = variants.filter(({ planted }) => planted && planted.mistake === variant.planted?.mistake);
    return variant === mutants[0] || variant === mutants.find(({ isInCheckpoint }) => isInCheckpoint);
  };
  return [
    ...variants.flatMap((variant) => {
      const { kind, design, isInCheckpoint, isForFullCheck } = variant;
      if (kind === 'mix' || isForFullCheck) return [];
      if (kind === 'checkpoint') return upToNextStep(variant);
      if (variant.isKillOnly) return variant;
      if (kind !== 'unnamed-mutant' && kind !== 'mutant') return variant;
      if (isDiagnosed(variant)) return needsOnlySignature(variant) ? withRecordedTests(variant) : variant;
      return isInCheckpoint && design !== 'reference' ? [] : asKillOnly(variant);
    }),
    ...variants.filter(({ kind }) => kind === 'mix').slice(0, BRIEF_MIXES),
  ];
}

/**
 * Selects the variants for `--minimal`: those of `--brief`, without mixes and with only one mutant per mistake. That is
 * its mutant in a checkpoint if it has one, because a learner's file is usually unfinished.
 */
export function minimalVariants(variants: readonly Variant[]): readonly Variant[] {
  const brief = briefVariants(variants).filter(({ kind, isKillOnly }) => kind !== 'mix' && !isKillOnly);
  return brief.filter((variant) => {
    if (variant.kind !== 'mutant') return true;
    const mutants = brief.filter(({ planted }) => planted?.mistake === variant.planted?.mistake);
    return variant === (mutants.find(({ isInCheckpoint }) => isInCheckpoint) ?? mutants[0]);
  });
}

/** Runs only the tests that the mistake's signature has. */
function withRecordedTests(variant: Variant): Variant {
  return { ...variant, task: withTestsToRecord(variant, variant.mistake?.outcomes?.every(hasFailingRows) ?? false) };
}

/** A mutant with a step runs only that step's tests. `firstSuite` only orders them, so a wrong one only costs time. */
function asKillOnly(variant: Variant): Variant {
  const { task, firstSuite, step } = variant;
  const tests = task.manifest.tests.toSorted((a, b) => Number(b.suite === firstSuite) - Number(a.suite === firstSuite));
  const selectedTests = tests.filter((test) => step === undefined || test.step === step).map(({ name }) => name);
  return { ...variant, isKillOnly: true, task: { ...task, selectedTests, manifest: { ...task.manifest, tests } } };
}

/** The later steps' tests don't change a checkpoint's report, apart from its points. */
function upToNextStep(variant: Variant): Variant {
  const { task, step = 0 } = variant;
  const tests = task.manifest.tests.filter((test) => !test.added && (test.step ?? Infinity) <= step + 1);
  return { ...variant, task: { ...task, selectedTests: tests.map(({ name }) => name) } };
}
