import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { NamedDiagram } from '../../explain/diagram/diagram.ts';
import { loadArchive } from './archive.ts';
import type { CodeChange } from './code-change.ts';

// Both files are written by `npm run update -- quiz`.
export const CODE_CHANGES_PATH = 'grader/learning/study/quiz/code-changes.json';
export const CHANGE_RUNS_PATH = 'grader/learning/study/quiz/code-change-runs.json.gz';

/** The runs that show what the changes break, by the change's name. */
export type ChangeRuns = Readonly<Record<string, readonly NamedDiagram[]>>;

/** Loads the tasks' code changes. */
export async function loadCodeChanges(root: string, taskIds: readonly string[]): Promise<readonly CodeChange[]> {
  const archive = loadArchive(root);
  const changes = archive?.codeChanges ?? (await readCodeChanges(join(root, CODE_CHANGES_PATH)));
  return changes.filter(({ task }) => taskIds.includes(task));
}

async function readCodeChanges(file: string): Promise<readonly CodeChange[]> {
  return existsSync(file) ? (JSON.parse(await readFile(file, 'utf8')) as readonly CodeChange[]) : [];
}

/** Only the site plays the runs, so a hand-out has none. */
export async function loadChangeRuns(root: string): Promise<ChangeRuns> {
  const file = join(root, CHANGE_RUNS_PATH);
  return existsSync(file) ? (JSON.parse(gunzipSync(await readFile(file)).toString()) as ChangeRuns) : {};
}
