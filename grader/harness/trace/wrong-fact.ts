import type { NodeId } from '../node/node.ts';
import { actionOf, simpleFieldsOf, type Action } from './action-of.ts';
import type { EmittedEffect } from './events.ts';

/** A field's name, an array's index or a Map's key. */
export type PathKey = string | number;

export type { Action };

/** What a check found wrong, as data. A failure's explanation starts at the code that produced it. */
export type WrongFact = (
  | { readonly kind: 'state' | 'disk' | 'result'; readonly path: readonly PathKey[] }
  | { readonly kind: 'action'; readonly action: Action; readonly field?: string }
  | { readonly kind: 'missing'; readonly action: Action }
  | { readonly kind: 'throw' }
) & {
  /** In a run, the node that has it. Defaults to the violation's first node, or to the node that is stuck. */
  readonly node?: NodeId;
  /** In a table's row, the call by which it was wrong, from 1. Defaults to the call that was checked. */
  readonly call?: number;
  /** For a result in a run: the function that returned it, if the node calls it after each event. */
  readonly function?: string;
};

interface SentMessage {
  readonly to: NodeId;
  readonly message: object;
}

interface CallEffects {
  readonly effects: readonly EmittedEffect[];
}

export interface WrongFacts {
  /** A field of the state has a wrong value, or has failed to change: `wrong.state('matchIndex', 'S2')`. */
  state(...path: readonly PathKey[]): WrongFact;
  /** A field is not on the disk as it should be by now. */
  disk(...path: readonly PathKey[]): WrongFact;
  /** A call's result is wrong, or one part of it. */
  result(...path: readonly PathKey[]): WrongFact;
  /**
   * An action should not have happened. With `field`, it was due, but that field of it is wrong. Only the simple fields
   * of `identity` count, so it may come from the submission.
   */
  action(kind: Action['kind'], identity?: unknown, field?: string): WrongFact;
  /**
   * Like `action`, for an effect or a sent message that the check has observed. Given the row's `outcomes` from the
   * first call on, it also names the call that emitted it.
   */
  effect(effect: EmittedEffect | SentMessage, field?: string, outcomes?: readonly CallEffects[]): WrongFact;
  /** An action was due and did not happen: `wrong.missing('send', { type: 'commit', seq: 1 })`. */
  missing(kind: Action['kind'], identity?: Action['with']): WrongFact;
}

/** Builds the `wrong` of a row's `Problem`, a checker's `Violation` or a `StuckNode`. */
export const wrong: WrongFacts = {
  state: (...path) => ({ kind: 'state', path }),
  disk: (...path) => ({ kind: 'disk', path }),
  result: (...path) => ({ kind: 'result', path }),
  action: (kind, identity, field) => ({
    kind: 'action',
    action: { kind, with: simpleFieldsOf(identity) },
    ...(field !== undefined && { field }),
  }),
  effect: (effect, field, outcomes = []) => {
    const index = outcomes.findIndex(({ effects }) => effects.some((emitted) => isSameEffect(emitted, effect)));
    return {
      kind: 'action',
      action: actionOf('message' in effect ? { ...effect, kind: 'send' } : effect),
      ...(field !== undefined && { field }),
      ...(index >= 0 && { call: index + 1 }),
    };
  },
  missing: (kind, identity = {}) => ({ kind: 'missing', action: { kind, with: identity } }),
};

function isSameEffect(emitted: EmittedEffect, observed: EmittedEffect | SentMessage): boolean {
  if (!('message' in observed)) return emitted === observed;
  return emitted.kind === 'send' && emitted.to === observed.to && emitted.message === observed.message;
}
