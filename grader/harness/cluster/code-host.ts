import type { Fault } from './code-error.ts';
import type { Caveat, NodeInit, HostedNode } from './hosted-node.ts';
import type { RecordedCall, Trial } from './trial-data.ts';

/**
 * Identifies one evaluation of the submission's module. Instances share no module-level variables. 0 is the primary
 * one, 1 and 2 expose reliance on such variables, and 3 is for trials: reruns that locate a bug by delegating calls to
 * the reference solution.
 */
export type Instance = 0 | 1 | 2 | 3;

/** A call of a pure function, in serializable form. */
export interface PureCall {
  /** The name of the exported function. */
  readonly call: string;
  readonly args: readonly unknown[];
  readonly hasLargeInput?: true;
  /** Replaces whatever the call prints with a note. */
  readonly isMuted?: true;
  /** Arguments, or fields of arguments, that can't be serialized and that the host builds from a spec. */
  readonly made: readonly { readonly arg: number; readonly field?: string; readonly of: ArgumentSpec }[];
  /** Selects the calls that the reference handles, on a host that supports trials. */
  readonly trial?: Trial;
}

/**
 * Describes a non-serializable argument: a function from an index to `values[index]`, or a protocol model that allows
 * `stepsMax` steps.
 */
export type ArgumentSpec =
  | { readonly kind: 'lookup'; readonly values: readonly unknown[] }
  | { readonly kind: 'model'; readonly model: object; readonly stepsMax: number };

/** An error in loading a file, with the output printed before it. */
export type LoadFault = Fault & { readonly output: readonly string[] };

export interface PureOutcome {
  readonly result?: unknown;
  readonly caveat?: Caveat;
  readonly fault?: Fault;
  readonly output: readonly string[];
  /** In a trial, the functions under test that were called, in order. */
  readonly calls?: readonly RecordedCall[];
}

/**
 * Executes the submission. Suites reach it only through this interface and exchange only plain data, so it can run in
 * this process or another.
 */
export interface CodeHost {
  /** Loads an instance and returns the load error, if any. Must precede any other use of that instance. */
  load(instance: Instance): Promise<LoadFault | undefined>;
  /**
   * Creates a node from the module under test and the reference solutions of the other tasks. A capstone (a task that
   * combines the learner's earlier solutions) uses those solutions instead, except for the tasks in `swapped`.
   */
  openNode(instance: Instance, init: NodeInit, swapped?: readonly string[]): HostedNode | Promise<HostedNode>;
  /** The tasks that `swapped` may have, with the graded one last. Empty except in a capstone. */
  readonly swappable: readonly string[];
  /**
   * Creates a single-node fixture for table-driven tests. The client event `{ call, with }` calls the export named
   * `call` with the input `with`.
   */
  openBench(instance: Instance, init: NodeInit): HostedNode | Promise<HostedNode>;
  callPure(instance: Instance, call: PureCall): PureOutcome | Promise<PureOutcome>;
  /** How many runs or table rows a suite should execute concurrently. */
  readonly width: number;
}

/** Returns the earlier tasks in `learnerParts` plus the capstone `task`, or none if there are no earlier tasks. */
export function swappableTasks(learnerParts: Readonly<Record<string, unknown>>, task: string): readonly string[] {
  const earlier = Object.keys(learnerParts);
  return earlier.length === 0 ? [] : [...earlier, task];
}
