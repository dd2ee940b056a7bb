// Scenarios in which validators crash at a chosen moment, and restart with only what they have persisted.

import { inOrder, tendermintRules, timersOf, timeUp, votesOn } from '#harness/suite';
import { crash, hold, note, release, restart, say, slowDisk, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId, Step } from '#tasks/task-20-tendermint';
import { aInRound0, bInRound0, bInRound1, firstValueInRound0, nil } from './calls.ts';
import { onlyS4Locks } from './lock-scenarios.ts';
import { amongPuppets, crashAndRestart, crashes, deliver, enterRound2, lockAndEnterRound1 } from './scenarios.ts';
import { mustComplete, receives, sends, settle, timerFires, twoHeightCluster } from './scenarios.ts';
import { until, untilLocked, untilTimeout, withOnePuppet } from './scenarios.ts';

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

/** S4 has prevoted nil, so it must not prevote for the proposal. */
export const restartAfterNilPrevote = withOnePuppet('S1', {
  name: "S4's propose timeout fires; S4 crashes, and then receives a proposal",
  situations: [
    inOrder(
      'S4 prevoted before the crash, and got a proposal afterwards',
      sends('S4', nil(0).prevote('S4')),
      crashes('S4'),
      receives('S4', bInRound0.proposal('S1')),
    ),
  ],
  script: [
    ...timeUp(['S4'], 'propose', 0),
    settle,
    ...crashAndRestart('S4'),
    ...say('S1', ['S4'], bInRound0.proposal('S1')),
  ],
});

/**
 * S2 may have persisted only its proposal of round 1. Then only the persisted round number stops S2 from voting again
 * in round 0.
 */
