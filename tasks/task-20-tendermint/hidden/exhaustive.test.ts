// Explores orders of messages, timeouts and crashes while the proposer is Byzantine. No validator may contradict
// itself (TM-NO-EQUIV), prevote against its lock (LOCK), or precommit or decide a value without a quorum (QUORUM), and
// no two may decide differently (TM-AGREE).
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, simulate, tendermintLies, tendermintRules, test, votesOn } from '#harness/suite';
import { commonOptions, lockedValue, otherValue, prevoteInRound1, round1WithS4Locked } from './models.ts';
import { checkers, fourCorrectValidators } from './scenarios.ts';

test('keeps its lock in every message order, despite a Byzantine proposer', async () => {
  // S2 and the unlocked S3 can prevote the other value, so S4's prevote would complete a quorum for it.
  await explore({
    ...commonOptions,
    name: 'only S4 gets a prevote quorum in round 0, and S1 is down; in round 1, S2 proposes and votes for another value, with validRound -1 or 0; messages arrive at once or are lost',
    network: 'immediate',
    setup: [...round1WithS4Locked, { do: 'crash', node: 'S1' }],
    may: [],
    lies: tendermintLies('S2', [votesOn(otherValue, 1)], {
      proposes: [votesOn(otherValue, 1), votesOn(otherValue, 1, { validRound: 0 })],
      kinds: ['prevote'],
    }),
    goals: prevoteInRound1('S3', 'S4'),
  });
  // The lock and the votes of S4 must survive a crash at any point of round 1.
  await explore({
    ...commonOptions,
    name: 'S2 proposes the value of round 0 or another value, only to S4; S4 may crash and restart at any moment',
    network: 'immediate',
    setup: [...round1WithS4Locked, { do: 'crash', node: 'S1' }, { do: 'crash', node: 'S3' }],
    may: [
      { do: 'crash', nodes: ['S4'], times: 1 },
      { do: 'restart', nodes: ['S4'] },
    ],
    lies: tendermintLies('S2', [votesOn(otherValue, 1), votesOn(otherValue, 0)], {
      to: ['S4'],
      proposes: [
        votesOn(otherValue, 1),
        votesOn(otherValue, 1, { validRound: 0 }),
        votesOn(lockedValue, 1, { validRound: 0 }),
      ],
      kinds: ['prevote'],
    }),
    goals: prevoteInRound1('S4'),
  });
  // Code that sends nothing would violate no invariant above.
  await simulate({ scenario: fourCorrectValidators, checkers, seeds: 1 });
});

test('never signs conflicting votes, no matter when it crashes', async () => {
  // S4 may crash twice, and must never contradict a message that it sent before a crash.
  await explore({
    ...commonOptions,
    name: 'S1 proposes one or two values to S4, and votes arbitrarily; S4 may crash and restart at any moment',
    anyTimerBut: ['gossip'],
    adversaries: { S1: { do: 'puppet' } },
    network: 'reordering',
    setup: ['S2', 'S3'].map((node) => ({ do: 'crash', node })),
    may: [
      { do: 'crash', nodes: ['S4'], times: 2 },
      { do: 'restart', nodes: ['S4'] },
    ],
    lies: tendermintLies('S1', [votesOn('A', 0), votesOn(null, 0)], {
      to: ['S4'],
      proposes: [votesOn('A', 0), votesOn('B', 0)],
      kinds: ['prevote'],
    }),
    goals: [
      {
        node: 'S4',
        when: [{ field: 'step', is: 'prevote' }],
        otherwise: 'S4 never reaches the step prevote',
        rule: tendermintRules.prevoting,
      },
    ],
  });
  // Code that sends nothing would violate no invariant above.
  await simulate({ scenario: fourCorrectValidators, checkers, seeds: 1 });
});
