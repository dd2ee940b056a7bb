import type { LoadProblem } from '../results/model.ts';

/** What somebody has handed in: names can be looked at, and single files read, each by the rules for what nobody trusts. */
export interface Tree {
  /** Names in a folder; null where there is none, or where a link or something else stands in its place. */
  readonly names: (path: readonly string[]) => Promise<readonly string[] | null>;
  /** Text of a file, or why it was not read. `shown` is what it is called. */
  readonly read: (path: readonly string[], shown: string) => Promise<string | LoadProblem>;
  readonly close: () => void;
}
