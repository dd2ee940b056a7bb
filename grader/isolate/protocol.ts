import type { Json } from '../harness/kernel/codec.ts';
import type { Instance } from '../harness/suite/code-host.ts';
import type { StateCopy } from '../harness/trace/events.ts';
import type { Delta } from './delta.ts';

/**
 * A request from the grader to the process hosting a submission. Each line on the wire is a JSON array of requests or
 * responses. Every request gets one response, in order and with the same number. Responses are untrusted, and
 * `read-responses.ts` validates them.
 */
export type HostRequest =
  | ({ readonly op: 'configure' } & Configuration)
  /** Starts a test, discarding output and guard violations left over from the previous one. */
  | { readonly op: 'begin' }
  | { readonly op: 'load'; readonly instance: Instance }
  | {
      readonly op: 'open';
      readonly handle: number;
      readonly kind: 'node' | 'bench';
      readonly instance: Instance;
      readonly birth: Json;
      readonly swapped?: string;
    }
  /** `disk` is sent only if it differs from the contents that the child has tracked. */
  | { readonly op: 'step'; readonly handle: number; readonly input: Json; readonly disk?: Json }
  | { readonly op: 'close'; readonly handle: number }
  | { readonly op: 'pure'; readonly instance: Instance; readonly call: Json };

export type NumberedRequest = readonly [number: number, ask: HostRequest];

/** The code sent to the child. It contains script names instead of file paths. */
export interface Configuration {
  readonly task: string;
  readonly part: string;
  readonly exports: readonly string[];
  readonly submission: NamedScript;
  /** In a capstone, the learner's own earlier solutions by task. */
  readonly own: Readonly<Record<string, NamedScript>>;
  /** Scripts of the reference solutions that are needed, by task. */
  readonly references: Readonly<Record<string, string>>;
  /** Enables trials, in which the task's reference handles selected calls. */
  readonly isOnTrial?: boolean;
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
}

/** The code that a child process is to run, before paths and source maps are stripped. */
export interface HostedCode extends Omit<Configuration, 'submission' | 'own'> {
  readonly submission: Script;
  readonly own: Readonly<Record<string, Script>>;
}

export interface OpenResponse {
  readonly born: Json;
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

/** A write is sent as a delta from the same fields of the new state, which is usually empty. */
export type EffectJson = { readonly persist: Delta } | { readonly effect: Json };

/**
 * A result (`is`) or an error. An error means a protocol bug or a compromised child; a submission's ordinary errors are
 * results.
 */
export type HostResponse = { readonly is: Json } | { readonly error: string };

export type NumberedResponse = readonly [number: number, answer: HostResponse];

/** Returns the fields of `state` whose names occur in `template`. */
export function pickStateFields(state: StateCopy, template: StateCopy): StateCopy {
  return Object.fromEntries(Object.keys(template).map((name) => [name, state[name]]));
}
