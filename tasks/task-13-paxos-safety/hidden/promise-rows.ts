// The histories of step 1, which the tests of steps 2 and 3 repeat.

import { tagged } from '#harness/suite';
import { accept, ballot3Promises, openBallot, promise, untilBIsChosen, vote, votes } from './calls.ts';
import { historyRow } from './rows.ts';

/** Violations of PROMISE-MONO and ONE-VALUE, and valid histories that resemble them. */
export const promiseAndValueRows = [
  historyRow({
    name: 'S2 has promised ballot 2, and accepts ballot 1',
    events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S2', 2), vote('S2', 1, 'a')],
    breaks: 'PROMISE-MONO',
    because: 'The acceptor promised not to accept any ballot below 2.',
  }),
  historyRow({
    name: 'S2 promises ballot 9, and accepts ballot 1 much later',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      promise('S2', 9),
      ...votes(1, 'a', 'S1', 'S3'),
      promise('S1', 9, [1, 'a']),
      vote('S2', 1, 'a'),
    ],
    breaks: 'PROMISE-MONO',
    because: "A promise doesn't expire.",
  }),
  historyRow({
    name: 'S2 promises ballot 3, then promises ballot 2, and then accepts ballot 2',
    events: [promise('S2', 3), ...openBallot(2, 'a', 'S1', 'S2'), vote('S2', 2, 'a')],
    breaks: 'PROMISE-MONO',
    because: 'Promising ballot 2 does not cancel the promise for ballot 3.',
  }),
  historyRow({
    name: 'S2 has promised ballot 10, and accepts ballot 9',
    events: [...openBallot(9, 'a', 'S1', 'S2'), promise('S2', 10), vote('S2', 9, 'a')],
    breaks: 'PROMISE-MONO',
    because: 'Compare ballots as numbers: 9 is lower than 10.',
  }),
  historyRow({
    name: 'S2 has promised ballot 2, and S1 accepts ballot 1',
    events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S2', 2), vote('S1', 1, 'a')],
    breaks: null,
    explains: ['PROMISE-MONO'],
    because: "S2's promise does not bind S1, so S1 may accept ballot 1.",
  }),
  historyRow({
    name: 'S2 accepts ballot 1, and promises ballot 2 afterwards',
    events: [...openBallot(1, 'a', 'S1', 'S2'), vote('S2', 1, 'a'), promise('S2', 2, [1, 'a'])],
    breaks: null,
    explains: ['PROMISE-MONO'],
    because: 'A promise restricts only the votes that come after it.',
  }),
  historyRow({
    name: 'S2 has promised ballot 2, and accepts it',
    events: [...openBallot(2, 'a', 'S1', 'S2'), vote('S2', 2, 'a')],
    breaks: null,
    explains: ['PROMISE-MONO'],
    because: 'S2 promised not to accept ballots below 2. Ballot 2 itself is allowed.',
  }),
  historyRow({
    name: '"a" and "b" are proposed under ballot 1',
    events: [...openBallot(1, 'a', 'S1', 'S2'), accept(1, 'b')],
    breaks: 'ONE-VALUE',
    because: 'A ballot may have only one proposed value.',
  }),
  historyRow({
    name: '0 and false are proposed under ballot 1',
    events: [...openBallot(1, 0, 'S1', 'S2'), accept(1, false)],
    breaks: 'ONE-VALUE',
    because: 'These are different values, even though both are falsy.',
  }),
  historyRow({
    name: 'null and "" are proposed under ballot 1',
    events: [...openBallot(1, null, 'S1', 'S2'), vote('S1', 1, null), accept(1, '')],
    breaks: 'ONE-VALUE',
    because: 'These are different values, even though both are falsy.',
  }),
  historyRow({
    name: '"a" is proposed under ballot 1, and much later "b" is proposed under ballot 1',
    events: [...untilBIsChosen, ...ballot3Promises, accept(1, 'b')],
    breaks: 'ONE-VALUE',
    because: 'A ballot may have only one proposed value, even after higher ballots have started.',
  }),
  historyRow({
    name: '"a" is proposed twice under ballot 1',
    events: [...openBallot(1, 'a', 'S1', 'S2'), accept(1, 'a')],
    breaks: null,
    explains: ['ONE-VALUE'],
    because: 'An accept request may be sent again.',
  }),
].map((row) => tagged('promise-or-value', row));

