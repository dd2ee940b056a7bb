import type { NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';

/** The round's proposer proposes a value. Buchman, Kwon & Milosevic 2018, Algorithm 1, line 19. */
export interface Proposal {
  readonly type: 'proposal';
  readonly height: number;
  readonly round: number;
  readonly value: Plain;
  /** The round in which, according to the proposer, more than two thirds prevoted this value; -1 for a new value. */
  readonly validRound: number;
}

/** A validator's first vote of a round. Lines 24, 30, 59. */
export interface Prevote {
  readonly type: 'prevote';
  readonly height: number;
  readonly round: number;
  /** The id of the value; null is a vote for nil, that is, for no value. */
  readonly id: string | null;
}

/** A validator's second vote of a round. Lines 40, 45, 63. */
export interface Precommit {
  readonly type: 'precommit';
  readonly height: number;
  readonly round: number;
  readonly id: string | null;
}

export type TendermintMessage = Proposal | Prevote | Precommit;
export type TendermintVote = Prevote | Precommit;

/**
 * Requests all messages from `height` on, except those whose signatures are in `have`. Implements the gossip layer that
 * the paper assumes (§2.1).
 */
export interface GossipRequest {
  readonly type: 'want';
  readonly height: number;
  readonly have: readonly string[];
}

export interface GossipReply {
  readonly messages: readonly Signed<TendermintMessage>[];
}

/** Identifies a timeout. Lines 57 to 67. */
export interface Timeout {
  readonly step: Step;
  readonly height: number;
  readonly round: number;
}

/** A validator's step within a round. Line 3. */
export type Step = 'propose' | 'prevote' | 'precommit';

const isIntegerAtLeast = (value: unknown, min: number): boolean =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= min;

/** Whether a message is well formed. Doesn't check its contents or signature. */
export function isTendermintMessage(message: unknown): message is Signed<TendermintMessage> {
  if (typeof message !== 'object' || message === null) return false;
  const { type, height, round, id, value, validRound, signer, signature } = message as Readonly<
    Record<string, unknown>
  >;
  if (
    !isIntegerAtLeast(height, 1) ||
    !isIntegerAtLeast(round, 0) ||
    typeof signer !== 'string' ||
    typeof signature !== 'string'
  )
    return false;
  if (type === 'proposal') return value !== undefined && isIntegerAtLeast(validRound, -1);
  return (type === 'prevote' || type === 'precommit') && (id === null || typeof id === 'string');
}

/** Returns the message if it is a Tendermint message signed by `node`, rather than a relayed one. */
export function ownMessage(message: unknown, node: NodeId): Signed<TendermintMessage> | undefined {
  return isTendermintMessage(message) && message.signer === node ? message : undefined;
}
