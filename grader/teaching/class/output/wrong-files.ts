import { readdir, rmdir } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { SENTENCE_PLACEHOLDER } from '../../authoring/add-mistake/limits.ts';
import { shellQuote } from '../../../base/text/shell-arguments.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { UnnamedGroup } from '../marking/unnamed-failures.ts';
import { hashOf } from '../storage/fingerprint.ts';
import { putFile } from '../storage/put-file.ts';

const FOLDER = 'unnamed';
const HASH_LENGTH = 8;
const WRITTEN_NAME = new RegExp(`-[0-9a-f]{${HASH_LENGTH}}\\.ts$`);

/** Returns the path of a group's code in the results folder. No student has chosen any part of it. */
export function wrongFileOf({ task, behaviour }: UnnamedGroup): string {
  return `${FOLDER}/${shortId(task.id)}-${hashOf(behaviour).slice(0, HASH_LENGTH)}.ts`;
}

/** Returns the command that makes a hint of a group's code. `out` is the results folder, with forward slashes. */
export function mistakeCommandOf(group: UnnamedGroup, out: string): string {
  const path = posix.join(out, wrongFileOf(group)).replace(/^-/, './-');
  return `npx grade dev mistake ${shortId(group.task.id)} ${shellQuote(path)} "${SENTENCE_PLACEHOLDER}"`;
}

/** Writes one file of each group, because an upload may be a zip or on another machine. Removes those of former groups. */
export async function writeWrongFiles(out: string, groups: readonly UnnamedGroup[]): Promise<void> {
  const names = await readdir(join(out, FOLDER)).catch(() => []);
  const files = new Map<string, string | null>([
    ...names.filter((name) => WRITTEN_NAME.test(name)).map((name) => [`${FOLDER}/${name}`, null] as const),
    ...groups.map((group) => [wrongFileOf(group), group.source ?? null] as const),
  ]);
  for (const [file, source] of files) await putFile(join(out, file), source);
  // This fails unless the folder is empty.
  await rmdir(join(out, FOLDER)).catch(() => undefined);
}
