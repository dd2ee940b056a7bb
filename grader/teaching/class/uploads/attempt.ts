import type { Hold, RosterCell } from '../marking/holds.ts';

/** One upload by a student: a file, folder or zip in the bulk download from a course system such as Moodle. */
export interface Attempt {
  readonly name: string;
  /** Absolute path. */
  readonly path: string;
  readonly kind: 'folder' | 'zip' | 'file';
  /** The name that the student gave the file. */
  readonly file?: string;
  /** The names directly in it, if it is a folder that was named by hand. */
  readonly entries?: readonly string[];
  /** The submission time as the course system wrote it; null if it gives none. */
  readonly time: string | null;
  /** The roster cell that `time` comes from, if it is a short date without a single meaning. */
  readonly unclearTime?: RosterCell;
  /** `time` comes from a roster column that the instructor fills in. */
  readonly isTimeEntered?: true;
  /** It stands for an attempt that the download no longer has: some files of a later one, with their earlier time. */
  readonly isRecalled?: true;
  /** It is one of several assignments' folders, so a later one is not a resubmission. */
  readonly isAssignmentFolder?: boolean;
  /** The name under which the course system accepts feedback for it in a bulk upload. */
  readonly feedbackFile?: string;
  /** The course system has marked it as late. */
  readonly isLate: boolean;
  /** Set by `applyDeadline` if the time is known. */
  readonly timing?: SubmissionTiming;
  /** Set by `applyDeadline` if the time is missing or imprecise, and could change the mark. */
  readonly hold?: Hold;
}

/** An attempt's submission time and late penalty. */
export interface SubmissionTiming {
  /** ISO time; it has no offset if no zone is known. */
  readonly submitted: string;
  /** Null without a deadline. */
  readonly secondsLate: number | null;
  readonly penaltyPercent: number;
}

/** A file that the instructor has chosen among a task's versions. */
export interface FileChoice {
  readonly submission: string;
  readonly task: string;
  /** Relative to the folder of submissions. */
  readonly path: string;
}

/** What decides which of a student's or team's files are graded. */
export interface Uploads {
  /** Oldest first. */
  readonly attempts: readonly Attempt[];
  /** The first attempt's timing, if every attempt was left out for being late. */
  readonly tooLate?: SubmissionTiming;
  /** Set if an attempt is late. `deadline` includes the authors' extensions and penalty. */
  readonly lateWork?: { readonly deadline: LatePolicy; readonly leftOut: readonly Attempt[] };
  /** The files that the instructor has chosen to grade. */
  readonly choices?: readonly FileChoice[];
}

/** Returns the attempts that count, followed by those that are left out for being late. */
export function allAttemptsOf({ attempts, lateWork }: Uploads): readonly Attempt[] {
  return [...attempts, ...(lateWork?.leftOut ?? [])];
}

/** What decides the lateness and penalty of a submission time. */
export interface LatePolicy {
  /** ISO time with offset. Work submitted at exactly this second is on time. */
  readonly due: string;
  /** The default time zone for submission times and extensions. */
  readonly zone: string;
  /** Percent of the points lost per started day; null if late work is not graded. */
  readonly latePenalty: number | null;
  /** Work submitted up to this long after its due time is punctual. Later work is late from the due time. */
  readonly graceMinutes?: number;
}
