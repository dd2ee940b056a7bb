import { isWritten, type Copy } from '../uploads/find-copies.ts';
import type { Attempt } from '../uploads/attempt.ts';
import type { Version } from '../uploads/order-versions.ts';
import { hashOf } from '../storage/fingerprint.ts';
import type { KnownFile, StoredSubmission, TimedCode } from '../storage/stored.ts';

/*
 * A result records the code that each submission time first came with, also after the download has lost that time.
 * This shows code that has changed while its time has not, as when a resubmission is graded with an old worksheet. It
 * also shows code whose time has changed while the code has not (`earlier-times.ts`).
 */

/** Stands for the time of a file that Canvas doesn't mark as late. */
export const PUNCTUAL = 'punctual';

const LOCAL_TIME_LENGTH = 'yyyy-mm-ddThh:mm:ss'.length;

/** A submission as it is in the download, including the attempts that are left out for being late. */
export interface HandedInCode {
  readonly attempts: readonly Attempt[];
  readonly copies: readonly Copy[];
  readonly isFromCanvas: boolean;
}

/** Lists the code of each task at each time of the download. */
export function listTimedCode(handedIn: HandedInCode, tasks: readonly string[]): readonly TimedCode[] {
  const times = new Set(handedIn.attempts.flatMap((attempt) => recordedTimeOf(attempt, handedIn) ?? []));
  return [...times].flatMap((submitted) =>
    tasks.map((task): TimedCode => {
      const copies = handedIn.copies.filter(
        (copy) => copy.task.id === task && recordedTimeOf(copy.attempt, handedIn) === submitted,
      );
      const files = copies.filter((copy) => isWritten(copy) && !copy.attempt.hold).map(knownFileOf);
      return { task, submitted, firstHashes: [...new Set(copies.map(textHashOf))], files: withoutDuplicates(files) };
    }),
  );
}

export function recordedTimeOf({ timing, isLate, hold }: Attempt, { isFromCanvas }: HandedInCode): string | undefined {
  return timing?.submitted ?? (isFromCanvas && !isLate && !hold ? PUNCTUAL : undefined);
}

/**
 * Takes over the first code of each time from `earlier`, and appends the times that only `earlier` has. So the result
 * is in the order of the runs, starting with the last. In `earlier`, the first entry for a time and task wins.
 */
export function withEarlierCode(current: readonly TimedCode[], earlier: readonly TimedCode[]): readonly TimedCode[] {
  const updated = current.map((code): TimedCode => {
    const first = earlier.find((other) => isSameEntry(other, code));
    // Punctual work may be replaced any number of times.
    if (!first || code.submitted === PUNCTUAL) return code;
    const firstFiles = first.files ?? [];
    const confirmed = (code.files ?? []).filter(({ textHash = '' }) => first.firstHashes.includes(textHash));
    return { ...code, firstHashes: first.firstHashes, files: withoutDuplicates([...confirmed, ...firstFiles]) };
  });
  const others = earlier
    .filter((code, i) => ![...current, ...earlier.slice(0, i)].some((other) => isSameEntry(other, code)))
    .map(({ countedHash: _, ...code }) => code);
  return [...updated, ...others];
}

/** If the instructor has entered another time for exactly the same files, flags the times that it replaces. */
export function withCorrections(
  earlier: readonly TimedCode[],
  { attempts, copies }: HandedInCode,
): readonly TimedCode[] {
  if (!attempts.some(({ isTimeEntered, timing }) => isTimeEntered && timing)) return earlier;
  const entered = copies.filter((copy) => copy.attempt.isTimeEntered && isWritten(copy));
  const hasOtherFiles = (time: string): boolean => {
    const entries = earlier.filter(({ submitted }) => submitted === time);
    return (
      entered.some((copy) => !entries.some((entry) => includesCopy(entry, copy))) ||
      entries.some(({ task, files = [] }) => files.some((file) => !entered.some((copy) => isCopyOf(file, task, copy))))
    );
  };
  const times = [...new Set(earlier.map(({ submitted }) => submitted))].filter((time) => time !== PUNCTUAL);
  const end = times.findIndex(hasOtherFiles);
  const corrected = end < 0 ? times : times.slice(0, end);
  return earlier.map((code) => (corrected.includes(code.submitted) ? { ...code, isCorrected: true } : code));
}

/** Adds the hashes of the versions that make the mark. */
export function withCountedHashes(timedCode: readonly TimedCode[], counted: readonly Version[]): readonly TimedCode[] {
  const copies = counted.map(timedCopyOf).filter(({ attempt }) => !attempt.isRecalled);
  return timedCode.map((code) => {
    const copy = copies.find(
      ({ task, attempt }) => task.id === code.task && attempt.timing?.submitted === code.submitted,
    );
    return { ...code, ...(copy && { countedHash: textHashOf(copy) }) };
  });
}

/** A version that was handed in twice has the time of one of its copies. Returns that copy. */
export function timedCopyOf({ copy, copies, timing }: Version): Copy {
  return [copy, ...copies].find(({ attempt }) => attempt.timing === timing) ?? copy;
}

/** Whether some code that counts is not what its submission time first came with. */
export function hasChangedAtSameTime(stored: StoredSubmission): boolean {
  return (stored.timedCode ?? []).some(
    ({ task, firstHashes, countedHash }) =>
      countedHash !== undefined && !firstHashes.some((hash) => [countedHash, codeHashOf(stored, task)].includes(hash)),
  );
}

export function codeHashOf({ tasks }: StoredSubmission, task: string): string | undefined {
  return tasks.find(({ result }) => result.task === task)?.codeHash;
}

export function includesCopy({ task, files = [] }: TimedCode, copy: Copy): boolean {
  return files.some((file) => isCopyOf(file, task, copy));
}

export function isCopyOf(file: KnownFile, task: string, copy: Copy): boolean {
  return copy.task.id === task && isSameFile(file, knownFileOf(copy));
}

/** Whether two files certainly behave alike. An equal `codeHash` is no proof: it ignores imports and syntax errors. */
export function isSameFile(a: KnownFile, b: KnownFile): boolean {
  return (['textHash', 'versionHash'] as const).some((key) => a[key] !== undefined && a[key] === b[key]);
}

export function knownFileOf(copy: Copy): KnownFile {
  return { textHash: textHashOf(copy), ...(copy.facts && { versionHash: copy.facts.versionHash }) };
}

export function textHashOf({ source }: Copy): string {
  return hashOf(source.replaceAll(/\r\n?/g, '\n').trimEnd());
}

function withoutDuplicates(files: readonly KnownFile[]): readonly KnownFile[] {
  return files.filter((file, i) => !files.slice(0, i).some((other) => isSameFile(other, file)));
}

export function isSameEntry(a: TimedCode, b: TimedCode): boolean {
  return a.task === b.task && isSameTime(a.submitted, b.submitted);
}

/** A new zone changes either the instant or the local time of the same text, but not both. */
export function isSameTime(a: string, b: string): boolean {
  const hasOffsets = [a, b].every(({ length }) => length > LOCAL_TIME_LENGTH);
  return localTimeOf(a) === localTimeOf(b) || (hasOffsets && Date.parse(a) === Date.parse(b));
}

export function localTimeOf(iso: string): string {
  return iso.slice(0, LOCAL_TIME_LENGTH);
}