/** Valid histories that code with overly strict rules would reject. */
export const unusualRows = [
  historyRow({
    name: 'the history is empty',
    events: [],
    breaks: null,
    because: 'An empty history breaks no rule.',
  }),
  historyRow({
    name: 'S1 promises ballot 1 twice',
    events: [promise('S1', 1), promise('S1', 1), promise('S2', 1), accept(1, 'a'), vote('S1', 1, 'a')],
    breaks: null,
    because: 'An acceptor may repeat a promise.',
  }),
  historyRow({
    name: 'S1 promises ballot 2 and then ballot 1, and breaks neither promise',
    events: [promise('S1', 2), promise('S1', 1), promise('S2', 1), accept(1, 'a'), vote('S2', 1, 'a')],
    breaks: null,
    explains: ['PROMISE-MONO'],
    because: 'An acceptor may make promises in any order. A promise restricts only which ballots it may accept.',
  }),
  historyRow({
    name: '"a" and "b" each get votes from only a minority',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      vote('S3', 2, 'b'),
    ],
    breaks: null,
    explains: ['AGREE'],
    because: 'Acceptors may hold different values, as long as at most one is chosen.',
  }),
  historyRow({
    name: 'each of the three acceptors votes under a different ballot, for "a" or "b"',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      vote('S2', 2, 'b'),
      promise('S1', 3, [1, 'a']),
      promise('S3', 3),
      accept(3, 'a'),
      vote('S3', 3, 'a'),
    ],
    breaks: null,
    because: 'No value is chosen, and no event breaks a rule.',
  }),
  historyRow({
    name: 'S3 accepts without having promised',
    events: [...openBallot(1, 'a', 'S1', 'S2'), ...votes(1, 'a', 'S3', 'S1')],
    breaks: null,
    because: 'An acceptor may accept without having received the prepare. S1 and S2 have promised, which is enough.',
  }),
  historyRow({
    name: 'a majority reports no value, an extra promise reports "a", and ballot 2 proposes "b"',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      promise('S2', 2),
      promise('S3', 2),
      promise('S1', 2, [1, 'a']),
      accept(2, 'b'),
      vote('S2', 2, 'b'),
    ],
    breaks: null,
    explains: ['P2C'],
    because: 'S2 and S3 are a majority and report no accepted value, so "a" can no longer be chosen.',
  }),
  historyRow({
    name: 'all three acceptors promise ballot 3, which proposes the older of two reported values',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      vote('S2', 2, 'b'),
      ...ballot3Promises,
      promise('S3', 3),
      accept(3, 'a'),
    ],
    breaks: null,
    explains: ['P2C'],
    because:
      'It is enough that some majority allows the value. In the promises of S1 and S3, "a" is the value with the highest ballot.',
  }),
  historyRow({
    name: 'a promise that reports "a" arrives after "b" was proposed',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      promise('S1', 2, [1, 'a']),
      vote('S2', 2, 'b'),
    ],
    breaks: null,
    explains: ['P2C'],
    because: 'When "b" was proposed, a majority had promised without reporting an accepted value.',
  }),
  historyRow({
    name: 'ballot 1 begins after ballot 2',
    events: [...openBallot(2, 'b', 'S1', 'S2'), vote('S1', 2, 'b'), promise('S3', 1)],
    breaks: null,
    because: 'Ballots may begin in any order.',
  }),
  historyRow({
    name: 'acceptors make promises, but no value is proposed',
    events: [promise('S1', 1), promise('S2', 2), promise('S3', 3)],
    breaks: null,
    because: 'A ballot may end without a chosen value.',
  }),
  historyRow({
    name: 'the ballot numbers are not consecutive',
    events: [
      ...openBallot(7, 'a', 'S1', 'S2'),
      ...votes(7, 'a', 'S1', 'S2'),
      promise('S2', 40, [7, 'a']),
      promise('S3', 40),
      accept(40, 'a'),
      vote('S3', 40, 'a'),
    ],
    breaks: null,
    because: 'Only the order of ballots matters.',
  }),
].map((row) => tagged('unusual-history', row));
