import { readdir, realpath } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { mistakesMade, notGraded } from '../class/class-results.ts';
import { readSettings } from '../class/settings.ts';
import { writeResults, type WriteRequest } from '../class/write-results.ts';
import { loadMistakes, type FiledMistake } from '../pipeline/diagnose/load-mistakes.ts';
import type { Format } from '../pipeline/formats/formats.ts';
import { escapeText } from '../pipeline/report/escape.ts';
import { plural } from '../pipeline/report/plural.ts';
import { wrap } from '../pipeline/report/wrap.ts';
import { shortId } from '../pipeline/task-id.ts';
import { formatCalled } from './documents.ts';
import type { Session } from './session.ts';
import { shownPath } from './shown-path.ts';
import { UsageError } from './usage-error.ts';

const TOLD_MAX = 3;

/** Options of both commands that write the results of a class. */
export const outputOptions = {
  out: {
    type: 'string',
    requiresArg: true,
    demandOption: true,
    describe: 'Folder for the results: a new one, or the same again to go on',
  },
  format: {
    type: 'string',
    requiresArg: true,
    describe: 'Write each submission’s result in these formats too, such as gradescope,junit',
  },
} as const;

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
      throw new UsageError(`--out ${typed} lies in the folder that is read. Name one beside it.`);
  }
  if ((await readSettings(out)) === null && (await readdir(out).catch(() => [])).length > 0)
    throw new UsageError(`--out ${typed} has other files in it. Name a new folder.`);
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
  const results = await writeResults({ ...request, root });
  const { submissions, open } = results;
  const lost = notGraded(results);
  const made = mistakesMade(results, request.mistakes).slice(0, TOLD_MAX);
  const out = shownPath({ cwd }, request.out);
  terminal.print([
    `${plural(submissions.filter(({ problem }) => problem === null).length, 'submission')} graded${open.length > 0 ? `, ${open.length} still open` : ''}${lost.length > 0 ? `, ${lost.length} can't be graded` : ''}.`,
    ...made.flatMap(({ mistake, task, by }) =>
      wrap(`  ${by.length} × ${shortId(task)}: ${escapeText(mistake.title)}`, terminal.width),
    ),
    `Open ${join(out, 'index.html')}; the points are in ${join(out, 'scores.csv')}.`,
  ]);
}
