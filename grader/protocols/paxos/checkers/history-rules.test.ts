import { describe, expect, test } from 'vitest';
import type { PaxosEvent, Value } from '../safety.ts';
import { findHistoryViolations, chosenValues } from './history-rules.ts';

const acceptors = ['S1', 'S2', 'S3'];
const promise = (from: string, n: number, acceptedN: number | null = null, acceptedV: Value = null): PaxosEvent => ({
  type: 'promise',
  from,
  n,
  acceptedN,
  acceptedV,
});
const accept = (n: number, v: Value): PaxosEvent => ({ type: 'accept', n, v });
const vote = (from: string, n: number, v: Value): PaxosEvent => ({ type: 'accepted', from, n, v });

const violations = (...events: readonly PaxosEvent[]): readonly string[] =>
  findHistoryViolations({ acceptors, events }).map(
    ({ rule, step, isDefinite }) => `${rule} ${step}${isDefinite ? '' : '?'}`,
  );
const ballot1 = [promise('S1', 1), promise('S2', 1), accept(1, 'a')];

describe('a Paxos history', () => {
  test('violates PROMISE-MONO definitely with a vote below a promise, and arguably with one below a vote', () => {
    expect(violations(...ballot1, promise('S2', 2), vote('S2', 1, 'a'))).toEqual(['PROMISE-MONO 4']);
    expect(violations(...ballot1, promise('S2', 2), vote('S1', 1, 'a'))).toEqual([]);
    expect(
      violations(
        ...ballot1,
        promise('S2', 2),
        promise('S3', 2),
        accept(2, 'b'),
        vote('S1', 2, 'b'),
        vote('S1', 1, 'a'),
      ),
    ).toEqual(['PROMISE-MONO 7?']);
  });

  test('violates ONE-VALUE with a second value under one ballot', () => {
    expect(violations(...ballot1, accept(1, 'b'))).toEqual(['ONE-VALUE 3']);
    expect(violations(...ballot1, accept(1, 'a'))).toEqual([]);
  });

  test('violates P2C definitely only if neither the promises nor the votes make the value safe', () => {
    expect(
      violations(...ballot1, vote('S1', 1, 'a'), promise('S1', 2, 1, 'a'), promise('S2', 2), accept(2, 'b')),
    ).toEqual(['P2C 6']);
    // There is no ballot below 1, so by the votes any value is safe.
    expect(violations(promise('S1', 1), accept(1, 'a'))).toEqual(['P2C 1?']);
    // S2's promise hides its vote: "b" is safe by the promises, but not by the votes.
    expect(
      violations(
        ...ballot1,
        vote('S1', 1, 'a'),
        vote('S2', 1, 'a'),
        promise('S2', 2),
        promise('S3', 2),
        accept(2, 'b'),
        vote('S3', 2, 'b'),
      ),
    ).toEqual(['P2C 7?', 'P2C 8?']);
  });

  test('violates P2C arguably if a promise hides a vote, even one that can no longer be chosen', () => {
    const outvoted = [...ballot1, vote('S1', 1, 'a'), promise('S2', 2), promise('S3', 2), promise('S2', 3)];
    expect(violations(...outvoted, promise('S1', 3), accept(3, 'b'))).toEqual(['P2C 8?']);
    expect(violations(...outvoted, promise('S1', 3), accept(3, 'a'))).toEqual([]);
    expect(violations(...outvoted, promise('S3', 3), accept(3, 'b'))).toEqual([]);
  });

  test('violates AGREE with the vote that chooses a second value, and with later votes for it', () => {
    const both = [
      ...ballot1,
      vote('S1', 1, 'a'),
      vote('S2', 1, 'a'),
      promise('S2', 2),
      promise('S3', 2),
      accept(2, 'b'),
      vote('S3', 2, 'b'),
      vote('S2', 2, 'b'),
      vote('S1', 2, 'b'),
    ];
    expect(violations(...both).filter((label) => label.startsWith('AGREE'))).toEqual(['AGREE 9', 'AGREE 10']);
    expect(chosenValues({ acceptors, events: both })).toEqual(['a', 'b']);
  });

  test('chooses nothing from votes in different ballots or repeated by one acceptor', () => {
    expect(
      chosenValues({
        acceptors,
        events: [vote('S1', 1, 'v'), vote('S2', 3, 'v'), vote('S3', 2, 'w'), vote('S1', 1, 'v')],
      }),
    ).toEqual([]);
  });
});
