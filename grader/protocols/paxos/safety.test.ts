import { describe, expect, test } from 'vitest';
import * as depthFirst from '../../../solutions/task-13-paxos-safety/accepted/depth-first.ts';
import * as layers from '../../../solutions/task-13-paxos-safety/accepted/layers.ts';
import * as safeVotes from '../../../solutions/task-13-paxos-safety/accepted/safe-votes.ts';
import * as reference from '../../../solutions/task-13-paxos-safety/paxos-safety.ts';
import type { PaxosEvent, PaxosModel, PromiseGiven, SafetyPart } from './safety.ts';

const acceptors = ['S1', 'S2', 'S3'];
const promise = (from: string, n: number): PromiseGiven => ({
  type: 'promise',
  from,
  n,
  acceptedN: null,
  acceptedV: null,
});
const vote: PaxosEvent = { type: 'accepted', from: 'S1', n: 1, v: 'a' };
const votedThenPromised: readonly PaxosEvent[] = [
  promise('S1', 1),
  promise('S2', 1),
  { type: 'accept', n: 1, v: 'a' },
  vote,
  { ...promise('S1', 2), acceptedN: 1, acceptedV: 'a' },
];

describe.each(Object.entries<SafetyPart>({ reference, depthFirst, layers, safeVotes }))('%s', (_, design) => {
  test('finds a vote that is repeated after a higher promise and changes no state', () => {
    const model: PaxosModel = {
      acceptors,
      start: { hasVoted: false },
      events: () => [{ n: 1 }],
      step: ({ hasVoted }) => ({ state: { hasVoted: true }, happened: hasVoted === true ? [vote] : votedThenPromised }),
    };
    expect(design.explore(model, { ballots: 2, stepsMax: 10 }).counterexample).toEqual({
      violated: 'PROMISE-MONO',
      events: [{ n: 1 }, { n: 1 }],
    });
  });

  test('lists the acceptor that reported the highest ballot, even if another value was proposed', () => {
    const events: readonly PaxosEvent[] = [
      ...votedThenPromised,
      promise('S2', 2),
      promise('S3', 2),
      { type: 'accept', n: 2, v: 'b' },
    ];
    expect(design.explain({ acceptors, events }).map(({ forcedBy }) => forcedBy)).toEqual([[], ['S1']]);
  });
});
