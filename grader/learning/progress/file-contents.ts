import { isUtf8 } from 'node:buffer';
import { readFile, stat } from 'node:fs/promises';
import { decodeText } from '../../base/text/decode-text.ts';
import { normalizeText } from '../../grading/workbook/released-starters.ts';

/** An unreadable file counts as empty. So does a pipe or device, since reading it might never end. */
export function readContents(file: string): Promise<Buffer> {
  return stat(file)
    .then((stats) => (stats.isFile() ? readFile(file) : Buffer.alloc(0)))
    .catch(() => Buffer.alloc(0));
}

/** The text of a learner's file, to compare with a starter. Never write it back, because decoding may lose bytes. */
export function comparableText(bytes: Uint8Array): string {
  return normalizeText(decodeText(bytes));
}

/** Whether two files have the same bytes, or the same UTF-8 text apart from line endings and a byte order mark. */
export function haveSameContents(a: Buffer, b: Buffer): boolean {
  return a.equals(b) || (isUtf8(a) && isUtf8(b) && comparableText(a) === comparableText(b));
}

/** Counts the calls of the placeholder `notWritten`, without parsing the text. */
export function countStubs(text: string): number {
  return text.split('notWritten(').length - 1;
}
