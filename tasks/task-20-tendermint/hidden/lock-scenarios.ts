// Scenarios and steps in which only S4 locks a value, and a Byzantine proposer then offers it another.

import { hold, inOrder, note, release, say, timeUp, votesOn, type Scenario, type ScriptStep } from '#harness/suite';
import { bWithUnprovenValidRound, firstValueInRound0, newValueOf, nil } from './calls.ts';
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

/**
 * S4 sees a late prevote quorum for S1's value of round 0, and locks S2's value in round 1. S3 then proposes the older
 * value. Catches code that lets a prevote quorum from before the lock release the lock.
 */
const quorumOlderThanLock = withOnePuppet('S3', {
  name: 'only S4 is given a prevote quorum in round 1; then S3 proposes the value of round 0 with validRound 0',
  situations: [
    inOrder(
      'S4 got the proposal of round 2 while it was locked in round 1',
      receives('S4', { type: 'proposal', round: 2 }, { round: 2, step: 'propose', lockedRound: 1 }),
    ),
  ],
  script: [
    note("S1's proposal comes too late to S4"),
    ...timeUp(['S4'], 'propose', 0),
    ...hold(['S1', 'S2'], ['S4']),
    settle,
    ...say('S3', ['S1', 'S2', 'S4'], nil(0).prevote('S3')),
    settle,
    ...timeUp(['S1', 'S2'], 'prevote', 0),
    release,
    settle,
    ...timeUp(['S4'], 'prevote', 0),
    settle,
    ...say('S3', ['S4'], firstValueInRound0.prevote('S3')),
    note("only S4 knows that three have prevoted S1's value"),
    ...endRoundAt('S3', 0, ['S1', 'S4']),
    ...hold(['S4'], ['S1', 'S2']),
    ...endRoundAt('S3', 0, ['S2']),
    settle,
    untilLocked('S4', 1),
    ...say('S3', ['S1', 'S2'], nil(1).prevote('S3')),
    settle,
    ...timeUp(['S1', 'S2'], 'prevote', 1),
    settle,
    ...endRoundAt('S3', 1, ['S4']),
    ...say('S3', ['S4'], votesOn(newValueOf('S1', 0), 2, { validRound: 0 }).proposal('S3')),
  ],
});

/** In each, S4 gets a proposal whose validRound is unproven, or older than its lock. */
export const misleadingValidRounds: readonly Scenario[] = [
  withOnePuppet('S2', {
    name: 'only S4 is given a prevote quorum, and the next proposer proposes another value with an unproven validRound',
    situations: [proposalWhileLocked],
    script: onlyS4Locks(say('S2', ['S1', 'S3', 'S4'], bWithUnprovenValidRound.proposal('S2'))),
  }),
  withOnePuppet('S2', {
    name: 'only S4 is given a prevote quorum, and the next proposer backs an unproven validRound with only its own prevote',
    situations: [proposalWhileLocked],
    script: onlyS4Locks([
      ...say('S2', ['S4'], votesOn('B', 0).prevote('S2')),
      ...say('S2', ['S1', 'S3', 'S4'], bWithUnprovenValidRound.proposal('S2')),
    ]),
  }),
  quorumOlderThanLock,
];
