import { readEvidence } from '../../grading/diagnosis/evidence.ts';
import type { LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import { matchSignatures } from '../../grading/diagnosis/match-signatures.ts';
import { rankMistakes } from '../../grading/diagnosis/rank-mistakes.ts';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { hasFailingRows } from '../../grading/results/mutant-outcome.ts';

/**
 * What a learner's report makes of a mutant's mistake:
 * - `named`: it is called most likely.
 * - `listed`: its signature fits, but other bugs fail in the same way, or it is a form of the shared mistake that is named.
 * - `suggested`: only failures that the report doesn't show match its signals.
 * - `unrecorded`: the mutant fails only runs, and not as its record says. That can depend on the seeds.
 * - `missed`: none of these.
 */
export type Recognition = 'named' | 'listed' | 'suggested' | 'unrecorded' | 'missed';

/** `result` is diagnosed. `mistakes` are those of its task, and the shared ones. */
export function recognitionOf(id: string, result: TaskResult, mistakes: readonly LoadedMistake[]): Recognition {
  const [mistake, shown] = [mistakes.find((one) => one.id === id), counterexampleOf(result)];
  const named = result.diagnoses?.map((one) => one.mistake) ?? [];
  if (named.includes(id)) return 'named';
  if (!mistake || !shown) return 'missed';
  const fitting = matchSignatures(result, shown, mistakes).map((match) => match.mistake.id);
  const faulty = shown.failure.cause?.isAlone ? shown.failure.cause.function : undefined;
  const isShared = (other: string): boolean => mistakes.some((one) => one.id === other && one.task === null);
  const isPossible =
    named.every((other) => fitting.includes(other) || isShared(other)) &&
    (faulty === undefined || (mistake.affects?.includes(faulty) ?? true));
  if (isPossible && fitting.includes(id)) return 'listed';
  const evidence = readEvidence(result);
  if (rankMistakes(mistakes, () => evidence)[0]?.mistake === id) return 'suggested';
  const failsRuns = mistake.outcomes?.some((outcome) => !hasFailingRows(outcome)) && !shown.failure.rows;
  return isPossible && failsRuns ? 'unrecorded' : 'missed';
}
