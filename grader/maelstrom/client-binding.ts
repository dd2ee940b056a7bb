import type { Message } from '../harness/node/node.ts';
import type { Body } from './wire.ts';

/**
 * Translates between a node program's messages and the client messages of one workload of Maelstrom, Jepsen's test tool
 * for distributed systems.
 */
export interface ClientBinding {
  /** The workload's name in Maelstrom. */
  readonly workload: string;
  /** The supported client request types. */
  readonly types: readonly string[];
  /** Converts a request body to the program's message, or explains why it is malformed. */
  readonly toMessage: (
    from: string,
    body: Body & { readonly msg_id: number },
  ) => Message | { readonly problem: string };
  /** Converts the program's reply to a body, or explains why it is invalid. The caller adds the message ids. */
  readonly toBody: (request: Message, reply: unknown) => Body | { readonly problem: string };
}
