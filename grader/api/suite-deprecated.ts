// The released names of `#harness/suite` that no shipped suite uses. They keep working.
// Editors ignore a tag on a whole export statement, so each name has its own.

export {
  /** @deprecated Internal to the grader. */
  bindSuite,
  /** @deprecated Internal to the grader. */
  fuzz,
  /** @deprecated Internal to the grader. */
  played,
} from './bind-suite.ts';
export type {
  /** @deprecated Internal to the grader. */
  LoneAttacked,
} from '../protocols/byzantine-faults/lone-attack.ts';
export type {
  /** @deprecated Internal to the grader. */
  Attacked,
} from '../protocols/pbft/threshold/attacks.ts';
export {
  /** @deprecated Internal to the grader. */
  modelled,
} from '../protocols/paxos/models/rows.ts';
export type {
  /** @deprecated Internal to the grader. */
  DeprecatedVerbs,
  /** @deprecated Internal to the grader. */
  withDeprecatedVerbs,
} from './deprecated-verbs.ts';

// Names that have a replacement
/* oxlint-disable typescript/no-deprecated */
export {
  /** @deprecated Use `expectViolation`. */
  assault,
  /** @deprecated Use `expectTolerance`. */
  besiege,
} from './bind-suite.ts';
export { mismatch } from '../harness/suite/row-judge.ts';
// oxlint-disable-next-line no-restricted-imports -- Courses' suites may call these.
export { checkedSteps, judgeCallByCall, type CheckedStep, type JudgedCall } from '../legacy/judged-steps.ts';
export type { Assault, Besieged } from './deprecated-verbs.ts';
export {
  /** @deprecated Use `ask(node, propose(value))`. */
  asks,
  /** @deprecated Use `timeout(node, 'retry')`. */
  retry,
} from '../protocols/paxos/script.ts';
export {
  /** @deprecated Use `ask(node, { command })`. */
  asksFor,
} from '../protocols/multi-paxos/script.ts';
export {
  /** @deprecated Use `pbftMessages`. */
  pbftMessages as ballots,
  /** @deprecated Use `forgeriesOf`. */
  forgeriesOf as liesOf,
  /** @deprecated Use `ask(client, invoke(op))`. */
  invokes,
} from '../protocols/pbft/script.ts';
