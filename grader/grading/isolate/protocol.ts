import type { Json } from '../../harness/kernel/json.ts';
import type { Instance } from '../../harness/cluster/code-host.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { Delta } from './delta.ts';

/**
 * A request from the grader to the process hosting a submission. Each line on the wire is a JSON array of requests or
 * responses. Every request gets one response, in order and with the same number. Responses are untrusted, and
 * `read-responses.ts` and `delta.ts` validate them.
 */
export type HostRequest =
  | ({ readonly op: 'configure' } & Configuration)
  /** Starts a test, discarding console output and recorded uses of forbidden globals from the previous one. */
  | { readonly op: 'begin' }
  // Evaluates the submission's module. Each numbered instance has separate module-level variables.
  | { readonly op: 'load'; readonly instance: Instance }
  | {
      readonly op: 'open';
      readonly handle: number;
      /** `bench` opens a fixture that calls the submission's exports directly, without the rest of a node. */
      readonly kind: 'node' | 'bench';
      readonly instance: Instance;
      /** The node's startup arguments: an encoded `NodeInit`. */
      readonly init: Json;
      /** The tasks whose reference solutions replace the learner's on this node. */
      readonly swapped?: readonly string[];
    }
  /** `disk` is sent only if it differs from the contents that the child has tracked. */
  | { readonly op: 'step'; readonly handle: number; readonly input: Json; readonly disk?: Json }
  | { readonly op: 'close'; readonly handle: number }
  // Calls an exported pure function, which needs no node.
  | { readonly op: 'pure'; readonly instance: Instance; readonly call: Json };

export type NumberedRequest = readonly [number: number, ask: HostRequest];

/** The code sent to the child. It contains script names instead of file paths. */
export interface Configuration {
  readonly task: string;
  /** The node module that the task implements, such as `commitment`. */
  readonly part: string;
  readonly exports: readonly string[];
  readonly submission: NamedScript;
  /** The learner's solutions to earlier tasks, by task id, for tests that combine several. */
  readonly own: Readonly<Record<string, NamedScript>>;
  /** Scripts of the reference solutions that are needed, by task. */
  readonly references: Readonly<Record<string, string>>;
  /** Lets the task's reference solution handle selected calls, to locate a faulty function. */
  readonly isOnTrial?: boolean;
  /** Whether the submission is instrumented to record its path. */
  readonly isInstrumented?: boolean;
}

/** A script with the name that it has in stack traces. */
export interface NamedScript {
  readonly name: string;
  readonly code: string;
}

/** A learner's compiled file, with the details that stay in the grader. */
export interface Script {
  /** Absolute path of the source. */
  readonly file: string;
  readonly code: string;
  /** Its source map, as JSON text. */
  readonly map: string;
  /** Whether concurrent runs can share one evaluation of the script. */
  readonly isStateless?: boolean;
}

/** The code that a child process is to run, before paths and source maps are stripped. */
export interface HostedCode extends Omit<Configuration, 'submission' | 'own'> {
  readonly submission: Script;
  readonly own: Readonly<Record<string, Script>>;
}

export interface OpenResponse {
  /** The node's initial state. */
  readonly born: Json;
  /** The persistent fields of the initial state. */
  readonly durable: Json;
  readonly fault?: Json;
}

export interface StepResponse {
  /** The new state, as a delta from the previous one. */
  readonly after: Delta;
  readonly effects: readonly EffectJson[];
  /** The remaining fields of the step's output, encoded. */
  readonly rest: Json;
}

/**
 * An encoded effect. A disk write is sent as a delta from the new state's persistent fields, so it is usually empty.
 */
export type EffectJson = { readonly persist: Delta } | { readonly effect: Json };

/**
 * A result (`is`) or an error. An error means a protocol bug or a compromised child; a submission's ordinary errors are
 * results.
 */
export type HostResponse = { readonly is: HostResult } | { readonly error: string };

export type HostResult = Json | OpenResponse | StepResponse;

export type NumberedResponse = readonly [number: number, answer: HostResponse];

/** Returns the fields of `state` whose names occur in `template`. */
export function pickStateFields(state: StateCopy, template: StateCopy): StateCopy {
  return Object.fromEntries(Object.keys(template).map((name) => [name, state[name]]));
}
