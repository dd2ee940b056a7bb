import { readdir, realpath, stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { NOTHING_SUBMITTED } from '../../../class/assign.ts';
import { groupByMistake } from '../../../class/class-results.ts';
import { classRows } from '../../../class/class-rows.ts';
import { FEEDBACK_ZIP } from '../../../class/feedback.ts';
import { readSettings, type ClassSettings } from '../../../class/settings.ts';
import { writeResults, type WriteRequest } from '../../../class/write-results.ts';
import { loadMistakes, type LoadedMistake } from '../../../diagnosis/load-mistakes.ts';
import type { Format } from '../../../report/formats/formats.ts';
import { escapeText } from '../../../support/escape.ts';
import { plural } from '../../../support/plural.ts';
import { wrap } from '../../../report/terminal/wrap.ts';
import { shortId } from '../../../workbook/task-id.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { requireFormat } from '../../actions/documents.ts';
import type { Session } from '../../session.ts';
import { shownPath } from '../../terminal/shown-path.ts';

const MISTAKES_SHOWN_MAX = 3;
const WARNINGS_MAX = 10;

/** Reads the settings stored in a results folder. Throws a UsageError if it has none. */
export async function requireSettings({ cwd }: Session, argument: string): Promise<ClassSettings> {
  const folder = resolve(cwd, argument);
  const settings = (await stat(folder).catch(() => null))?.isDirectory() ? await readSettings(folder) : null;
  if (settings) return settings;
  throw new UsageError(`${argument} contains no class results. Pass the --out folder of an earlier run.`);
}

/** Parses `--format`. Drops HTML, because every submission gets an HTML report anyway. */
export function parseFormats(argument: string | undefined): readonly Format[] {
  const chosen = (argument?.split(',') ?? []).map(requireFormat).filter(({ name }) => name !== 'html');
  if (chosen.some(({ name }) => name === 'classroom50'))
    throw new UsageError('Classroom 50 takes results only from its own runner, one submission at a time.');
  return chosen;
}

/**
 * Resolves `--out`. To protect other files, the folder must lie outside the inputs and be new, empty or a class's
 * results folder.
 */
export async function resolveOutputFolder(
  { cwd }: Session,
  argument: string,
  inputs: readonly string[],
): Promise<string> {
  const out = await resolveSymlinks(resolve(cwd, argument));
  for (const input of inputs) {
    const relativePath = relative(await realpath(input), out);
    if (relativePath !== '..' && !relativePath.startsWith(`..${sep}`) && !isAbsolute(relativePath))
      throw new UsageError(`--out ${argument} is inside an input folder. Choose a folder outside it.`);
  }
  if ((await readSettings(out)) === null && (await readdir(out).catch(() => [])).length > 0)
    throw new UsageError(`--out ${argument} contains other files. Choose a new folder.`);
  return out;
}

/** Like `realpath`, but the path need not exist. */
async function resolveSymlinks(path: string): Promise<string> {
  return realpath(path).catch(async () => join(await resolveSymlinks(dirname(path)), basename(path)));
}

/**
 * Loads the known mistakes. On failure, prints the error and returns none, so that grading continues without diagnoses.
 */
export async function tryLoadMistakes({ root, terminal }: Session): Promise<readonly LoadedMistake[]> {
  try {
    return await loadMistakes(root);
  } catch (error) {
    terminal.note(error instanceof Error ? error.message : String(error));
    return [];
  }
}

/** Writes the class's pages and tables and prints a summary. */
export async function reportClassResults(
  { root, cwd, terminal }: Session,
  request: Omit<WriteRequest, 'root'>,
): Promise<void> {
  const { results, gradebook } = await writeResults({ ...request, root });
  const {
    submissions,
    pendingIds,
    sameCode,
    settings: { warnings = [] },
  } = results;
  const ungraded = classRows(results).filter(({ status }) => status === 'not-graded');
  const absent = ungraded.filter(({ why }) => why === NOTHING_SUBMITTED).length;
  const counts = [
    `${plural(submissions.filter(({ problem }) => problem === null).length, 'submission')} graded`,
    ...(pendingIds.length > 0 ? [`${pendingIds.length} not graded yet`] : []),
    ...(ungraded.length > absent ? [`${ungraded.length - absent} can't be graded`] : []),
    ...(absent > 0 ? [`${plural(absent, 'student')} without a submission`] : []),
  ];
  const topMistakes = groupByMistake(results, request.mistakes).slice(0, MISTAKES_SHOWN_MAX);
  const out = shownPath({ cwd }, request.out);
  const uploads = submissions.filter(({ feedbackFile }) => feedbackFile !== undefined).length;
  const notices = [
    ...warnings
      .slice(0, WARNINGS_MAX)
      .map(({ submission, text }) => `Check${submission === undefined ? '' : ` ${submission}`}: ${text}`),
    ...(warnings.length > WARNINGS_MAX ? [`The page lists ${warnings.length - WARNINGS_MAX} more to check.`] : []),
    ...(sameCode.length > 0 ? [`The page lists ${plural(sameCode.length, 'set')} of files with the same code.`] : []),
    ...(gradebook ? [gradebook.summary] : []),
    ...(uploads > 0 ? [`${FEEDBACK_ZIP}: ${plural(uploads, 'report')}, named for a bulk upload.`] : []),
  ];
  terminal.print([
    `${counts.join(', ')}.`,
    ...topMistakes.flatMap(({ mistake, task, submissions: affected }) =>
      wrap(`  ${affected.length} × ${shortId(task)}: ${escapeText(mistake.title)}`, terminal.width),
    ),
    ...notices.flatMap((notice) => wrap(escapeText(notice), terminal.width)),
    `Open ${join(out, 'index.html')}; the points are in ${join(out, 'scores.csv')}.`,
  ]);
}
