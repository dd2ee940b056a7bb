/** The recorder can correct each of these, so it can be tried. */
const SLIP_KINDS = [
  'default-sort',
  'equal-objects',
  'fall-through',
  'removal-in-loop',
  'postfix-value',
  'ordered-undefined',
  'falsy-value',
  'return-in-loop',
  'replicated-time',
  'stale-read',
] as const;

export type SlipKind = (typeof SLIP_KINDS)[number];

/** A stored kind may come from another version, and a stored mistake's id from the catalogue. */
export function isSlipKind(name: string): name is SlipKind {
  return SLIP_KINDS.some((kind) => kind === name);
}

/** A mistake of programming that any task can have, and whose correction makes a failure vanish. Code and values are text for display. */
export interface Slip {
  readonly kind: SlipKind;
  readonly line: number;
  /** The expression, variable, operator or method that it is about. */
  readonly code?: string | undefined;
  /** What that evaluated to. For a read before an `await`, the change that it missed. */
  readonly value?: string | undefined;
  /** The field of the state that it is about. */
  readonly field?: string | undefined;
  /** The line that goes with it: the loop, the next `case`, the read or the replicated change. */
  readonly otherLine?: number | undefined;
  readonly waitLine?: number | undefined;
}
