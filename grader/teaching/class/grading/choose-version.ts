import { dirname } from 'node:path/posix';
import { plural } from '../../../base/text/grammar.ts';
import { maxPointsOf, roundPoints } from '../../../grading/results/points.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { holds, type Hold } from '../marking/holds.ts';
import { penalize } from '../marking/marks.ts';
import type { Attempt } from '../uploads/attempt.ts';
import type { Copy, Doubt } from '../uploads/find-copies.ts';
import type { Version } from '../uploads/order-versions.ts';
import type { SubmittedTask } from '../uploads/read-submission.ts';

/*
 * File names don't show which copy a student meant to submit, so `find-copies.ts` recognizes copies by their exports,
 * and every version is graded. Versions are ordered only by their timestamps. A download's index has its time and a
 * checksum of each file, so that a file that was edited afterwards doesn't inherit the time.
 */

export interface GradedVersion extends Version {
  /** Before the late penalty. */
  readonly points: number;
}

/** The version that counts, or would count if `holds` were empty. */
export interface Choice {
  readonly version: Version;
  readonly holds: readonly Hold[];
  /** For the student and the instructor. */
  readonly notes: readonly string[];
  /** For the instructor. */
  readonly warnings: readonly string[];
}

export interface ChoiceRules {
  /** The instructor has settled all conflicts between versions in favour of the best. */
  readonly takesBest: boolean;
  /** Shortens a path for messages. */
  readonly showPath: (path: string) => string;
}

const CHOOSE = 'To change that, use --only and --choose.';

/** Compares the outcomes of a task's versions. `graded` is not empty, and has the order of `orderVersions`. */
export function chooseVersion(
  { task, ungradedCount, isBuiltOn, isChosenByInstructor }: SubmittedTask,
  graded: readonly GradedVersion[],
  { takesBest, showPath }: ChoiceRules,
): Choice {
  const markOf = ({ points, timing }: GradedVersion): number => penalize(points, timing);
  // The maximum is stated, because a weight can give the task another one in the mark.
  const outOf = plural(maxPointsOf([task]), 'point');
  const describe = (one: GradedVersion): string =>
    `${showPath(one.copy.path)} (${roundPoints(markOf(one))} of ${outOf})`;
  const list = (versions: readonly GradedVersion[]): string => versions.map(describe).join(', ');
  const latest = graded.filter(({ isLatest }) => isLatest);
  const best = latest.reduce((a, b) => (markOf(b) > markOf(a) ? b : a));
  const { isInOwnPlace, isAmongSolutions, isKnownSolution } = best.copy;
  const isFull = markOf(best) === maxPointsOf([task]);
  // Different faults may cost the same here, but not in a later task that runs this code.
  const isUnanimous = latest.every((one) => markOf(one) === markOf(best) && (one === best || isFull || !isBuiltOn));
  const isSettled = takesBest || isUnanimous || isInOwnPlace;
  const worse = latest.filter((one) => markOf(one) < markOf(best));
  const isSettledByName =
    !isSettled &&
    isFull &&
    latest.some((full) => !worse.includes(full) && worse.every((one) => outweighsVersion(full, one)));
  const isCertain = isChosenByInstructor || (!isAmongSolutions && (isSettled || isSettledByName));
  const others = graded.filter((one) => one !== best);
  // This includes the best version itself, if it was replaced and then handed in again.
  const better = graded
    .map((one) => ({ ...one, copy: one.copies[0] ?? one.copy, timing: one.copies[0]?.attempt.timing }))
    .filter((one) => markOf(one) > markOf(best));
  const id = shortId(task.id);
  return {
    version: best,
    holds: [
      ...(isCertain
        ? []
        : [isAmongSolutions ? holds.amongSolutions(id, describe(best)) : holds.differentVersions(id, list(latest))]),
      ...(ungradedCount > 0 && !(isFull && isInOwnPlace) ? [holds.tooManyVersions(id, graded.length)] : []),
    ],
    notes: isCertain && others.length > 0 ? [`${id}: ${describe(best)} counts; there is also ${list(others)}.`] : [],
    warnings: [
      ...(better.length > 0 ? [`${id}: the later ${describe(best)} counts, not ${list(better)}. ${CHOOSE}`] : []),
      ...(isSettledByName
        ? [`${id}: ${task.manifest.file} has full points, so ${list(worse)} did not count. ${CHOOSE}`]
        : []),
      ...(isKnownSolution && !isInOwnPlace && !isUnanimous
        ? [`${id}: ${describe(best)} counts, but has the same code as a solution of the workbook. ${CHOOSE}`]
        : []),
    ],
  };
}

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
function outweighsVersion(full: Version, other: Version): boolean {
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
