import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hashOf } from './fingerprint.ts';
import { putFile } from './put-file.ts';
import type { ClassSettings } from './settings.ts';
import { readCurrent, type StoredSubmission } from './stored.ts';

/*
 * A shard's merge bases are the states of the merged folder that it has copied or produced. Anything else in that
 * folder is a later correction. The shard stores them, since the merged folder must not depend on its history.
 */

const FILE = 'merge-bases.json';

/** A fingerprint of each setting and submission, by its name in messages. */
export type ClassState = Readonly<Record<string, string>>;

export function stateOf(
  { tasks, deadline, roster, takesBest }: ClassSettings,
  submissions: readonly StoredSubmission[],
): ClassState {
  const state: Record<string, string> = {
    'the tasks': hashOf(tasks),
    'the deadline': hashOf([deadline?.due, deadline?.zone]),
    'the late penalty': hashOf([deadline?.latePenalty]),
    'the grace period': hashOf([deadline?.graceMinutes]),
    'the roster or its options': hashOf([roster]),
    '--take-best': hashOf([takesBest]),
  };
  for (const { id, uploads, tasks: graded } of submissions)
    state[`the work of ${id}`] = hashOf([uploads, graded.map(({ codeHash }) => codeHash)]);
  return state;
}

/** Includes outdated results, so that an interrupted merge doesn't look like a correction. */
export async function readState(out: string, { entrantPrints: _, ...settings }: ClassSettings): Promise<ClassState> {
  return stateOf(settings, await readCurrent(out, settings));
}

export function findDifferences(a: ClassState, b: ClassState): readonly string[] {
  return Object.keys({ ...a, ...b }).filter((name) => a[name] !== b[name]);
}

export async function readMergeBases(out: string): Promise<readonly ClassState[]> {
  return readFile(join(out, FILE), 'utf8')
    .then((text) => JSON.parse(text) as readonly ClassState[])
    .catch(() => []);
}

export async function writeMergeBases(out: string, bases: readonly ClassState[]): Promise<void> {
  await putFile(join(out, FILE), bases.length > 0 ? `${JSON.stringify(bases)}\n` : null);
}
