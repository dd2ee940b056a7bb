import type { LoadProblem } from '../../../grading/results/model.ts';

export type ReadProblem = LoadProblem & {
  /** The file is damaged or encrypted, so it may be any task's code, whatever its name. */
  readonly mayHideCode?: true;
};

/** Read-only access to the untrusted files of a submission, whether it is a folder, a zip or a single file. */
export interface SubmissionTree {
  /** Lists a folder. Returns null if the path is missing, a link or not a folder. */
  readonly names: (path: readonly string[]) => Promise<readonly string[] | null>;
  /** Returns a file's text, or the reason for refusing it. `displayPath` names the file in messages. */
  readonly read: (path: readonly string[], displayPath: string) => Promise<string | ReadProblem>;
  /** A file's size in bytes. Returns null for a folder, or if the path can't be opened. */
  readonly sizeOf: (path: readonly string[]) => Promise<number | null>;
  /** Opens a file as a zip. Throws a user-facing error if it can't be read. */
  readonly openZip: (path: readonly string[]) => Promise<SubmissionTree>;
  readonly close: () => void;
}
