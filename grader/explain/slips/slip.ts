import type { Occurrence, SlipKind } from '../recorder/javascript-errors.ts';

/** A mistake of programming that any task can have, and whose correction makes a failure vanish. */
export interface Slip extends Occurrence {
  readonly kind: SlipKind;
}
