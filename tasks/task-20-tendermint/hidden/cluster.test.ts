// Runs the learner's validators beside Byzantine ones, through lost messages, slow disks and crashes. No validator may
// contradict itself (TM-NO-EQUIV), prevote against its lock without a quorum that releases it (LOCK), or precommit or
// decide a value without more than two thirds of the power (QUORUM). All must decide the same values (TM-AGREE). A
// puppet is a Byzantine validator that sends only the script's messages.

import { inOrder, outlastingRuns, repeatedRoles, sample, simulate, simulateAll, sizedRuns } from '#harness/suite';
import { tendermintRules, tendermintSpace, test, timeUp, timersOf, votesOn } from '#harness/suite';
import { crash, heal, hold, note, release, restart, say, slowDisk } from '#harness/suite';
import type { Simulated } from '#harness/suite';
import { aInRound0, bInRound1, firstValueInRound0, newValueOf, nil } from './calls.ts';
import { timeoutOnOwnVotesAfterRestart, timeoutsAfterRestart, timeoutsInEveryRound } from './due-timeout-scenarios.ts';
import { timeoutsWithValidRound } from './due-timeout-scenarios.ts';
import { inputsWithRestart, validatorInputs } from './fuzz.ts';
import { crashAfterEachWrite } from './last-write-scenarios.ts';
import { roundsAfterDecision } from './late-event-scenarios.ts';
import { onlyS4Locks, proposalWhileLocked, unprovenValidRound } from './lock-scenarios.ts';
import { crashWhileProposing, powerFailure, restartAfterPrevote, restartDuringTimeout } from './restart-scenarios.ts';
import { restartInRoundOfLock, validValueAfterRestart } from './restart-scenarios.ts';
import { amongPuppets, checkers, crashAndRestart, crashes, deliver, enterRound2 } from './scenarios.ts';
import {
  endRoundAt,
  lockAndEnterRound1,
  mustComplete,
  sends,
  settle,
  timerFires,
  twoHeightCluster,
} from './scenarios.ts';
import { unstableNetwork, until, untilDecided, untilLocked, withFaultyValidator, withOnePuppet } from './scenarios.ts';
import { sizes } from './sizes.ts';
import { slowDiskScenarios } from './slow-disk-scenarios.ts';
import { precommitTimeoutGrows, proposeAndPrevoteTimeoutsGrow, roundOfTimeouts } from './timeout-scenarios.ts';
import { slowNetwork, timeoutKeepsGrowing } from './timeout-scenarios.ts';

/** For runs in which the code of an early step may still vote against its lock. */
const checkersWithoutLocks = ['TM-NO-EQUIV', 'QUORUM'] as const satisfies Simulated['checkers'];

