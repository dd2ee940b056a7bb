import type { Code, Place } from './code.ts';
import type { Evidence } from './evidence.ts';

export type { Call, Code, Expression, Place, Write } from './code.ts';
export type { WrongRow } from '../harness/protocol/readings.ts';
export type { Evidence, RowFilter } from './evidence.ts';

/** A named misunderstanding. One file each, which exports it as `mistake`. */
export interface Mistake extends DeprecatedFields {
  /** Such as `L3-OLD-TERM`; the file is called `l3-old-term.ts`. */
  readonly id: string;
  /** What the code does wrong, in one line that reads on after "Most likely:". */
  readonly title: string;
  /** What a learner sees of it. */
  readonly symptom: string;
  /** How people come to make it. */
  readonly why: string;
  readonly fix: string;
  /** The question to ask yourself; the rule, with its paper and section; the fix, concrete, without the code. */
  readonly hints: readonly [question: string, rule: string, fix: string];
  /** Paper and section whose rule it breaks. */
  readonly source: string;
  /** The functions of the contract that go wrong by it; any unless given. Where another one is found at fault, it isn't named. */
  readonly affects?: readonly string[];
  /** Required, unless given under its deprecated name. */
  readonly signals?: readonly (EvidenceSignal | CodeSignal)[];
}

/** Something that a run shows. */
export interface EvidenceSignal {
  readonly kind: 'test' | 'rule' | 'trace';
  readonly weight: Weight;
  /** One short phrase for people: what was seen. */
  readonly says: string;
  readonly seen: (evidence: Evidence) => boolean;
}

/** Something that stands in the code. It supports, and never decides. */
export interface CodeSignal {
  readonly kind: 'code';
  readonly weight: Weight;
  readonly says: string;
  /** The place where it stands, if it does. */
  readonly find: (code: Code) => Place | undefined;
  /** Small files: each wrong one must match the pattern, and none of the right ones. */
  readonly examples: { readonly wrong: readonly string[]; readonly right: readonly string[] };
}

/**
 * 1: it fits, as it fits other mistakes. 2: it speaks for this one. 3: hardly anything else does this.
 * 4: nothing else that we know does this. Below 0: it speaks as much against it.
 * A mistake is named from a sum of 3 on, if at least one signal is of a run.
 */
export type Weight = -4 | -3 | -2 | -1 | 1 | 2 | 3 | 4;

// Deprecated names, which instructors' files may use.

interface DeprecatedFields {
  /** @deprecated Use `affects`. */
  readonly spoils?: readonly string[];
  /** @deprecated Use `signals`. */
  readonly signs?: readonly (EvidenceSignal | CodeSignal)[];
}

/** @deprecated Use `EvidenceSignal`. */
export type EvidenceSign = EvidenceSignal;
/** @deprecated Use `CodeSignal`. */
export type CodeSign = CodeSignal;

/** Renames the deprecated fields of a loaded, not yet validated mistake. */
export function renameDeprecatedFields(mistake: unknown): unknown {
  if (typeof mistake !== 'object' || mistake === null) return mistake;
  const { signs, spoils, ...fields } = mistake as Record<string, unknown>;
  return { signals: signs, ...(spoils !== undefined && { affects: spoils }), ...fields };
}
