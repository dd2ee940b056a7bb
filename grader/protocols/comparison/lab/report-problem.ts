import { splitProblem, type Mismatch, type Problem as RowProblem } from '../../../harness/suite/problem.ts';
import { wrong, type PathKey, type WrongFact } from '../../../harness/trace/wrong-fact.ts';

/** A category of report checks. Each test checks only some categories, so one mistake doesn't fail every test. */
export type Aspect = 'runs' | 'steady' | 'change' | 'figures' | 'proxies' | 'claims';

/** An error in a report. */
export interface Problem {
  readonly aspect: Aspect;
  /** The location in the report, such as `change.messages of Raft`. */
  readonly name: string;
  /** The path to that location. */
  readonly wrong: WrongFact;
  readonly got: string;
  readonly mismatch?: Mismatch;
  readonly expected: string;
  /** A one-sentence explanation. */
  readonly because: string;
}

/** Returns a function that adds a problem to `problems`. Its paths begin below the report's field `root`. */
export function problemAdder(problems: Problem[], aspect: Aspect, root: PathKey) {
  return (name: string, path: readonly PathKey[], got: RowProblem | string, expected: string, because: string): void =>
    void problems.push({ aspect, name, wrong: wrong.result(root, ...path), ...splitProblem(got), expected, because });
}
