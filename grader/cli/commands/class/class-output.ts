import { readdir, realpath, stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { NOTHING_SUBMITTED } from '../../../class/assign.ts';
import { mistakesMade } from '../../../class/class-results.ts';
import { classRows } from '../../../class/class-rows.ts';
import { FEEDBACK_ZIP } from '../../../class/feedback.ts';
import { readSettings, type ClassSettings } from '../../../class/settings.ts';
import { writeResults, type WriteRequest } from '../../../class/write-results.ts';
import { loadMistakes, type FiledMistake } from '../../../diagnosis/load-mistakes.ts';
import type { Format } from '../../../report/formats/formats.ts';
import { escapeText } from '../../../support/escape.ts';
import { plural } from '../../../support/plural.ts';
import { wrap } from '../../../report/terminal/wrap.ts';
import { shortId } from '../../../workbook/task-id.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { formatCalled } from '../../actions/documents.ts';
import type { Session } from '../../session.ts';
import { shownPath } from '../../terminal/shown-path.ts';

const TOLD_MAX = 3;
const WARNINGS_MAX = 10;

/** Reads the settings of a folder of results that the user has named. */
export async function requireSettings({ cwd }: Session, typed: string): Promise<ClassSettings> {
  const folder = resolve(cwd, typed);
  const settings = (await stat(folder).catch(() => null))?.isDirectory() ? await readSettings(folder) : null;
  if (settings) return settings;
  throw new UsageError(`${typed} contains no class results. Pass the --out folder of an earlier run.`);
}

/** A page for each submission is written anyhow. */
export function chosenFormats(typed: string | undefined): readonly Format[] {
  const chosen = (typed?.split(',') ?? []).map(formatCalled).filter(({ name }) => name !== 'html');
  if (chosen.some(({ name }) => name === 'classroom50'))
    throw new UsageError('Classroom 50 takes results only from its own runner, one submission at a time.');
  return chosen;
}

/** A folder that is new, empty, or has a class's results: nothing else is written over. Nor does it lie among what is read. */
export async function newFolder({ cwd }: Session, typed: string, inputs: readonly string[]): Promise<string> {
  const out = await realPlace(resolve(cwd, typed));
  for (const input of inputs) {
    const way = relative(await realpath(input), out);
    if (way !== '..' && !way.startsWith(`..${sep}`) && !isAbsolute(way))
      throw new UsageError(`--out ${typed} is inside an input folder. Choose a folder outside it.`);
  }
  if ((await readSettings(out)) === null && (await readdir(out).catch(() => [])).length > 0)
    throw new UsageError(`--out ${typed} contains other files. Choose a new folder.`);
  return out;
}

/** Where a path leads, though nothing may be there yet. */
async function realPlace(path: string): Promise<string> {
  return realpath(path).catch(async () => join(await realPlace(dirname(path)), basename(path)));
}

/** Mistakes that can't be read cost their names, and no verdict. */
export async function knownMistakes({ root, terminal }: Session): Promise<readonly FiledMistake[]> {
  try {
    return await loadMistakes(root);
  } catch (error) {
    terminal.note(error instanceof Error ? error.message : String(error));
    return [];
  }
}

/** Writes the pages and tables of a class, and says what matters most of them. */
export async function tellResults(
  { root, cwd, terminal }: Session,
  request: Omit<WriteRequest, 'root'>,
): Promise<void> {
  const { results, gradebook } = await writeResults({ ...request, root });
  const {
    submissions,
    open,
    sameCode,
    settings: { warnings = [] },
  } = results;
  const lost = classRows(results).filter(({ status }) => status === 'not-graded');
  const absent = lost.filter(({ why }) => why === NOTHING_SUBMITTED).length;
  const counts = [
    `${plural(submissions.filter(({ problem }) => problem === null).length, 'submission')} graded`,
    ...(open.length > 0 ? [`${open.length} not graded yet`] : []),
    ...(lost.length > absent ? [`${lost.length - absent} can't be graded`] : []),
    ...(absent > 0 ? [`${plural(absent, 'student')} without a submission`] : []),
  ];
  const made = mistakesMade(results, request.mistakes).slice(0, TOLD_MAX);
  const out = shownPath({ cwd }, request.out);
  const uploads = submissions.filter(({ feedbackFile }) => feedbackFile !== undefined).length;
  const facts = [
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
    ...made.flatMap(({ mistake, task, by }) =>
      wrap(`  ${by.length} × ${shortId(task)}: ${escapeText(mistake.title)}`, terminal.width),
    ),
    ...facts.flatMap((fact) => wrap(escapeText(fact), terminal.width)),
    `Open ${join(out, 'index.html')}; the points are in ${join(out, 'scores.csv')}.`,
  ]);
}
