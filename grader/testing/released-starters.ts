import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

/** `npm run release` extends it. */
export const RELEASED_STARTERS_PATH = 'grader/testing/released-starters.yaml';

/** The distinct starters of each task, newest first, each with the release that first had it. */
export type ReleasedStarters = Readonly<Record<string, readonly { readonly release: string; readonly text: string }[]>>;

let shipped: ReleasedStarters | undefined;

export function readReleasedStarters(root: string): ReleasedStarters {
  return parse(readFileSync(join(root, RELEASED_STARTERS_PATH), 'utf8')) as ReleasedStarters;
}

/** Returns a task's starters in the releases so far, oldest first. */
export function earlierStartersOf(id: string): readonly string[] {
  shipped ??= readReleasedStarters(join(import.meta.dirname, '../..'));
  return (shipped[id] ?? []).map(({ text }) => text).reverse();
}

/** Returns the starter of a task's first release. */
export function firstStarterOf(id: string): string {
  const [starter] = earlierStartersOf(id);
  if (starter === undefined) throw new Error(`${id} has no earlier starter.`);
  return starter;
}
