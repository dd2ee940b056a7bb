// Calls the handlers of one validator with chosen messages and timeouts. It must propose, prevote, precommit, decide
// and change rounds exactly when a rule of Algorithm 1 says so (Buchman, Kwon & Milosevic 2018), in any order of the
// messages, and must persist what it signs. By default it is S4 of four, and S1 to S4 propose in turn from round 0. In
// `prevotes('A', 0, 'S1', 'S2')` and similar calls, the value comes first, or null for nil, and then the round.

import { plainProblem, replicasOf, simulate, table, tendermintRules, test, votesOn, wrong } from '#harness/suite';
import { aAtHeight2, endRound, lockedOnA, locks, precommits, prevotes, proposal, proposed } from './calls.ts';
import { timedOut, timeOutVotes, twoHeights, valueOfS1, weighted, withSlowWrite } from './calls.ts';
import { idOfC, lastEffectKinds, prevotesForOwnProposal, sentInRound, votesIn, type Outcome } from './checks.ts';
import { prevotesAfterDecision } from './late-event-scenarios.ts';
import { decisionRow, nextHeightRow, persistenceRow, precommitRow } from './rows.ts';
import { prevoteRow, proposalRow, roundRow, validatorRow } from './rows.ts';

test('proposes its validValue again, with its validRound', async () => {
  // A prevote quorum sets validValue, even after a precommit for nil, and a later quorum replaces it.
  await table({
    rule: tendermintRules.proposing,
    rows: [
      proposalRow({
        name: 'S2 starts round 1 after a prevote quorum for A in round 0',
        self: 'S2',
        calls: [
          proposal('A', 0),
          prevotes('A', 0, 'S1', 'S3'),
          precommits(null, 0, 'S1', 'S3', 'S4'),
          timedOut('precommit', 0),
        ],
        proposes: { round: 1, value: 'A', validRound: 0 },
        because:
          'The quorum must make A the validValue. A proposer must propose its validValue, along with its validRound.',
      }),
      proposalRow({
        name: 'S2 starts round 1; in round 0, a prevote quorum for A arrived after its prevote timeout',
        tags: ['never-locked', 'polka-after-precommit'],
        self: 'S2',
        calls: [
          timedOut('propose', 0),
          prevotes('A', 0, 'S1', 'S3'),
          timedOut('prevote', 0),
          proposal('A', 0),
          prevotes('A', 0, 'S4'),
          precommits(null, 0, 'S1', 'S3', 'S4'),
          timedOut('precommit', 0),
        ],
        proposes: { round: 1, value: 'A', validRound: 0 },
        because:
          'More than two thirds prevoted A, so other validators may be locked on A. The proposer must propose A, even if it is not locked itself.',
      }),
      proposalRow({
        name: 'S4 starts round 3 after a prevote quorum for A in round 0',
        calls: [lockedOnA, endRound(1), endRound(2)],
        proposes: { round: 3, value: 'A', validRound: 0 },
        because:
          'A must become validValue in round 0, so the proposal must have validRound 0. The others check the prevotes of that round.',
      }),
      proposalRow({
        name: 'S4 starts round 11; round 9 had a prevote quorum for A, and in round 10 one for B arrived after its prevote timeout',
        tags: ['polka-after-precommit'],
        calls: [
          locks('A', 9),
          endRound(9),
          timedOut('propose', 10),
          prevotes(null, 10, 'S1'),
          prevotes('B', 10, 'S2'),
          timedOut('prevote', 10),
          proposal('B', 10),
          prevotes('B', 10, 'S1', 'S3'),
          endRound(10),
        ],
        proposes: { round: 11, value: 'B', validRound: 10 },
        because: 'Round 10 is later than round 9, so validValue must be B.',
      }),
    ],
  });
  // The same holds after a skip to the quorum's round, whether a prevote or the proposal arrives last.
  await table({
    rule: tendermintRules.proposing,
    rows: [
      proposalRow({
        name: "voting powers 7, 1, 1, 1: S4 starts round 3; it skipped to round 2 on S1's prevote for A",
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), prevotes('A', 2, 'S1'), precommits(null, 2, 'S1'), timedOut('precommit', 2)],
        proposes: { round: 3, value: 'A', validRound: 2 },
        because: "S1's prevote is a quorum, so it must also make A the validValue.",
      }),
      proposalRow({
        name: 'S4 starts round 3; in round 2, the proposal of A arrived after a prevote quorum and the prevote timeout',
        tags: ['polka-after-precommit'],
        calls: [
          prevotes('A', 2, 'S1', 'S2', 'S3'),
          timedOut('propose', 2),
          timedOut('prevote', 2),
          proposal('A', 2),
          endRound(2),
        ],
        proposes: { round: 3, value: 'A', validRound: 2 },
        because: 'The proposal and the quorum must make A the validValue, whichever of them arrives last.',
      }),
    ],
  });
});

test('proposes in its turn, and prevotes once per round', async () => {
  // Only the proposer of this height and round may propose.
  await table({
    rule: tendermintRules.proposingInTurn,
    rows: [
      proposalRow({
        name: 'S1 starts round 0',
        self: 'S1',
        calls: [],
        proposes: { round: 0, value: 'a new value', validRound: -1 },
        because: 'S1 is the proposer of round 0, so it must propose ctx.getValue().',
      }),
      proposalRow({
        name: 'S2 starts round 0',
        self: 'S2',
        calls: [],
        proposes: { round: 0, value: 'none' },
        because: 'S1 is the proposer of round 0.',
      }),
      proposalRow({
        name: 'S2 starts round 0 of height 2',
        self: 'S2',
        state: { ...twoHeights, height: 2 },
        calls: [],
        proposes: { round: 0, value: 'block 2 of S2, round 0', validRound: -1 },
        because: 'The validators take turns. Here ctx.proposer(2, 0) is S2, so S2 must propose ctx.getValue().',
      }),
    ],
  });
  // A validator prevotes on the first proposal from its round's proposer, and on no other.
  await table({
    rule: tendermintRules.prevotingOnce,
    rows: [
      prevoteRow({
        name: 'a proposal of a new value',
        calls: [proposal('A', 0)],
        votes: { round: 0, for: 'A' },
        because: "A validator prevotes for a valid proposal from the round's proposer.",
      }),
      prevoteRow({
        name: 'an invalid value',
        calls: [proposal('invalid', 0)],
        votes: { round: 0, for: 'nil' },
        explains: ['wrong-vote'],
        because: 'A validator must never vote for or decide an invalid value.',
      }),
      prevoteRow({
        name: 'S2 proposes in round 0',
        tags: ['not-the-proposer'],
        calls: [proposed(votesOn('A', 0).proposal('S2'))],
        votes: { round: 0, for: 'none' },
        because: 'S1 is the proposer of round 0.',
      }),
      prevoteRow({
        name: 'a second proposal',
        calls: [proposal('A', 0), proposal('B', 0)],
        votes: { round: 0, for: 'A' },
        explains: ['wrong-vote'],
        because: 'A validator prevotes only once per round.',
      }),
      prevoteRow({
        name: 'S2 proposes in round 0, and then S1',
        calls: [proposed(votesOn('B', 0).proposal('S2')), proposal('A', 0)],
        votes: { round: 0, for: 'A' },
        because: 'Only the proposal of S1 counts, because S1 is the proposer of round 0.',
      }),
      prevoteRow({
        name: 'the proposal for round 1 arrives before the one for round 0',
        tags: ['other-round-first'],
        calls: [proposal('B', 1), proposal('A', 0)],
        votes: { round: 0, for: 'A' },
        because: 'A validator prevotes only on a proposal for its current round.',
      }),
      prevoteRow({
        name: 'a valid proposal follows an invalid one',
        calls: [proposal('invalid', 0), proposal('A', 0)],
        votes: { round: 0, for: 'nil' },
        explains: ['wrong-vote'],
        because: 'A validator prevotes only once per round, even if that prevote was for nil.',
      }),
      prevoteRow({
        name: 'the value is the empty string',
        calls: [proposal('', 0)],
        votes: { round: 0, for: 'the empty string' },
        because: 'Only ctx.isValid determines whether a value is valid.',
      }),
      validatorRow({
        name: 'the step after a prevote',
        calls: [proposal('A', 0)],
        leaves: { step: 'prevote' },
        because: "state.step names the validator's last vote in this round.",
      }),
      prevoteRow({
        name: 'a second proposal arrives before any write for the first has finished',
        calls: [withSlowWrite(proposal('A', 0)), proposal('B', 0)],
        votes: { round: 0, forOneOf: ['A', 'B'] },
        explains: ['wrong-vote'],
        because:
          'A validator prevotes only once per round. Other handlers run during an await, so check and change state.step together.',
      }),
    ],
  });
  // A proposer may put off its prevote until another message arrives. This row reports one that never prevotes.
  if (!(await prevotesForOwnProposal()))
    await table({
      rule: tendermintRules.prevotingOnce,
      rows: [
        prevoteRow({
          name: 'S1 starts round 0, in which it is the proposer',
          self: 'S1',
          calls: [],
          votes: { round: 0, for: 'its own value' },
          because:
            "The proposer prevotes too. It doesn't receive its own proposal, so it must use that proposal when it sends it.",
        }),
      ],
    });
});

