import { lstat, readFile, stat } from 'node:fs/promises';
import { decodeText } from '../support/decode-text.ts';
import type { LoadProblem } from '../results/model.ts';

export const SOURCE_BYTES_MAX = 1024 * 1024;
/** How Word's documents and other archives, PDF and the rich text of TextEdit begin, whatever they are called. No code does. */
const DOCUMENT = /^(?:PK\x03\x04|%PDF-|\{\\rtf)/;

/** Text of a learner's file, or why it can't be read. `shown` is what the file is called. */
export async function readSource(file: string, shown: string): Promise<string | LoadProblem> {
  const found = await stat(file).catch(() => lstat(file).catch(() => null));
  if (!found) return missing(shown, 'does not exist');
  if (!found.isFile()) return missing(shown, found.isDirectory() ? 'is a folder, not a file' : 'is not a regular file');
  if (found.size > SOURCE_BYTES_MAX) return tooLarge(shown);
  return sourceIn(await readFile(file), shown);
}

/** A file's text, as its editor has saved it, without what the compiler would count as a column. */
export function sourceIn(contents: Uint8Array, shown: string): string | LoadProblem {
  const source = decodeText(contents);
  if (DOCUMENT.test(source))
    return {
      kind: 'missing',
      message: `${shown} is a document or an archive, despite its extension. Save your code as plain text.`,
    };
  return source.trim() === '' ? missing(shown, 'is empty') : source;
}

/** Whether the file still calls `notWritten`, as a starter does in place of each function body. */
export async function hasStubs(source: string | LoadProblem): Promise<boolean> {
  // Loading the parser takes half a second.
  if (typeof source !== 'string' || !source.includes('notWritten')) return false;
  const { inspectSource } = await import('../workbook/inspect-source.ts');
  return inspectSource(source).hasStubs;
}

export function missing(shown: string, what: string): LoadProblem {
  return {
    kind: 'missing',
    message: `${shown} ${what}. Write your solution in that file, or restore the starter with \`npx grade reset ${/task-\d+/.exec(shown)?.[0] ?? 'all'}\`.`,
  };
}

export function tooLarge(shown: string): LoadProblem {
  return { kind: 'too-large', message: `${shown} is larger than 1 MiB, the size limit. Reduce its size.` };
}