test('decides several heights in a row despite faulty validators', async () => {
  await simulateAll({
    scenarios: [
      // Catches code that sets the valid value only after its precommit is written, when the round has already changed.
      amongPuppets('S3', {
        name: 'S3 has a slow disk, and round 0 times out just after a prevote quorum; S3 is the proposer of round 2',
        situations: [
          inOrder('the timeout fired during a write', { ...timerFires('S3', 'precommit', 0), isWriting: true }),
        ],
        manualTimers: timersOf(6),
        script: [
          ...deliver(
            'S3',
            aInRound0.proposal('S1'),
            aInRound0.prevote('S1'),
            aInRound0.precommit('S2'),
            nil(0).precommit('S1'),
            nil(0).precommit('S4'),
          ),
          settle,
          slowDisk('S3', 50),
          ...deliver('S3', aInRound0.prevote('S2')),
          untilLocked('S3', 0),
          ...timeUp(['S3'], 'precommit', 0),
          slowDisk('S3', 0),
          settle,
          ...enterRound2,
          ...deliver('S3', ...['S1', 'S2', 'S4'].map(votesOn('A', 2).prevote)),
          until(
            [{ node: 'S3', field: 'lockedRound', is: 2 }],
            'S3 must make "A" its validValue in round 0, and must propose and lock "A" again in round 2',
            tendermintRules.proposing,
          ),
        ],
      }),
      // Two heights without a faulty validator, on a network that reorders and duplicates.
      { ...twoHeightCluster(), ...mustComplete, name: 'four validators' },
      { ...twoHeightCluster(4, [1, 5, 1, 5]), ...mustComplete, name: 'four validators with different voting power' },
      // Two heights with a Byzantine validator. S1 is the first proposer of height 1, and S2 of height 2.
      withFaultyValidator('S1', { do: 'silent' }),
      withFaultyValidator('S1', { do: 'equivocate', to: ['S2'] }),
      withFaultyValidator('S2', { do: 'double-vote' }),
      withFaultyValidator('S1', { do: 'bit-flip' }),
      withFaultyValidator('S3', { do: 'replay' }),
    ],
    checkers,
    seeds: 1,
  });
  // Random rounds and heights at one validator, with a check of every rule after each input.
  await sample(validatorInputs, 100);
  // A lock must hold against a proposal whose validRound is unproven.
  await simulate({ scenario: unprovenValidRound, checkers, seeds: 1 });
  // A write, a message or a timer is delayed until a later height.
  await simulateAll(outlastingRuns(tendermintSpace, { servers: 4 }));
  // Changing groups of validators run for a moment each, and a bare quorum must decide the next height.
  await simulate(repeatedRoles(tendermintSpace, { servers: 4, levels: ['a long chain'] }, 8));
});

test('decides a value after the network becomes stable again', async () => {
  // Random partitions and pauses, or lost messages. Both heights must be decided once the faults end.
  await simulateAll({
    scenarios: [
      unstableNetwork('links are cut for a while', {}),
      unstableNetwork('messages are lost', {
        network: { loss: 0.3, late: 0.3, lateMsMax: 400 },
        faults: { kinds: [], episodes: 0, forMs: 800 },
      }),
    ],
    checkers,
    seeds: 2,
  });
  // The timeouts must grow enough for delays of up to 300 ms.
  await simulate({ scenario: slowNetwork, checkers, seeds: 1 });
  // The timeouts must also start while a proposal waits for its proof, or when that proof arrives.
  await simulateAll({ scenarios: timeoutsWithValidRound, checkers, seeds: 1 });
});

test('keeps its lock when later rounds propose other values', async () => {
  // S4 has precommitted the value of round 0, so it must not prevote for the new one.
  await simulate({
    scenario: withOnePuppet('S2', {
      name: 'only S4 is given a prevote quorum, and the next proposer proposes a new value',
      situations: [proposalWhileLocked],
      script: onlyS4Locks(say('S2', ['S1', 'S3', 'S4'], bInRound1.proposal('S2'))),
    }),
    checkers,
    seeds: 1,
  });
  // S1 decides its value in round 0. S4 has locked that value, but S3 has not, and proposes another value in round 2.
  // Catches code that prevotes nil while locked, and also unlocks on the quorum of nil prevotes in round 1.
  await simulate({
    scenario: withOnePuppet('S2', {
      name: 'only S1 is given a precommit quorum in round 0; round 1 has no proposal, and S3 is the proposer of round 2',
      situations: [
        inOrder(
          "S4 voted in round 1, and on S3's proposal in round 2",
          sends('S4', { type: 'precommit', round: 1 }),
          sends('S3', { type: 'proposal', round: 2 }),
          sends('S4', { type: 'prevote', round: 2 }),
        ),
      ],
      script: [
        note("S1's proposal comes too late to S3"),
        ...timeUp(['S3'], 'propose', 0),
        ...hold(['S1', 'S4'], ['S3']),
        ...say('S2', ['S1', 'S4'], firstValueInRound0.prevote('S2')),
        ...say('S2', ['S1'], firstValueInRound0.precommit('S2')),
        untilDecided('S1', newValueOf('S1', 0)),
        untilLocked('S4', 0),
        release,
        settle,
        ...timeUp(['S3'], 'prevote', 0),
        settle,
        ...endRoundAt('S2', 0, ['S3', 'S4']),
        ...timeUp(['S3', 'S4'], 'propose', 1),
        ...say('S2', ['S3', 'S4'], nil(1).prevote('S2')),
        settle,
        ...timeUp(['S3', 'S4'], 'prevote', 1),
        settle,
        ...say('S2', ['S3', 'S4'], nil(1).precommit('S2')),
        settle,
        ...timeUp(['S3', 'S4'], 'precommit', 1),
        settle,
        ...say(
          'S2',
          ['S3', 'S4'],
          ...[votesOn(newValueOf('S3', 2), 2)].flatMap((vote) => [vote.prevote('S2'), vote.precommit('S2')]),
        ),
        settle,
      ],
    }),
    checkers,
    seeds: 1,
  });
});