test('prevotes for its locked value, and for no new value', () =>
  table({
    rule: tendermintRules.unlocking,
    rows: [
      prevoteRow({
        name: 'a new value in the next round',
        tags: ['new-value-while-locked', 'no-polka'],
        calls: [lockedOnA, proposal('B', 1)],
        votes: { round: 1, forOneOf: ['nil', 'A'] },
        explains: ['wrong-vote'],
        because:
          'The validator must lock A in round 0, and must keep that lock in round 1, because A may have been decided.',
      }),
      validatorRow({
        name: 'prevote quorums for A in round 0 and for nil in round 1, then a new value in round 2',
        tags: ['new-value-after-nil'],
        calls: [lockedOnA, proposal('B', 1), prevotes(null, 1, 'S1', 'S2', 'S3'), endRound(1), proposal('C', 2)],
        check: (outcomes) => {
          const [first, second] = [1, 2].map((round) => votesIn(outcomes, 'S4', 'prevote', round)) as [
            readonly string[],
            readonly string[],
          ];
          return first.includes('nil') && second.includes('C')
            ? plainProblem(
                'it prevotes nil in round 1, and C in round 2; expected it to lock A in round 0, and to keep that lock',
                wrong.action('send', { type: 'prevote', round: 2, id: idOfC }, 'id'),
              )
            : undefined;
        },
        because:
          'A quorum of nil prevotes must not release a lock. The validators that prevoted nil may be locked on the same value.',
      }),
      prevoteRow({
        name: 'A has a prevote quorum in round 0, and is proposed again with validRound -1',
        calls: [lockedOnA, proposal('A', 1)],
        votes: { round: 1, for: 'A' },
        because: 'The validator must lock A, and must prevote for a proposal of its locked value.',
      }),
      prevoteRow({
        name: 'a prevote quorum for A in round 0, timeouts in round 1, then a new value in round 2',
        tags: ['new-value-while-locked'],
        calls: [lockedOnA, timeOutVotes(1), endRound(1), proposal('B', 2)],
        votes: { round: 2, forOneOf: ['nil', 'A'] },
        explains: ['wrong-vote'],
        because: 'A timeout must not release a lock, because A may have been decided.',
      }),
      prevoteRow({
        name: 'a prevote quorum for A in round 0, then a skip to round 2 and a new value',
        tags: ['new-value-while-locked'],
        calls: [locks('A', 0), precommits(null, 2, 'S1', 'S2', 'S3'), proposal('B', 2)],
        votes: { round: 2, forOneOf: ['nil', 'A'] },
        explains: ['wrong-vote'],
        because: 'Skipping rounds must not release a lock, because A may have been decided.',
      }),
      prevoteRow({
        name: 'prevote quorums for A in round 0 and for B in round 1, then B is proposed again',
        calls: [lockedOnA, proposal('B', 1), prevotes('B', 1, 'S1', 'S2', 'S3'), endRound(1), proposal('B', 2)],
        votes: { round: 2, for: 'B' },
        because: 'The validator must precommit B in round 1. Its lock is the last value that it precommitted.',
      }),
      prevoteRow({
        name: 'prevote quorums for A in round 0 and for B in round 1, then A is proposed again',
        calls: [lockedOnA, proposal('B', 1), prevotes('B', 1, 'S1', 'S2', 'S3'), endRound(1), proposal('A', 2)],
        votes: { round: 2, forOneOf: ['nil', 'B'] },
        because: 'The validator must precommit B in round 1. Its lock is the last value that it precommitted.',
      }),
    ],
  }));

