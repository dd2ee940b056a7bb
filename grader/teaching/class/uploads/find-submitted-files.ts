import { realpath, stat } from 'node:fs/promises';
import { sortAndTruncate } from '../../../teaching/class/list-names.ts';
import { createSearchScope, readSubmission, type Submission } from '../../../teaching/class/uploads/read-submission.ts';
import type { SubmittedSource, Task } from '../../../grading/results/model.ts';
import { UsageError } from '../../../base/usage-error.ts';

const UPLOAD = 'submission';

/** Attaches the files in an uploaded folder to the tasks, and to the earlier tasks that they use. */
export async function withSubmittedFiles(
  root: string,
  workbookTasks: readonly Task[],
  tasks: readonly Task[],
  folder: string,
): Promise<readonly Task[]> {
  if (!(await stat(folder).catch(() => null))?.isDirectory())
    throw new UsageError(`${folder} is not a folder. Give --submission the folder of one unpacked submission.`);
  const ids = tasks.map(({ id }) => id);
  const attempt = { name: UPLOAD, path: await realpath(folder), kind: 'folder', time: null, isLate: false } as const;
  const found = await readSubmission(
    { attempts: [attempt] },
    await createSearchScope(root, workbookTasks, ids, []),
    ids,
  );
  const attach = (task: Task): Task => ({
    ...task,
    handedIn: sourceFor(task, found),
    ...(task.own && { own: task.own.map(attach) }),
  });
  return tasks.map(attach);
}

/** The student sees the result at once, so a doubt goes to them instead of being held for the instructor. */
function sourceFor({ id, manifest: { file } }: Task, { tasks, holds }: Submission): SubmittedSource {
  const versions = tasks.find(({ task }) => task.id === id)?.versions ?? [];
  const copies = versions.flatMap(({ isLatest, copy }) => (isLatest && !copy.isAmongSolutions ? copy : []));
  const inPlace = copies.filter(({ isInOwnPlace }) => isInOwnPlace);
  const [chosen, another] = inPlace.length > 0 ? inPlace : copies;
  const pathsOf = (some: typeof copies): readonly string[] =>
    sortAndTruncate(some.map(({ path }) => path.slice(UPLOAD.length + 1)));
  if (chosen && !another) return { source: chosen.source, ignored: pathsOf(copies.filter((copy) => copy !== chosen)) };
  const reasons = [...new Set(holds.map(({ why }) => `${why} `))].join('');
  const message = chosen
    ? `Your submission has different versions of ${file}: ${pathsOf(copies).join(', ')}. Submit again with only the one to grade.`
    : `Your submission has no ${file} that can be graded. ${reasons}Submit that file, or the download from the page “Your work”.`;
  return { source: { kind: 'missing', message }, ignored: [] };
}
