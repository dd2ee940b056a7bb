import type { LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import { plain } from '../../../learning/report/terminal/layout/paint.ts';
import { screenLines } from '../../../learning/report/terminal/screen-lines.ts';
import { taskView } from '../../../learning/report/views/view.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { firstOpenStep } from '../../../grading/results/lesson-steps.ts';
import type { Task, TaskResult } from '../../../grading/results/model.ts';
import { mayBePlannedFailure } from '../../../grading/results/planned-failure.ts';
import { titleOf } from '../../../grading/results/test-title.ts';
import { diagnosisAdvice, narrowingAdvice } from '../diagnosis-advice.ts';
import type { GradedVariant, Variant } from '../variant.ts';
import { outcomeProblems } from './record-outcomes.ts';

/** A checkpoint passes the steps so far and not the next one, and its report is good news or a trap's question. */
export function checkpointProblems(name: string, { variant, result }: GradedVariant): readonly string[] {
  const { step = 0, shows = [] } = variant;
  const failed = result.tests.filter(
    (test) => !test.added && (test.step ?? Infinity) <= step && test.verdict !== 'pass',
  );
  if (failed.length > 0)
    return failed.map((test) => {
      const { during = titleOf(test), got, summary = '' } = test.failure ?? {};
      return `${name} must pass “${titleOf(test)}” without the later steps, but fails in “${during}”: ${got ?? summary}`;
    });
  if (firstOpenStep(result) !== step + 1)
    return [`${name} already passes step ${step + 1}. Add a test that needs that step, or merge it with another.`];
  const outdated = outcomeProblems(name, result, step);
  if (outdated.length > 0) return outdated;
  const shown = counterexampleOf(result);
  const isTrap = result.steps?.[step]?.question !== undefined;
  if ((shown || isTrap) && !mayBePlannedFailure(result)) {
    const [first] = result.diagnoses ?? [];
    const isUnplanned = first && !result.steps?.[step]?.plannedMistakes?.includes(first.mistake);
    return [
      `${name} is correct so far, but its report doesn't introduce step ${step + 1}. It shows ${shown ? `“${titleOf(shown)}” (${shown.verdict})` : 'a stub'} and names ${first?.mistake ?? 'no mistake'}. ${isUnplanned ? `${narrowingAdvice(first)}, or check` : 'Check'} that step's functions, example and plannedMistakes in task.json.`,
    ];
  }
  const screen = screenOf({ ...result, ...(shown && { isPlannedFailure: true }) });
  return [new RegExp(`Step ${step + 1} of `), ...shows]
    .filter((pattern) => !pattern.test(screen))
    .map((pattern) => `${name} must show ${String(pattern)}, but its report is: ${screen}`);
}

/** Each step must earn points. Takes a task's graded variants. */
export function pointProblems(graded: readonly GradedVariant[]): readonly string[] {
  const checkpoints = graded.filter(({ variant }) => variant.kind === 'checkpoint');
  return checkpoints
    .filter(({ result }, i) => result.points <= (checkpoints[i - 1]?.result.points ?? 0))
    .map(({ variant }) => `${variant.task.id}: ${variant.design} earns no more points than the one before it.`);
}

export function doNothingProblems(name: string, { tests }: TaskResult): readonly string[] {
  return tests
    .filter(({ verdict }) => verdict === 'pass')
    .map(
      (test) =>
        `${name} does nothing, but passes “${titleOf(test)}”. Make that test also require the matching good case.`,
    );
}

/**
 * In its checkpoint, a mutant fails no earlier step, unless the report blames its own step for that. There and in the
 * reference, signals that only match other failures than the shown one are not enough.
 */
export function ownStepProblems(name: string, graded: GradedVariant): readonly string[] {
  const { variant, result, recognition } = graded;
  const { step, isInCheckpoint, design } = variant;
  const shown = counterexampleOf(result);
  if (step === undefined) return [];
  if (isInCheckpoint && (result.blamedStep ?? shown?.step) !== step)
    return [
      `${name} belongs to step ${step}, but its report shows ${shown ? `“${titleOf(shown)}” of step ${shown.step}` : 'only a stub'}. Correct the \`step\` of the mutant or its mistake, or change the mutant so that it first fails in step ${step}.`,
    ];
  if (recognition !== 'suggested' || !(isInCheckpoint || design === 'reference')) return [];
  return [describeMiss(name, graded)];
}

/** Says what a learner's report makes of a mutant whose mistake it misses, and what to do about that. */
export function describeMiss(name: string, graded: GradedVariant): string {
  const shown = counterexampleOf(graded.result);
  return `${name} is named ${graded.result.diagnoses?.[0]?.mistake ?? 'nothing'} in a learner's report, which shows “${shown?.failure.during ?? ''}” of “${shown ? titleOf(shown) : ''}”. ${diagnosisAdvice(graded)}`;
}

/** Reports those of the task's own mistakes that have a step, but no mutant in that step's checkpoint. */
export function missingCheckpointMutantProblems(
  { id, manifest }: Task,
  mistakes: readonly LoadedMistake[],
  variants: readonly Variant[],
): readonly string[] {
  if (!manifest.checkpoints) return [];
  const isTested = (mistake: LoadedMistake): boolean =>
    variants.some(
      ({ planted, step, isInCheckpoint }) => isInCheckpoint && planted?.mistake === mistake.id && step === mistake.step,
    );
  return mistakes
    .filter((mistake) => mistake.task === id && mistake.step !== undefined && !isTested(mistake))
    .map(
      ({ file, step }) =>
        `${file}: none of its mutants fits checkpoint ${step}. It needs one with \`step: ${step}\` and no \`design\`. If that mutant's \`edits\` need a later step's code, add \`checkpointEdits\`.`,
    );
}

export function plannedMistakeProblems({ id, manifest }: Task, mistakes: readonly LoadedMistake[]): readonly string[] {
  if (!manifest.checkpoints) return [];
  return (manifest.steps ?? [])
    .flatMap(({ plannedMistakes = [] }) => plannedMistakes)
    .filter((planned) => !mistakes.some((mistake) => mistake.id === planned))
    .map((planned) => `${id}: task.json lists ${planned} under plannedMistakes, but there is no such mistake.`);
}

function screenOf(result: TaskResult): string {
  const options = { root: '', width: 80, paint: plain };
  return screenLines(taskView(result, options.root), options).join(' ').replaceAll(/\s+/g, ' ');
}