test('checks the proof for a validRound, and lets only a newer quorum override its lock', async () => {
  // Only a prevote quorum that is newer than the lock, and older than the current round, justifies another value.
  await table({
    rule: tendermintRules.unlocking,
    rows: [
      prevoteRow({
        name: 'A has a prevote quorum in round 0, and is proposed again with validRound 0',
        calls: [lockedOnA, proposal('A', 1, 0)],
        votes: { round: 1, for: 'A' },
        because:
          "The prevotes of round 0, including the validator's own, justify this proposal. A lock on A allows a prevote for A.",
      }),
      prevoteRow({
        name: 'another value is proposed with validRound 1',
        calls: [lockedOnA, prevotes('B', 1, 'S1', 'S2', 'S3'), endRound(1), proposal('B', 2, 1)],
        votes: { round: 2, for: 'B' },
        because:
          'More than two thirds prevoted B in a later round than A, so A was not decided. The validator must prevote B.',
      }),
      prevoteRow({
        name: 'A has a prevote quorum in round 0, and another value is proposed with validRound 9',
        calls: [lockedOnA, prevotes('B', 9, 'S1', 'S2', 'S3'), endRound(9), proposal('B', 10, 9)],
        votes: { round: 10, for: 'B' },
        because:
          'More than two thirds prevoted B in a round after round 0 and before round 10. That overrides a lock on A.',
      }),
      prevoteRow({
        name: 'A has a prevote quorum in round 9, and another value is proposed with validRound 10',
        calls: [
          locks('A', 9),
          endRound(9),
          prevotes('B', 10, 'S1', 'S2', 'S3'),
          endRound(10),
          endRound(11),
          proposal('B', 12, 10),
        ],
        votes: { round: 12, for: 'B' },
        because: 'Round 10 is later than round 9, so these prevotes override a lock from round 9.',
      }),
      prevoteRow({
        name: 'a proposal claims validRound 0, but no prevotes support it',
        tags: ['no-polka', 'unproven-valid-round'],
        calls: [lockedOnA, proposal('B', 1, 0)],
        votes: { round: 1, forOneOf: ['nil', 'A', 'none'] },
        because:
          'The validator must lock A in round 0. A proposer may lie about validRound, and only a quorum of prevotes from that round proves the claim.',
      }),
      prevoteRow({
        name: 'a proposal claims validRound 1, but only two prevotes support it',
        tags: ['no-polka', 'unproven-valid-round'],
        calls: [lockedOnA, proposal('B', 1), prevotes('B', 1, 'S1', 'S2'), endRound(1), proposal('B', 2, 1)],
        votes: { round: 2, forOneOf: ['nil', 'A', 'none'] },
        because: 'Two out of four is not more than two thirds.',
      }),
      prevoteRow({
        name: 'a proposal for round 2 claims validRound 2',
        tags: ['unproven-valid-round'],
        calls: [
          lockedOnA,
          timedOut('propose', 1),
          prevotes(null, 1, 'S1', 'S2'),
          timedOut('prevote', 1),
          endRound(1),
          proposal('B', 2, 2),
          prevotes('B', 2, 'S1', 'S2', 'S3'),
        ],
        votes: { round: 2, forOneOf: ['nil', 'A', 'none'] },
        because: 'validRound must be earlier than the current round.',
      }),
      prevoteRow({
        name: 'A has a prevote quorum in round 1, and a proposal of B has validRound 0',
        tags: ['polka-before-lock'],
        calls: [prevotes('B', 0, 'S1', 'S2', 'S3'), endRound(0), locks('A', 1), endRound(1), proposal('B', 2, 0)],
        votes: { round: 2, forOneOf: ['nil', 'A'] },
        because:
          "The validator must lock A in round 1, where A may have been decided. The older prevotes for B can't release that lock.",
      }),
      prevoteRow({
        name: 'A has prevote quorums in rounds 0 and 2, and a proposal of B has validRound 1',
        calls: [
          lockedOnA,
          prevotes('B', 1, 'S1', 'S2', 'S3'),
          endRound(1),
          locks('A', 2),
          endRound(2),
          endRound(3),
          proposal('B', 4, 1),
        ],
        votes: { round: 4, forOneOf: ['nil', 'A'] },
        because:
          "The validator must lock A again in round 2, with lockedRound 2. The older prevotes for B can't release that lock.",
      }),
    ],
  });
  // A validator without a lock needs the proof too.
  await table({
    rule: tendermintRules.proof,
    rows: [
      prevoteRow({
        name: 'a proposal with validRound 0 follows the prevotes of round 0',
        calls: [prevotes('A', 0, 'S1', 'S2', 'S3'), endRound(0), proposal('A', 1, 0)],
        votes: { round: 1, for: 'A' },
        because: 'The validator has received the round 0 prevotes that justify this proposal.',
      }),
      prevoteRow({
        name: 'a proposal with validRound 0 in round 2',
        calls: [prevotes('A', 0, 'S1', 'S2', 'S3'), endRound(0), endRound(1), proposal('A', 2, 0)],
        votes: { round: 2, for: 'A' },
        because: "The validator has a quorum of prevotes from the proposal's validRound, so it can prevote now.",
      }),
      prevoteRow({
        name: 'a proposal with validRound 9 in round 10',
        calls: [prevotes('A', 9, 'S1', 'S2', 'S3'), endRound(9), proposal('A', 10, 9)],
        votes: { round: 10, for: 'A' },
        because: 'validRound 9 is earlier than round 10, and the validator has received the prevotes of round 9.',
      }),
      prevoteRow({
        name: "the validator has no lock, and no prevotes support a proposal's validRound",
        calls: [endRound(0), proposal('B', 1, 0)],
        votes: { round: 1, for: 'none' },
        because: 'The prevotes of round 0 may still arrive, so the validator must wait for them or for its timeout.',
      }),
    ],
  });
  // The proof may arrive after the proposal, or never.
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      prevoteRow({
        name: 'a proposal with validRound 0 arrives before the prevotes of round 0',
        tags: ['out-of-order'],
        calls: [endRound(0), proposal('A', 1, 0), prevotes('A', 0, 'S1', 'S2', 'S3')],
        votes: { round: 1, for: 'A' },
        because: 'The prevotes that justify the proposal have now arrived.',
      }),
      precommitRow({
        name: 'a proposal with an unproven validRound gets a prevote quorum; then the propose timeout fires',
        tags: ['out-of-order'],
        calls: [
          timeOutVotes(0),
          endRound(0),
          proposal('A', 1, 0),
          prevotes('A', 1, 'S1', 'S2', 'S3'),
          timedOut('propose', 1),
        ],
        votes: { round: 1, for: 'A' },
        because:
          'The validator has not seen the prevotes of round 0, but more than two thirds have prevoted A in this round.',
      }),
    ],
  });
  // A late proof must lead to the prevote, the precommit and the decision without any further message.
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      decisionRow({
        name: 'round 1 has a proposal with validRound 0, two prevotes and two precommits; then the prevotes of round 0 arrive',
        calls: [
          endRound(0),
          proposal('A', 1, 0),
          prevotes('A', 1, 'S1', 'S2'),
          precommits('A', 1, 'S1', 'S2'),
          prevotes('A', 0, 'S1', 'S2', 'S3'),
        ],
        decides: 'A',
        because:
          'One message can trigger several rules. With the proof, the validator must prevote, precommit and then decide.',
      }),
    ],
  });
});

