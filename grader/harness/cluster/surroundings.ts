import type { Message, Milliseconds, NodeId, RequestId } from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';
import type { NodeHost } from './node-host.ts';
import type { ParcelName } from './schedule.ts';

/** A message or reply on its link. */
export interface Parcel {
  readonly name: ParcelName;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly label: string;
  readonly message: Message;
  readonly id: RequestId;
  /** Set on the way back. */
  readonly reply?: { readonly value: unknown; readonly incarnation: number };
  readonly incarnation: number;
}

/** What comes due for a server. */
export type Due =
  | { readonly kind: 'parcel'; readonly parcel: Parcel }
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
      readonly name: ParcelName;
    }
  | {
      readonly kind: 'written';
      readonly node: NodeHost;
      readonly life: number;
      readonly contents: StateCopy;
      /** Part of the step that began the write, where writes take no time. */
      readonly isInstant?: true;
    };

/** What is around the servers: it decides when things come due, and what becomes of a message. */
export interface Surroundings {
  now(): Milliseconds;
  post(parcel: Parcel): void;
  plan(afterMs: Milliseconds, due: Due): void;
}
