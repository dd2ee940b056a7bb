import { lstat, readFile, stat } from 'node:fs/promises';
import { decodeText } from '../../../base/text/decode-text.ts';
import type { LoadProblem } from '../../results/model.ts';
import { shortId } from '../../workbook/task-names.ts';
import { taskIdOf } from '../../workbook/task-folders.ts';
import { SOURCE_BYTES_MAX } from '../../workbook/source-limit.ts';

/** The file signatures of zip (including Word documents), PDF and RTF. */
const DOCUMENT_SIGNATURE = /^(?:PK\x03\x04|%PDF-|\{\\rtf)/;

/** Returns the text of a learner's file, or the reason it can't be read. `displayPath` names the file in messages. */
export async function readSource(file: string, displayPath: string): Promise<string | LoadProblem> {
  const stats = await stat(file).catch(() => lstat(file).catch(() => null));
  if (!stats) return missingFileProblem(displayPath, 'does not exist');
  if (!stats.isFile())
    return missingFileProblem(displayPath, stats.isDirectory() ? 'is a folder, not a file' : 'is not a regular file');
  if (stats.size > SOURCE_BYTES_MAX) return tooLargeProblem(displayPath);
  return decodeSource(await readFile(file), displayPath);
}

/** Decodes a source file, dropping any byte order mark. Rejects empty files and documents. */
export function decodeSource(contents: Uint8Array, displayPath: string): string | LoadProblem {
  const source = decodeText(contents);
  if (DOCUMENT_SIGNATURE.test(source))
    return readProblem(
      'missing',
      `${displayPath} is a document or an archive, despite its extension.`,
      'Save your code as plain text.',
    );
  return source.trim() === '' ? missingFileProblem(displayPath, 'is empty') : source;
}

/** Whether the file still calls `notWritten`, the placeholder for each function body that the learner must write. */
export async function hasStubs(source: string | LoadProblem): Promise<boolean> {
  // Search the text first, because loading the parser takes half a second.
  if (typeof source !== 'string' || !source.includes('notWritten')) return false;
  const { inspectSource } = await import('../../workbook/inspect-source.ts');
  return inspectSource(source).hasStubs;
}

/** Whether every function of the file is a stub. */
export async function isStarter(source: string | LoadProblem): Promise<boolean> {
  if (typeof source !== 'string') return false;
  const { inspectSource } = await import('../../workbook/inspect-source.ts');
  return inspectSource(source).isStarter;
}

export function missingFileProblem(displayPath: string, reason: string): LoadProblem {
  const task = shortId(taskIdOf(displayPath) ?? 'all');
  const advice = `Write your solution in that file, or restore the starter with \`npx grade reset ${task}\`.`;
  return readProblem('missing', `${displayPath} ${reason}.`, advice);
}

export function tooLargeProblem(displayPath: string): LoadProblem {
  return readProblem('too-large', `${displayPath} is larger than 1 MiB, the size limit.`, 'Reduce its size.');
}

function readProblem(kind: LoadProblem['kind'], reason: string, advice: string): LoadProblem {
  return { kind, message: `${reason} ${advice}`, reason };
}