test('locks and precommits a value after a quorum of prevotes', async () => {
  // Which prevotes make a quorum, and what the validator then precommits and locks.
  await table({
    rule: tendermintRules.locking,
    rows: [
      precommitRow({
        name: 'a proposal of A, and prevotes for A from two of the three other validators',
        tags: ['own-vote'],
        calls: [locks('A', 0)],
        votes: { round: 0, for: 'A' },
        because:
          "The validator's own prevote for A counts towards the quorum. Three of four are more than two thirds, so it must precommit A.",
      }),
      precommitRow({
        name: 'the lock after a prevote quorum',
        calls: [locks('A', 0)],
        votes: { round: 0, for: 'A' },
        leaves: { lockedValue: 'A', lockedRound: 0 },
        because: 'After a prevote quorum for a value, the validator must lock and precommit that value.',
      }),
      precommitRow({
        name: 'votes from two of four validators',
        calls: [proposal('A', 0), prevotes('A', 0, 'S1')],
        votes: { round: 0, for: 'none' },
        because: 'Two out of four is not more than two thirds.',
      }),
      precommitRow({
        name: 'three of four validators prevote A, and one of them also prevotes nil',
        tags: ['equivocating-voter'],
        calls: [proposal('A', 0), prevotes(null, 0, 'S1'), prevotes('A', 0, 'S1', 'S2')],
        votes: { round: 0, for: 'A' },
        because:
          'S1 equivocated, but its prevote for A must still count: other validators may have used that prevote to lock A.',
      }),
      precommitRow({
        name: 'votes from two of four validators, and one vote is duplicated',
        calls: [proposal('A', 0), prevotes('A', 0, 'S1', 'S1')],
        votes: { round: 0, for: 'none' },
        because: 'Each validator counts only once.',
      }),
      precommitRow({
        name: 'prevotes for different values',
        calls: [proposal('A', 0), prevotes('A', 0, 'S1'), prevotes('B', 0, 'S2')],
        votes: { round: 0, for: 'none' },
        because: 'No value has the required three votes.',
      }),
      precommitRow({
        name: 'three of four validators vote for an invalid value',
        calls: [proposal('invalid', 0), prevotes('invalid', 0, 'S1', 'S2', 'S3')],
        votes: { round: 0, for: 'none' },
        because: 'A validator never precommits an invalid value, however many prevotes it has.',
      }),
      precommitRow({
        name: 'a proposal of A, and the three other validators prevote nil',
        calls: [proposal('A', 0), prevotes(null, 0, 'S1', 'S2', 'S3')],
        votes: { round: 0, for: 'nil' },
        because: 'After a quorum of prevotes for nil, the validator must precommit nil.',
      }),
      precommitRow({
        name: 'an invalid proposal, and two other validators prevote nil',
        calls: [proposal('invalid', 0), prevotes(null, 0, 'S1', 'S2')],
        votes: { round: 0, for: 'nil' },
        because: "The validator's own prevote for nil completes a quorum, so it must precommit nil.",
      }),
      precommitRow({
        name: 'a quorum prevotes nil before the validator has prevoted',
        calls: [prevotes(null, 0, 'S1', 'S2', 'S3')],
        votes: { round: 0, for: 'none' },
        because: 'A validator precommits only after its own prevote.',
      }),
      precommitRow({
        name: 'S1 is the proposer, and two other validators prevote for its value',
        self: 'S1',
        calls: [prevotes(valueOfS1, 0, 'S2', 'S3')],
        votes: { round: 0, for: 'its own value' },
        because: "A proposer doesn't receive its own proposal and prevote, but both count.",
      }),
      precommitRow({
        name: 'two prevotes in round 0, and one in round 1',
        tags: ['votes-across-rounds'],
        calls: [proposal('A', 0), prevotes('A', 1, 'S2'), prevotes('A', 0, 'S1')],
        votes: { round: 0, for: 'none' },
        because: 'Votes are counted per round, and no round has the required three.',
      }),
      validatorRow({
        name: 'the state after a prevote quorum for nil',
        calls: [proposal('A', 0), prevotes(null, 0, 'S1', 'S2', 'S3')],
        leaves: { step: 'precommit', lockedValue: null, lockedRound: -1 },
        because: 'The validator must precommit nil, which locks nothing.',
      }),
    ],
  });
  // The validator must write to disk before it sends the precommit.
  await table({
    rule: tendermintRules.keeping,
    rows: [
      persistenceRow({
        name: 'a precommit',
        calls: [locks('A', 0)],
        persistsBeforeSending: 'precommit',
        because: 'Persist the vote and the lock before sending the precommit. Otherwise a crash would lose both.',
      }),
    ],
  });
});

test('requires more than two thirds of the voting power for a quorum', () =>
  table({
    rule: tendermintRules.power,
    rows: [
      // In these clusters exactly two thirds can vote, which tells "more than" from "at least".
      ...(
        [
          [3, 2],
          [6, 4],
          [9, 6],
        ] as const
      ).flatMap(([n, twoThirds]) => {
        const self = `S${n}`;
        const others = replicasOf(n - 1);
        return [
          precommitRow({
            name: `prevotes from ${twoThirds} of ${n} validators`,
            self,
            servers: replicasOf(n),
            calls: [proposal('A', 0), prevotes('A', 0, ...others.slice(0, twoThirds - 1))],
            votes: { round: 0, for: 'none' },
            because: 'A quorum requires more than two thirds. Exactly two thirds is not enough.',
          }),
          precommitRow({
            name: `prevotes from ${twoThirds + 1} of ${n} validators`,
            self,
            servers: replicasOf(n),
            calls: [proposal('A', 0), prevotes('A', 0, ...others.slice(0, twoThirds))],
            votes: { round: 0, for: 'A' },
            because:
              "The validator's own prevote counts too. Together, these votes have more than two thirds of the voting power.",
          }),
          decisionRow({
            name: `precommits from ${twoThirds} of ${n} validators`,
            self,
            servers: replicasOf(n),
            calls: [proposal('A', 0), precommits('A', 0, ...others.slice(0, twoThirds))],
            decides: null,
            because: 'A quorum requires more than two thirds. Exactly two thirds is not enough.',
          }),
        ];
      }),
      precommitRow({
        name: 'voting powers 4, 1, 1, 4: prevotes from S1 and S4',
        state: weighted(4, 1, 1, 4),
        calls: [proposal('A', 0), prevotes('A', 0, 'S1')],
        votes: { round: 0, for: 'A' },
        because:
          "S4's own prevote counts too. S1 and S4 hold 8 of 10 units of voting power, which is more than two thirds.",
      }),
      precommitRow({
        name: 'voting powers 4, 1, 1, 1: prevotes from S2, S3 and S4',
        state: weighted(4, 1, 1, 1),
        calls: [proposal('A', 0), prevotes('A', 0, 'S2', 'S3')],
        votes: { round: 0, for: 'none' },
        because: 'Count voting power, not validators: these three hold only 3 of 7.',
      }),
      precommitRow({
        name: 'voting powers 5, 5, 5, 5: prevotes from S1 and S4',
        state: weighted(5, 5, 5, 5),
        calls: [proposal('A', 0), prevotes('A', 0, 'S1')],
        votes: { round: 0, for: 'none' },
        because: 'A voting power of 10 out of 20 is not more than two thirds.',
      }),
      decisionRow({
        name: 'voting powers 4, 1, 1, 1: precommits from S2, S3 and S4',
        state: weighted(4, 1, 1, 1),
        calls: [proposal('A', 0), precommits('A', 0, 'S2', 'S3', 'S4')],
        decides: null,
        because: 'Count voting power, not validators: these three hold only 3 of 7.',
      }),
      decisionRow({
        name: 'voting powers 4, 1, 1, 1: precommits from S1 and S2',
        state: weighted(4, 1, 1, 1),
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2')],
        decides: 'A',
        because: 'A voting power of 5 out of 7 is more than two thirds.',
      }),
    ],
  }));

