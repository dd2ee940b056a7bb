import { isEqual } from '../kernel/plain.ts';
import type { StateCopy } from '../trace/events.ts';
import { short } from '../kernel/abridged-text.ts';
import { locate } from './code-error.ts';
import { stackTraceOf } from './stack-trace.ts';
import type { Effect } from './hosted-node.ts';
import type { CallAction } from './trial-data.ts';

/**
 * Records the state changes, effects and waits of one call to a learner's function, to diagnose statements that are in
 * the wrong order. Effects other than disk writes are recorded as `leave`, and state changes made by other handlers
 * while the call waits as `meanwhile`.
 */
export class CallRecorder {
  readonly #snapshot: () => StateCopy;
  readonly #files: readonly string[];
  #lastSnapshot: StateCopy | undefined;
  /** Whether the current step continues the recorded call, rather than running another handler. */
  #isInCall = true;
  #actions: CallAction[] = [];

  /** `snapshot` returns a copy of the node's current state. `files` identify the learner's code in stack traces. */
  constructor(snapshot: () => StateCopy, files: readonly string[]) {
    this.#snapshot = snapshot;
    this.#files = files;
  }

  begin(): void {
    this.#lastSnapshot = this.#snapshot();
    this.#isInCall = true;
  }

  end(): void {
    this.#recordChanges();
    this.#lastSnapshot = undefined;
  }

  beginStep(isInCall: boolean): void {
    this.#isInCall = isInCall;
  }

  endStep(): readonly CallAction[] {
    this.#recordChanges();
    if (this.#lastSnapshot && this.#isInCall) this.#actions.push({ kind: 'wait' });
    const actions = this.#actions;
    this.#actions = [];
    return actions;
  }

  recordEffect(effect: Effect): void {
    const description = this.#lastSnapshot && this.#isInCall ? describeEffect(effect) : undefined;
    if (description === undefined) return;
    this.#recordChanges();
    const at = locate(stackTraceOf(new Error()), this.#files);
    this.#actions.push({ kind: effect.kind === 'persist' ? 'write' : 'leave', says: description, ...(at && { at }) });
  }

  #recordChanges(): void {
    if (!this.#lastSnapshot) return;
    const [before, after] = [this.#lastSnapshot, this.#snapshot()];
    this.#lastSnapshot = after;
    for (const field of Object.keys({ ...before, ...after })) {
      if (isEqual(before[field], after[field])) continue;
      this.#actions.push({ kind: this.#isInCall ? 'change' : 'meanwhile', field, value: after[field] });
    }
  }
}

/** Returns undefined for timers, whose order rarely matters. */
export function describeEffect(effect: Effect): string | undefined {
  switch (effect.kind) {
    case 'send':
      return `sends ${effect.to} ${effect.message.type}`;
    case 'reply':
      return 'replies';
    case 'persist':
      return 'begins a write to disk';
    case 'apply':
      return `applies entry ${effect.index}`;
    case 'decide':
      return `decides ${short(effect.value)}`;
    case 'timer':
    case 'cancel':
      return undefined;
  }
}
