// Scenarios and steps in which only S4 locks a value, and a Byzantine proposer then offers it another.

import { hold, inOrder, note, release, say, timeUp, type Scenario, type ScriptStep } from '#harness/suite';
import { bWithUnprovenValidRound, nil } from './calls.ts';
import { endRoundAt, receives, settle, untilLocked, withOnePuppet } from './scenarios.ts';

/**
 * Returns steps in which only S4 locks S1's value in round 0, because S4's prevote reaches the others late. The three
 * correct validators then enter round 1, where the puppet S2 is the proposer.
 */
export const onlyS4Locks = (nextSteps: readonly ScriptStep[]): readonly ScriptStep[] => [
  ...hold(['S4'], ['S1', 'S3']),
  note('S4 hears all, and nobody hears S4'),
  settle,
  untilLocked('S4', 0),
  ...say('S2', ['S1', 'S3'], nil(0).prevote('S2')),
  settle,
  ...timeUp(['S1', 'S3'], 'prevote', 0),
  settle,
  ...endRoundAt('S2', 0, ['S4']),
  ...say('S2', ['S1', 'S3'], nil(0).precommit('S2')),
  settle,
  ...timeUp(['S1', 'S3'], 'precommit', 0),
  settle,
  release,
  settle,
  ...nextSteps,
];

export const proposalWhileLocked = inOrder(
  'S4 got the proposal of round 1 while it was locked and had not prevoted',
  receives('S4', { type: 'proposal', round: 1 }, { round: 1, step: 'propose', lockedRound: 0 }),
);

export const unprovenValidRound: Scenario = withOnePuppet('S2', {
  name: 'only S4 is given a prevote quorum, and the next proposer proposes another value with an unproven validRound',
  situations: [proposalWhileLocked],
  script: onlyS4Locks(say('S2', ['S1', 'S3', 'S4'], bWithUnprovenValidRound.proposal('S2'))),
});
