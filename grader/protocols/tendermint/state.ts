import type { NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';
import type { Step, TendermintMessage } from './messages.ts';

/** What everybody knows. It is on disk with the rest, so that a scenario's `start` sets it. */
export interface TendermintConfig {
  /** Voting power of each validator. */
  readonly powers: Readonly<Record<NodeId, number>>;
  /** The chain ends with this height: whoever has decided it rests. */
  readonly lastHeight: number;
  /**
   * Whether validators ask each other for what they have missed. It makes up for lost messages, crashes and what a liar told one alone, so that
   * progress may be asked for. Without it, what is lost is lost: so it is in scripts and models.
   */
  readonly gossip: boolean;
}

/** State of a validator: S1, S2, ... Names are those of Algorithm 1 of Buchman, Kwon & Milosevic 2018, lines 1 to 9. */
export interface ValidatorState {
  // Persistent: on disk as of the last finished persist().

  config: TendermintConfig;
  /** The height that is being decided; 1 at first. */
  height: number;
  /** 0 at first. */
  round: number;
  step: Step;
  /** The value that it has last precommitted at this height, and the round of that; null and -1 if there is none. */
  lockedValue: Plain;
  lockedRound: number;
  /** The last value for which it has seen prevotes of more than two thirds, and the round of these; null and -1 if there is none. */
  validValue: Plain;
  validRound: number;
  /** What it has signed, in any plain shape that task 20 likes, and anything else that should survive a crash. */
  signed: Record<string, unknown>;
  /** By height, what was decided; `ctx.commit` writes it. */
  decisions: Record<number, Plain>;

  // Volatile: lost in a crash.

  /** The messages of this height, in any plain shape. */
  log: Record<string, unknown>;
  /** Anything else, as plain data: no promises, no functions. */
  own: Record<string, unknown>;
  /** Messages by their signatures, to give to others; kept where there is gossip. */
  heard: Record<string, Signed<TendermintMessage>>;
  /** Messages of heights that are still to come. */
  later: Signed<TendermintMessage>[];
}

/** What validators keep on disk. */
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
