import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chooseWords, type WordsRequest } from '../../../teaching/authoring/add-mistake/choose-words.ts';
import { deriveEdits } from '../../../teaching/authoring/add-mistake/derive-edits.ts';
import { judgeForm } from '../../../teaching/authoring/add-mistake/judge-form.ts';
import { mistakeFilesOf, writeMistakeForm } from '../../../teaching/authoring/add-mistake/mistake-files.ts';
import { optionsByMode } from '../../../teaching/authoring/grading-modes.ts';
import { recordMutants } from '../../../teaching/authoring/record-mutants.ts';
import { buildVariants } from '../../../teaching/authoring/variants.ts';
import { diagnoseTask } from '../../../grading/diagnosis/diagnose-task.ts';
import { loadMistakes, type LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import { isEqual } from '../../../harness/kernel/plain.ts';
import type { HostCommand } from '../../../grading/isolate/sandbox.ts';
import type { Task } from '../../../grading/results/model.ts';
import { hasFailingRows, type MutantOutcome } from '../../../grading/results/mutant-outcome.ts';
import { messageOf } from '../../../base/text/message-of.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { designsIn, designText } from '../../../grading/workbook/designs-in.ts';
import type { Mutant } from '../../../grading/workbook/mutant-types.ts';
import { suiteOptions } from '../options.ts';
import type { Session } from '../session.ts';
import { addedMistakeLines } from './added-mistake-lines.ts';
import { gradeInIsolation, gradeWrongFile, readWrongFile } from './grade-wrong-file.ts';
import { resolveIsolation } from './isolation.ts';
import { resolveTask } from './resolve-tasks.ts';

export interface MistakeArguments extends WordsRequest {
  readonly task: string;
  readonly file: string;
  readonly unsafe?: boolean | undefined;
}

/** Records a wrong file as a form of a course's mistake, and says what its report now shows. Writes nothing on an error. */
export async function addMistake(session: Session, args: MistakeArguments): Promise<void> {
  const { root, terminal } = session;
  // As for any mutant, the references stand in for earlier tasks.
  const { own: _own, ...task } = await resolveTask(session, args.task, 'task-03');
  const catalogue = await loadMistakes(root).catch((error: unknown) => {
    throw new UsageError(messageOf(error));
  });
  const words = chooseWords(root, task.id, catalogue, args);
  const file = await readWrongFile(session, args.file);
  const host = await resolveIsolation(session, { isolated: true, unsafe: args.unsafe });
  if (!host) throw new Error('A wrong file is always graded in isolation.');

  const { result, shown, typeErrors } = await gradeWrongFile(session, host, task, file);
  const designs = [...(designsIn(root, task.id) ?? [])].map(
    ([name, path]) => [name, designText(root, path) ?? ''] as const,
  );
  const mutant: Mutant = {
    mistake: words.id,
    untrusted: true,
    ...(shown.step !== undefined && { step: shown.step }),
    ...(await deriveEdits(file.source, new Map(designs))),
  };
  const outcome = await recordMutant(session, host, task, mutant);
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
  const added = { task, mistake, mutant, outcome, result, shown, isNew, isKnownForm, verdict };
  terminal.print(addedMistakeLines(added, terminal.width));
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
  session: Session,
  host: HostCommand,
  task: Task,
  mutant: Mutant,
): Promise<MutantOutcome | undefined> {
  const folder = await mkdtemp(join(await realpath(tmpdir()), 'mistake-'));
  try {
    const files = [{ file: mistakeFilesOf(task.id, mutant.mistake).mutants, mutants: [], untrusted: [mutant] }];
    const options = { only: [mutant.mistake], mistakes: [], withUntrusted: true };
    const built = await buildVariants(session.root, task, files, folder, options);
    if (built.problems.length > 0) throw new UsageError(built.problems.join('\n'));
    const [recorded] = await recordMutants(
      built.variants.filter(({ planted }) => planted),
      (tasks) => gradeInIsolation(session, host, tasks, optionsByMode(suiteOptions({})).verdictsOnly),
    );
    return recorded?.outcome;
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
