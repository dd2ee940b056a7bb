import type { ToleranceCase, ViolationCase } from '../protocols/byzantine-faults/wrapper-scenarios.ts';

/** @deprecated Use `ViolationCase`. */
export type Assault = ViolationCase;
/** @deprecated Use `ToleranceCase`. */
export type Besieged = ToleranceCase;

interface RenamedVerbs {
  readonly expectViolation: (cases: readonly ViolationCase[]) => Promise<void>;
  readonly expectTolerance: (cases: readonly ToleranceCase[]) => Promise<void>;
}

export interface DeprecatedVerbs {
  /** @deprecated Use `expectViolation`. */
  readonly assault: RenamedVerbs['expectViolation'];
  /** @deprecated Use `expectTolerance`. */
  readonly besiege: RenamedVerbs['expectTolerance'];
}

/** Adds deprecated aliases, which instructors' suites may import, to the functions ("verbs") of `#harness/suite`. */
export function withDeprecatedVerbs<Verbs extends RenamedVerbs>(verbs: Verbs): Verbs & DeprecatedVerbs {
  const aliases = { assault: verbs.expectViolation, besiege: verbs.expectTolerance };
  return { ...verbs, ...aliases };
}
