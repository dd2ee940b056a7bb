import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Edit } from '../../authoring/mutant.ts';

/** A simple version that a lesson asks for, and the failure that the learner then sees. */
export interface Trap {
  /** What the simple version does, such as `adds up votes across ballots`. */
  readonly about: string;
  /** Turn the reference into the learner's code before step `brokenInStep`. */
  readonly edits: readonly Edit[];
  /** The step that asks for the simple version. */
  readonly writtenInStep: number;
  /** The step whose tests break it. */
  readonly brokenInStep: number;
  /** The name of the test whose failure is reported. */
  readonly test: string;
  /** What the report must say for the lesson's text to be true. Its line breaks count as spaces. */
  readonly shows: readonly RegExp[];
}

const FOLDER = join(import.meta.dirname, 'traps');

/** Returns each task's traps, by its short id. */
export async function loadTraps(): Promise<ReadonlyMap<string, readonly Trap[]>> {
  const entries = readdirSync(FOLDER).map(async (file) => {
    const { traps } = (await import(join(FOLDER, file))) as { traps: readonly Trap[] };
    return [file.replace(/\.ts$/, ''), traps] as const;
  });
  return new Map(await Promise.all(entries));
}
