import type { LoadProblem } from '../results/model.ts';

/** Read-only access to the untrusted files of a submission, whether it is a folder, a zip or a single file. */
export interface SubmissionTree {
  /** Lists a folder. Returns null if the path is missing, a link or not a folder. */
  readonly names: (path: readonly string[]) => Promise<readonly string[] | null>;
  /** Returns a file's text, or the reason for refusing it. `displayPath` names the file in messages. */
  readonly read: (path: readonly string[], displayPath: string) => Promise<string | LoadProblem>;
  readonly close: () => void;
}
