// Scenarios in which validators crash at a chosen moment, and restart with only what they have persisted.

import { inOrder, tendermintRules, timeUp, timersOf, votesOn } from '#harness/suite';
import { crash, restart, say, slowDisk, wait } from '#harness/suite';
import type { Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/task-20-tendermint';
import { aInRound0, bInRound0, bInRound1, nil } from './calls.ts';
import { onlyS4Locks } from './lock-scenarios.ts';
import { amongPuppets, crashAndRestart, crashes, deliver, enterRound2, lockAndEnterRound1 } from './scenarios.ts';
import { mustComplete, receives, sends, settle, timerFires, twoHeightCluster, until } from './scenarios.ts';
import { untilTimeout, withOnePuppet } from './scenarios.ts';

/** S4 must not prevote for the second value too. */
export const restartAfterPrevote = withOnePuppet('S1', {
  name: 'S4 receives a proposal, crashes, and then receives a proposal for another value',
  situations: [
    inOrder(
      'S4 prevoted before the crash, and got a proposal afterwards',
      sends('S4', aInRound0.prevote('S4')),
      crashes('S4'),
      receives('S4', bInRound0.proposal('S1')),
    ),
  ],
  script: [
    ...say('S1', ['S4'], aInRound0.proposal('S1')),
    settle,
    ...crashAndRestart('S4'),
    ...say('S1', ['S4'], bInRound0.proposal('S1')),
  ],
});

const peersOfS2: readonly NodeId[] = ['S1', 'S3', 'S4'];

/** S2 learns of a quorum for "A" only after the restart, so a second proposal for round 1 would have another value. */
export const crashWhileProposing = amongPuppets('S2', {
  name: 'S2 has a slow disk, and crashes soon after round 0 times out; then it receives a prevote quorum for round 0',
  situations: [
    inOrder(
      'S2 finished a write between its precommit timeout and the crash',
      timerFires('S2', 'precommit', 0),
      { node: 'S2', kind: 'written' },
      crashes('S2'),
    ),
  ],
  manualTimers: timersOf(2),
  script: [
    ...deliver('S2', aInRound0.proposal('S1'), ...peersOfS2.map(nil(0).precommit)),
    settle,
    slowDisk('S2', 1000),
    ...timeUp(['S2'], 'precommit', 0),
    // The first write ends, and any second write is unfinished.
    wait(1500),
    ...crashAndRestart('S2'),
    slowDisk('S2', 0),
    ...deliver('S2', aInRound0.proposal('S1'), ...peersOfS2.map(aInRound0.prevote)),
    settle,
    ...deliver('S2', ...peersOfS2.map(nil(0).precommit)),
    settle,
    ...timeUp(['S2'], 'precommit', 0),
    settle,
  ],
});

/** S4 crashes in the round of its precommit, so the lock must have been persisted before the precommit was sent. */
export const restartInRoundOfLock = withOnePuppet('S2', {
  name: 'S4 is given a prevote quorum and crashes in the same round, and the next proposer proposes a new value',
  situations: [
    inOrder('S4 prevoted in round 1 after the crash', crashes('S4'), sends('S4', { type: 'prevote', round: 1 })),
  ],
  script: [
    ...onlyS4Locks([]).flatMap((step) =>
      step.do === 'until' && step.all[0]?.field === 'lockedRound' ? [step, settle, ...crashAndRestart('S4')] : [step],
    ),
    ...say('S2', ['S1', 'S3', 'S4'], bInRound1.proposal('S2')),
  ],
});

/**
 * Catches code that loses `validValue` in a crash. Line 36 of the paper's algorithm sets `validValue` after the
 * precommit, so a correct solution may persist it only with its next vote. S3 therefore crashes after that vote. The
 * others then precommit A in round 2, and S3 can decide A only if it has proposed A.
 */
export const validValueAfterRestart = amongPuppets('S3', {
  name: 'S3 is given a prevote quorum in round 0, crashes in round 1, and is the proposer of round 2',
  situations: [
    inOrder('S3 prevoted in round 1 before the crash', sends('S3', { type: 'prevote', round: 1 }), crashes('S3')),
  ],
  manualTimers: timersOf(6),
  script: [
    ...lockAndEnterRound1('S3', ['S1', 'S2', 'S4'].map(nil(0).precommit)),
    settle,
    ...crashAndRestart('S3'),
    ...enterRound2,
    ...deliver('S3', ...['S1', 'S2', 'S4'].map(votesOn('A', 2).precommit)),
    until(
      [{ node: 'S3', field: 'decisions.1', is: 'A' }],
      'S3 must keep "A" as its validValue across the crash, and must propose and decide "A" in round 2',
      tendermintRules.keeping,
    ),
  ],
});

const splitPrecommits = [nil(0).precommit('S1'), nil(0).precommit('S2'), aInRound0.precommit('S3')];

/** Catches code that persists a "timer started" flag, and so never starts the timer again after a crash. */
export const restartDuringTimeout = amongPuppets('S4', {
  name: 'S4 receives split precommits and nil prevotes, and crashes; then it receives the same precommits again',
  situations: [inOrder('S4 precommitted before the crash', sends('S4', nil(0).precommit('S4')), crashes('S4'))],
  manualTimers: timersOf(6),
  script: [
    ...deliver('S4', aInRound0.proposal('S1'), ...splitPrecommits),
    settle,
    ...deliver('S4', ...['S1', 'S2', 'S3'].map(nil(0).prevote)),
    settle,
    ...crashAndRestart('S4'),
    ...deliver('S4', ...splitPrecommits),
    { do: 'free-timers' },
    untilTimeout(
      [{ node: 'S4', field: 'round', is: 1 }],
      'A crash cancels all timeouts, so S4 must start its precommit timeout again, and then begin round 1',
      tendermintRules.rounds,
    ),
  ],
});

const allButS1: readonly NodeId[] = ['S2', 'S3', 'S4'];

/** All correct validators crash together while the faulty first proposer has split their prevotes. */
export const powerFailure: Scenario = {
  ...twoHeightCluster(),
  ...mustComplete,
  name: 'a power failure hits while all validators wait for more prevotes; S1 is faulty',
  situations: [
    inOrder(
      'S4 was in step prevote before the crash',
      { node: 'S4', after: { height: 1, step: 'prevote' } },
      crashes('S4'),
    ),
  ],
  network: {},
  adversaries: { S1: { do: 'puppet' } },
  manualTimers: timersOf(1),
  script: [
    ...timeUp(['S3', 'S4'], 'propose', 0),
    ...say('S1', ['S2'], aInRound0.proposal('S1')),
    settle,
    ...allButS1.map((node) => crash(node)),
    settle,
    { do: 'free-timers' },
    ...allButS1.map((node) => restart(node)),
  ],
};
