import { dirname } from 'node:path/posix';
import type { Attempt } from '../uploads/attempt.ts';
import type { Copy, Doubt } from '../uploads/find-copies.ts';
import type { Version } from '../uploads/order-versions.ts';

/*
 * Nothing can improve on full points, and only a later version can replace them. These functions decide whether a
 * version with full points therefore counts despite other files. It must have the task's file name.
 */

/** Course systems and browsers number a name that is used again: `one-1.ts`, `one (1).ts`. */
const NUMBERED_COPY = /\d\)?\.\w+$/;

/** Whether `full` counts although a part of the submission was not searched. */
export function outweighsUnsearched(full: Version, { attempt }: Doubt): boolean {
  return full.copies.some((copy) => copy.hasTaskFileName && isSameHandIn(copy.attempt, attempt));
}

/** Whether `full` counts although `other` has fewer points, and is not known to be earlier. */
export function outweighsVersion(full: Version, other: Version): boolean {
  return full.copies.some((copy) => copy.hasTaskFileName && isSideCopy(other.copy, copy));
}

/** A side copy lies below the main file's folder, or beside it under another name. */
function isSideCopy(copy: Copy, main: Copy): boolean {
  if (copy.isInOwnPlace || !isSameHandIn(main.attempt, copy.attempt)) return false;
  if (copy.attempt !== main.attempt)
    return main.attempt.kind === 'file' && !copy.hasTaskFileName && !NUMBERED_COPY.test(copy.path);
  const folder = dirname(main.path);
  return dirname(copy.path) === folder ? !copy.hasTaskFileName : copy.path.startsWith(`${folder}/`);
}

/** Some course systems list each file of a hand-in as an attempt. */
function isSameHandIn(attempt: Attempt, other: Attempt): boolean {
  return attempt === other || (attempt.time === other.time && attempt.isLate === other.isLate && !other.hold);
}
