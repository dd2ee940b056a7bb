import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TaskCheck } from '../authoring/check.ts';
import { applyMutant, type Mutant } from '../authoring/mutant.ts';
import { readMutants } from '../authoring/variants.ts';
import { randomFor } from '../harness/kernel/random.ts';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import { loadMistakes } from '../diagnosis/load-mistakes.ts';
import { runVariants, type Variant } from '../testing/harness/variants.ts';
import { diagnosisInputs, type MeasurementCache } from './cache.ts';
import { countAccuracy, type Accuracy } from './accuracy.ts';

/**
 * Two mistakes injected into one correct solution (`planted`), and the resulting diagnoses, most likely first
 * (`named`).
 */
interface PairDiagnosis {
  readonly planted: readonly [string, string];
  readonly named: readonly string[];
}

type Check = Pick<TaskCheck, 'designs' | 'mutants'>;

/** Accuracy of the top diagnosis for a task's mutants. */
export interface HintStats {
  /** Using only test results and traces. */
  readonly alone: Accuracy;
  /** Also using analysis of the source code. */
  readonly withCode: Accuracy;
  /** Like `withCode`, but only for "second" mutants, which make a catalogued mistake in another way. */
  readonly second: Accuracy;
  /** Number of correct solutions graded. */
  readonly designs: number;
  readonly designsWithFullPoints: number;
  /** Number of programs with two injected mistakes. */
  readonly pairs: number;
  /** Pairs for which one of the two mistakes is the top diagnosis. */
  readonly pairsNamedFirst: number;
  /** Pairs for which one of the two mistakes is among the diagnoses. */
  readonly pairsNamed: number;
  /** Descriptions of the mutants that got a wrong diagnosis or none. */
  readonly confused: readonly string[];
}

const PAIRS_PER_TASK = 8;
const SEED = 1;
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

/** Measures diagnosis accuracy on a task's mutants, both singly and in pairs. */
export async function measureHints(
  root: string,
  task: string,
  cached: MeasurementCache,
  log: (text: string) => void,
): Promise<HintStats | undefined> {
  const inputs = await diagnosisInputs(root, task);
  const check = await cached(`${task}-check`, inputs, () => runDevCheck(root, task));
  if (!check) return undefined;
  log(`${task}: ${check.mutants.length} mutants checked`);
  const pairs = await cached(`${task}-pairs`, `${PAIRS_PER_TASK} ${SEED} ${inputs}`, () => diagnosePairs(root, task));
  if (!pairs) return undefined;
  log(`${task}: ${pairs.length} pairs of mutants checked`);
  return computeHintStats(check, pairs);
}

export function computeHintStats({ designs, mutants }: Check, pairs: readonly PairDiagnosis[]): HintStats {
  return {
    alone: countAccuracy(mutants.map(({ mistake, alone }) => [mistake, alone])),
    withCode: countAccuracy(mutants.map(({ mistake, withCode }) => [mistake, withCode])),
    second: countAccuracy(mutants.filter(({ second }) => second).map(({ mistake, withCode }) => [mistake, withCode])),
    designs: designs.length,
    designsWithFullPoints: designs.filter(({ points, maxPoints }) => points === maxPoints).length,
    pairs: pairs.length,
    pairsNamedFirst: pairs.filter(({ planted, named }) => planted.some((mistake) => mistake === named[0])).length,
    pairsNamed: pairs.filter(({ planted, named }) => planted.some((mistake) => named.includes(mistake))).length,
    confused: mutants
      .filter(({ mistake, withCode }) => withCode !== mistake)
      .map(
        ({ mistake, withCode }) =>
          `${mistake} ${withCode === null ? 'gets no diagnosis' : `is diagnosed as ${withCode}`}`,
      ),
  };
}

/** Runs `grade dev check`. Its exit code is ignored, because it prints the results even when the check fails. */
function runDevCheck(root: string, task: string): Promise<Check> {
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      [join(root, 'grader/bin/grade.js'), 'dev', 'check', task, '--json'],
      { cwd: root, maxBuffer: OUTPUT_BYTES_MAX },
      (error, stdout, stderr) => {
        try {
          const { tasks, graderError } = JSON.parse(stdout) as {
            readonly tasks: readonly TaskCheck[];
            readonly graderError?: string;
          };
          const [check] = tasks;
          if (!check) throw new Error(graderError ?? 'The check was interrupted.');
          resolve({ designs: check.designs, mutants: check.mutants });
        } catch (cause) {
          reject(
            new Error(`\`grade dev check ${task}\` returned no results: ${stderr || error?.message || String(cause)}`, {
              cause,
            }),
          );
        }
      },
    );
  });
}

async function diagnosePairs(root: string, task: string): Promise<readonly PairDiagnosis[]> {
  const sample = await samplePairs(root, task);
  if (sample.length === 0) return [];
  const { result, cleanUp } = await runVariants(root, sample);
  const { tasks } = await diagnose(result, { root, mistakes: await loadMistakes(root) });
  cleanUp();
  return sample.map(({ planted }, i) => ({ planted, named: tasks[i]?.diagnoses?.map(({ mistake }) => mistake) ?? [] }));
}

/** Samples pairs of mutants of the same solution whose edits can both be applied. */
async function samplePairs(root: string, task: string): Promise<readonly (Variant & Pick<PairDiagnosis, 'planted'>)[]> {
  const designs = designsIn(root, task) ?? new Map<string, string>();
  const mutants = (await readMutants(root, task)) ?? [];
  const designOf = ({ design = REFERENCE }: Mutant): string => design;
  const candidates = mutants
    .flatMap((one, i) => mutants.slice(i + 1).map((other) => [one, other] as const))
    .filter(([one, other]) => designOf(one) === designOf(other) && one.mistake !== other.mistake);
  const random = randomFor(SEED, `pairs ${task}`);
  const pairs: (Variant & Pick<PairDiagnosis, 'planted'>)[] = [];
  while (pairs.length < PAIRS_PER_TASK && candidates.length > 0) {
    const [[one, other]] = candidates.splice(random.between(0, candidates.length - 1), 1) as [
      readonly [Mutant, Mutant],
    ];
    const first = await applyMutant(readFileSync(designs.get(designOf(one)) ?? '', 'utf8'), one);
    const both = 'code' in first ? await applyMutant(first.code, other) : first;
    if ('code' in both)
      pairs.push({
        name: `${one.mistake} and ${other.mistake}`,
        task,
        code: both.code,
        planted: [one.mistake, other.mistake],
      });
  }
  return pairs;
}
