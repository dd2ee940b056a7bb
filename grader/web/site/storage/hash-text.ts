import { createHash } from 'node:crypto';

/** The SHA-256 of a text in UTF-8, as in `progress.json`. */
export function hashText(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