test('decides a value after a quorum of precommits in one round', async () => {
  // Which precommits make a quorum, and the state in which the next height begins.
  await table({
    rule: tendermintRules.deciding,
    rows: [
      decisionRow({
        name: 'three of four validators precommit the value',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2', 'S3')],
        decides: 'A',
        because: 'Three of four are more than two thirds.',
      }),
      decisionRow({
        name: 'three of four validators vote for the value, including this one',
        tags: ['own-vote'],
        calls: [locks('A', 0), precommits('A', 0, 'S1', 'S2')],
        decides: 'A',
        because: "The validator's own precommit counts towards the quorum.",
      }),
      nextHeightRow({ name: 'the state after a decision' }),
      decisionRow({
        name: 'votes from two of four validators',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2')],
        decides: null,
        because: 'Two out of four is not more than two thirds.',
      }),
      decisionRow({
        name: 'three of four validators precommit A, and one of them also precommits nil',
        tags: ['equivocating-voter'],
        calls: [proposal('A', 0), precommits(null, 0, 'S1'), precommits('A', 0, 'S1', 'S2', 'S3')],
        decides: 'A',
        because:
          'S1 equivocated, but its precommit for A must still count: other validators may have used that precommit to decide A.',
      }),
      decisionRow({
        name: 'votes from two of four validators, and one vote is duplicated',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2', 'S1')],
        decides: null,
        because: 'Each validator counts only once.',
      }),
      decisionRow({
        name: 'three of four validators vote for an invalid value',
        calls: [proposal('invalid', 0), precommits('invalid', 0, 'S1', 'S2', 'S3')],
        decides: null,
        because: 'A validator never decides an invalid value, however many precommits it has.',
      }),
      decisionRow({
        name: 'three of four validators vote nil',
        calls: [proposal('A', 0), precommits(null, 0, 'S1', 'S2', 'S3')],
        decides: null,
        because: 'Precommits for nil never decide a value.',
      }),
      decisionRow({
        name: 'precommits for different values',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2'), precommits('B', 0, 'S3')],
        decides: null,
        because: 'No value has the required three votes.',
      }),
      decisionRow({
        name: 'two precommits in round 0, and one in round 1',
        tags: ['votes-across-rounds'],
        calls: [proposal('A', 0), precommits('A', 1, 'S2'), precommits('A', 0, 'S1', 'S3')],
        decides: null,
        because: 'Votes are counted per round, and no round has the required three.',
      }),
      decisionRow({
        name: 'the validator starts in round 1, and round 0 has a quorum of precommits',
        tags: ['earlier-round-precommits'],
        state: { round: 1 },
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2', 'S3')],
        decides: 'A',
        because: 'The precommits of round 0 decide the value, even in a later round.',
      }),
      decisionRow({
        name: 'two proposals, and precommits for the second',
        calls: [proposal('A', 0), proposal('B', 0), precommits('B', 0, 'S1', 'S2', 'S3')],
        decides: 'B',
        because: "Each proposal of the round's proposer counts, even if the validator prevoted for another one.",
      }),
      validatorRow({
        name: 'A is decided, and is proposed again at height 2',
        state: twoHeights,
        calls: [locks('A', 0), precommits('A', 0, 'S1', 'S2'), proposed(aAtHeight2.proposal('S2'))],
        leaves: { height: 2, step: 'prevote', lockedRound: -1 },
        because:
          "The validator must decide height 1, and prevote at height 2. The votes of height 1 don't count there.",
      }),
      decisionRow({
        name: 'a precommit completes a quorum; before any write for it has finished, another one arrives',
        state: twoHeights,
        calls: [
          locks('A', 0),
          precommits('A', 0, 'S1'),
          withSlowWrite(...precommits('A', 0, 'S2')),
          precommits('A', 0, 'S3'),
        ],
        decides: 'A',
        explains: ['wrong-decision'],
        because:
          'These precommits decide only height 1. Other handlers run during an await, so check the height again afterwards.',
      }),
    ],
  });
  // A decision must start the next height, although no message for that height has arrived.
  await table({
    rule: tendermintRules.proposingInTurn,
    rows: [
      proposalRow({
        name: 'S2 decides height 1',
        self: 'S2',
        state: twoHeights,
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S3', 'S4')],
        proposes: { round: 0, value: 'block 2 of S2, round 0', validRound: -1 },
        because: 'S2 must start round 0 of height 2, where it is the proposer.',
      }),
    ],
  });
  // A decision must be written to disk. If it rests on the validator's own precommit, a write must come before it.
  await table({
    rule: tendermintRules.keeping,
    rows: [
      validatorRow({
        name: 'the write for a decision',
        state: twoHeights,
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2', 'S3')],
        check: (outcomes) =>
          lastEffectKinds(outcomes).includes('persist')
            ? undefined
            : plainProblem('it does not write to disk when it decides', wrong.disk('height')),
        because: 'Persist the new height. Otherwise a crash would make the validator decide again.',
      }),
      validatorRow({
        name: "the validator's own precommit completes the quorum",
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2'), prevotes('A', 0, 'S1', 'S2')],
        check: (outcomes) =>
          lastEffectKinds(outcomes).find((kind) => kind === 'persist' || kind === 'decide') === 'decide'
            ? plainProblem('it decides without first writing its precommit to disk', wrong.disk('signed'))
            : undefined,
        because:
          'Persist a vote before deciding with it. Otherwise a crash could erase a vote that the decision needs.',
      }),
    ],
  });
  // A handler that resumes after a write may find that its height is over.
  await table({
    rule: tendermintRules.locking,
    rows: [
      validatorRow({
        name: 'a prevote completes a quorum; before any write for it has finished, the last precommit arrives',
        state: twoHeights,
        calls: [
          proposal('A', 0),
          precommits('A', 0, 'S1', 'S2'),
          prevotes('A', 0, 'S1'),
          withSlowWrite(...prevotes('A', 0, 'S2')),
          precommits('A', 0, 'S3'),
        ],
        check: (outcomes) => {
          const early = sentInRound(outcomes, 'S4', 'precommit', 0).find(({ message }) => message.height === 2);
          return (
            early &&
            plainProblem(
              'it precommits at height 2, where nobody has prevoted yet',
              wrong.effect(early, undefined, outcomes),
            )
          );
        },
        because:
          "The prevotes of height 1 don't count at height 2. Other handlers run during an await, so check the height again afterwards.",
      }),
    ],
  });
  // Prevotes that arrive just after the decision must leave no lock at height 2.
  await simulate({ scenario: prevotesAfterDecision, checkers: ['TM-NO-EQUIV'], seeds: 1 });
});

