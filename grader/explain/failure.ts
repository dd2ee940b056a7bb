import type { ExclusiveUnion } from '../base/utility-types.ts';
import type { Json } from '../harness/kernel/json.ts';
import type { LaterCode } from '../harness/protocol/presentation.ts';
import type { FailedCase } from '../harness/suite/failed-case.ts';
import type {
  AbortFacts,
  CheckFacts,
  DivergenceFacts,
  LimitFacts,
  LoadFacts,
  RowFacts,
  StallFacts,
  ThrowFacts,
  ViolationFacts,
} from '../harness/suite/failure-facts.ts';
import type { TestVerdict } from '../harness/suite/outcome.ts';
import type { CodeFindings, Story } from './findings.ts';
import type { Explanation } from '../harness/checkers/linearizability/index.ts';

/** Everything that a learner may see about one failed test: the harness's facts, and their explanation. */
export type Failure = ExclusiveUnion<
  CodeFindings &
    (
      | (RowFacts & DescribedRow)
      | (CheckFacts & Pick<DescribedRun, 'eventLog'>)
      | (ViolationFacts & DescribedRun & DescribedHistory)
      | (StallFacts & DescribedRun & DescribedStall)
      | ((ThrowFacts | LimitFacts | DivergenceFacts) & DescribedRun)
      | LoadFacts
      | AbortFacts
    )
>;

/** The description of a failed run. It has a story only if a report may show the failure. */
export interface DescribedRun extends Story {
  /** The encoded trace up to the failure, for diagnosis and diagrams. Only the tail of a long run is included. */
  readonly trace?: Json;
  /** In `whole-raft`: the lesson step whose code the run used. */
  readonly laterCode?: LaterCode;
}

/** A row has a run of its own if the submission returns an attack, which the grader then plays. */
export interface DescribedRow extends DescribedRun, DescribedStall {
  /** `eventLog` in the shorter form that the main report shows. */
  readonly example?: readonly ExampleLine[];
  /**
   * Set if `example` lists the steps of a script that the submission returned. No line of code ran during them, so the
   * failure has no cause, place or path.
   */
  readonly isScript?: true;
}

/** A line that describes a table row's state or one of its calls. */
export interface ExampleLine {
  /** The call's number, counted from 1, if the row has several calls. */
  readonly call?: number;
  /** If the line describes several consecutive calls, the number of the last. `call` is the first. */
  readonly lastCall?: number;
  readonly text: string;
  /** For the state: the start of `text`, and then each field's part of it. */
  readonly state?: {
    readonly lead: string;
    readonly fields: readonly { readonly name: string; readonly text: string }[];
  };
}

interface DescribedHistory {
  /** For a linearizability violation, the operations that contradict each other. */
  readonly history?: Explanation;
}

interface DescribedStall {
  /** The stuck server's situation, and then its last changed private fields. */
  readonly stalledState?: readonly string[];
}

/** The fields that an explanation may add to a failure. They don't include `kind`. */
export type FailureDetails = CodeFindings &
  DescribedRow &
  DescribedHistory &
  Pick<CheckFacts, 'wrong' | 'got' | 'expected' | 'location' | 'stopBefore'>;

/** Adds what has been found out about a failure. The details must come from its own run or row, and so fit its kind. */
export function withExplanation(failure: Failure, details: FailureDetails | undefined): Failure {
  return { ...failure, ...details } as Failure;
}

/** For a protocol's own verb: defers the description of a failure until its verdict is decided. */
export function describedBy(describe: () => FailureDetails): FailedCase {
  return { kind: 'custom', describe: (facts) => withExplanation(facts, describe()) };
}

/** A verdict, with the failure behind it. */
export interface FailedOutcome {
  readonly verdict: TestVerdict;
  readonly failure: Failure;
}
