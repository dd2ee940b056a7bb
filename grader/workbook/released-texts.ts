import { readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { parse, stringify } from 'yaml';
import { replaceFile } from '../support/replace-file.ts';

export interface ReleasedText {
  /** The version or commit that first had this text. */
  readonly release: string;
  readonly text: string;
}

/** The distinct texts that some files have had, newest first. They are stored as YAML, which gives a readable diff. */
export type ReleasedTexts = Readonly<Record<string, readonly ReleasedText[]>>;

/** Returns no texts if the file is missing. Throws if it is damaged. */
export function readReleasedTexts(root: string, path: string): ReleasedTexts {
  return decodeReleasedFile(root, path, (bytes) => {
    const texts = parse(bytes.toString()) as ReleasedTexts;
    if (Object.values(texts).every((versions) => versions.every(({ text }) => typeof text === 'string'))) return texts;
    throw new TypeError('An entry has no text.');
  });
}

/** Decodes a file of released texts, with the same errors for every format. */
export function decodeReleasedFile<T>(
  root: string,
  path: string,
  decode: (bytes: Buffer) => Readonly<Record<string, T>>,
): Readonly<Record<string, T>> {
  try {
    return decode(readFileSync(join(root, path)));
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return {};
    throw new Error(`${path} is damaged. Restore it from this version of the workbook.`, { cause });
  }
}

/** Stores the texts that are new, and returns their number. */
export async function addReleasedTexts(
  root: string,
  path: string,
  release: string,
  texts: readonly (readonly [key: string, text: string])[],
): Promise<number> {
  const stored = { ...readReleasedTexts(root, path) };
  const added = texts.filter(([key, text]) => !stored[key]?.some((version) => version.text === text));
  if (added.length === 0) return 0;
  for (const [key, text] of added) stored[key] = [{ release, text }, ...(stored[key] ?? [])];
  await mkdir(dirname(join(root, path)), { recursive: true });
  await replaceFile(join(root, path), stringify(stored, { blockQuote: 'literal', lineWidth: 0, sortMapEntries: true }));
  return added.length;
}