test('proposes, votes and decides after timeouts and in later rounds', async () => {
  // The precommits of an earlier round still decide, but those of different rounds never add up.
  await table({
    rule: tendermintRules.deciding,
    rows: [
      decisionRow({
        name: 'the last precommit of round 0 arrives in round 1',
        tags: ['last-precommit-late', 'earlier-round-precommits'],
        calls: [
          timeOutVotes(0),
          proposal('A', 0),
          precommits('A', 0, 'S1', 'S2'),
          precommits(null, 0, 'S4'),
          timedOut('precommit', 0),
          precommits('A', 0, 'S3'),
        ],
        decides: 'A',
        because: 'Three of four validators precommitted A in round 0, so A is decided regardless of the current round.',
      }),
      decisionRow({
        name: 'all precommits of round 0 arrive in round 2',
        tags: ['earlier-round-precommits'],
        calls: [locks('A', 0), prevotes(null, 2, 'S1', 'S2', 'S3'), precommits('A', 0, 'S1', 'S2', 'S3')],
        decides: 'A',
        because: 'The precommits of round 0 decide the value, even in a later round.',
      }),
      nextHeightRow({
        name: 'the state after a decision made in round 2',
        beforeDecision: prevotes(null, 2, 'S1', 'S2', 'S3'),
      }),
      decisionRow({
        name: 'one precommit in each of three rounds',
        tags: ['votes-across-rounds'],
        calls: [
          timeOutVotes(0),
          proposal('A', 0),
          precommits('A', 0, 'S1'),
          endRound(0),
          proposal('A', 1),
          precommits('A', 1, 'S2'),
          precommits('A', 2, 'S3'),
        ],
        decides: null,
        because: "Precommits from different rounds don't add up, and no single round has the required three.",
      }),
      decisionRow({
        name: 'two precommits in round 0, and two in round 1',
        tags: ['votes-across-rounds'],
        calls: [
          timeOutVotes(0),
          proposal('A', 0),
          precommits('A', 0, 'S1', 'S2'),
          timedOut('precommit', 0),
          proposal('A', 1),
          precommits('A', 1, 'S2', 'S3'),
        ],
        decides: null,
        because: 'Votes are counted per round, and no round has the required three.',
      }),
    ],
  });
  // A round that begins on a timeout needs a proposal too.
  await table({
    rule: tendermintRules.proposingInTurn,
    rows: [
      proposalRow({
        name: 'S2 starts round 1 after a round without a proposal',
        self: 'S2',
        calls: [
          timedOut('propose', 0),
          prevotes(null, 0, 'S1', 'S3', 'S4'),
          precommits(null, 0, 'S1', 'S3', 'S4'),
          timedOut('precommit', 0),
        ],
        proposes: { round: 1, value: 'a new value', validRound: -1 },
        because: 'This validator is the proposer of round 1.',
      }),
    ],
  });
  // A validator prevotes at most once per round, also after a timeout or a skip.
  await table({
    rule: tendermintRules.prevotingOnce,
    rows: [
      prevoteRow({
        name: 'a new value in round 1',
        calls: [timeOutVotes(0), endRound(0), proposal('B', 1)],
        votes: { round: 1, for: 'B' },
        because: 'No value had a prevote quorum in round 0, so the validator must prevote for the proposal.',
      }),
      prevoteRow({
        name: 'two proposals for round 2, then three prevotes for the second proposal',
        calls: [proposal('A', 2), proposal('B', 2), prevotes('B', 2, 'S1', 'S2', 'S3')],
        votes: { round: 2, forOneOf: ['A', 'B', 'nil', 'none'] },
        because: 'The validator enters round 2 only once, and prevotes only once in it.',
      }),
      prevoteRow({
        name: 'the proposal arrives after the timeout',
        calls: [timedOut('propose', 0), proposal('A', 0)],
        votes: { round: 0, for: 'nil' },
        explains: ['wrong-vote'],
        because: 'A validator prevotes only once per round.',
      }),
    ],
  });
  // A validator precommits at most once per round, also after a timeout, and only on the prevotes of that round.
  await table({
    rule: tendermintRules.locking,
    rows: [
      precommitRow({
        name: 'three of four validators vote nil',
        calls: [timedOut('propose', 0), prevotes(null, 0, 'S1', 'S2')],
        votes: { round: 0, for: 'nil' },
        because:
          "The validator's own prevote for nil counts too. That makes more than two thirds, so it must precommit nil.",
      }),
      precommitRow({
        name: 'the prevotes are split between rounds 0 and 1',
        tags: ['votes-across-rounds'],
        calls: [timeOutVotes(0), prevotes('A', 0, 'S1', 'S2'), endRound(0), proposal('A', 1), prevotes('A', 1, 'S1')],
        votes: { round: 1, forOneOf: ['B', 'none'] },
        because: 'Votes are counted per round, and no round has the required three.',
      }),
      precommitRow({
        name: 'the third prevote arrives too late',
        calls: [
          timedOut('propose', 0),
          proposal('A', 0),
          prevotes('A', 0, 'S1', 'S2'),
          timedOut('prevote', 0),
          prevotes('A', 0, 'S3'),
        ],
        votes: { round: 0, for: 'nil' },
        explains: ['wrong-vote'],
        because: 'A validator precommits only once per round.',
      }),
    ],
  });
  // A message that arrives before it can be used must count later.
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      prevoteRow({
        name: 'the proposal for round 1 arrives in round 0',
        tags: ['out-of-order'],
        calls: [proposal('B', 1), timeOutVotes(0), endRound(0)],
        votes: { round: 1, for: 'B' },
        because: 'A proposal that arrives early counts when its round begins.',
      }),
      precommitRow({
        name: 'the propose timeout fires; then the prevotes and the proposal arrive',
        tags: ['out-of-order'],
        calls: [timedOut('propose', 0), prevotes('A', 0, 'S1', 'S2', 'S3'), proposal('A', 0)],
        votes: { round: 0, for: 'A' },
        because: 'A validator may precommit a value that it did not prevote.',
      }),
      decisionRow({
        name: 'the precommits of round 1 arrive before the proposal of round 1',
        tags: ['out-of-order'],
        calls: [timeOutVotes(0), endRound(0), precommits('A', 1, 'S1', 'S2', 'S3'), proposal('A', 1)],
        decides: 'A',
        because: 'The validator has the proposal and enough precommits, so it must decide.',
      }),
      precommitRow({
        name: 'the prevotes of round 1 arrive in round 0',
        tags: ['out-of-order'],
        calls: [timeOutVotes(0), proposal('A', 1), prevotes('A', 1, 'S1'), endRound(0), prevotes('A', 1, 'S2')],
        votes: { round: 1, for: 'A' },
        because: "The validator's own vote completes the quorum of three out of four.",
      }),
    ],
  });
  // One message or timeout triggers a chain of rules, and no further input arrives.
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      decisionRow({
        name: 'voting powers 7, 1, 1, 1: the proposal for round 2, and then a precommit from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), precommits('A', 2, 'S1')],
        decides: 'A',
        because:
          "One message can trigger several rules. S1's precommit is enough to skip to round 2, and is also a quorum that decides A.",
      }),
      decisionRow({
        name: 'voting powers 5, 1, 1, 1: the proposal for round 2, and then precommits from S2 and S1',
        state: weighted(5, 1, 1, 1),
        calls: [proposal('A', 2), precommits('A', 2, 'S2', 'S1')],
        decides: 'A',
        because:
          "One message can trigger several rules. S1's precommit is enough to skip to round 2, and also completes a quorum that decides A.",
      }),
      precommitRow({
        name: 'voting powers 7, 1, 1, 1: the proposal for round 2, and then a prevote from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), prevotes('A', 2, 'S1')],
        votes: { round: 2, for: 'A' },
        because:
          "One message can trigger several rules. S1's prevote is a quorum, so the validator must skip to round 2, prevote and precommit.",
      }),
      precommitRow({
        name: 'voting powers 7, 1, 1, 1: the proposal for round 2, and then a prevote for nil from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), prevotes(null, 2, 'S1')],
        votes: { round: 2, for: 'nil' },
        because:
          "One message can trigger several rules. S1's prevote is a quorum, so the validator must skip to round 2, prevote and precommit nil.",
      }),
      prevoteRow({
        name: 'voting powers 7, 1, 1, 1: the proposal for round 2, and then a precommit for nil from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), precommits(null, 2, 'S1')],
        votes: { round: 2, for: 'A' },
        because: 'The validator must skip to round 2. A proposal that arrives early counts when its round begins.',
      }),
      precommitRow({
        name: 'two prevotes for nil, and then the propose timeout fires',
        calls: [prevotes(null, 0, 'S1', 'S2'), timedOut('propose', 0)],
        votes: { round: 0, for: 'nil' },
        because: "A timeout can trigger several rules. The validator's own prevote for nil completes a quorum.",
      }),
      decisionRow({
        name: 'voting powers 1, 1, 1, 7: the proposal for round 1 arrives, and round 0 times out',
        state: weighted(1, 1, 1, 7),
        calls: [proposal('A', 1), timedOut('propose', 0), timedOut('precommit', 0)],
        decides: 'A',
        because:
          'S4 alone holds more than two thirds. When round 1 begins, it has the proposal, so it must prevote, precommit and decide.',
      }),
    ],
  });
});

