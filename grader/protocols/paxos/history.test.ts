import { expect, test } from 'vitest';
import {
  accept,
  accepted,
  ballot,
  paxosTraceBuilder,
  acceptedState,
  prepare,
  promise,
} from '../../testing/harness/paxos-trace-builder.ts';
import { paxosHistory } from './history.ts';

const [lowBallot, highBallot] = [ballot(1, 'C1'), ballot(7, 'C2')];

test('extracts sent promises, distinct accept requests and persisted votes, and renumbers the ballots', () => {
  const { events } = paxosTraceBuilder()
    .reply('S1', 'C1', prepare(lowBallot), promise(lowBallot))
    .reply('S2', 'C1', prepare(lowBallot), promise(lowBallot))
    .send('C1', 'S1', accept(lowBallot, 'a'))
    .send('C1', 'S2', accept(lowBallot, 'a'))
    .stepAndPersist('S1', { promised: lowBallot, ...acceptedState(lowBallot, 'a') })
    .reply('S1', 'C1', accept(lowBallot, 'a'), accepted(lowBallot, 'a'))
    .stepAndPersist('S1', { promised: highBallot })
    .reply('S1', 'C2', prepare(highBallot), promise(highBallot, lowBallot, 'a'));
  expect(paxosHistory(events)).toEqual({
    acceptors: ['S1', 'S2', 'S3'],
    events: [
      { type: 'promise', from: 'S1', n: 1, acceptedN: null, acceptedV: null },
      { type: 'promise', from: 'S2', n: 1, acceptedN: null, acceptedV: null },
      { type: 'accept', n: 1, v: 'a' },
      { type: 'accepted', from: 'S1', n: 1, v: 'a' },
      { type: 'promise', from: 'S1', n: 2, acceptedN: 1, acceptedV: 'a' },
    ],
  });
});
