// The histories of step 2, which a test of step 3 repeats.

import type { PaxosEvent } from '#tasks/task-13-paxos-safety';
import { accept, ballot3Promises, elevenAcceptors, fiveAcceptors, fourAcceptors } from './calls.ts';
import { openBallot, promise, untilBIsChosen, vote, votes } from './calls.ts';
import { historyRow } from './rows.ts';

/** S2 has voted for "a" in ballot 1, but its next promise omits that vote. */
const voteOmitted: readonly PaxosEvent[] = [
  ...openBallot(1, 'a', 'S1', 'S2'),
  ...votes(1, 'a', 'S1', 'S2'),
  ...openBallot(2, 'b', 'S2', 'S3'),
];

/** Histories in which a value is chosen for a second time. That breaks AGREE unless it is the same value. */
export const secondChoiceRows = [
  historyRow({
    name: '"a" is chosen by S1 and S2; then S2 and S3 accept "b"',
    events: [...voteOmitted, ...votes(2, 'b', 'S2', 'S3')],
    breaks: 'AGREE',
    because: 'S2\'s earlier vote for "a" still counts after it accepts "b", so both values are chosen.',
  }),
  historyRow({
    name: '"a" is chosen by S1 and S2; then S3 accepts "b" before S2 does',
    events: [...voteOmitted, ...votes(2, 'b', 'S3', 'S2')],
    breaks: 'AGREE',
    because: 'S2\'s earlier vote for "a" still counts after it accepts "b".',
  }),
  historyRow({
    name: '"a" is chosen by S1 and S2; then all three accept "b"',
    events: [...voteOmitted, ...votes(2, 'b', 'S3', 'S1', 'S2')],
    breaks: 'AGREE',
    because: 'No acceptor holds "a" any more, but "a" was still chosen.',
  }),
  historyRow({
    name: '"a" is chosen, then "b" is chosen, and finally all acceptors hold "a" again',
    events: [
      ...voteOmitted,
      ...votes(2, 'b', 'S3', 'S2'),
      promise('S1', 3, [1, 'a']),
      promise('S2', 3),
      accept(3, 'a'),
      ...votes(3, 'a', 'S1', 'S2', 'S3'),
    ],
    breaks: 'AGREE',
    because: "Find chosen values from all votes in the history, not from the acceptors' final state.",
  }),
  historyRow({
    name: 'ballot 2 chooses "b", and then S2\'s late vote makes ballot 1 choose "a"',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      vote('S1', 1, 'a'),
      promise('S2', 2),
      promise('S3', 2),
      accept(2, 'b'),
      ...votes(2, 'b', 'S2', 'S3'),
      vote('S2', 1, 'a'),
    ],
    breaks: 'AGREE',
    because: 'The late vote completes a majority for "a", but "b" is already chosen.',
  }),
  historyRow({
    name: 'two majorities of five acceptors choose different values, and share only S3',
    acceptors: fiveAcceptors,
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      ...votes(1, 'a', 'S1', 'S2', 'S3'),
      ...openBallot(2, 'b', 'S3', 'S4', 'S5'),
      ...votes(2, 'b', 'S5', 'S4', 'S3'),
    ],
    breaks: 'AGREE',
    because: 'S3 voted for both values, and both votes count.',
  }),
  historyRow({
    name: '"b" is chosen under ballot 2, and only then "a" under ballot 1',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S2', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      ...votes(2, 'b', 'S2', 'S3'),
      vote('S1', 1, 'a'),
    ],
    breaks: 'AGREE',
    because:
      'S1 breaks no promise, but its late vote completes a majority for "a". The second chosen value may ' +
      'have the lower ballot.',
  }),
  historyRow({
    name: 'null is chosen, and then 0 is chosen',
    events: [
      ...openBallot(1, null, 'S1', 'S2'),
      ...votes(1, null, 'S1', 'S2'),
      ...openBallot(2, 0, 'S2', 'S3'),
      ...votes(2, 0, 'S2', 'S3'),
    ],
    breaks: 'AGREE',
    because: 'These are different values, even though both are falsy.',
  }),
  historyRow({
    name: '"a" is chosen under ballot 9, and then "b" under ballot 10',
    events: [
      ...openBallot(9, 'a', 'S1', 'S2'),
      ...votes(9, 'a', 'S1', 'S2'),
      ...openBallot(10, 'b', 'S2', 'S3'),
      ...votes(10, 'b', 'S2', 'S3'),
    ],
    breaks: 'AGREE',
    because: 'S2 voted for both values, and both votes count.',
  }),
  historyRow({
    name: '"b" is chosen under ballot 2, and again under ballot 3',
    events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'b'), ...votes(3, 'b', 'S1', 'S2')],
    breaks: null,
    explains: ['AGREE'],
    because: 'The same value may be chosen again under ballot 3.',
  }),
  historyRow({
    name: 'three of four acceptors choose "a", and then three choose "b"',
    acceptors: fourAcceptors,
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      ...votes(1, 'a', 'S1', 'S2', 'S3'),
      ...openBallot(2, 'b', 'S2', 'S3', 'S4'),
      ...votes(2, 'b', 'S4', 'S3', 'S2'),
    ],
    breaks: 'AGREE',
    explains: ['missed-violation', 'accuses-wrong-event'],
    because: 'Two of four are not a majority, so the third vote for "b" breaks the rule.',
  }),
];

