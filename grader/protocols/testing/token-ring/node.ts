import type { Context, Message, NodeId, NodeProgram } from '../../../harness/node/node.ts';

export interface RingState {
  holds: boolean;
  /** The highest turn in which this server has held the token. */
  turn: number;
}

export interface Token extends Message {
  readonly type: 'token';
  readonly turn: number;
}

/** The handlers that the task implements. */
export interface RingPart {
  /** Handles a token, which may be a duplicate. */
  onToken(state: RingState, token: Token, ctx: Context): void;
  /** Passes the token to the next server. Called when the hold timer fires. */
  passOn(state: RingState, ctx: Context): void;
}

/** Returns a server's initial state. S1 starts with the token. */
export function fresh(id: NodeId): RingState {
  return { holds: id === 'S1', turn: 0 };
}

export function nodeOf(part: RingPart, durable: readonly string[]): NodeProgram<object> {
  return {
    fresh,
    durable,
    step: (nodeState, event, context) => {
      const state = nodeState as RingState;
      if (event.kind === 'message') part.onToken(state, event.message as Token, context);
      if (event.kind === 'timer' && state.holds) part.passOn(state, context);
      // Hold the token for 20 ms before passing it on.
      if (state.holds && event.kind !== 'timer') context.setTimer('pass', 20);
    },
  };
}
