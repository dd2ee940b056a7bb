/** Why a copy of a learner's file is in `.grade/backup/<task>/`. */
export type BackupReason =
  /** One of the learner's commands replaced the text, or the site kept it. It never expires. */
  | { readonly kind: 'replaced' }
  /** The text was the file's work. It may expire. `points` is null if no grading of it is known to have finished. */
  | { readonly kind: 'recent'; readonly points: number | null }
  /** The text was the latest work when something else replaced it with the starter. It never expires. */
  | { readonly kind: 'overwritten' };

/** What a backup's file name says, as in `7-commitment.ts` or `8.graded-20-commitment.ts`. */
export interface BackupName {
  /** Grows with each backup of the task. */
  readonly number: number;
  readonly reason: BackupReason;
  /** The name of the learner's file. */
  readonly file: string;
}

const BACKUP_NAME =
  /^(?<number>\d{1,15})(?:\.graded-(?<points>\d+(?:\.\d+)?)|\.(?<label>ungraded|overwritten))?-(?<file>[^/\\]+)$/;

export function formatBackupName({ number, reason, file }: BackupName): string {
  if (reason.kind === 'replaced') return `${number}-${file}`;
  if (reason.kind === 'overwritten') return `${number}.overwritten-${file}`;
  return `${number}.${reason.points === null ? 'ungraded' : `graded-${reason.points}`}-${file}`;
}

/** Returns null for a file that is no backup. */
export function parseBackupName(name: string): BackupName | null {
  const { number, points, label, file } = BACKUP_NAME.exec(name)?.groups ?? {};
  if (number === undefined || file === undefined) return null;
  return { number: Number(number), reason: parseReason(points, label), file };
}

function parseReason(points: string | undefined, label: string | undefined): BackupReason {
  if (points !== undefined) return { kind: 'recent', points: Number(points) };
  if (label === 'ungraded') return { kind: 'recent', points: null };
  return { kind: label === 'overwritten' ? 'overwritten' : 'replaced' };
}
