import type { Edit } from '../../../grading/workbook/mutant-types.ts';

/** The exports of `solutions/<task>/steps/checkpoints.ts`. */
export interface CheckpointPlan {
  /** A step needs no entry if the next one only fills in stubs. */
  readonly checkpoints?: readonly CheckpointEntry[];
  /** Files that look like an attempt but compute nothing: function bodies by export. Other bodies are empty. */
  readonly doNothing?: readonly Readonly<Record<string, string>>[];
}

/** Describes the file of a learner who has done exactly the steps up to `step`. */
export interface CheckpointEntry {
  readonly step: number;
  /**
   * Undo the next step, in its checkpoint. A snippet that starts a line is replaced together with the comment lines
   * directly above it.
   */
  readonly edits?: readonly Edit[];
  /** What this file's report must say for the next step's text to be true. Its line breaks count as spaces. */
  readonly shows?: readonly RegExp[];
}
