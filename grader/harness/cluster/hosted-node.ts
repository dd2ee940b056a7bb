import type { Behaviour } from '../node/behaviour.ts';
import {
  isClient,
  type Milliseconds,
  type Message,
  type NodeEvent,
  type NodeId,
  type RequestId,
} from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';
import type { Fault } from './code-error.ts';
import type { CallAction, RecordedCall, Trial } from './trial-data.ts';

/**
 * The boundary between node code and the simulator. Only plain data crosses it, so the code can be hosted in this realm
 * or in another process.
 */

/** The arguments for starting one incarnation of a node. Its state is a fresh state overlaid with `contents`. */
export interface NodeInit {
  readonly node: NodeId;
  readonly servers: readonly NodeId[];
  /** Client nodes, which servers may also send to. */
  readonly clients?: readonly NodeId[];
  /** Set if this node is Byzantine. */
  readonly adversary?: Behaviour;
  /** The protocol implementation to run, for a task that compares several. */
  readonly stack?: string;
  /** The incarnation number: 0 at first, incremented by each restart. */
  readonly life: number;
  /** Seed of the node's random numbers. */
  readonly seed: number;
  /** The disk contents, or other initial fields. */
  readonly contents: StateCopy;
  /**
   * Set for a trial: a rerun that locates a bug by delegating selected calls to the reference solution. Both
   * implementations must be loaded.
   */
  readonly trial?: Trial;
  /**
   * Set in a real process, where no trace or checker reads the states. A step then returns no digest and only a shallow
   * copy of the state, so its cost doesn't grow with the state. What is persisted or sent is still copied in full.
   */
  readonly isUntraced?: boolean;
}

/** The nodes that this node may send to. Servers reach all other nodes; clients reach only servers. */
export function reachableFrom({
  node,
  servers,
  clients = [],
}: Pick<NodeInit, 'node' | 'servers' | 'clients'>): readonly NodeId[] {
  return [...servers, ...(isClient(node) ? [] : clients)].filter((other) => other !== node);
}

/** Instantiates a node's code and creates its initial state. */
export type OpenNode = (init: NodeInit) => HostedNode | Promise<HostedNode>;

/** One incarnation of a node, from a start to the next crash, wherever its code runs. */
export interface HostedNode {
  /** The initial state. */
  readonly born: StateCopy;
  /** The persistent fields of the initial state. */
  readonly durable: StateCopy;
  /** Set if the code threw while creating the initial state. */
  readonly fault?: Fault;
  /** Whether the code runs in another process. */
  readonly isRemote?: boolean;
  /** Handles one event. Returns a promise if the step needs a turn of the event loop or runs in another process. */
  step(input: StepInput): StepOutput | Promise<StepOutput>;
  /** Ends the incarnation. Any of its code that still runs has no effect. */
  close(): void;
}

export interface StepInput {
  readonly event: NodeEvent;
  /** This server's clock, in virtual milliseconds. */
  readonly now: Milliseconds;
  /** The current disk contents. */
  readonly disk: StateCopy;
  /** The id with which the code can reply, if the event is a request. */
  readonly request?: RequestId;
  /** Settles one of the code's promises: an RPC, by reply or timeout, or the oldest write. */
  readonly settle?: Settlement;
  /** Replace the state with a copy first, so that references held outside the state go stale. */
  readonly exchange?: boolean;
  /** Raises the limit on loop iterations. */
  readonly hasLargeInput?: boolean;
  /** Replaces whatever the step prints with a note. */
  readonly isMuted?: boolean;
}

export type Settlement =
  | { readonly kind: 'reply'; readonly id: RequestId; readonly reply: unknown }
  | { readonly kind: 'timeout'; readonly id: RequestId }
  | { readonly kind: 'written' };

/** An action that node code requested through its context. Request ids increase within an incarnation. */
export type Effect =
  /** `timeoutMs` is set for RPCs. */
  | {
      readonly kind: 'send';
      readonly to: NodeId;
      readonly message: Message;
      readonly id: RequestId;
      readonly timeoutMs?: Milliseconds;
    }
  | { readonly kind: 'reply'; readonly request: RequestId; readonly reply: unknown }
  /** `contents` holds the persistent fields at the time of the call. */
  | { readonly kind: 'persist'; readonly contents: StateCopy }
  /** `afterMs` is absent for `ctx.work()`, whose duration the simulator chooses. */
  | { readonly kind: 'timer'; readonly name: string; readonly afterMs?: Milliseconds }
  | { readonly kind: 'cancel'; readonly name: string }
  | { readonly kind: 'apply'; readonly index: number; readonly entry: unknown; readonly result: unknown }
  | { readonly kind: 'decide'; readonly value: unknown };

/**
 * Whether the timer implements `ctx.work()` or `ctx.after(0)`. Without a simulated clock, such timers fire right after
 * their step.
 */
export function isImmediateTimer(timer: string): boolean {
  return isExecution(timer) || timer.startsWith('soon ');
}

/** Whether the timer ends a call of the state machine. */
export function isExecution(timer: string): boolean {
  return timer.startsWith('work ');
}

/** Whether the timer implements `ctx.work()` or `ctx.after()`. */
export function isSleep(timer: string): boolean {
  return isImmediateTimer(timer) || timer.startsWith('after ');
}

/** Describes the call that set this timer. The harness also uses timers to implement waits. */
export function describeTimer(timer: string): string {
  if (isExecution(timer)) return 'calls the state machine';
  return isSleep(timer) ? 'starts a wait' : 'sets a timer';
}

/**
 * A warning that the code did something that its task doesn't support, such as setting a timer that no handler
 * receives. That may be harmless, so a caveat never fails a test. It is only used to explain a failure.
 */
export interface Caveat {
  readonly text: string;
  /** The function at fault, if it returned a promise where its caller expected a value. */
  readonly function?: string;
  /** The function that `text` says must not be async. */
  readonly asyncFunction?: string;
}

export interface StepOutput {
  readonly effects: readonly Effect[];
  /** The state after the step. Unchanged parts are shared with the previous state. */
  readonly after: StateCopy;
  /** The digest of `after`, if the program defines one. */
  readonly digest?: string;
  /** Console output. */
  readonly output: readonly string[];
  /**
   * Set if the code is still waiting: `handler` if a handler's promise is unsettled, `other` for any other RPC or
   * sleep.
   */
  readonly pending?: 'handler' | 'other';
  /** In a trial, the functions under test that were called, in order. */
  readonly calls?: readonly RecordedCall[];
  /** In a trial, the actions of the recorded call and the state changes made while it waited. */
  readonly doings?: readonly CallAction[];
  readonly caveat?: Caveat;
  readonly fault?: Fault;
}
