import type { SubmittedSource, Task } from '../results/model.ts';
import { chooseVersion, isResubmitted, type Choice, type Upload, type Version } from './choose-version.ts';
import type { Attempt, Entrant, SubmissionTiming } from './download.ts';
import { sortAndTruncate, type WorkbookNames } from './find-files.ts';
import { holds, type Hold } from './holds.ts';
import { readAttempt } from './read-attempt.ts';
import { isArchive } from './unread-files.ts';

/** The file to grade for a task, with its submission time and lateness if known. */
export interface SubmittedFile extends SubmittedSource {
  readonly timing?: SubmissionTiming;
}

/** The contents of a submission. Only the graded files are read. */
export interface Submission {
  /** Keyed by task id. */
  readonly tasks: ReadonlyMap<string, SubmittedFile>;
  /** The attempts that the assigned tasks' files come from. */
  readonly uploads: readonly Attempt[];
  /** Files and folders that don't belong in a workbook. */
  readonly ignored: readonly string[];
  /** Remarks on how the graded files were chosen. */
  readonly notes: readonly string[];
  /** Doubts about whether these are the files that count. */
  readonly holds: readonly Hold[];
  /** Why no assigned task can be graded, or null. */
  readonly problem: string | null;
}

/**
 * Reads the files to grade from the uploads (attempts) of one student or team. Each task uses the last attempt whose
 * file is not just the unimplemented starter. Doubts are raised only for the `assigned` tasks and those they build on.
 */
export async function readSubmission(
  { attempts, tooLate }: Pick<Entrant, 'attempts' | 'tooLate'>,
  tasks: readonly Task[],
  workbookNames: WorkbookNames,
  assigned: readonly string[] = tasks.map(({ id }) => id),
): Promise<Submission> {
  const uploads: Upload[] = [];
  for (const attempt of attempts)
    for (const contents of await readAttempt(attempt, tasks, workbookNames)) uploads.push({ attempt, contents });
  const choices = tasks.map((task) => chooseVersion(task, uploads));
  const graded = choices.filter(({ task }) => assigned.includes(task.id));
  const needed = choices.filter(({ task: { id } }) =>
    graded.some(({ task }) => [task, ...(task.own ?? [])].some((one) => one.id === id)),
  );
  const found = graded.flatMap(({ version }) => (version && !version.file.isAbsent ? version : []));
  // An earlier part that is missing is replaced by its reference, which costs no points.
  const doubts = [
    ...needed.filter((one) => one.isImplemented || graded.includes(one)).flatMap((one) => one.holds),
    ...unopenedHolds(uploads, graded),
  ];
  const absence = tooLate ? 'was submitted after the due date' : describeAbsence(uploads, graded);
  return {
    tasks: new Map(choices.flatMap(({ task, version }) => (version ? [[task.id, toSubmittedFile(version)]] : []))),
    uploads: attempts.filter((attempt) => found.some((version) => version.attempt === attempt)),
    ignored: sortAndTruncate(uploads.flatMap(({ contents }) => contents.others)),
    notes: [
      ...uploads.flatMap(({ contents: { unsearched } }) => (unsearched?.isPartial ? unsearched.problem : [])),
      ...needed.flatMap(({ notes }) => notes),
    ],
    holds: doubts,
    problem: found.length > 0 ? null : absence,
  };
}

function toSubmittedFile({ file: { source, ignored }, attempt: { timing } }: Version): SubmittedFile {
  return { source, ignored, ...(timing && { timing }) };
}

/** Doubts about archives and unsearched folders, unless every graded file comes from a later attempt. */
function unopenedHolds(uploads: readonly Upload[], graded: readonly Choice[]): readonly Hold[] {
  const written = graded.flatMap(({ version, isImplemented }) => (version && isImplemented ? version : []));
  const isComplete = written.length === graded.length;
  const current = uploads
    .filter(({ attempt }) => !(isComplete && written.every((version) => isResubmitted(attempt, version.attempt))))
    // Ignore other assignments' folders once the graded files have been found.
    .filter(({ attempt }) => !attempt.isAssignmentFolder || written.every((one) => one.attempt === attempt));
  const archives = current.flatMap(({ contents }) => contents.unread.filter(isArchive));
  return [
    ...current.flatMap(({ contents: { unsearched } }) =>
      unsearched && !(unsearched.isPartial && isComplete) ? holds.unreadableUpload(unsearched.problem) : [],
    ),
    ...(archives.length > 0 ? [holds.unopenedArchives(archives)] : []),
  ];
}

function describeAbsence(uploads: readonly Upload[], graded: readonly Choice[]): string {
  const hasTaskFiles = uploads.some(({ contents }) => contents.problem === null);
  if (!hasTaskFiles) return uploads.at(-1)?.contents.problem ?? 'It is empty.';
  const files = graded.map(({ task }) => task.manifest.file);
  return `It has no file for the assigned tasks${files.length <= 3 ? `: ${files.join(', ')}` : ''}.`;
}
