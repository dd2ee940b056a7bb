import type { FileChoice } from '../uploads/attempt.ts';
import type { Entrant } from '../uploads/download.ts';
import { sortAndTruncate } from '../list-names.ts';
import { createSearchScope, readSubmission } from '../uploads/read-submission.ts';
import type { Task } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { NONE } from './class-arguments.ts';

interface ChoiceContext {
  readonly root: string;
  readonly tasks: readonly Task[];
  readonly assigned: readonly string[];
  /** The submissions that `--only` selects. */
  readonly entrants: readonly Entrant[];
}

/** Applies `--choose` to the stored choices. Throws a UsageError unless it names one file of one submission. */
export async function resolveChoices(
  argument: string | readonly string[],
  stored: readonly FileChoice[],
  { root, tasks, assigned, entrants: [entrant, another] }: ChoiceContext,
): Promise<readonly FileChoice[] | undefined> {
  if (!entrant || another) throw new UsageError('--choose needs one submission. Name it with --only.');
  if (typeof argument !== 'string') throw new UsageError('Give --choose once, and repeat the command for each task.');
  const submission = entrant.id;
  if (argument === NONE) {
    const others = stored.filter((choice) => choice.submission !== submission);
    return others.length > 0 ? others : undefined;
  }
  const { copies } = await readSubmission(entrant, await createSearchScope(root, tasks, assigned, []), assigned);
  const wanted = argument.normalize('NFC');
  const isExact = (path: string): boolean =>
    path === wanted || entrant.attempts.some(({ name }) => path === `${name.normalize('NFC')}/${wanted}`);
  const exact = copies.filter(({ path }) => isExact(path.normalize('NFC')));
  const fitting = exact.length > 0 ? exact : copies.filter(({ path }) => path.normalize('NFC').endsWith(`/${wanted}`));
  // One file may have the code of several tasks.
  const [copy] = fitting;
  if (!copy || fitting.some(({ path }) => path !== copy.path)) {
    const paths = sortAndTruncate([...new Set((copy ? fitting : copies).map(({ path }) => path))]).join(', ');
    const advice = paths === '' ? 'It has no code for the assigned tasks.' : `Name one of these: ${paths}.`;
    throw new UsageError(
      escapeText(`--choose \`${argument}\` fits ${copy ? 'several files' : 'no file'} of ${submission}. ${advice}`),
    );
  }
  const added = fitting.map(({ task, path }) => ({ submission, task: task.id, path }));
  const isReplaced = (old: FileChoice): boolean =>
    old.submission === submission && added.some(({ task }) => task === old.task);
  return [...stored.filter((old) => !isReplaced(old)), ...added];
}
