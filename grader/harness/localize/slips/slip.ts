/** The slips that one statement's values show. The recorder finds them, because only it has the values. */
export const PITFALL_KINDS = [
  'default-sort',
  'return-in-for-each',
  'uncalled-function',
  'promise-as-condition',
  'brackets-on-collection',
  'object-as-key',
  'object-as-text',
  'equal-objects',
  'equal-item',
  'ordered-objects',
  'ordered-strings',
  'not-a-number',
] as const;

export type PitfallKind = (typeof PITFALL_KINDS)[number];

export type SlipKind =
  | PitfallKind
  | 'change-after-persist'
  | 'fall-through'
  | 'removal-in-loop'
  | 'postfix-value'
  | 'ordered-undefined'
  | 'falsy-value'
  | 'return-in-loop'
  | 'replicated-time'
  | 'stale-read'
  | 'lost-update';

/** A mistake of programming that any task can have, and that explains a failure. Code and values are text for display. */
export interface Slip {
  readonly kind: SlipKind;
  readonly line: number;
  /** The expression, variable, operator or method that it is about. */
  readonly code?: string | undefined;
  /** What that evaluated to. For a read before an `await`, the change that it missed. */
  readonly value?: string | undefined;
  /** The field of the state that it is about. */
  readonly field?: string | undefined;
  /** The line that goes with it: the `persist`, the loop, the next `case`, the read or the replicated change. */
  readonly otherLine?: number | undefined;
  readonly waitLine?: number | undefined;
}
