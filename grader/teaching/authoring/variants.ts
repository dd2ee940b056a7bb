import { hash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { messageOf } from '../../base/text/message-of.ts';
import type { LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import type { ManifestTest, Task } from '../../grading/results/model.ts';
import { nameOfTest } from '../../grading/results/test-title.ts';
import type { Mutant, UnnamedMutant } from '../../grading/workbook/mutant-types.ts';
import { designsIn, REFERENCE } from '../../grading/workbook/solutions.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import { randomFor, shuffled } from '../../harness/kernel/random.ts';
import { loadCheckpoints } from './checkpoints/load-checkpoints.ts';
import { mutateCheckpoint, stepVariants, type DraftVariant } from './checkpoints/step-variants.ts';
import type { MutantFile } from './mutant-files.ts';
import { applyMutant, mutantName } from './mutant.ts';
import { mutateDesign } from './mutate-design.ts';
import { loadStarter } from './starter-of.ts';
import type { Variant } from './variant.ts';

export interface Variants {
  readonly variants: readonly Variant[];
  /** Messages about variants that could not be built. */
  readonly problems: readonly string[];
}

export interface VariantOptions {
  /** Builds only the reference and these mistakes' mutants. */
  readonly only?: readonly string[];
  /** The catalogue, which has the mistakes' steps. */
  readonly mistakes: readonly LoadedMistake[];
  /** Also builds the untrusted mutants. The caller must grade those in the sandbox. */
  readonly withUntrusted?: boolean;
}

/**
 * Builds a task's variants, writing generated files into `folder`. Drops `own`, the learner's solutions to earlier
 * tasks, so that the reference solutions are used instead.
 */
export async function buildVariants(
  root: string,
  { own: _own, ...task }: Task,
  files: readonly MutantFile[],
  folder: string,
  { only, mistakes, withUntrusted = false }: VariantOptions,
): Promise<Variants> {
  const designs = designsIn(root, task.id);
  if (designs === null) {
    return {
      variants: [],
      problems: [`${solutionFolder(task.id)} needs exactly one TypeScript file besides mutants.ts: the reference.`],
    };
  }
  const checkpoints = await loadCheckpoints(root, task).catch(messageOf);
  if (typeof checkpoints === 'string') return { variants: [], problems: [checkpoints] };
  const context = {
    root,
    tests: task.manifest.tests,
    designs,
    checkpoints: checkpoints?.sources ?? [],
    mistakes,
    files,
  };
  const mutants = await Promise.all(
    files.flatMap(({ file, mutants, untrusted = [] }) =>
      [...mutants, ...(withUntrusted ? untrusted : [])]
        .filter((mutant) => !only || ('mistake' in mutant && only.includes(mutant.mistake)))
        .map((mutant) => mutantVariants(context, file, mutant)),
    ),
  ).then((lists) => lists.flat());
  const write = (drafts: readonly DraftVariant[]): Promise<readonly Variant[]> =>
    Promise.all(drafts.map((draft) => writeVariant(task, draft, folder)));
  const correct = [...designs].map(([design, submission]): Variant => {
    return { kind: design === REFERENCE ? 'reference' : 'accepted', design, task: { ...task, submission } };
  });
  const others = !only
    ? [
        ...(await write(await starterVariants(root, task))),
        ...correct,
        ...(await write(checkpoints ? stepVariants(checkpoints, task.manifest.exports) : [])),
      ]
    : correct.filter(({ kind }) => kind === 'reference');
  const missing = `${solutionFolder(task.id)}/mutants.ts is missing. Create it, with mutants for each common mistake.`;
  return {
    variants: [...others, ...(await write(mutants.filter((one) => typeof one !== 'string')))],
    problems: [
      ...(files.length === 0 ? [missing] : files.flatMap(({ problem }) => problem ?? [])),
      ...mutants.filter((one) => typeof one === 'string'),
    ],
  };
}

/** Returns none if the contract gives no starter, which `prepareCheck` reports. */
async function starterVariants(root: string, task: Task): Promise<readonly DraftVariant[]> {
  const code = await loadStarter(root, task).catch(() => null);
  return code === null ? [] : [{ kind: 'starter', design: 'starter', code }];
}

async function writeVariant(
  base: Task,
  { code, isUntrusted, ...variant }: DraftVariant,
  folder: string,
): Promise<Variant> {
  // A cached result names the file, so the same code always gets the same name.
  const submission = join(folder, `${base.id}-${variant.kind}-${hash('sha256', code).slice(0, 12)}.ts`);
  await writeFile(submission, code);
  const task: Task = isUntrusted ? { ...base, isUntrusted } : base;
  if (variant.killedBy) return { ...variant, task: { ...task, submission, selectedTests: variant.killedBy } };
  const { kind, step, isInCheckpoint } = variant;
  const lastStep = kind === 'checkpoint' ? Infinity : (step ?? Infinity);
  // The tests that a course adds were not written for the checkpoints.
  const skipsAdded = kind === 'checkpoint' || kind === 'do-nothing' || isInCheckpoint;
  const tests = task.manifest.tests.filter(
    (test) => (test.step ?? Infinity) <= lastStep && !(test.added && skipsAdded),
  );
  return { ...variant, task: { ...task, submission, selectedTests: tests.map(({ name }) => name) } };
}

interface MutantContext {
  readonly root: string;
  readonly tests: readonly ManifestTest[];
  readonly designs: ReadonlyMap<string, string>;
  /** Empty if the task has none. */
  readonly checkpoints: readonly string[];
  readonly mistakes: readonly LoadedMistake[];
  readonly files: readonly MutantFile[];
}

/** Returns a mutant in its design and, if it fits, in its step's checkpoint. A string is a problem. */
async function mutantVariants(
  { root, tests, designs, checkpoints, mistakes, files }: MutantContext,
  file: string,
  mutant: Mutant | UnnamedMutant,
): Promise<readonly (DraftVariant | string)[]> {
  const { design = REFERENCE, firstSuite } = mutant;
  const isUntrusted = 'untrusted' in mutant;
  // A whole file needs no design, and its undeclared names are its own.
  const isWhole = mutant.edits[0]?.find === '';
  const mutated = await (isWhole ? applyMutant('', mutant) : mutateDesign(root, designs, file, mutant));
  if ('problem' in mutated) return [mutated.problem];
  if ('about' in mutant && mutant.killedBy) {
    const [about, killedBy] = [mutant.about, mutant.killedBy.map((key) => nameOfTest(key, tests))];
    const unknown = killedBy.find((name) => !tests.some((test) => test.name === name));
    if (unknown !== undefined) return [`${file}: ${about}: there is no test “${unknown}”. Use its name in task.json.`];
    return [{ kind: 'unnamed-mutant', about, design, code: mutated.code, killedBy, isKillOnly: true }];
  }
  const label: Pick<Variant, 'kind' | 'about' | 'planted'> =
    'about' in mutant
      ? { kind: 'unnamed-mutant', about: mutant.about }
      : { kind: 'mutant', planted: { mistake: mutant.mistake, second: mutant.second ?? false, file } };
  const mistake = mistakes.find(({ id }) => id === label.planted?.mistake);
  const isEarly = (mutant.step ?? Infinity) < (mistake?.step ?? 1);
  const finished = {
    ...label,
    design: isWhole ? 'a file of its own' : design,
    firstSuite,
    mistake,
    code: mutated.code,
    ...(isUntrusted && { isUntrusted }),
    ...(isEarly && { isEarly }),
  };
  const step = mutant.step ?? (mistake && inheritedStep(mistake, file, files));
  if (step === undefined || checkpoints.length === 0) return [finished];
  const checkpoint = checkpoints[step];
  if (checkpoint === undefined)
    return [
      `${file}: ${mutantName(mutant)}: there is no step ${step}. Correct the \`step\` of the mutant or its mistake.`,
    ];
  if (design !== REFERENCE || isUntrusted || isWhole) return [{ ...finished, step }];
  if (step === checkpoints.length - 1) return [{ ...finished, step, isInCheckpoint: true }];
  const unfinished = await mutateCheckpoint(checkpoint, mutant);
  if (!unfinished) return [{ ...finished, step }];
  if ('problem' in unfinished)
    return [`${file}, in its edit of checkpoint ${step}: ${unfinished.problem}. Adapt its \`checkpointEdits\`.`];
  return [
    { ...finished, step },
    { ...finished, ...unfinished, step, design: `checkpoint ${step}`, isInCheckpoint: true },
  ];
}

/**
 * Returns the step that the mutants in `file` take from their mistake. A `<name>.mutants.ts` takes none if a mutant of
 * the reference already has it, because a course may add mutants that only a later step or its own tests detect.
 */
function inheritedStep(
  { id, task, step }: LoadedMistake,
  file: string,
  files: readonly MutantFile[],
): number | undefined {
  // A shared mistake can occur in any step.
  if (task === null) return undefined;
  const isMain = (path: string): boolean => basename(path) === 'mutants.ts';
  const isStepTested = files.some((other) =>
    other.mutants
      .filter((mutant) => 'mistake' in mutant && mutant.mistake === id && (mutant.design ?? REFERENCE) === REFERENCE)
      .some((mutant) => (mutant.step === undefined ? isMain(other.file) : mutant.step === step)),
  );
  return isMain(file) || !isStepTested ? step : undefined;
}

/**
 * Builds compatibility checks for a task that runs on the learner's solutions to earlier tasks (`own`). Each check, or
 * mix, combines the task's reference solution with one correct solution (design) of each earlier task, chosen by the
 * seed. Every design appears in some mix, because code that a task accepts must work in the tasks that build on it.
 */
export function buildMixes(root: string, { own = [], ...task }: Task, seed: number): readonly Variant[] {
  const submission = designsIn(root, task.id)?.get(REFERENCE);
  if (submission === undefined) return [];
  const choices = own.map((earlier) => ({
    earlier,
    designs: shuffled([...(designsIn(root, earlier.id) ?? [])], randomFor(seed, earlier.id)),
  }));
  const count = Math.max(0, ...choices.map(({ designs }) => designs.length));
  return Array.from({ length: count }, (_, nth) => {
    const parts = choices.flatMap(({ earlier, designs }) => {
      const [design, file] = designs[nth % designs.length] ?? [];
      return design === undefined || file === undefined ? [] : [{ design, task: { ...earlier, submission: file } }];
    });
    const design = parts.map((part) => `${shortId(part.task.id)} ${part.design}`).join(', ');
    return { kind: 'mix', design, task: { ...task, submission, own: parts.map((part) => part.task) } };
  });
}
