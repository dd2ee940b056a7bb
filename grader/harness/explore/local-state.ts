import type { Fault } from '../cluster/code-error.ts';
import type { StepInput } from '../cluster/hosted-node.ts';
import type { Message, Milliseconds, NodeId, RequestId } from '../node/node.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import type { InputId, LocalStateId, MessageId } from './ids.ts';
import type { Rpc } from './node-run.ts';

/** Everything that determines one node's future behaviour during model checking. */
export interface LocalState {
  /** Index into the list of nodes. */
  readonly nodeIndex: number;
  /** How many times the node has crashed. */
  readonly incarnation: number;
  /** The node's clock. */
  readonly now: Milliseconds;
  readonly isUp: boolean;
  readonly state: StateCopy;
  readonly disk: StateCopy;
  /** The timers that are set and that the model allows to fire. */
  readonly timers: readonly string[];
  /** Set while the node's code has pending promises, in which case `state` alone doesn't determine its behaviour. */
  readonly waiting: Suspension | null;
}

/**
 * A node's inputs since it was last idle. Promises can't be copied, so a suspended node is restored by replaying these
 * inputs.
 */
export interface Suspension {
  /** The node's state when it was last idle. */
  readonly idleState: StateCopy;
  readonly inputs: readonly StepInput[];
  readonly inputIds: readonly InputId[];
  readonly rpcs: readonly Rpc[];
}

/** A request in flight. */
export interface Request {
  readonly kind: 'request';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  /** The sender's incarnation, or -1 for an injected message, whose reply is discarded. */
  readonly incarnation: number;
  /** For an RPC, its id, counted from when the sender was last idle. */
  readonly rpc: RequestId | undefined;
}

/** A message, reply or client request in flight. Equal messages share one id. */
export type Envelope =
  | Request
  | (Omit<Request, 'kind'> & { readonly kind: 'reply'; readonly reply: unknown })
  | { readonly kind: 'client'; readonly to: NodeId; readonly message: unknown };

/** An input to one node: a message arrival, a timer expiry, a start, a crash or a restart. */
export type NodeInput =
  | { readonly kind: 'arrive'; readonly messageId: MessageId }
  | { readonly kind: 'fire'; readonly timer: string }
  | { readonly kind: 'start' | 'crash' | 'restart' };

/** A local transition: the result of one input in one local state. */
export interface Transition {
  readonly from: LocalStateId;
  readonly inputId: InputId;
  readonly to: LocalStateId;
  /** The messages sent, in order. */
  readonly messageIds: readonly MessageId[];
  readonly events: readonly TraceEvent[];
  /** Set if the node crashed after emitting this many effects. */
  readonly afterEffects?: number;
  readonly fault?: Fault;
  readonly isLivelocked?: true;
}
