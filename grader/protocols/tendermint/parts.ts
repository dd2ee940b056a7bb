import type { Eventually } from '../../harness/node/eventually.ts';
import type { Milliseconds, NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed, SigningContext } from '../../harness/node/signing.ts';
import type { Precommit, Prevote, Proposal, TendermintMessage, Timeout } from './messages.ts';
import type { ValidatorState } from './state.ts';

/** The context passed to handlers. `peers` are the other validators. */
export interface TendermintContext extends SigningContext {
  /**
   * Returns the proposer of a round: S1 in the first round of height 1, and then each validator in turn. Buchman, Kwon
   * & Milosevic 2018, §3.1.
   */
  proposer(height: number, round: number): NodeId;
  /** Returns a value to propose. It is the same throughout the current height and round, even after a restart. */
  getValue(): Plain;
  /** Whether a value may be decided. The result depends only on the value. */
  isValid(value: Plain): boolean;
  /** The id that votes use for a value. */
  idOf(value: Plain): string;
  /** Voting power of a validator; 0 for any other node. */
  power(node: NodeId): number;
  /** Combined voting power of all validators. */
  readonly totalPower: number;
  /** Sends to all other validators. Your own messages count too, so store them yourself. */
  broadcast(message: Signed<TendermintMessage>): void;
  /** Calls `onTimeout` with this timeout after `afterMs`, whatever has happened meanwhile. */
  schedule(timeout: Timeout, afterMs: Milliseconds): void;
  /** Decides the value for the state's height. */
  commit(value: Plain): void;
}

/**
 * Task 20: a validator. Buchman, Kwon & Milosevic 2018, Algorithm 1. Handlers receive only messages of the current
 * height, with a verified signature from the validator `signer`. Messages of later heights are buffered and those of
 * earlier heights are dropped.
 */
export interface TendermintPart {
  /** The validator starts, or restarts with what is on disk. */
  onStart(state: ValidatorState, ctx: TendermintContext): Eventually<void>;
  onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): Eventually<void>;
  onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): Eventually<void>;
  onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): Eventually<void>;
  /** Called when a timeout that you scheduled fires. The timeout may be stale. */
  onTimeout(state: ValidatorState, timeout: Timeout, ctx: TendermintContext): Eventually<void>;
}

/** The task modules that form a validator. */
export interface TendermintParts {
  readonly tendermint: TendermintPart;
}

/** Returns the total voting power of the validators that signed these messages. Each signer counts once. */
export function votingPower(
  messages: readonly { readonly signer: NodeId }[],
  ctx: Pick<TendermintContext, 'power'>,
): number {
  const signers = new Set(messages.map(({ signer }) => signer));
  return [...signers].reduce((sum, signer) => sum + ctx.power(signer), 0);
}
