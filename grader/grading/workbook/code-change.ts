import type { Hunk } from '../../base/text/line-diff.ts';

/** A change to a protocol and what it breaks: the data behind one quiz question. */
export interface CodeChange {
  readonly name: string;
  /** The full id of the task whose reference solution is changed. */
  readonly task: string;
  /** The protocol's common name, such as `Raft`. */
  readonly protocol: string;
  /** The change in plain words. */
  readonly description: string;
  /** What the answer assumes about the cluster, unless `description` says so. */
  readonly assumptions?: string;
  /** `liveness` means that safety still holds. */
  readonly breaks: 'safety' | 'liveness' | 'nothing';
  readonly explanation: string;
  /** A short run that shows the failure, one sentence per entry. Empty if the change breaks nothing. */
  readonly events: readonly string[];
  /** From the reference solution to the changed code, without comments. Absent if the edition withholds solutions. */
  readonly diff?: readonly Hunk[];
  /** The id of a card in the task's interview.md. */
  readonly card: string;
  /** The name of the puzzle that has this bug. */
  readonly puzzle?: string;
}
