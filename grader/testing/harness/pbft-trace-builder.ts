import type { Adversaries } from '../../harness/node/behaviour.ts';
import { isClient, type Message } from '../../harness/node/node.ts';
import { freshPbftClient, freshReplica, type PbftClientState, type PbftState } from '../../protocols/pbft/state.ts';
import { pbftMessages, requestOf, signedBy } from '../../protocols/pbft/script.ts';
import { TraceBuilder, type StateShape } from './trace-builder.ts';

type PbftNodeState = PbftState & PbftClientState;

const pbftShape: StateShape<PbftNodeState> = {
  stateOf: (node, fields) => ({ ...(isClient(node) ? freshPbftClient(4) : freshReplica(4)), ...fields }),
  diskOf: () => ({}),
};

/** Starts a trace with four replicas and two clients. */
export function pbftTraceBuilder(adversaries?: Adversaries): TraceBuilder<PbftNodeState> {
  return new TraceBuilder<PbftNodeState>({ S1: {}, S2: {}, S3: {}, S4: {}, C1: {}, C2: {} }, pbftShape, adversaries);
}

/** Two client requests, and builders of their messages for view 0, sequence number 1. */
export const [requestA, requestB] = [requestOf('C1', 1), requestOf('C2', 1)] as const;
export const [messagesForA, messagesForB] = [pbftMessages(requestA), pbftMessages(requestB)] as const;

export const reply = (replica: string, result: string, timestamp = 1, client = 'C1') =>
  signedBy(replica, { type: 'reply', view: 0, timestamp, client, replica, result });

/** Options for a step that is triggered by this message. */
export const arrives = (from: string, message: Message) => ({ event: { kind: 'message', from, message } }) as const;
