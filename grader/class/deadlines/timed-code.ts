import type { Copy } from '../uploads/find-copies.ts';
import type { Attempt } from '../uploads/attempt.ts';
import type { Version } from '../uploads/order-versions.ts';
import { hashOf } from '../storage/fingerprint.ts';
import type { StoredSubmission, StoredTask, TimedCode } from '../storage/stored.ts';

/*
 * Finds code that has changed while its submission time has not, as when a resubmission is graded with an old
 * worksheet. A result keeps the code that each time first came with, so the finding lasts until the time changes.
 */

const LOCAL_TIME_LENGTH = 'yyyy-mm-ddThh:mm:ss'.length;

/** Lists the code of each task at each known submission time. `counted` are the versions that make the mark. */
export function listTimedCode(
  attempts: readonly Attempt[],
  tasks: readonly string[],
  copies: readonly Copy[],
  counted: readonly Version[],
): readonly TimedCode[] {
  const times = new Set(attempts.flatMap(({ timing }) => timing?.submitted ?? []));
  // A version that was handed in twice has the time of one of its copies.
  const countedCopies = counted.map(
    ({ copy, copies: same, timing }) => [copy, ...same].find(({ attempt }) => attempt.timing === timing) ?? copy,
  );
  return [...times].flatMap((submitted) =>
    [...new Set(tasks)].map((task): TimedCode => {
      const matches = (copy: Copy): boolean => copy.task.id === task && copy.attempt.timing?.submitted === submitted;
      const countedCopy = countedCopies.find(matches);
      return {
        task,
        submitted,
        firstHashes: [...new Set(copies.filter(matches).map(textHashOf))],
        ...(countedCopy && { countedHash: textHashOf(countedCopy) }),
      };
    }),
  );
}

/** Takes over the first code of each time from `earlier`, in which the first entry for a time and task wins. */
export function withFirstCode(stored: StoredSubmission, earlier: readonly TimedCode[]): StoredSubmission {
  const timedCode = stored.timedCode?.map((code): TimedCode => {
    const first = earlier.find(({ task, submitted }) => task === code.task && isSameTime(submitted, code.submitted));
    return { ...code, firstHashes: (first ?? code).firstHashes };
  });
  return { ...stored, ...(timedCode && { timedCode }) };
}

/**
 * Stands in for the `timedCode` of a result that an earlier release stored. It lists only the tasks whose code has
 * changed, by their `codeHash`. That hash depends on the parser's version, so `isSameText` has to confirm the change.
 */
export function inferTimedCode(
  earlier: StoredSubmission,
  current: StoredSubmission,
  isSameText: (earlierTask: StoredTask) => boolean,
): readonly TimedCode[] {
  return earlier.tasks.flatMap((earlierTask) => {
    const { result, timing, codeHash } = earlierTask;
    if (!timing || codeHash === undefined || codeHash === codeHashOf(current, result.task) || isSameText(earlierTask))
      return [];
    return { task: result.task, submitted: timing.submitted, firstHashes: [codeHash] };
  });
}

/** Whether some code that counts is not what its submission time first came with. */
export function hasChangedAtSameTime(stored: StoredSubmission): boolean {
  return (stored.timedCode ?? []).some(
    ({ task, firstHashes, countedHash }) =>
      countedHash !== undefined && !firstHashes.some((hash) => [countedHash, codeHashOf(stored, task)].includes(hash)),
  );
}

function codeHashOf({ tasks }: StoredSubmission, task: string): string | undefined {
  return tasks.find(({ result }) => result.task === task)?.codeHash;
}

function textHashOf({ source }: Copy): string {
  return hashOf(source.replaceAll(/\r\n?/g, '\n').trimEnd());
}

/** A new zone changes either the instant or the local time of the same text, but not both. */
function isSameTime(a: string, b: string): boolean {
  const hasOffsets = [a, b].every(({ length }) => length > LOCAL_TIME_LENGTH);
  return (
    a.slice(0, LOCAL_TIME_LENGTH) === b.slice(0, LOCAL_TIME_LENGTH) || (hasOffsets && Date.parse(a) === Date.parse(b))
  );
}
