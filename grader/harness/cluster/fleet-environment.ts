import type { Message, Milliseconds, NodeId, RequestId } from '../node/node.ts';
import type { NodeHost, Write } from './node-host.ts';
import type { MessageRef } from './schedule.ts';

/** A message or reply in flight, with its routing information. */
export interface Envelope {
  readonly name: MessageRef;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The message type, as shown in the trace. */
  readonly label: string;
  readonly message: Message;
  readonly id: RequestId;
  /** Set for a reply, in which case `message` is the request. Includes the requester's incarnation. */
  readonly reply?: { readonly value: unknown; readonly incarnation: number };
  /** The sender's incarnation: how many times it has crashed. */
  readonly incarnation: number;
}

/**
 * A future event for a node: a message arrival, a timer expiry, an RPC timeout (`give-up`) or a completed write.
 * `setting` changes whenever the timer is set and `life` whenever the node crashes, which identifies obsolete events.
 */
export type PendingEvent =
  | { readonly kind: 'envelope'; readonly envelope: Envelope }
  | {
      readonly kind: 'timer';
      readonly node: NodeHost;
      readonly name: string;
      readonly setting: number;
      readonly isInstant?: true;
    }
  | {
      readonly kind: 'give-up';
      readonly node: NodeHost;
      readonly id: RequestId;
      readonly life: number;
      readonly name: MessageRef;
    }
  | (Write & {
      readonly kind: 'written';
      readonly node: NodeHost;
      /** Set if the write completes within the step that started it. */
      readonly isInstant?: true;
    });

/**
 * Supplies the nodes of a run (the fleet) with time and networking: `post` sends a message and `plan` schedules an
 * event.
 */
export interface FleetEnvironment {
  now(): Milliseconds;
  post(envelope: Envelope): void;
  plan(afterMs: Milliseconds, pending: PendingEvent): void;
}
