import { basename } from 'node:path';
import { fileNameKey } from './file-name-key.ts';

/* Judges by its name whether a file or folder that was not read may hold a student's work. */

const ARCHIVE = /\.(?:zip|rar|7z|tar|tgz|gz|bz2|xz|zst)$/i;
const CODE = /\.[cm]?[jt]sx?(?:\.\w+)?$/i;
/** Tests, settings, the workbook's own files, and Blackboard's receipts. */
const NOT_WORK =
  /\.(?:test|spec|config|d)\.\w+$|^(?:contract\.ts|readme|licen[cs]e|makefile|hidden|mistakes)$|_attempt_/i;
const EXTENSION = /\.[a-z]\w*$/i;

export function isArchive(path: string): boolean {
  return ARCHIVE.test(path);
}

/** Whether a path may be a task's `file` under another name: code, a folder, or anything named like that file. */
export function mayBeTaskFile(path: string, file: string): boolean {
  const name = basename(path);
  if (NOT_WORK.test(name) || isArchive(name)) return false;
  return CODE.test(name) || !EXTENSION.test(name) || (isNamedLike(name, file) && /\.(?:txt|rtf)$/i.test(name));
}

/** Whether a path ends like `commitment_fixed.ts`, given `commitment.ts`. */
export function isOtherVersion(path: string, file: string): boolean {
  const name = basename(path);
  return /\.ts(?:\.txt)?$/i.test(name) && !NOT_WORK.test(name) && isNamedLike(name, file);
}

/** Whether a path ends like `commitment_fixed.ts` or `commitment.js`, given `commitment.ts`. */
export function isScriptNamedLike(path: string, file: string): boolean {
  return /(?<!\.test)\.[jt]s$/i.test(path) && isNamedLike(basename(path), file);
}

function isNamedLike(name: string, file: string): boolean {
  return name.toLowerCase().includes(basename(file, '.ts'));
}

/** Whether an entry of the download is anything but a document or picture. */
export function mayContainWork(name: string): boolean {
  return !/(?<!\.ts)\.(?:pdf|docx?|odt|txt|md|csv|xlsx?|html?|png|jpe?g|json|ya?ml|log)$/i.test(name);
}

/** Whether an entry's name is a submission's id, perhaps with an addition, as in `ada.rar` and `ada (1)`. */
export function extendsName(name: string, id: string): boolean {
  const [whole, start] = [fileNameKey(name), fileNameKey(id)];
  return whole.startsWith(start) && !/^[\p{L}\p{N}]/u.test(whole.slice(start.length));
}
