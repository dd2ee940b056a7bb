import { diagnoseTask } from '../../grading/diagnosis/diagnose-task.ts';
import { loadMistakes, type LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import { behavesAsCheckpoint } from '../../grading/results/checkpoint-outcome.ts';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import type { Task, TaskResult } from '../../grading/results/model.ts';
import { keyOf, mutantOutcomeOf, type MutantOutcome } from '../../grading/results/mutant-outcome.ts';
import { messageOf } from '../../base/text/message-of.ts';
import { UsageError } from '../../base/usage-error.ts';
import { readOutcomesFile } from '../../grading/workbook/mutant-outcomes.ts';
import type { Mutant } from '../../grading/workbook/mutant-types.ts';
import { outcomesFileOf, solutionFolder } from '../../grading/workbook/task-folders.ts';
import { readMutantFiles } from '../authoring/mutant-files.ts';
import type { Variant } from '../authoring/variant.ts';
import { buildVariants } from '../authoring/variants.ts';

/** What an edition with only the public tests makes of a course's own mistakes. */
export interface CourseMistakes {
  /** Those that need a signature from the public tests, with it. */
  readonly adapted: readonly LoadedMistake[];
  /** Those that no report of the edition is known to name. */
  readonly unnamed: readonly LoadedMistake[];
}

export interface GradedMutant {
  readonly variant: Variant;
  readonly result: TaskResult;
}

/** Grades those of the mutants that can run on this machine. */
export type GradeMutants = (variants: readonly Variant[]) => Promise<readonly GradedMutant[]>;

/**
 * A course's mistake may rest on a withheld test: its signals read that test, or its signature is of a step that only
 * such tests fail. So its mutants are graded with the public tests, and where their reports don't name it, it gets
 * those outcomes as a signature. `tasks` have only their public tests. The mutants are saved in `folder`.
 */
export async function adaptCourseMistakes(
  root: string,
  tasks: readonly Task[],
  folder: string,
  grade: GradeMutants,
): Promise<CourseMistakes> {
  const catalogue = await loadMistakes(
    root,
    tasks.map(({ id }) => id),
  ).catch((error: unknown) => {
    throw new UsageError(messageOf(error));
  });
  const adapted: LoadedMistake[] = [];
  const unnamed: LoadedMistake[] = [];
  for (const task of tasks.filter(({ manifest }) => manifest.withheldPoints !== undefined)) {
    const mistakes = catalogue.filter((one) => (one.task ?? task.id) === task.id);
    const isPublic = ({ rows, runs }: MutantOutcome): boolean =>
      task.manifest.tests.some((test) => keyOf(test) in { ...rows, ...runs });
    const doubtful = courseMistakesOf(root, task, mistakes).filter(
      ({ added, outcomes }) => !(added && outcomes?.every(isPublic)),
    );
    if (doubtful.length === 0) continue;
    const graded = await grade(await mutantsOf(root, task, doubtful, folder));
    for (const mistake of doubtful) {
      const results = graded.filter(({ variant }) => variant.planted?.mistake === mistake.id).filter(showsMistake);
      const others = mistakes.filter((one) => one !== mistake);
      let namings = await namingsOf(mistake, results, others);
      // A signature also restricts the signals, so a mistake that they already name gets none.
      if (namings.includes(false)) {
        const outcomes = [...(mistake.outcomes ?? []), ...results.flatMap(({ result }) => shownOutcomeOf(result))];
        const signed: LoadedMistake = { ...mistake, added: true, outcomes };
        adapted.push(signed);
        namings = await namingsOf(signed, results, others);
      }
      if (!namings.includes(true) && !(mistake.added && mistake.outcomes?.some(isPublic))) unnamed.push(mistake);
    }
  }
  return { adapted, unnamed };
}

/** A mistake that was written by hand need not be marked `added`, but the task's main record has every shipped one. */
function courseMistakesOf(root: string, { id }: Task, mistakes: readonly LoadedMistake[]): readonly LoadedMistake[] {
  const shipped = readOutcomesFile(root, outcomesFileOf(`${solutionFolder(id)}/mutants.ts`));
  return mistakes.filter((one) => one.task === id && (one.added === true || !(one.id in shipped)));
}

/** Builds the mutants without their steps, so that they run every public test. */
async function mutantsOf(
  root: string,
  task: Task,
  mistakes: readonly LoadedMistake[],
  folder: string,
): Promise<readonly Variant[]> {
  const withoutStep = ({ step: _step, ...mutant }: Mutant): Mutant => mutant;
  // A student's file may have other bugs in later steps, unless it differs from a correct design in one place.
  const hasOneBug = ({ edits }: Mutant): boolean => edits.length === 1 && edits[0]?.find !== '';
  const files = (await readMutantFiles(root, task.id)).map(({ mutants, untrusted = [], ...file }) => ({
    ...file,
    mutants: mutants.filter((mutant) => 'mistake' in mutant).map(withoutStep),
    untrusted: untrusted.filter(hasOneBug).map(withoutStep),
  }));
  if (files.length === 0) return [];
  const options = { only: mistakes.map(({ id }) => id), mistakes: [], withUntrusted: true };
  const { variants, problems } = await buildVariants(root, task, files, folder, options);
  if (problems.length > 0) throw new UsageError(['Nothing was written.', ...problems].join('\n'));
  return variants.filter(({ planted }) => planted);
}

/** False if the mutant passes, or if it is a student's file that has not attempted the step which it fails. */
function showsMistake({ variant, result }: GradedMutant): boolean {
  const shown = counterexampleOf(result);
  return shown !== undefined && !(variant.task.isUntrusted && behavesAsCheckpoint(result, shown.step ?? 0));
}

/** For each result, whether its report names the mistake. */
function namingsOf(
  mistake: LoadedMistake,
  graded: readonly GradedMutant[],
  others: readonly LoadedMistake[],
): Promise<readonly boolean[]> {
  return Promise.all(
    graded.map(async ({ result }) => {
      const { diagnoses = [] } = await diagnoseTask(result, { mistakes: [mistake, ...others] });
      return diagnoses.some((one) => one.mistake === mistake.id);
    }),
  );
}

function shownOutcomeOf(result: TaskResult): readonly MutantOutcome[] {
  const shown = counterexampleOf(result);
  return shown ? [mutantOutcomeOf(result, shown.step)] : [];
}