test('starts timeouts that grow with the round, and decides in any round', async () => {
  // S4 enters round 1 before it receives the precommits of round 0, and must still decide on them. A solution that
  // ignores a timeout that it never started stays in round 0; the next scenario tests its late decision.
  await simulate({
    scenario: withOnePuppet('S2', {
      name: 'the precommits of round 0 reach S4 in round 1',
      script: [
        ...hold(['S1', 'S3'], ['S4']),
        ...say('S2', ['S1', 'S3'], firstValueInRound0.proposal('S2')),
        settle,
        ...timeUp(['S4'], 'propose', 0),
        ...say('S2', ['S1', 'S3'], firstValueInRound0.prevote('S2'), firstValueInRound0.precommit('S2')),
        untilDecided('S1', newValueOf('S1', 0)),
        untilDecided('S3', newValueOf('S1', 0)),
        ...timeUp(['S4'], 'precommit', 0),
        settle,
        ...say('S2', ['S4'], firstValueInRound0.precommit('S2')),
        release,
        untilDecided('S4', newValueOf('S1', 0)),
      ],
    }),
    checkers,
    seeds: 1,
  });
  await simulateAll({
    scenarios: [
      // A script's `timeUp` fires a timeout even if it was never started, so this scenario doesn't use it.
      amongPuppets('S4', {
        name: 'S4 gets split votes and no proposal in two rounds of height 1, and again at height 2',
        lastHeight: 2,
        script: [
          ...roundOfTimeouts(1, 0),
          ...roundOfTimeouts(1, 1),
          ...deliver('S4', aInRound0.proposal('S1'), aInRound0.precommit('S3')),
          untilDecided('S4', 'A'),
          ...roundOfTimeouts(2, 0),
        ],
      }),
      // Each of the three timeouts must last longer in round 21 than in round 0.
      ...proposeAndPrevoteTimeoutsGrow,
      precommitTimeoutGrows,
      // Timeouts fire and rounds change while a write is unfinished.
      ...slowDiskScenarios,
      // Each timeout must start, however the validator enters the round or completes the quorum.
      ...timeoutsInEveryRound,
    ],
    checkers: checkersWithoutLocks,
    seeds: 1,
  });
  // Catches a capped propose timeout. Of five rounds between 21 and 401, no three may have the same duration.
  await simulate({ scenario: timeoutKeepsGrowing, checkers: checkersWithoutLocks, seeds: 1 });
  // A timeout or messages of height 1 that arrive just after the decision must leave no trace at height 2.
  await simulateAll({ scenarios: roundsAfterDecision, checkers: checkersWithoutLocks, seeds: 1 });
  // Two to seven validators, one of which is up to 10 heights and 130 rounds behind, and gets all messages at once.
  await simulateAll(sizedRuns(sizes));
});

