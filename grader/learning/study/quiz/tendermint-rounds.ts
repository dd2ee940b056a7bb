import { shuffled, type Random } from '../../../harness/kernel/random.ts';
import { drawUntilFound, range } from './sampling.ts';
import { sum } from '../../../base/arithmetic.ts';

// Three undecided rounds, as S5 sees them. Line numbers refer to Algorithm 1 of Buchman, Kwon & Milosevic 2018.

const OBSERVER = 4;
const ROUND_ATTEMPTS = 20;

export interface Prevote {
  readonly power: number;
  readonly isNil: boolean;
  /** Whether it arrived after the observer's precommit. */
  readonly isLate: boolean;
}

export interface Round {
  readonly number: number;
  /** Proposed with validRound -1. */
  readonly value: string;
  /** Those of S1 to S5. */
  readonly prevotes: readonly Prevote[];
}

export interface Proposal {
  readonly value: string;
  readonly validRound: number;
}

/** A wrong rule, which the functions below follow instead of the paper if it is passed. */
export type Mistake =
  | 'majority'
  | 'headCount'
  | 'twoThirds'
  | 'neverUnlock'
  | 'lateLock'
  | 'lockForOneRound'
  | 'anyQuorumUnlocks'
  | 'trustValidRound';

export const powerOf = (prevotes: readonly Prevote[]): number => sum(prevotes.map(({ power }) => power));
export const supportOf = ({ prevotes }: Round): readonly Prevote[] => prevotes.filter(({ isNil }) => !isNil);
export const timely = (prevotes: readonly Prevote[]): readonly Prevote[] => prevotes.filter(({ isLate }) => !isLate);

function isQuorum(votes: readonly Prevote[], { prevotes: all }: Round, mistake?: Mistake): boolean {
  if (mistake === 'majority') return 2 * powerOf(votes) > powerOf(all);
  if (mistake === 'headCount') return 3 * votes.length > 2 * all.length;
  if (mistake === 'twoThirds') return 3 * powerOf(votes) >= 2 * powerOf(all);
  return 3 * powerOf(votes) > 2 * powerOf(all);
}

/** Returns the rounds in which the observer locked and precommitted the value (lines 36 to 41). */
export function lockingRounds(rounds: readonly Round[], mistake?: Mistake): readonly Round[] {
  const locking = rounds.filter((round) =>
    isQuorum(mistake === 'lateLock' ? supportOf(round) : timely(supportOf(round)), round, mistake),
  );
  return mistake === 'neverUnlock' ? locking.slice(0, 1) : locking;
}

export function lockAfter(rounds: readonly Round[], mistake?: Mistake): Round | undefined {
  return mistake === 'lockForOneRound' ? undefined : lockingRounds(rounds, mistake).at(-1);
}

/** Whether the proposal claims no quorum (line 22), or one that the observer has (line 28). */
export function isJustified(rounds: readonly Round[], { value, validRound }: Proposal, mistake?: Mistake): boolean {
  const round = rounds[validRound];
  return (
    !round || mistake === 'trustValidRound' || (round.value === value && isQuorum(supportOf(round), round, mistake))
  );
}

/** Whether the observer prevotes for the value in the next round (lines 22 to 33). */
export function prevotesFor(rounds: readonly Round[], proposal: Proposal, mistake?: Mistake): boolean {
  if (!isJustified(rounds, proposal, mistake)) return false;
  const lock = lockAfter(rounds, mistake);
  if (!lock || lock.value === proposal.value) return true;
  return mistake !== 'neverUnlock' && proposal.validRound >= (mistake === 'anyQuorumUnlocks' ? 0 : lock.number);
}

/** A timely quorum, a late one, and exactly two thirds. The last two are rare by chance. */
const INSTRUCTIVE_ROUNDS: readonly ((round: Round) => boolean)[] = [
  (round) => outcomeOf(round) === 'timely',
  (round) => outcomeOf(round) === 'late',
  (round) => 3 * powerOf(timely(supportOf(round))) === 2 * powerOf(round.prevotes),
];

/**
 * S4 is Byzantine, and prevotes nil towards S1 to S3. No validator has more power than S4, so those three can always
 * time out before they see a quorum for the value. They therefore never lock, and each proposes a new value.
 */
export function randomRounds(random: Random): readonly Round[] {
  const powers = drawUntilFound(() => {
    const byzantine = random.between(3, 5);
    const drawn = [...range(3).map(() => random.between(1, byzantine)), byzantine, random.between(1, 3)];
    const hasExactThirds = sum(drawn) % 3 === 0;
    return 3 * byzantine < sum(drawn) && (hasExactThirds || random.chance(0.2)) ? drawn : undefined;
  });
  const rounds: Round[] = [];
  for (const [number, value] of shuffled(['A', 'B', 'C'], random).entries()) {
    const isLocked = lockAfter(rounds) !== undefined;
    const draw = (): Round | undefined => {
      const prevotes = powers.map((power, validator): Prevote => {
        if (validator === OBSERVER) return { power, isNil: isLocked, isLate: false };
        const isNil = validator !== number && random.chance(0.25);
        return { power, isNil, isLate: !isNil && random.chance(0.2) };
      });
      const drawn = { number, value, prevotes };
      // The prevote timeout starts only with a quorum of any prevotes (line 34).
      return isQuorum(timely(prevotes), drawn) ? drawn : undefined;
    };
    const isWanted = random.pick(INSTRUCTIVE_ROUNDS);
    let round = drawUntilFound(draw);
    for (let i = 0; i < ROUND_ATTEMPTS && !isWanted(round); i++) round = drawUntilFound(draw);
    rounds.push(round);
  }
  return rounds;
}

/** When the observer had a quorum of prevotes for a round's value. */
type Outcome = 'timely' | 'late' | 'none';

export function outcomeOf(round: Round): Outcome {
  const support = supportOf(round);
  if (!isQuorum(support, round)) return 'none';
  return isQuorum(timely(support), round) ? 'timely' : 'late';
}
