import type { Edit } from '../../grading/workbook/mutant-types.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { CodeChange } from '../../grading/workbook/code-change.ts';
import type { LessonRun, LessonSetup } from '../lessons/lesson-run.ts';
import type { Script } from './scripts/script.ts';

/** The source from which a `CodeChange` is generated. */
export interface ChangePlan<ProtocolScript extends Script = Script> extends Pick<
  CodeChange,
  'name' | 'task' | 'description' | 'breaks' | 'explanation' | 'card' | 'puzzle'
> {
  /** Edits of the task's reference. The default is the puzzle's bug. */
  readonly edits?: readonly Edit[];
  readonly setup?: Partial<LessonSetup>;
  /** Leads to the violation, or to a state in which the cluster is stuck. Absent if the change breaks nothing. */
  play?(script: ProtocolScript): Promise<void>;
}

export interface Catalogue<ProtocolScript extends Script = Script> {
  readonly protocol: string;
  /** Follows every description, so that the assumptions don't hint at the answer. */
  readonly assumptions: (servers: number) => string;
  /** Its checkers are only the end-to-end safety properties: violating an internal invariant proves no harm. */
  readonly setup: LessonSetup;
  readonly Script: new (run: LessonRun<unknown>, servers: readonly NodeId[]) => ProtocolScript;
  readonly changes: readonly ChangePlan<ProtocolScript>[];
}
