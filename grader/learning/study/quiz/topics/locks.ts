import { shuffled, type Random } from '../../../../harness/kernel/random.ts';
import type { Answer, QuizQuestion, Study, TableFigure, Witness } from '../question.ts';
import { serverName } from '../raft/model.ts';
import {
  isJustified,
  lockAfter,
  lockingRounds,
  outcomeOf,
  powerOf,
  prevotesFor,
  randomRounds,
  supportOf,
  timely,
  type Mistake,
  type Proposal,
  type Round,
} from '../tendermint-rounds.ts';

const LESSON = 'task-20-tendermint';
const LOCK_STUDY: Study = { lesson: LESSON, card: 'what-does-the-lock-protect-and-from-what', puzzle: 'lost-lock' };
const VALUES = ['A', 'B', 'C'];
const NEW_VALUE = 'D';
const NO_LOCK = 'none';

const SETTING =
  'The correct validator S5 has just entered round 3. The table of rounds has the proposals and prevotes that it holds, with each validator’s voting power in brackets. A prevote with * arrived after S5’s precommit, but still in its round.';
const ASSUMPTIONS =
  'Tendermint follows the 2018 paper, as in task 20. This height is undecided, and all values are valid. The proposals of rounds 0 to 2 had validRound -1. They and the unmarked prevotes arrived before any timeout of their round.';

const MISTAKES: Readonly<Record<Mistake, string>> = {
  majority: 'Your answer fits a majority of the power. Two majorities may share only a Byzantine validator.',
  headCount: 'Your answer counts validators. A quorum is measured in voting power.',
  twoThirds: 'Your answer accepts exactly two thirds of the power. A quorum has more than that.',
  neverUnlock:
    'Your answer keeps the first lock for ever. A newer quorum of prevotes overrides it, or validators with different locks could block the height.',
  lateLock:
    'Your answer locks on a quorum that was completed after the precommit. That sets only validValue and validRound.',
  lockForOneRound:
    'Your answer fits a lock that ends with its round. It must stay, because another validator may have decided the value.',
  anyQuorumUnlocks:
    'Your answer lets any quorum override the lock. One that is older than the lock proves nothing about it.',
  trustValidRound:
    'Your answer trusts validRound. A Byzantine proposer can invent it, so a validator must hold those prevotes itself.',
};

/** What did this validator precommit? */
export function precommitQuestion(random: Random): QuizQuestion {
  const rounds = randomRounds(random);
  return {
    ...sharedParts(rounds, ['twoThirds'], (mistake) =>
      lockingRounds(rounds, mistake)
        .map(({ value }) => value)
        .sort(),
    ),
    prompt: 'Which values did S5 precommit in rounds 0 to 2?',
    form: { kind: 'several', options: VALUES },
    witnesses: [explainQuorum(rounds), ...rounds.map((round) => ({ option: round.value, text: explainRound(round) }))],
    study: LOCK_STUDY,
  };
}

/** What is this validator locked on? */
export function lockedValueQuestion(random: Random): QuizQuestion {
  const rounds = randomRounds(random);
  return {
    ...sharedParts(rounds, ['lateLock', 'lockForOneRound'], (mistake) => [
      lockAfter(rounds, mistake)?.value ?? NO_LOCK,
    ]),
    // Most wrong rules fail on a lock from the middle round, which would otherwise be the usual key.
    guesses: [rounds.slice(1, 2).map(({ value }) => value)],
    prompt: 'Which value is S5 locked on now?',
    form: { kind: 'one', options: [...VALUES, NO_LOCK] },
    witnesses: [explainQuorum(rounds), ...rounds.map((round) => ({ text: explainRound(round) })), explainLock(rounds)],
    study: LOCK_STUDY,
  };
}

/** Which proposals get this validator's prevote? */
export function prevoteQuestion(random: Random): QuizQuestion {
  const rounds = randomRounds(random);
  const proposals = shuffled(
    [
      ...rounds.map(({ value, number }) => ({ value, validRound: number })),
      { value: random.pick(VALUES), validRound: -1 },
      { value: NEW_VALUE, validRound: random.between(-1, 2) },
    ],
    random,
  ).map((proposal, i) => ({ option: String(i + 1), ...proposal }));
  const shared = sharedParts(rounds, ['lockForOneRound', 'anyQuorumUnlocks', 'trustValidRound'], (mistake) =>
    proposals.filter((proposal) => prevotesFor(rounds, proposal, mistake)).map(({ option }) => option),
  );
  const rows = proposals.map(({ option, value, validRound }) => [option, value, String(validRound)]);
  return {
    ...shared,
    figures: [...shared.figures, { kind: 'table', columns: ['proposal', 'value', 'validRound'], rows }],
    prompt:
      'Round 3’s proposer may be Byzantine. One of these five proposals reaches S5 in time, and nothing else does. For which would S5 prevote the value?',
    form: { kind: 'several', options: proposals.map(({ option }) => option) },
    witnesses: [
      explainQuorum(rounds),
      ...rounds.map((round) => ({ text: explainRound(round) })),
      ...proposals.map(({ option, ...proposal }) => ({
        option,
        text: `Proposal ${option}: ${explainPrevote(rounds, proposal)}`,
      })),
    ],
    study: { lesson: LESSON, card: 'why-must-it-be-possible-to-get-out-of-a-lock-and-when-is-that-safe' },
  };
}

