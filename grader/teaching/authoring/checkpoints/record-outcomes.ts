import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hasOtherValues, outcomeOf, testsUnlikeCheckpoint } from '../../../grading/results/checkpoint-outcome.ts';
import { extendsFunction } from '../../../grading/results/lesson-steps.ts';
import type { ManifestTest, Task, TaskResult, TaskStep } from '../../../grading/results/model.ts';
import { titleOf } from '../../../grading/results/test-title.ts';
import { outcomesFile } from '../../../grading/workbook/task-folders.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { GradedVariant, Variant } from '../variant.ts';

interface SteppedTests<Test> {
  readonly steps?: readonly TaskStep[];
  readonly tests: readonly Test[];
}

/** Saves a task's checkpoints in `folder`, and returns those that have tests to record, with only these selected. */
export async function outcomeVariants(
  root: string,
  { own: _own, ...task }: Task,
  folder: string,
): Promise<readonly Variant[]> {
  // Imported on demand, because it loads the compiler.
  const { loadCheckpoints } = await import('./load-checkpoints.ts');
  const variants: Variant[] = [];
  for (const [step, source] of ((await loadCheckpoints(root, task))?.sources ?? []).entries()) {
    const selectedTests = testsToRecord(task.manifest, step).map(({ name }) => name);
    if (selectedTests.length === 0) continue;
    const submission = join(folder, `${task.id}-checkpoint-${step}.ts`);
    await writeFile(submission, source);
    variants.push({
      kind: 'checkpoint',
      design: `checkpoint ${step}`,
      step,
      task: { ...task, submission, selectedTests },
    });
  }
  return variants;
}

/** Stores the outcomes of a task's graded checkpoints, and returns the file's path in the workbook. */
export async function writeOutcomes(root: string, task: string, graded: readonly GradedVariant[]): Promise<string> {
  const lines = graded
    .flatMap(({ variant, result }) => testsToRecord(result, variant.step ?? 0))
    .map((test) => `  ${JSON.stringify(titleOf(test))}: ${JSON.stringify(outcomeOf(test))}`);
  const file = outcomesFile(task);
  await mkdir(dirname(join(root, file)), { recursive: true });
  await writeFile(join(root, file), `{\n${lines.join(',\n')}\n}\n`);
  return file;
}

/** A checkpoint must be recognized by its stored outcomes, if its task has any. */
export function outcomeProblems(name: string, result: TaskResult, checkpoint: number): readonly string[] {
  if (!result.tests.some(({ beforeStep }) => beforeStep)) return [];
  const unlike = testsUnlikeCheckpoint(result, checkpoint + 1);
  return testsToRecord(result, checkpoint)
    .filter((test) => !test.beforeStep || unlike.includes(test) || hasOtherValues(test))
    .map(
      (test) =>
        `${name} ends “${titleOf(test)}” with ${JSON.stringify(outcomeOf(test))}, but ${outcomesFile(result.task)} has ${test.beforeStep ? JSON.stringify(test.beforeStep) : 'no entry'}. If you have changed the test or the checkpoint, run \`grade dev outcomes ${shortId(result.task)}\`.`,
    );
}

/** Returns the tests of the step after a checkpoint. A step that only fills in stubs needs no record. */
function testsToRecord<Test extends ManifestTest>(
  { steps = [], tests }: SteppedTests<Test>,
  checkpoint: number,
): readonly Test[] {
  const next = checkpoint + 1;
  return extendsFunction(next, steps) ? tests.filter(({ step, added }) => step === next && !added) : [];
}
