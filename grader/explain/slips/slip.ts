import { clip } from '../../harness/protocol/value-text.ts';
import type { Step } from '../chain/execution-graph.ts';
import type { Correction } from '../recorder/correct-value.ts';
import { sourceOf } from '../recorder/describe-statement.ts';
import type { Occurrence, SlipKind } from '../recorder/javascript-errors.ts';
import { expressionsIn, type Expression } from '../recorder/statements.ts';

/** A mistake of programming that any task can have, and whose correction makes a failure vanish. */
export interface Slip extends Occurrence {
  readonly kind: SlipKind;
}

const CODE_LENGTH_MAX = 32;

/** A slip that has happened, and that may explain the failure. */
export interface Suspect {
  readonly slip: Slip;
  /** The execution of the slip's line. */
  readonly step: Step;
  /** What the listing says about that line, if its usual note doesn't show the slip. */
  readonly note?: string | undefined;
  /** Other steps that the listing must show with it, and any notes that replace their usual ones. */
  readonly context?: readonly { readonly step: Step; readonly note?: string }[];
  /** Where a trial corrects the slip. It counts only if the failure then vanishes. */
  readonly correction: Omit<Correction, 'kind'>;
  /** A step whose statement must then also run more often in its turn. */
  readonly repeats?: Step;
}

export function expressionsOf({ statement }: Step): readonly Expression[] {
  return expressionsIn(statement);
}

export function codeOf(expression: Expression): string {
  return clip(sourceOf(expression), CODE_LENGTH_MAX);
}

export function lineOf({ statement }: Step, expression: Expression | undefined): number {
  return expression?.line ?? statement.line;
}
