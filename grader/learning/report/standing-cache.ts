import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Grade } from '../progress/merge-progress.ts';
import type { StandingSummary } from './views/standing.ts';
import { writeFileWithParents } from '../../base/system/replace-file.ts';

// A failing task's result has hundreds of kilobytes. These copies let `npx grade` list the tasks without parsing it.

/** Stores the standing that belongs to a grade. A failed write only makes the list of tasks slower. */
export async function cacheStanding(
  root: string,
  task: string,
  { last, sourceHash }: Grade,
  { state, step, mistake, question }: StandingSummary,
): Promise<void> {
  const json = JSON.stringify({ last, sourceHash, state, step, mistake, question });
  await writeFileWithParents(standingFile(root, task), `${json}\n`).catch(() => undefined);
}

/** Returns undefined if the stored standing is missing or damaged, or belongs to another grade. */
export async function readCachedStanding(
  root: string,
  task: string,
  grade: Grade | undefined,
): Promise<StandingSummary | undefined> {
  try {
    const stored = JSON.parse(await readFile(standingFile(root, task), 'utf8')) as Grade & StandingSummary;
    const texts: readonly unknown[] = [stored.sourceHash, stored.state, stored.step, stored.mistake, stored.question];
    const isCurrent = stored.last === grade?.last && stored.sourceHash === grade.sourceHash;
    return isCurrent && texts.every((text) => typeof text === 'string') ? stored : undefined;
  } catch {
    return undefined;
  }
}

function standingFile(root: string, task: string): string {
  return join(root, '.grade', 'cache', `${task}.json`);
}
