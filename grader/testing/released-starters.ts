import { join } from 'node:path';
import { readReleasedTexts } from '../workbook/released-texts.ts';

export const RELEASED_STARTERS_PATH = 'grader/testing/released-starters.yaml';

/** Returns the distinct released starters of each shipped task, oldest first, by task id. */
export function readReleasedStarters(
  root: string = join(import.meta.dirname, '../..'),
): Readonly<Record<string, readonly string[]>> {
  const starters = Object.entries(readReleasedTexts(root, RELEASED_STARTERS_PATH));
  return Object.fromEntries(starters.map(([id, versions]) => [id, versions.map(({ text }) => text).reverse()]));
}

/** Returns the starter of a task's first release. */
export function firstStarterOf(id: string): string {
  const [starter] = readReleasedStarters()[id] ?? [];
  if (starter === undefined) throw new Error(`${id} has no released starter.`);
  return starter;
}
