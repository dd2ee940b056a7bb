import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { namesByHand } from '../../harness/protocol/by-hand.ts';
import type { Task } from '../../results/model.ts';
import { placeOfRun, readPlayedRun } from '../../progress/played-run.ts';
import type { Puzzle } from '../../workbook/puzzle.ts';
import type { RunToTell } from '../../play/task-of-run.ts';
import { shortId } from '../../workbook/task-id.ts';
import { UsageError } from '../../support/usage-error.ts';
import { refuseUnplayable } from './playable.ts';
import { puzzleNamed } from '../commands/puzzle.ts';
import type { Session } from '../session.ts';

interface SavedRun extends RunToTell {
  /** Where it isn't the learner's code that was played. */
  readonly puzzle?: Puzzle;
}

interface SavedRunArguments {
  /** The file that was saved in the page of `grade play`, or what follows # in its address. */
  readonly schedule: string;
  readonly seed?: number | undefined;
  readonly test?: string | undefined;
}

/** A run that somebody has played by hand. */
export async function readSavedRun(
  session: Session,
  task: Task,
  { schedule: given, seed, test }: SavedRunArguments,
): Promise<SavedRun> {
  refuseUnplayable(task);
  if (seed !== undefined || test !== undefined)
    throw new UsageError(
      "--schedule can't be combined with --seed or --test. The saved run already determines every step.",
    );
  const [text, called] = await textOfRun(session, given, task);
  const { puzzle: name, stage } = placeOfRun(text);
  const puzzle = name === undefined ? undefined : await puzzleNamed(session, name, task);
  const schedule = readPlayedRun(text, called, {
    task: task.id,
    nodes: namesByHand(task.manifest.part, stage),
    ...(puzzle && { puzzle }),
    stage,
  });
  if (typeof schedule === 'string') throw new UsageError(schedule);
  return { schedule, source: called, ...(stage && { stage }), ...(puzzle && { puzzle }) };
}

/** What a run's file says, or the page's address; and what people call it. */
async function textOfRun(
  session: Session,
  given: string,
  task: Task,
): Promise<readonly [text: string, called: string]> {
  try {
    return [await readFile(resolve(session.cwd, given), 'utf8'), given];
  } catch (error) {
    const text = unpackedRun(given);
    if (text !== null) return [text, 'This run'];
    throw new UsageError(
      `${given} can't be read (${(error as NodeJS.ErrnoException).code ?? String(error)}). Pass a file saved from the play page: npx grade replay ${shortId(task.id)} --schedule run.json`,
    );
  }
}

/** What follows # in the page's address; null for anything else. */
function unpackedRun(given: string): string | null {
  try {
    const text = inflateRawSync(Buffer.from(given, 'base64url')).toString();
    return text.startsWith('{') ? text : null;
  } catch {
    return null;
  }
}
