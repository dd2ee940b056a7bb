import type { NodeEvent, NodeId } from '../node/node.ts';
import type { Effect } from './hosted-node.ts';

/** Observes the steps of all nodes in this realm, so that changes can be attributed to lines of the submission. */
export interface StepObserver {
  /** `state` is the node's mutable state object. */
  onStep(node: NodeId, event: NodeEvent, state: object): void;
  /** Called before a call of a pure function, which runs outside any node. */
  onPureCall?(): void;
  /** Called after a step or a pure call, with what it printed. */
  onStepEnd?(output: readonly string[]): void;
  onEffect(effect: Effect): void;
  /** Called if `ctx.reply` has no request to answer. */
  onLostReply?(): void;
  /** Called when `ctx.rpc` or `ctx.execute` starts. Returns a callback to run if that call fails. */
  onAsyncCall?(): (error: unknown) => void;
}

/** Set only while an instrumented submission runs. */
export let stepObserver: StepObserver | undefined;

export function setStepObserver(observer: StepObserver | undefined): void {
  stepObserver = observer;
}