export const earlierRoundAfterRestart = withOnePuppet('S1', {
  name: 'S2 receives a proposal for round 0, crashes just after that round times out, and then receives another proposal for round 0',
  situations: [
    inOrder(
      'S2 prevoted in round 0, and entered round 1 before the crash',
      sends('S2', aInRound0.prevote('S2')),
      { node: 'S2', after: { round: 1 } },
      crashes('S2'),
      receives('S2', bInRound0.proposal('S1')),
    ),
  ],
  script: [
    ...say('S1', ['S2'], aInRound0.proposal('S1')),
    settle,
    ...timeUp(['S3', 'S4'], 'propose', 0),
    ...say('S1', ['S2', 'S3', 'S4'], nil(0).prevote('S1')),
    settle,
    ...say('S1', ['S2'], nil(0).precommit('S1')),
    { do: 'crash', node: 'S2', afterEffects: 2 },
    ...timeUp(['S2'], 'precommit', 0),
    settle,
    ...crashAndRestart('S2'),
    ...say('S1', ['S2'], bInRound0.proposal('S1')),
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

/** S4 has precommitted the value, so the timeout must not make it precommit nil. */
export const restartAfterPrecommit = withOnePuppet('S2', {
  name: 'S4 is given a prevote quorum and crashes; then its prevote timeout fires',
  situations: [
    inOrder(
      'S4 precommitted before the crash, and its timeout fired afterwards',
      sends('S4', firstValueInRound0.precommit('S4')),
      crashes('S4'),
      timerFires('S4', 'prevote', 0),
    ),
  ],
  script: onlyS4Locks([]).flatMap((step) =>
    step.do === 'until' && step.all[0]?.field === 'lockedRound'
      ? [step, settle, ...crashAndRestart('S4'), ...timeUp(['S4'], 'prevote', 0), settle]
      : [step],
  ),
});

/** S4 must still be locked when the new value arrives. */
export const restartInRoundAfterLock = withOnePuppet('S2', {
  name: "S4 is given a prevote quorum and crashes in round 1; that round's proposer proposes a new value",
  situations: [
    inOrder(
      'S4 was locked in round 1 before the crash',
      { node: 'S4', after: { round: 1, lockedRound: 0 } },
      crashes('S4'),
    ),
  ],
  script: onlyS4Locks([...crashAndRestart('S4'), ...say('S2', ['S1', 'S3', 'S4'], bInRound1.proposal('S2'))]),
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

/** Catches code that persists the vote and the lock separately, if the crash falls between the two writes. */
export const crashWhileLocking = (afterEffects: number): Scenario =>
  amongPuppets('S4', {
    name: `S4 crashes ${afterEffects} effects after receiving the prevote that completes a quorum; the next proposer proposes a new value`,
    situations: [
      inOrder(
        'S4 locked before the crash, and prevoted in round 1 afterwards',
        { node: 'S4', after: { lockedRound: 0 } },
        crashes('S4'),
        sends('S4', { type: 'prevote', round: 1 }),
      ),
    ],
    manualTimers: timersOf(6),
    script: [
      ...deliver('S4', aInRound0.proposal('S1'), aInRound0.prevote('S1')),
      settle,
      { do: 'crash', node: 'S4', afterEffects },
      ...deliver('S4', aInRound0.prevote('S2')),
      settle,
      ...crashAndRestart('S4'),
      ...deliver('S4', ...['S1', 'S2', 'S3'].map(nil(0).precommit)),
      settle,
      ...timeUp(['S4'], 'precommit', 0),
      ...deliver('S4', bInRound1.proposal('S2')),
      settle,
    ],
  });

/** A restart may take S4 back to round 0. The quorum of prevotes makes every solution return to round 1. */
export const skipAfterRestart = amongPuppets('S4', {
  name: 'S4 is given a prevote quorum and crashes in round 1; then it gets a new value and split prevotes for that round',
  situations: [
    inOrder(
      'S4 entered round 1 before the crash, and prevoted there afterwards',
      { node: 'S4', after: { round: 1 } },
      crashes('S4'),
      sends('S4', { type: 'prevote', round: 1 }),
    ),
  ],
  manualTimers: timersOf(6),
  script: [
    ...deliver('S4', aInRound0.proposal('S1'), aInRound0.prevote('S1'), aInRound0.prevote('S2')),
    untilLocked('S4', 0),
    ...deliver('S4', ...['S1', 'S2', 'S3'].map(nil(0).precommit)),
    settle,
    ...timeUp(['S4'], 'precommit', 0),
    settle,
    ...crashAndRestart('S4'),
    ...deliver('S4', bInRound1.proposal('S2'), bInRound1.prevote('S1'), bInRound1.prevote('S2'), nil(1).prevote('S3')),
    settle,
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

/** A late prevote makes S4 precommit, which completes the quorum. S4 must persist that precommit before deciding. */
export const crashBeforePrecommitIsPersisted = withOnePuppet('S2', {
  name: 'S4 needs only its own precommit for a quorum, has a slow disk, and crashes soon after the last prevote',
  situations: [
    inOrder('S4 got the last prevote, and crashed during a write', receives('S4', firstValueInRound0.prevote('S2')), {
      ...crashes('S4'),
      isWriting: true,
    }),
  ],
  script: [
    note("S1's proposal comes too late to S3"),
    ...hold(['S1', 'S4'], ['S3']),
    ...timeUp(['S3'], 'propose', 0),
    ...say('S2', ['S1'], firstValueInRound0.prevote('S2')),
    ...say('S2', ['S4'], firstValueInRound0.precommit('S2')),
    untilLocked('S1', 0),
    settle,
    slowDisk('S4', 1000),
    ...say('S2', ['S4'], firstValueInRound0.prevote('S2')),
    settle,
    crash('S4'),
    slowDisk('S4', 0),
    restart('S4'),
    settle,
    release,
    // S4 lost this prevote in the crash, and needs three prevotes to start its timeout.
    ...say('S2', ['S4'], nil(0).prevote('S3')),
    ...say('S2', ['S3', 'S4'], nil(0).prevote('S2'), nil(0).precommit('S2')),
    settle,
    ...timeUp(['S3', 'S4'], 'prevote', 0),
    settle,
    ...timeUp(['S3', 'S4'], 'precommit', 0),
    settle,
    note('S4 and S3 are free to take another value'),
    ...say('S2', ['S3', 'S4'], bInRound1.proposal('S2'), bInRound1.prevote('S2'), bInRound1.precommit('S2')),
  ],
});

const allButS1: readonly NodeId[] = ['S2', 'S3', 'S4'];

/**
 * Builds a scenario in which all correct validators crash together, so each must restart its own timeout. The first
 * proposer of the height is faulty.
 */
const powerFailure = (waitingFor: string, step: Step, setup: readonly ScriptStep[], height = 1): Scenario => {
  const proposer = `S${height}`;
  const correct = ['S1', ...allButS1].filter((id) => id !== proposer);
  return {
    ...twoHeightCluster(),
    ...mustComplete,
    name: `a power failure hits while all validators wait for ${waitingFor}; ${proposer} is faulty`,
    situations: [
      inOrder(`S4 was in step ${step} before the crash`, { node: 'S4', after: { height, step } }, crashes('S4')),
    ],
    network: {},
    adversaries: { [proposer]: { do: 'puppet' } },
    manualTimers: timersOf(1, height),
    script: [
      ...setup,
      settle,
      ...correct.map((node) => crash(node)),
      settle,
      { do: 'free-timers' },
      ...correct.map((node) => restart(node)),
    ],
  };
};

export const powerFailures: readonly Scenario[] = [
  powerFailure('a proposal', 'propose', []),
  powerFailure('more prevotes', 'prevote', [
    ...timeUp(['S3', 'S4'], 'propose', 0),
    ...say('S1', ['S2'], aInRound0.proposal('S1')),
  ]),
  powerFailure('more precommits', 'precommit', timeUp(allButS1, 'propose', 0)),
  powerFailure(
    'a proposal at height 2',
    'propose',
    ['S1', 'S3', 'S4'].map((node) =>
      until(
        [{ node, field: 'height', is: 2 }],
        `${node} must decide height 1 and begin height 2`,
        tendermintRules.deciding,
      ),
    ),
    2,
  ),
];