test('applies each rule regardless of which message arrives last', async () => {
  // A rule must apply as soon as its last message is there, even if that is the proposal or the validator's own vote.
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      precommitRow({
        name: 'the prevotes arrive before the proposal',
        calls: [prevotes('A', 0, 'S1', 'S2', 'S3'), proposal('A', 0)],
        votes: { round: 0, for: 'A' },
        because: 'One message can trigger several rules. The validator must prevote and then precommit.',
      }),
      decisionRow({
        name: 'the precommits arrive before the proposal',
        calls: [precommits('A', 0, 'S1', 'S2', 'S3'), proposal('A', 0)],
        decides: 'A',
        because: 'The validator has the proposal and enough precommits, so it must decide.',
      }),
      decisionRow({
        name: 'a proposal, two precommits, and then two prevotes',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2'), prevotes('A', 0, 'S1', 'S2')],
        decides: 'A',
        because: "The validator's own precommit completes the quorum of three.",
      }),
      precommitRow({
        name: 'two proposals, and prevotes for the second',
        calls: [proposal('A', 0), proposal('B', 0), prevotes('B', 0, 'S1', 'S2', 'S3')],
        votes: { round: 0, for: 'B' },
        because: 'More than two thirds have prevoted B, and the validator has the proposal for B.',
      }),
      decisionRow({
        name: 'the proposal and the precommits of round 1 arrive in round 0',
        tags: ['later-round-precommits'],
        calls: [proposal('A', 1), precommits('A', 1, 'S1', 'S2', 'S3')],
        decides: 'A',
        because: 'A quorum of precommits decides the value, even in a round that the validator has not started.',
      }),
    ],
  });
  // The last message triggers several rules, is a second proposal, or is a quorum by itself.
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      decisionRow({
        name: 'two precommits, two prevotes, and then the proposal',
        calls: [precommits('A', 0, 'S1', 'S2'), prevotes('A', 0, 'S1', 'S2'), proposal('A', 0)],
        decides: 'A',
        because: 'One message can trigger several rules. The validator must prevote, precommit and then decide.',
      }),
      precommitRow({
        name: 'two prevotes for nil, and then an invalid proposal',
        calls: [prevotes(null, 0, 'S1', 'S2'), proposal('invalid', 0)],
        votes: { round: 0, for: 'nil' },
        because: "One message can trigger several rules. The validator's own prevote for nil completes a quorum.",
      }),
      precommitRow({
        name: 'three prevotes for nil, and then a proposal of A',
        calls: [prevotes(null, 0, 'S1', 'S2', 'S3'), proposal('A', 0)],
        votes: { round: 0, for: 'nil' },
        because: 'One message can trigger several rules. The validator must prevote, and then precommit nil.',
      }),
      precommitRow({
        name: 'a proposal of A, three prevotes for B, and then a proposal of B',
        calls: [proposal('A', 0), prevotes('B', 0, 'S1', 'S2', 'S3'), proposal('B', 0)],
        votes: { round: 0, for: 'B' },
        because: 'More than two thirds have prevoted B, and the validator now has the proposal for B.',
      }),
      decisionRow({
        name: 'a proposal of A, three precommits for B, and then a proposal of B',
        calls: [proposal('A', 0), precommits('B', 0, 'S1', 'S2', 'S3'), proposal('B', 0)],
        decides: 'B',
        because: 'More than two thirds have precommitted B, and the validator now has the proposal for B.',
      }),
      precommitRow({
        name: 'voting powers 7, 1, 1, 1: the proposal, and a prevote from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 0), prevotes('A', 0, 'S1')],
        votes: { round: 0, for: 'A' },
        because: 'S1 alone holds more than two thirds, so its prevote is a quorum.',
      }),
      decisionRow({
        name: 'voting powers 7, 1, 1, 1: the proposal, and a precommit from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 0), precommits('A', 0, 'S1')],
        decides: 'A',
        because: 'S1 alone holds more than two thirds, so its precommit is a quorum.',
      }),
      decisionRow({
        name: 'voting powers 1, 1, 1, 7: only the proposal arrives',
        state: weighted(1, 1, 1, 7),
        calls: [proposal('A', 0)],
        decides: 'A',
        because:
          'S4 alone holds more than two thirds, so each of its own votes is a quorum. It must prevote, precommit and decide.',
      }),
    ],
  });
});

test('votes nil or starts the next round on a timeout, and skips to later rounds', async () => {
  // The propose timeout and the prevote timeout each cause a vote for nil.
  await table({
    rule: tendermintRules.waiting,
    rows: [
      prevoteRow({
        name: 'the propose timeout fires before a proposal arrives',
        calls: [timedOut('propose', 0)],
        votes: { round: 0, for: 'nil' },
        because: 'When the timeout expires, the validator stops waiting and votes nil.',
      }),
      precommitRow({
        name: 'the timeout fires',
        calls: [proposal('A', 0), prevotes(null, 0, 'S1', 'S2'), timedOut('prevote', 0)],
        votes: { round: 0, for: 'nil' },
        because: 'When the timeout expires, the validator stops waiting and votes nil.',
      }),
    ],
  });
  // A round ends only on its precommit timeout, or when enough voting power is in a later round.
  await table({
    rule: tendermintRules.rounds,
    rows: [
      roundRow({
        name: 'the precommits are split between different values',
        calls: [proposal('A', 0), precommits('A', 0, 'S1'), precommits(null, 0, 'S2', 'S3')],
        endsInRound: 0,
        because: 'The last vote may still be in flight, so the validator waits for the timeout.',
      }),
      roundRow({
        name: 'three validators precommit nil',
        calls: [proposal('A', 0), precommits(null, 0, 'S1', 'S2', 'S3')],
        endsInRound: 0,
        because:
          'These votes only start a timeout, so that late votes can still arrive. The next round begins when the timeout expires.',
      }),
      roundRow({
        name: 'the timeout fires',
        calls: [timeOutVotes(0), endRound(0)],
        endsInRound: 1,
        because: 'The next round begins when the precommit timeout expires.',
      }),
      roundRow({
        name: 'the precommit timeout fires before the validator has prevoted',
        calls: [endRound(0)],
        endsInRound: 1,
        because: 'The other validators have finished this round, so this validator moves on too.',
      }),
      roundRow({
        name: 'three validators prevote in round 3',
        calls: [prevotes(null, 3, 'S1', 'S2', 'S3')],
        endsInRound: 3,
        because: 'At least two correct validators are in the later round, so this validator skips to it.',
      }),
      roundRow({
        name: 'three validators prevote in round 9, and then in round 10',
        calls: [prevotes(null, 9, 'S1', 'S2', 'S3'), prevotes(null, 10, 'S1', 'S2', 'S3')],
        endsInRound: 10,
        because: 'Round 10 is later than round 9, so the validator skips ahead to join the others.',
      }),
      roundRow({
        name: 'one validator claims to be in round 5',
        calls: [prevotes(null, 5, 'S1'), precommits(null, 5, 'S1')],
        endsInRound: 0,
        because: "Don't skip ahead when only one validator is in a later round. That validator may be Byzantine.",
      }),
      roundRow({
        name: 'two of six validators are in round 2',
        servers: replicasOf(6),
        calls: [prevotes(null, 2, 'S1', 'S2')],
        endsInRound: 0,
        because: 'Skipping to a later round requires more than a third. Exactly a third is not enough.',
      }),
      roundRow({
        name: 'one of ten validators is in round 2',
        servers: replicasOf(10),
        calls: [prevotes(null, 2, 'S1')],
        endsInRound: 0,
        because: 'Skipping to a later round requires more than a third. One out of ten is not enough.',
      }),
      validatorRow({
        name: 'one validator is in round 2, and another one in round 5',
        calls: [prevotes(null, 2, 'S1'), prevotes(null, 5, 'S2')],
        check: (outcomes) =>
          (outcomes.at(-1) as Outcome).state.round >= 5
            ? 'it moved to round 5 or later; expected it to stay below round 5'
            : undefined,
        because: 'Only one validator claims to be in round 5, and it may be Byzantine.',
      }),
      prevoteRow({
        name: 'three prevotes and the proposal for round 2 arrive',
        calls: [prevotes('A', 2, 'S1', 'S2', 'S3'), proposal('A', 2)],
        votes: { round: 2, for: 'A' },
        because: 'The validator must skip to round 2, and prevote in that round.',
      }),
      roundRow({
        name: 'voting powers 4, 1, 1, 1: S2 and S3 are in round 2',
        state: weighted(4, 1, 1, 1),
        calls: [prevotes(null, 2, 'S2', 'S3')],
        endsInRound: 0,
        because: 'Count voting power, not validators: 2 of 7 is not more than a third.',
      }),
      roundRow({
        name: 'voting powers 7, 1, 1, 1: S1 is in round 2',
        state: weighted(7, 1, 1, 1),
        calls: [prevotes(null, 2, 'S1')],
        endsInRound: 2,
        because: 'Count voting power, not validators: S1 alone holds more than two thirds.',
      }),
      roundRow({
        name: 'three validators precommit in round 2',
        calls: [precommits(null, 2, 'S1', 'S2', 'S3')],
        endsInRound: 2,
        because: 'At least two correct validators are in the later round, so this validator skips to it.',
      }),
    ],
  });
  // A vote on a timeout must be persisted like any other.
  await table({
    rule: tendermintRules.keeping,
    rows: [
      persistenceRow({
        name: 'a prevote for nil',
        calls: [timedOut('propose', 0)],
        persistsBeforeSending: 'prevote',
        because: 'Persist a vote before sending it. Otherwise the validator could vote differently after a crash.',
      }),
      persistenceRow({
        name: 'a precommit for nil',
        calls: [timeOutVotes(0)],
        persistsBeforeSending: 'precommit',
        because: 'Persist a vote before sending it. Otherwise the validator could vote differently after a crash.',
      }),
    ],
  });
});

