import type { CodeHost } from '../cluster/code-host.ts';
import type { OpenNode } from '../cluster/hosted-node.ts';
import type { Run } from '../cluster/simulation.ts';
import type { HiddenStateEvidence } from '../explore/hidden-state.ts';
import type { RunSetup } from '../protocol/run-setup.ts';
import type { FailureFacts, CommonRunFacts } from './failure-facts.ts';
import type { Problem } from './problem.ts';
import type { CallOutcome, Row } from './row.ts';
import type { WrongStep } from './steps.ts';

/** What failed, and how to repeat it. A verb throws this with its `TestFailure`, and the `Explainer` takes over. */
export type FailedCase =
  | FailedSimulation
  | FailedRunCase
  | FailedRowCase
  | { readonly kind: 'divergent-runs'; readonly run: Run; readonly repetition: Run; readonly play: PlayRun }
  | { readonly kind: 'divergent-walk'; readonly difference: HiddenStateEvidence; readonly repeat: RepeatCase }
  | { readonly kind: 'divergent-rows'; readonly repeat: RepeatCase }
  /** A protocol's own verb returns its failure with the explanation. */
  | { readonly kind: 'custom'; readonly describe: (facts: FailureFacts) => FailureFacts };

/** Runs a cluster again, on the nodes that `open` creates. */
export type PlayRun = (open: OpenNode) => Promise<Run>;

/** Repeats the calls of a case, with `host` executing the code under test. */
export type RepeatCase = (host: CodeHost) => Promise<unknown>;

/** Where a failed run comes from. */
export interface RunOrigin extends Pick<
  CommonRunFacts,
  'during' | 'seed' | 'states' | 'tags' | 'culprits' | 'shrunkFrom'
> {
  /** The configuration needed to replay the run. */
  readonly runSetup?: RunSetup;
}

/** Derives other runs from a scenario's failed one. */
export interface RunRepeater {
  /** Minimizes the run, or returns null if that is not possible. */
  shrink(run: Run): Promise<Run | null>;
  repeat(run: Run): PlayRun;
  /** Repeats the run if its prints may have been dropped, unless that would be slow. */
  withOutput(run: Run): Promise<Run>;
  /** Repeats the unshrunk scenario for this seed and the next few, unless they would be too long. */
  otherRuns(run: Run): readonly PlayRun[];
}

/** A run of a scenario, which `runner` can shrink and repeat. */
export interface FailedSimulation {
  readonly kind: 'simulation';
  readonly run: Run;
  readonly origin: RunOrigin;
  readonly runner: RunRepeater;
}

/** A run that is shown as it is. Without `play`, only its whole test can be repeated. */
export interface FailedRunCase {
  readonly kind: 'run';
  readonly run: Run;
  readonly origin: RunOrigin;
  readonly play?: PlayRun;
}

export interface FailedRowCase {
  readonly kind: 'row';
  readonly row: Row;
  /** Absent for calls outside a table. */
  readonly table?: {
    readonly rows: readonly Row[];
    /** The outcomes of the row's calls that finished. */
    readonly outcomes: readonly CallOutcome[];
    readonly focus: Focus | undefined;
    /** Appends each call's outcome to `calls`, and throws if the row fails. */
    readonly repeat: (host: CodeHost, calls: CallOutcome[]) => Promise<void>;
  };
}

/** The part of a row that its failure is about. */
export interface Focus extends Pick<Problem, 'callNumber' | 'shown'> {
  readonly wrongStep?: WrongStep;
}
