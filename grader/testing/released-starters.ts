import { join } from 'node:path';
import { loadStarter } from '../authoring/starter-of.ts';
import type { Task } from '../results/model.ts';
import { readReleasedTexts, storedOrCurrentText, type ReleasedTexts } from '../workbook/released-texts.ts';

export const RELEASED_STARTERS_PATH = 'grader/testing/released-starters.yaml';

let shipped: ReleasedTexts | undefined;

/** Returns the distinct released starters of each task, oldest first, by task id. */
export async function readReleasedStarters(
  root: string,
  tasks: readonly Task[],
): Promise<Readonly<Record<string, readonly string[]>>> {
  const starters: Record<string, readonly string[]> = {};
  for (const [id, versions] of Object.entries(readReleasedTexts(root, RELEASED_STARTERS_PATH))) {
    const current = await currentStarterOf(root, tasks, id);
    starters[id] = versions.flatMap((version) => storedOrCurrentText(version, current) ?? []).reverse();
  }
  return starters;
}

/** Generates the starter, because the task's file may hold a learner's work. Returns null for a removed task. */
export async function currentStarterOf(root: string, tasks: readonly Task[], id: string): Promise<string | null> {
  const task = tasks.find((one) => one.id === id);
  return task ? loadStarter(root, task) : null;
}

/** Returns a task's released starters from before the current one, oldest first. */
export function earlierStartersOf(id: string): readonly string[] {
  shipped ??= readReleasedTexts(join(import.meta.dirname, '../..'), RELEASED_STARTERS_PATH);
  return (shipped[id] ?? []).flatMap(({ text }) => text ?? []).reverse();
}

/** Returns the starter of a task's first release. */
export function firstStarterOf(id: string): string {
  const [starter] = earlierStartersOf(id);
  if (starter === undefined) throw new Error(`${id} has no earlier starter.`);
  return starter;
}