test('ignores stale timeouts from an earlier step, round or height', () =>
  table({
    rule: tendermintRules.timeouts,
    rows: [
      prevoteRow({
        name: 'the propose timeout of round 0 fires in round 1',
        calls: [timeOutVotes(0), endRound(0), timedOut('propose', 0)],
        votes: { round: 1, for: 'none' },
        because: 'A timeout from round 0 must be ignored in a later round.',
      }),
      prevoteRow({
        name: 'the propose timeout fires after a valid proposal has arrived',
        calls: [proposal('A', 0), timedOut('propose', 0)],
        votes: { round: 0, for: 'A' },
        explains: ['wrong-vote'],
        because: 'A validator prevotes only once per round.',
      }),
      precommitRow({
        name: 'the prevote timeout of round 0 fires in round 1',
        calls: [timeOutVotes(0), endRound(0), proposal('A', 1), timedOut('prevote', 0)],
        votes: { round: 1, for: 'none' },
        because: 'A timeout from round 0 must be ignored in a later round.',
      }),
      precommitRow({
        name: 'the prevote timeout fires after a prevote quorum for A',
        calls: [locks('A', 0), timedOut('prevote', 0)],
        votes: { round: 0, for: 'A' },
        explains: ['wrong-vote'],
        because: 'A validator precommits only once per round.',
      }),
      roundRow({
        name: 'the precommit timeout of round 0 fires in round 1',
        calls: [timeOutVotes(0), endRound(0), timedOut('precommit', 0)],
        endsInRound: 1,
        explains: ['round-too-high'],
        because: 'A timeout from round 0 must not end round 1.',
      }),
      roundRow({
        name: 'the precommit timeout of height 1 fires at height 2',
        state: twoHeights,
        calls: [locks('A', 0), precommits('A', 0, 'S1', 'S2'), timedOut('precommit', 0)],
        endsInRound: 0,
        because: 'The validator must decide height 1, and must then ignore the timeouts of that height.',
      }),
      validatorRow({
        name: 'the propose timeout of height 1 fires at height 2',
        state: twoHeights,
        calls: [locks('A', 0), precommits('A', 0, 'S1', 'S2'), timedOut('propose', 0)],
        check: (outcomes) => {
          const { height, round, step } = (outcomes.at(-1) as Outcome).state;
          const hasPrevoted = sentInRound(outcomes.slice(-1), 'S4', 'prevote', 0).length > 0;
          return height === 2 && round === 0 && step === 'propose' && !hasPrevoted
            ? undefined
            : `after the timeout it is at height ${height}, round ${round}, step ${step}${hasPrevoted ? ', and sent a prevote' : ''}; expected height 2, round 0, step propose, and no prevote`;
        },
        because: 'The validator must decide height 1, and must then ignore the timeouts of that height.',
      }),
      prevoteRow({
        name: 'the propose timeout fires; before any write for it has finished, the proposal arrives',
        calls: [withSlowWrite(timedOut('propose', 0)), proposal('A', 0)],
        votes: { round: 0, forOneOf: ['nil', 'A'] },
        explains: ['wrong-vote'],
        because:
          'A validator prevotes only once per round. Other handlers run during an await, so check and change state.step together.',
      }),
      precommitRow({
        name: 'the prevote timeout fires; before any write for it has finished, a prevote completes a quorum for A',
        calls: [
          proposal('A', 0),
          prevotes('A', 0, 'S1'),
          prevotes(null, 0, 'S2'),
          withSlowWrite(timedOut('prevote', 0)),
          prevotes('A', 0, 'S3'),
        ],
        votes: { round: 0, forOneOf: ['nil', 'A'] },
        explains: ['wrong-vote'],
        because:
          'A validator precommits only once per round. Other handlers run during an await, so check and change state.step together.',
      }),
    ],
  }));

test('persists its proposal and its prevote before sending them', () =>
  table({
    rule: tendermintRules.keeping,
    rows: [
      persistenceRow({
        name: 'a prevote',
        calls: [proposal('A', 0)],
        persistsBeforeSending: 'prevote',
        because: 'Persist a vote before sending it. Otherwise the validator could vote differently after a crash.',
      }),
      persistenceRow({
        name: 'a prevote on an invalid proposal',
        calls: [proposal('invalid', 0)],
        persistsBeforeSending: 'prevote',
        because: 'Persist a vote before sending it. Otherwise the validator could vote differently after a crash.',
      }),
      persistenceRow({
        name: 'a proposal',
        self: 'S1',
        calls: [],
        persistsBeforeSending: 'proposal',
        because:
          'Persist a proposal before sending it. Otherwise the validator could propose another value after a crash.',
      }),
    ],
  }));
