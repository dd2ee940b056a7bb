import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '../../../base/text/message-of.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { Slip } from '../../../explain/slips/slip.ts';
import { diagnoseTask } from '../../../grading/diagnosis/diagnose-task.ts';
import { loadMistakes, type LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import { matchSignatures } from '../../../grading/diagnosis/match-signatures.ts';
import type { HostCommand } from '../../../grading/isolate/sandbox.ts';
import type { RunTests } from '../../../grading/pipeline/run-tests.ts';
import { equalsCheckpoint } from '../../../grading/results/checkpoint-outcome.ts';
import { counterexampleOf, type FailedTestResult } from '../../../grading/results/counterexample.ts';
import { explainingSlipOf } from '../../../grading/results/likely-mistake.ts';
import type { Task, TaskResult, TypeDiagnostic } from '../../../grading/results/model.ts';
import { hasFailingRows, type MutantOutcome } from '../../../grading/results/mutant-outcome.ts';
import { causingTypeErrorOf } from '../../../grading/results/type-errors.ts';
import type { Mutant } from '../../../grading/workbook/mutant-types.ts';
import { designsIn, designText } from '../../../grading/workbook/solutions.ts';
import { isEqual } from '../../../harness/kernel/plain.ts';
import { gradeForRecord } from '../grade-for-record.ts';
import { recordMutants } from '../record-mutants.ts';
import { buildVariants } from '../variants.ts';
import { chooseWords, type WordsRequest } from './choose-words.ts';
import { deriveEdits } from './derive-edits.ts';
import { gradeWrongFile, readWrongFile } from './grade-wrong-file.ts';
import { mistakeFilesOf, writeMistakeForm, type MistakeForm } from './mistake-files.ts';

export interface MistakeRequest extends WordsRequest {
  readonly root: string;
  readonly cwd: string;
  readonly task: Task;
  /** The wrong file, as the author named it. */
  readonly file: string;
  /** Returns the command that isolates the file. It is called once the request is known to be valid. */
  readonly isolate: () => Promise<HostCommand>;
  readonly runTests: RunTests;
}

export interface AddedMistake extends MistakeForm {
  readonly task: Task;
  readonly result: TaskResult;
  readonly shown: FailedTestResult;
  /** False if the mistake had other forms. */
  readonly isNew: boolean;
  /** One of those fails as this one does, so nothing was written. */
  readonly isKnownForm: boolean;
  readonly verdict: FormVerdict;
}

/** Records a wrong file as a form of a course's mistake, and finds what its report now shows. Writes nothing on an error. */
export async function addMistake(request: MistakeRequest): Promise<AddedMistake> {
  const { root, cwd, isolate, runTests } = request;
  // As for any mutant, the references stand in for earlier tasks.
  const { own: _own, ...task } = request.task;
  const catalogue = await loadMistakes(root).catch((error: unknown) => {
    throw new UsageError(messageOf(error));
  });
  const words = chooseWords(root, task.id, catalogue, request);
  const file = await readWrongFile(cwd, request.file);
  const host = await isolate();
  const runIsolated: RunTests = (tasks, options) => runTests(tasks, options, { host });

  const { result, shown, typeErrors } = await gradeWrongFile(runIsolated, task, file);
  const designs = [...(designsIn(root, task.id) ?? [])].map(
    ([name, path]) => [name, designText(root, path) ?? ''] as const,
  );
  const mutant: Mutant = {
    mistake: words.id,
    untrusted: true,
    ...(shown.step !== undefined && { step: shown.step }),
    ...(await deriveEdits(file.source, new Map(designs))),
  };
  const outcome = await recordMutant(root, runIsolated, task, mutant);
  if (!outcome) throw new UsageError(`${file.name} doesn't fail when it is graded again, so nothing was written.`);

  const isNew = !catalogue.includes(words);
  const isKnownForm = words.outcomes?.some((other) => isEqual(other, outcome)) ?? false;
  const faulty = task.manifest.exports.find((name) => name === shown.failure.cause?.function);
  const affects = affectsOf(words, isNew && !hasFailingRows(outcome), faulty);
  const mistake: LoadedMistake = isKnownForm
    ? words
    : { ...words, ...(affects && { affects }), outcomes: [...(words.outcomes ?? []), outcome] };
  const mistakes = [mistake, ...catalogue.filter((one) => one !== words && (one.task ?? task.id) === task.id)];
  const diagnosed = await diagnoseTask(result, { mistakes, source: file.source, typeErrors });
  if (!isKnownForm) await writeMistakeForm(root, task.id, { mistake, mutant, outcome });
  const verdict = judgeForm(mistake.id, diagnosed, mistakes);
  return { task, mistake, mutant, outcome, result, shown, isNew, isKnownForm, verdict };
}

/** Many bugs fail the same runs, so a mistake without a wrong row is named only with its faulty function. */
function affectsOf(
  { affects }: LoadedMistake,
  isNeeded: boolean,
  faulty: string | undefined,
): LoadedMistake['affects'] {
  return faulty !== undefined && (affects || isNeeded) ? [...new Set([...(affects ?? []), faulty])] : affects;
}

/** Takes the same path as `grade dev outcomes`, so that it gets the same record. */
async function recordMutant(
  root: string,
  runIsolated: RunTests,
  task: Task,
  mutant: Mutant,
): Promise<MutantOutcome | undefined> {
  const folder = await mkdtemp(join(await realpath(tmpdir()), 'mistake-'));
  try {
    const files = [{ file: mistakeFilesOf(task.id, mutant.mistake).mutants, mutants: [], untrusted: [mutant] }];
    const options = { only: [mutant.mistake], mistakes: [], withUntrusted: true };
    const built = await buildVariants(root, task, files, folder, options);
    if (built.problems.length > 0) throw new UsageError(built.problems.join('\n'));
    const [recorded] = await recordMutants(
      built.variants.filter(({ planted }) => planted),
      (tasks) => gradeForRecord(runIsolated, 'wrong file', tasks),
    );
    return recorded?.outcome;
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** What the wrong file's report makes of its new mistake. */
export type FormVerdict =
  /** `others` are named with it. `displaced` fail alike, and are not. */
  | { readonly kind: 'named'; readonly others: readonly string[]; readonly displaced: readonly string[] }
  | { readonly kind: 'type-error'; readonly error: TypeDiagnostic }
  | { readonly kind: 'slip'; readonly slip: Slip }
  | { readonly kind: 'unattempted' }
  | { readonly kind: 'only-runs' }
  | { readonly kind: 'collision'; readonly others: readonly string[] }
  | { readonly kind: 'unnamed' };

/** `result` is the wrong file's, diagnosed with `mistakes`, which include the new one. */
export function judgeForm(id: string, result: TaskResult, mistakes: readonly LoadedMistake[]): FormVerdict {
  const [error, slip, shown] = [causingTypeErrorOf(result), explainingSlipOf(result), counterexampleOf(result)];
  if (error) return { kind: 'type-error', error };
  if (!shown) return { kind: 'unnamed' };
  if (equalsCheckpoint(result, shown.step ?? 0)) return { kind: 'unattempted' };
  if (slip) return { kind: 'slip', slip };
  const matches = matchSignatures(result, shown, mistakes);
  const own = matches.find(({ mistake }) => mistake.id === id);
  const alike = matches
    .filter((match) => match !== own && match.isExact && match.sameFailures.length === own?.sameFailures.length)
    .map(({ mistake }) => mistake.id);
  const named = result.diagnoses?.map(({ mistake }) => mistake) ?? [];
  if (named.includes(id))
    return {
      kind: 'named',
      others: named.filter((other) => other !== id),
      displaced: alike.filter((other) => !named.includes(other)),
    };
  if (!own) return { kind: 'unnamed' };
  if (!own.hasRows) return { kind: 'only-runs' };
  return alike.length > 0 ? { kind: 'collision', others: alike } : { kind: 'unnamed' };
}
