import type { Message, NodeId } from '../../harness/node/node.ts';
import { isBallot, type Ballot, type PbftRequest } from './messages.ts';
import type { Signed } from '../../harness/node/signing.ts';

export type { Ballot } from './messages.ts';

/** Returns the message if it is a "ballot" (a pre-prepare, prepare or commit) that `node` signed and did not relay. */
export function ownBallot(message: Message, node: NodeId): Signed<Ballot> | undefined {
  return isBallot(message) && message.signer === node ? message : undefined;
}

/** Abbreviates a digest for display. */
export function digestText(digest: string): string {
  return digest.slice(0, 6);
}

export function formatSlot({ view, seq }: { readonly view: number; readonly seq: number }): string {
  return `sequence number ${seq} of view ${view}`;
}

/** Returns a request's display name, which is unique because clients never reuse a timestamp. */
export function requestKey({ client, timestamp }: Pick<PbftRequest, 'client' | 'timestamp'>): string {
  return `${client}'s request ${timestamp}`;
}