/** S1 votes for "v" under ballot 1, S3 for "w" under ballot 2, S2 for "v" under ballot 3. */
const scatteredVotes: readonly PaxosEvent[] = [
  ...openBallot(1, 'v', 'S1', 'S2'),
  vote('S1', 1, 'v'),
  ...openBallot(2, 'w', 'S2', 'S3'),
  vote('S3', 2, 'w'),
  promise('S1', 3, [1, 'v']),
  promise('S2', 3),
  accept(3, 'v'),
  vote('S2', 3, 'v'),
];

/** Histories whose verdict depends on counting the distinct voters of each ballot. */
export const voteCountRows = [
  historyRow({
    name: '"v" gets one vote each under ballots 1 and 3, and "w" gets one under ballot 2',
    events: scatteredVotes,
    breaks: null,
    explains: ['AGREE'],
    because: 'Nothing is chosen: no ballot has two votes.',
  }),
  historyRow({
    name: '"v" gets one vote each under ballots 1 and 3; then S1 and S3 choose "w" under ballot 4',
    tags: ['choice-after-scattered-votes'],
    // S1 has promised ballot 3 and voted for nothing since.
    events: [
      ...scatteredVotes,
      promise('S1', 4, [1, 'v']),
      promise('S3', 4, [2, 'w']),
      accept(4, 'w'),
      ...votes(4, 'w', 'S1', 'S3'),
    ],
    breaks: null,
    explains: ['AGREE'],
    because: '"v" has two votes, but under different ballots, so it was never chosen. Only "w" is chosen.',
  }),
  historyRow({
    name: '"v" gets one vote each under ballots 1 and 3; then all three acceptors choose "w" under ballot 4',
    tags: ['choice-after-scattered-votes'],
    events: [
      ...scatteredVotes,
      promise('S1', 4, [1, 'v']),
      promise('S3', 4, [2, 'w']),
      accept(4, 'w'),
      ...votes(4, 'w', 'S1', 'S3', 'S2'),
    ],
    breaks: null,
    explains: ['AGREE'],
    because: 'Only "w" has a majority under one ballot.',
  }),
  historyRow({
    name: 'S1 votes for "v" under two ballots, and "w" is chosen',
    events: [
      ...openBallot(1, 'v', 'S1', 'S2'),
      vote('S1', 1, 'v'),
      promise('S1', 2, [1, 'v']),
      promise('S2', 2),
      accept(2, 'v'),
      vote('S1', 2, 'v'),
      ...openBallot(3, 'w', 'S2', 'S3'),
      ...votes(3, 'w', 'S2', 'S3'),
    ],
    breaks: null,
    explains: ['AGREE'],
    because: 'Both votes for "v" come from S1, and one acceptor is not a majority.',
  }),
  historyRow({
    name: 'S1\'s vote for "a" appears twice, and then "b" is chosen',
    tags: ['duplicate-vote'],
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      ...votes(2, 'b', 'S2', 'S3'),
    ],
    breaks: null,
    explains: ['AGREE'],
    because: 'Repeated votes from one acceptor count once.',
  }),
  historyRow({
    name: 'two of four acceptors vote for "a" under ballot 1, and the other two under ballot 2',
    acceptors: fourAcceptors,
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      ...votes(1, 'a', 'S1', 'S4'),
      promise('S2', 2),
      promise('S3', 2),
      promise('S4', 2, [1, 'a']),
      accept(2, 'a'),
      ...votes(2, 'a', 'S2', 'S3'),
    ],
    breaks: null,
    explains: ['AGREE'],
    because: 'Two out of four is not a majority, and only one value was proposed.',
  }),
  historyRow({
    name: 'one of four acceptors votes for "a" under ballot 1; the other three vote for "b" under ballot 2',
    acceptors: fourAcceptors,
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3', 'S4'),
      ...votes(2, 'b', 'S2', 'S3', 'S4'),
    ],
    breaks: null,
    explains: ['AGREE'],
    because: 'Only one of four acceptors voted for "a", so only "b" is chosen.',
  }),
  historyRow({
    name: 'two of eleven acceptors vote for "a", and later six vote for "b"',
    acceptors: elevenAcceptors,
    events: [
      ...openBallot(1, 'a', ...elevenAcceptors.slice(0, 6)),
      ...votes(1, 'a', 'S1', 'S2'),
      ...openBallot(2, 'b', ...elevenAcceptors.slice(5)),
      ...votes(2, 'b', ...elevenAcceptors.slice(5)),
    ],
    breaks: null,
    explains: ['AGREE'],
    because: 'Two out of eleven is not a majority, so only "b" is chosen.',
  }),
  historyRow({
    name: 'all eleven acceptors vote for "a"; six omit that vote from their next promise, and vote for "b"',
    acceptors: elevenAcceptors,
    events: [
      ...openBallot(1, 'a', ...elevenAcceptors),
      ...votes(1, 'a', ...elevenAcceptors),
      ...openBallot(2, 'b', ...elevenAcceptors.slice(5)),
      ...votes(2, 'b', ...elevenAcceptors.slice(5)),
    ],
    breaks: 'AGREE',
    because: 'All acceptors accepted "a" and a majority accepted "b", so both values are chosen.',
  }),
  historyRow({
    name: 'the only acceptor votes for "a", omits that vote from its next promise, and votes for "b"',
    acceptors: ['S1'],
    events: [...openBallot(1, 'a', 'S1'), vote('S1', 1, 'a'), ...openBallot(2, 'b', 'S1'), vote('S1', 2, 'b')],
    breaks: 'AGREE',
    because: 'With one acceptor, the first vote of a ballot is already a majority.',
  }),
  historyRow({
    name: '"v" is chosen under ballot 1; "w" gets one vote under ballot 2 and two under ballot 3',
    events: [
      ...openBallot(1, 'v', 'S1', 'S2'),
      ...votes(1, 'v', 'S1', 'S2'),
      ...openBallot(2, 'w', 'S2', 'S3'),
      vote('S3', 2, 'w'),
      promise('S3', 3, [2, 'w']),
      promise('S2', 3),
      accept(3, 'w'),
      vote('S2', 3, 'w'),
      vote('S3', 3, 'w'),
    ],
    breaks: 'AGREE',
    explains: ['missed-violation', 'accuses-wrong-event'],
    because: 'Ballot 3 gets two votes, so "w" is chosen as well as "v".',
  }),
];