test('keeps its votes and its lock after a restart', async () => {
  await simulateAll({
    scenarios: [
      // A restarted validator must not cast a second, different vote.
      restartAfterPrevote,
      // The lock must survive a crash in the round of the precommit.
      restartInRoundOfLock,
      // A restarted proposer must still propose its validValue.
      validValueAfterRestart,
      // A proposer must not return to the previous round, and then propose another value.
      crashWhileProposing,
      // A crash cancels the precommit timeout, so the validator must start it again.
      restartDuringTimeout,
      // All correct validators crash together, so each must restart its own timeout.
      powerFailure,
    ],
    checkers,
    seeds: 1,
  });
  // Random crashes with slow disks and an equivocating validator.
  await simulate({
    scenario: {
      ...twoHeightCluster(),
      ...mustComplete,
      name: 'validators crash and restart; S2 equivocates',
      adversaries: { S2: { do: 'equivocate', to: ['S1', 'S3'] } },
      faults: { kinds: ['crash', 'slow-disk'], episodes: 8, forMs: 1600 },
    },
    checkers,
    seeds: 2,
  });
  // Each of the three timeouts must start again after a restart in round 2.
  await simulateAll({ scenarios: timeoutsAfterRestart, checkers, seeds: 1 });
  // Each write of a voter, and of a proposer, is the last before a crash.
  await crashAfterEachWrite(checkers);
  // After a restart, the validator's own precommit must count as the quorum that starts its timeout.
  await simulate({ scenario: timeoutOnOwnVotesAfterRestart, checkers, seeds: 1 });
});

test('resends its signed messages after a restart', async () => {
  // With S2 silent, progress needs all three others, so S4 must resend its lost prevote after restarting.
  await simulate({
    scenario: {
      ...twoHeightCluster(),
      name: "S4's prevote is lost, and S4 crashes; S2 is silent",
      situations: [
        inOrder(
          "S4's prevote was lost before the crash",
          { what: 'cut', from: 'S4', message: 'prevote' },
          crashes('S4'),
        ),
      ],
      network: {},
      adversaries: { S2: { do: 'silent' } },
      manualTimers: timersOf(1),
      script: [
        note('S4 hears only S1, and so has no reason to precommit'),
        {
          do: 'cut',
          links: [
            ['S4', 'S1'],
            ['S4', 'S3'],
            ['S3', 'S4'],
          ],
        },
        until(
          [{ node: 'S4', field: 'step', is: 'prevote' }],
          'S1 must propose, and S4 must prevote for that proposal',
          tendermintRules.prevoting,
        ),
        settle,
        crash('S4'),
        settle,
        heal,
        restart('S4'),
        until(
          [{ node: 'S1', field: 'decisions.1', is: newValueOf('S1', 0) }],
          "S1 must decide its value after S4 restarts. It needs S4's votes, so S4 must resend those that it signed before the crash",
          tendermintRules.keeping,
        ),
      ],
    },
    checkers,
    seeds: 1,
  });
  // Restoring only the latest votes is not enough, because precommits of any round can decide a value.
  await simulate({
    scenario: amongPuppets('S4', {
      name: 'S4 is given prevote quorums for a value in round 0 and for nil in round 1, and crashes; then two more precommits for round 0 arrive',
      situations: [
        inOrder('S4 precommitted in round 1 before the crash', sends('S4', nil(1).precommit('S4')), crashes('S4')),
      ],
      manualTimers: timersOf(6),
      script: [
        ...lockAndEnterRound1('S4', [aInRound0.precommit('S1'), nil(0).precommit('S3')]),
        ...deliver('S4', ...['S1', 'S2', 'S3'].map(nil(1).prevote)),
        settle,
        ...crashAndRestart('S4'),
        ...deliver('S4', aInRound0.proposal('S1'), aInRound0.precommit('S1'), aInRound0.precommit('S2')),
        until(
          [{ node: 'S4', field: 'decisions.1', is: 'A' }],
          'S4 must decide "A" with three precommits from round 0, including its own from before the crash',
          tendermintRules.keeping,
        ),
      ],
    }),
    checkers,
    seeds: 1,
  });
  // Random rounds and heights, and then a restart, after which every message of the height must be resent.
  await sample(inputsWithRestart, 2);
});
