import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { decodeText } from '../../../base/text/decode-text.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { Task } from '../../../grading/results/model.ts';
import { hasStubs, readSource } from '../../../grading/runner/source/read-source.ts';
import type { Puzzle } from '../../../grading/workbook/puzzle.ts';
import { manualRunNodeIds } from '../../../harness/protocol/manual-run.ts';
import type { RunToReplay } from '../../../learning/play/temporary-task.ts';
import { readRunSetup, readPlayedRun } from '../../../learning/progress/played-run.ts';
import type { CommandContext } from '../command-context.ts';
import { requirePuzzle } from '../commands/puzzle.ts';
import { requirePlayable } from './playable.ts';

/** An argument of this shape is an encoded run rather than a file's name. */
const FRAGMENT_PATTERN = /^[\w-]{80,}$/;

interface SavedRun extends RunToReplay {
  /** Set if the run used a puzzle's deliberately buggy code instead of the learner's. */
  readonly puzzle?: Puzzle;
}

interface SavedRunArguments {
  /** The path of a file saved from the `grade play` page, or that page's URL fragment. */
  readonly schedule: string;
  readonly seed?: number | undefined;
  readonly test?: string | undefined;
}

/**
 * Reads and validates the run that `--schedule` names: the steps that a user chose on the `grade play` page, and the
 * cluster setup (`runSetup`).
 */
export async function readSavedRun(
  context: CommandContext,
  task: Task,
  { schedule: pathOrFragment, seed, test }: SavedRunArguments,
): Promise<SavedRun> {
  await requirePlayable(context, task);
  if (seed !== undefined || test !== undefined)
    throw new UsageError(
      "--schedule can't be combined with --seed or --test. The saved run already determines every step.",
    );
  const [text, label] = await readRunText(context, pathOrFragment);
  const { puzzle: name, runSetup } = readRunSetup(text);
  const puzzle = name === undefined ? undefined : await requirePuzzle(context, name, task);
  const schedule = readPlayedRun(text, label, {
    task: task.id,
    nodes: manualRunNodeIds(task.manifest.part, runSetup),
    ...(puzzle && { puzzle }),
    runSetup,
  });
  if (typeof schedule === 'string') throw new UsageError(schedule);
  return { schedule, source: label, ...(runSetup && { runSetup }), ...(puzzle && { puzzle }) };
}

/** Reads a run from a file or URL fragment. Returns its JSON text and a label for messages. */
async function readRunText(
  context: CommandContext,
  pathOrFragment: string,
): Promise<readonly [text: string, called: string]> {
  // The page's command has a path that begins with `~`, which no shell expands after `--schedule=`.
  const path = pathOrFragment.replace(/^~(?=[/\\])/, () => homedir());
  try {
    return [decodeText(await readFile(resolve(context.cwd, path))), pathOrFragment];
  } catch (error) {
    const text = decodeFragment(pathOrFragment);
    if (text !== null) return [text, 'This run'];
    if (FRAGMENT_PATTERN.test(pathOrFragment))
      throw new UsageError('The run after --schedule is incomplete. Copy the whole command from the play page again.');
    const { code = String(error) } = error as NodeJS.ErrnoException;
    const problem = code === 'ENOENT' ? `There is no file ${path}` : `${path} can't be read (${code})`;
    throw new UsageError(
      `${problem}. Give --schedule the path of the file that the play page saved. Your browser's list of downloads shows where it is.`,
    );
  }
}

/** Decodes the play page's URL fragment. Returns null if the input is not one. */
function decodeFragment(pathOrFragment: string): string | null {
  try {
    const text = inflateRawSync(Buffer.from(pathOrFragment, 'base64url')).toString();
    return text.startsWith('{') ? text : null;
  } catch {
    return null;
  }
}

/**
 * Returns the functions that the reference supplies when the task's file is played, and names them in a note. Returns
 * null if the reference plays alone.
 */
export async function resolveStandIns(
  { root, toolkit, terminal }: CommandContext,
  task: Task,
): Promise<readonly string[] | null> {
  if (!(await hasStubs(await readSource(task.submission, task.submission)))) return [];
  // Imported on demand because it loads the compiler.
  const { compileLearnerFiles } = await import('../../../learning/play/compile-learner-files.ts');
  const code = await compileLearnerFiles(root, task, toolkit);
  // The run itself reports a file that doesn't compile.
  if ('message' in code) return [];
  if (!(task.id in code.scripts)) return null;
  if (code.standIns.length > 0)
    terminal.note(
      `${task.manifest.file} is partly written, so the reference stands in for ${formatList(code.standIns)}. A stand-in calls the reference's helper functions, not yours.`,
    );
  return code.standIns;
}
