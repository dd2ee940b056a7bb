import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { parse, stringify } from 'yaml';
import { replaceFile } from '../support/replace-file.ts';
import { normalizeText } from './released-starters.ts';

/** Has either `text` or `textDigest`. Version 1.0.0 always stored the text. */
export interface ReleasedText {
  /** The version or commit that first had this text. */
  readonly release: string;
  readonly text?: string;
  /** Stands for a text that is still current. It is Git's id of that text, so Git can find it after an edit. */
  readonly textDigest?: string;
}

/** The distinct texts that some files have had, newest first. They are stored as YAML, which gives a readable diff. */
export type ReleasedTexts = Readonly<Record<string, readonly ReleasedText[]>>;

/** Returns no texts if the file is missing. Throws if it is damaged. */
export function readReleasedTexts(root: string, path: string): ReleasedTexts {
  return decodeReleasedFile(root, path, (bytes) => {
    const texts = parse(bytes.toString()) as ReleasedTexts;
    const isValid = ({ text, textDigest = '' }: ReleasedText): boolean =>
      typeof text === 'string' || /^[0-9a-f]{40}$/.test(textDigest);
    if (Object.values(texts).every((versions) => versions.every(isValid))) return texts;
    throw new TypeError('An entry has neither a text nor a digest.');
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

/** Returns null if the file has been removed. */
export function readCurrentText(root: string, path: string): string | null {
  return existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : null;
}

/** Returns a version's text, or null if it is neither stored nor current. */
export function storedOrCurrentText(version: ReleasedText, current: string | null): string | null {
  return (
    version.text ?? (current !== null && version.textDigest === gitBlobId(current) ? normalizeText(current) : null)
  );
}

/** Looks up a version's digest. Returns null if Git, the repository or that part of its history is missing. */
export function textFromHistory(root: string, { textDigest = '' }: ReleasedText): string | null {
  // A partial clone would otherwise use the network.
  const env = { ...process.env, GIT_NO_LAZY_FETCH: '1' };
  const git = spawnSync('git', ['cat-file', 'blob', textDigest], { cwd: root, env, encoding: 'utf8' });
  return git.status === 0 ? git.stdout : null;
}

/** Stores the texts that are new, and returns their number. A full text takes the place of its digest. */
export async function addReleasedTexts(
  root: string,
  path: string,
  release: string,
  texts: readonly (readonly [key: string, text: string])[],
  { digestsOnly = false } = {},
): Promise<number> {
  const stored = { ...readReleasedTexts(root, path) };
  let added = 0;
  for (const [key, text] of texts) {
    const versions = stored[key] ?? [];
    const textDigest = gitBlobId(text);
    const known = versions.find((version) => (version.textDigest ?? gitBlobId(version.text ?? '')) === textDigest);
    if (known && (digestsOnly || known.text !== undefined)) continue;
    if (known) stored[key] = versions.with(versions.indexOf(known), { release: known.release, text });
    else stored[key] = [digestsOnly ? { release, textDigest } : { release, text }, ...versions];
    added++;
  }
  if (added === 0) return 0;
  await mkdir(dirname(join(root, path)), { recursive: true });
  await replaceFile(join(root, path), stringify(stored, { blockQuote: 'literal', lineWidth: 0, sortMapEntries: true }));
  return added;
}

function gitBlobId(text: string): string {
  const bytes = Buffer.from(normalizeText(text));
  return createHash('sha1').update(`blob ${bytes.length}\0`).update(bytes).digest('hex');
}
