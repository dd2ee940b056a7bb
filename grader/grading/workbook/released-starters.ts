import { digestOf } from '../../harness/trace/trace.ts';
import { RELEASED_STARTER_DIGESTS } from './released-starter-digests.ts';

/** Whether the text is the unedited starter of a shipped task, in any release. Even an added comment is an edit. */
export function isReleasedStarter(text: string): boolean {
  return text.includes('notWritten') && Object.values(RELEASED_STARTER_DIGESTS).flat().includes(starterDigest(text));
}

/** Whether a release has the task. A course's own task is in none. */
export function isShippedTask(id: string): boolean {
  return Object.hasOwn(RELEASED_STARTER_DIGESTS, id);
}

export function starterDigest(text: string): string {
  return digestOf(normalizeText(text)).slice(0, 16);
}

/** Removes what an editor or Git may add to a file that nobody edits: a byte order mark and carriage returns. */
export function normalizeText(text: string): string {
  return text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
}
