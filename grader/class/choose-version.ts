import type { Task } from '../results/model.ts';
import { shortId } from '../workbook/task-id.ts';
import type { Attempt } from './download.ts';
import { holds, type Hold } from './holds.ts';
import { isAttempted, preferAttempted, zipSeriesOf, type Contents, type ReadFile } from './read-attempt.ts';
import { isOtherVersion, mayBeTaskFile } from './unread-files.ts';

/** A folder, zip or file of an attempt. */
export interface Upload {
  readonly attempt: Attempt;
  readonly contents: Contents;
}

/** A task's file in one upload. */
export interface Version extends Upload {
  readonly file: ReadFile;
}

/** The version of a task's file that counts, if any. */
export interface Choice {
  readonly task: Task;
  readonly version: Version | undefined;
  /** False for an absent, unreadable or unimplemented starter file. */
  readonly isImplemented: boolean;
  readonly notes: readonly string[];
  readonly holds: readonly Hold[];
}

/** Chooses the last version that is not just the unimplemented starter. `uploads` are in the order of submission. */
export function chooseVersion(task: Task, uploads: readonly Upload[]): Choice {
  const { id } = task;
  const versions = uploads.flatMap((upload): readonly Version[] => {
    const file = upload.contents.tasks.get(id)?.file;
    return file ? [{ ...upload, file }] : [];
  });
  const counted = preferAttempted(versions, ({ file }) => file);
  const last = counted.at(-1);
  // An unchanged file doesn't become late by being resubmitted with another task.
  const lastChange = counted[counted.findLastIndex(({ file }) => file.source !== last?.file.source) + 1];
  const version = last?.attempt.timing?.secondsLate ? (lastChange ?? last) : last;

  const written = last && isAttempted(last.file) ? last : undefined;
  const isCurrent = ({ attempt }: Upload): boolean => !written || !isResubmitted(attempt, written.attempt);
  const current = uploads.filter(isCurrent);
  const unread = current.flatMap((upload) => unreadVersionsIn(upload, task, written));
  const doubts = [
    ...current.flatMap(({ contents }) => contents.tasks.get(id)?.ambiguity ?? []),
    ...versions.filter(isCurrent).flatMap(unreadableFileHolds),
    ...(written ? conflictingVersionHolds(id, counted, written) : []),
    ...(unread.length > 0 ? [holds.otherFileName(unread)] : []),
    // Without its time, it is unknown whether an attempt counts.
    ...(written ? counted.flatMap(({ attempt }) => attempt.hold ?? []) : []),
  ];
  const notes = version
    ? [...(version.contents.tasks.get(id)?.notes ?? []), ...describeChoice(id, version, counted, versions)]
    : [];
  return { task, version, isImplemented: written !== undefined, notes, holds: doubts };
}

function describeChoice(
  task: string,
  { attempt, contents, file }: Version,
  counted: readonly Version[],
  all: readonly Version[],
): readonly string[] {
  const attempts = new Set(all.map((one) => one.attempt)).size;
  if (attempts > 1) return [`${shortId(task)}: of ${attempts} attempts, ${attempt.name} counts.`];
  const hasOthers = counted.some((one) => one.file.source !== file.source);
  return hasOthers ? [`${shortId(task)}: of ${counted.length} versions, ${contents.place} counts.`] : [];
}

/** Whether `later` was certainly handed in after `attempt`, for the same assignment. */
export function isResubmitted(attempt: Attempt, later: Attempt): boolean {
  if (!attempt.timing || !later.timing || attempt.isAssignmentFolder) return false;
  return Date.parse(attempt.timing.submitted) < Date.parse(later.timing.submitted);
}

/** Returns the paths that were not read, but may be the task's latest version. */
function unreadVersionsIn({ attempt, contents }: Upload, { id, manifest }: Task, written?: Version): readonly string[] {
  const { unread, problem } = contents;
  if (!written || (problem !== null && isResubmitted(written.attempt, attempt)))
    return unread.filter((path) => mayBeTaskFile(path, manifest.file));
  // The file in the task's own folder is the one that the student's own runs graded.
  if (written.file.path.at(-2) === id || (attempt.isAssignmentFolder && attempt !== written.attempt)) return [];
  return unread.filter((path) => isOtherVersion(path, manifest.file));
}

function conflictingVersionHolds(task: string, versions: readonly Version[], last: Version): readonly Hold[] {
  const conflicting = versions.filter((one) => one.file.source !== last.file.source && !isEarlier(one, last));
  const locations = [...conflicting, last].map(({ contents }) => contents.place);
  return conflicting.length > 0 ? [holds.severalVersions(task, locations)] : [];
}

/** Without different times, only the numbers in the names of files or zips, or Canvas's ids, give an order. */
function isEarlier({ attempt, contents }: Version, later: Version): boolean {
  if (isResubmitted(attempt, later.attempt)) return true;
  if (attempt.isAssignmentFolder && attempt !== later.attempt) return false;
  if (attempt.kind === 'file' && later.attempt.kind === 'file') return true;
  const [zip, laterZip] = [contents.zip, later.contents.zip];
  if (zip === undefined || laterZip === undefined) return false;
  const [first, second] = [zipSeriesOf(zip), zipSeriesOf(laterZip)];
  return first.name === second.name && first.number < second.number;
}

function unreadableFileHolds({ file: { source, isAbsent } }: Version): readonly Hold[] {
  // The message's second sentence is advice for a learner.
  return typeof source === 'string' || isAbsent ? [] : [holds.unreadableUpload(source.message.replace(/\. .*/s, '.'))];
}
