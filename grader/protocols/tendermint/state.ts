import type { NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';
import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import type { Step, TendermintMessage } from './messages.ts';

/**
 * Cluster parameters known to all validators. They are persistent so that a test can set them in the initial disk
 * contents.
 */
export interface TendermintConfig {
  /** Voting power of each validator. */
  readonly powers: Readonly<Record<NodeId, number>>;
  /** The final height. A validator stops voting once it has decided it. */
  readonly lastHeight: number;
  /**
   * Whether validators fetch missed messages from each other. Liveness tests need this to recover from message loss,
   * crashes and selective sending by faulty validators. Scripted scenarios and state-space exploration leave it off.
   */
  readonly gossip: boolean;
}

/** State of a validator: S1, S2, ... Names are those of Algorithm 1 of Buchman, Kwon & Milosevic 2018, lines 1 to 9. */
export interface ValidatorState {
  // Persistent: on disk as of the last finished persist().

  config: TendermintConfig;
  /** The height being decided, starting at 1. */
  height: number;
  /** The current round, starting at 0. */
  round: number;
  step: Step;
  /** The value last precommitted at this height, and its round; null and -1 if there is none. */
  lockedValue: Plain;
  lockedRound: number;
  /** The last value seen with prevotes of more than two thirds, and their round; null and -1 if there is none. */
  validValue: Plain;
  validRound: number;
  /** The messages that this validator has signed, and any other plain data that must survive a crash. */
  signed: Record<string, unknown>;
  /** Decided values by height. Written by `ctx.commit`. */
  decisions: Record<number, Plain>;

  // Volatile: lost in a crash.

  /** The messages of this height, in any plain shape. */
  log: Record<string, unknown>;
  /** Any extra state you need. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
  /** Messages to forward to peers, keyed by signature. Empty unless gossip is on. */
  heard: Record<string, Signed<TendermintMessage>>;
  /** Buffered messages for later heights. */
  later: Signed<TendermintMessage>[];
}

export const tendermintDurableFields = [
  'config',
  'height',
  'round',
  'step',
  'lockedValue',
  'lockedRound',
  'validValue',
  'validRound',
  'signed',
  'decisions',
] as const;

export function freshValidator(validators: readonly NodeId[]): ValidatorState {
  const powers = Object.fromEntries(validators.map((id) => [id, 1]));
  return {
    config: { powers, lastHeight: 1, gossip: false },
    height: 1,
    round: 0,
    step: 'propose',
    lockedValue: null,
    lockedRound: -1,
    validValue: null,
    validRound: -1,
    signed: {},
    decisions: {},
    log: {},
    own: {},
    heard: {},
    later: [],
  };
}

export interface Decision {
  readonly height: number;
  readonly value: Plain;
  readonly id: string;
}

/** Messages stay untyped, because Byzantine validators send malformed ones. Narrow them with `isTendermintMessage`. */
export interface TendermintTypes extends ProtocolTypes {
  readonly state: Readonly<ValidatorState>;
  readonly decision: Decision;
}
