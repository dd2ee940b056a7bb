import type { PracticeRecords } from '../../progress/weak-spots.ts';
import type { Progress } from '../../../grading/results/model.ts';
import type { CodeChange } from '../../../grading/workbook/code-change.ts';
import { taskWord } from '../../../grading/workbook/task-names.ts';
import { planQuiz, createQuiz, type QuizRequest } from './quiz.ts';
import { range } from './sampling.ts';
import { selectVariants, type Variant } from './variants.ts';

export const FRESH_SEED_LIMIT = 1_000_000_000;
const CANDIDATES = 2000;
/** A learner without points starts with these tasks. */
const FIRST_TASKS = ['1', '2', '3'];

export interface Learner {
  readonly progress: Progress;
  readonly practice: PracticeRecords;
}

/**
 * Chooses the seed whose quiz repeats the fewest recent changes, and then starts with the most familiar questions. The
 * learner's records affect nothing but this choice, so the seed repeats the quiz anywhere. `start` is a random number
 * below `FRESH_SEED_LIMIT`.
 */
export function chooseSeed(
  request: Omit<QuizRequest, 'seed'>,
  changes: readonly CodeChange[],
  { progress, practice }: Learner,
  start: number,
): number {
  const { topics, count } = createQuiz({ ...request, seed: start }, changes);
  const variants = selectVariants(request.topics, changes);
  const recent = recentChanges(variants, practice);
  const ranks = familiarityRanks(variants, progress);
  const candidates = range(CANDIDATES).map((i) => {
    const plan = planQuiz(variants, start + i, count);
    // Ranking a single topic, or a topic's later turns, would keep its other variants from ever being asked.
    const opening = topics.length > 1 ? plan.slice(0, topics.length) : [];
    return {
      seed: start + i,
      repeats: plan.filter(({ change }) => change !== undefined && recent.includes(change)).length,
      // One digit per question, so an earlier question outweighs all later ones.
      unfamiliarity: Number(opening.map((variant) => ranks.get(variant)).join('')),
    };
  });
  return candidates.sort((a, b) => a.repeats - b.repeats || a.unfamiliarity - b.unfamiliarity)[0]?.seed ?? start;
}

/** Returns the changes that were answered last, up to half of those selected. */
function recentChanges(variants: readonly Variant[], practice: PracticeRecords): readonly string[] {
  const selected = variants.flatMap(({ change }) => change ?? []);
  const latestFirst = Object.values(practice)
    .flatMap(({ answers }) => answers)
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at))
    .flatMap(({ change }) => selected.filter((name) => name === change));
  return [...new Set(latestFirst)].slice(0, Math.ceil(selected.length / 2));
}

/** Ranks a variant 0 if one of its tasks has points, 1 if another task of its protocol has, and otherwise 2. */
function familiarityRanks(variants: readonly Variant[], progress: Progress): ReadonlyMap<Variant, number> {
  const started = taughtBy(variants, startedTasks(progress));
  const met = started.length > 0 ? started : taughtBy(variants, FIRST_TASKS);
  const protocols = met.map(({ protocol }) => protocol);
  return new Map(variants.map((one) => [one, met.includes(one) ? 0 : protocols.includes(one.protocol) ? 1 : 2]));
}

/**
 * Returns the words that select the protocols in which the learner has points. Only tasks with generated questions
 * count, and task 10 selects the topic `reads`, which has no protocol.
 */
export function familiarTopics(progress: Progress): readonly string[] {
  const met = taughtBy(selectVariants(['all'], []), startedTasks(progress));
  return [...new Set(met.map(({ protocol, topic }) => protocol?.toLowerCase() ?? topic))];
}

function taughtBy(variants: readonly Variant[], tasks: readonly string[]): readonly Variant[] {
  return variants.filter(({ subjects }) => subjects.some((word) => tasks.includes(word)));
}

function startedTasks(progress: Progress): readonly string[] {
  return Object.entries(progress).flatMap(([id, { best }]) => (best > 0 ? taskWord(id) : []));
}
