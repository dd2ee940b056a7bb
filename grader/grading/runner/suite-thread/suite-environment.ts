import type { CodeHost } from '../../../harness/cluster/code-host.ts';
import type { LoadedModule } from '../../../harness/protocol/node-factory.ts';
import type { ChildLine, JobUnit } from '../job.ts';

/** What the code inside a suite process needs from its platform. It is the counterpart of the runner's `Backend`. */
export interface SuiteEnvironment {
  /** Sends a message to the runner. A hang right afterwards must not lose it. */
  readonly send: (line: ChildLine) => void;
  readonly commands: CommandSource;
  /** Evaluates a compiled module, once for each distinct URL. */
  readonly importModule: (url: string) => Promise<LoadedModule>;
  readonly readModule: (url: string) => string;
  readonly writeModule: (url: string, code: string) => void;
  /** Set in isolated grading. */
  readonly sandboxes?: Sandboxes | undefined;
}

/** Delivers the runner's commands: `WARM_UP`, `GO`, or a `ClaimReply` as JSON. */
export interface CommandSource {
  /** Returns a function that removes the listener. */
  readonly listen: (onCommand: (command: string) => void) => () => void;
  /** Returns the commands that have arrived while the event loop was blocked. */
  readonly poll: () => readonly string[];
}

/** A code host in a process of its own. */
export interface Sandbox extends CodeHost {
  readonly beginTest: () => void;
  readonly close: () => void;
}

/**
 * The sandboxes that execute the submission, the reference solution, and the mix of both that locates a faulty function
 * (`onTrial`). They are separate so that code that escapes its compartment during grading can't read the solution. Each
 * starts on demand.
 */
export type UnitSandboxes = Readonly<
  Record<'submissionHost', Sandbox> & Partial<Record<'reference' | 'onTrial', Sandbox>>
>;

export interface Sandboxes {
  /** Returns the sandboxes that all suites of a unit share, closing those of the previous unit. */
  readonly forUnit: (unit: JobUnit, notify: (status: 'heartbeat' | 'loading' | 'loaded') => void) => UnitSandboxes;
  /** Starts a sandbox for the unit's instrumented submission. */
  readonly forInstrumented: (unit: JobUnit, code: string, onHeartbeat: () => void) => Sandbox;
}