function sharedParts(
  rounds: readonly Round[],
  ownMistakes: readonly Mistake[],
  answerWith: (mistake?: Mistake) => Answer,
): Pick<QuizQuestion, 'setting' | 'assumptions' | 'figures' | 'key' | 'misconceptions'> {
  const mistakes: readonly Mistake[] = ['majority', 'headCount', 'neverUnlock', ...ownMistakes];
  return {
    setting: [SETTING],
    assumptions: ASSUMPTIONS,
    figures: [roundsFigure(rounds)],
    key: answerWith(),
    misconceptions: mistakes.map((mistake) => ({ answer: answerWith(mistake), text: MISTAKES[mistake] })),
  };
}

function roundsFigure(rounds: readonly Round[]): TableFigure {
  const cells = rounds.map(({ value, prevotes }) =>
    prevotes.map(({ isNil, isLate }) => (isNil ? 'nil' : value) + (isLate ? '*' : '')),
  );
  return {
    kind: 'table',
    columns: ['round', ...rounds.map(({ number }) => String(number))],
    rows: [
      ['proposed', ...rounds.map(({ value }) => value)],
      ...(rounds[0]?.prevotes ?? []).map(({ power }, i) => [
        `${serverName(i)} (${power})`,
        ...cells.map((column) => column[i] ?? ''),
      ]),
    ],
  };
}

function explainQuorum([first]: readonly Round[]): Witness {
  const total = powerOf(first?.prevotes ?? []);
  return {
    text: `A quorum has more than two thirds of the total power of ${total}, so at least ${Math.floor((2 * total) / 3) + 1}.`,
  };
}

function explainRound(round: Round): string {
  const { number, value, prevotes } = round;
  const [inTime, inAll] = [powerOf(timely(supportOf(round))), powerOf(supportOf(round))];
  const opening = `In round ${number}, the prevotes for ${value} had power`;
  switch (outcomeOf(round)) {
    case 'timely':
      return `${opening} ${inTime} in time, so S5 locked and precommitted ${value}.${prevotes.at(-1)?.isNil ? ' Its old lock restricted only its prevote.' : ''}`;
    case 'late':
      return `${opening} ${inTime} in time, so S5 precommitted nil. They then reached ${inAll}, which made ${value} its validValue, but not its lock.`;
    case 'none':
      return `${opening} ${inAll} in all, which is no quorum, so S5 precommitted nil.`;
  }
}

function explainLock(rounds: readonly Round[]): Witness {
  const lock = lockAfter(rounds);
  return {
    text: lock
      ? `The lock is the last value that S5 precommitted, ${lock.value}. Neither a nil vote nor a new round releases it.`
      : 'S5 has precommitted no value, so it has no lock.',
  };
}

function explainPrevote(rounds: readonly Round[], proposal: Proposal): string {
  const { value, validRound } = proposal;
  const lock = lockAfter(rounds);
  if (!isJustified(rounds, proposal))
    return `S5 has no quorum for ${value} from round ${validRound}. It waits for one, and prevotes nil at its timeout.`;
  if (!lock) return `S5 prevotes ${value}, because it has no lock.`;
  if (lock.value === value) return `S5 prevotes ${value}, which is its locked value.`;
  const lockText = `its lock on ${lock.value} from round ${lock.number}`;
  if (validRound < 0) return `S5 prevotes nil, because the proposal names no quorum that could override ${lockText}.`;
  return prevotesFor(rounds, proposal)
    ? `S5 prevotes ${value}. The quorum of round ${validRound} is newer than ${lockText}, and could not have formed if ${lock.value} had been decided there.`
    : `S5 prevotes nil. The quorum of round ${validRound} is older than ${lockText}, so it doesn't rule out a decision for ${lock.value}.`;
}
