import { describe, expect, test } from 'vitest';
import { tendermintTraceBuilder } from '../../../testing/harness/tendermint-trace-builder.ts';
import { votesOn } from '../script.ts';
import type { Checker } from '../../../harness/trace/checker.ts';
import { tendermintCheckers } from './index.ts';

const checker = (name: keyof typeof tendermintCheckers): Checker => tendermintCheckers[name] as unknown as Checker;
const faulty = { S4: { do: 'puppet' } } as const;

/** Builders for votes for A, B and nil in a given round. */
const [a, b, nil] = [
  (round: number) => votesOn('A', round),
  (round: number) => votesOn('B', round),
  (round: number) => votesOn(null, round),
];
type Trace = ReturnType<typeof tendermintTraceBuilder>;
const sends = (trace: Trace, node: string, message: { readonly type: string }): Trace =>
  trace.send(node, node === 'S1' ? 'S2' : 'S1', message);
const prevotes = (trace: Trace, on: ReturnType<typeof votesOn>, ...nodes: readonly string[]): Trace =>
  nodes.reduce((all, node) => sends(all, node, on.prevote(node)), trace);
const precommits = (trace: Trace, on: ReturnType<typeof votesOn>, ...nodes: readonly string[]): Trace =>
  nodes.reduce((all, node) => sends(all, node, on.precommit(node)), trace);

describe('NO-EQUIV', () => {
  const noEquiv = checker('TM-NO-EQUIV');

  test('detects a conflicting vote (including nil) or proposal in one round', () => {
    expect(
      prevotes(prevotes(tendermintTraceBuilder(), a(0), 'S2'), nil(0), 'S2').violation(noEquiv)?.summary,
    ).toContain('S2 sent conflicting messages as its prevote for round 0 of height 1: first 798640, then nil');
    expect(precommits(precommits(tendermintTraceBuilder(), a(0), 'S2'), b(0), 'S2').violation(noEquiv)).toBeDefined();
    expect(
      sends(sends(tendermintTraceBuilder(), 'S1', a(0).proposal('S1')), 'S1', b(0).proposal('S1')).violation(noEquiv),
    ).toBeDefined();
  });

  test('allows other rounds, other types, resends and relayed messages', () => {
    const trace = precommits(prevotes(prevotes(tendermintTraceBuilder(), a(0), 'S2', 'S2'), b(1), 'S2'), nil(0), 'S2');
    expect(trace.send('S2', 'S1', b(0).prevote('S3')).violation(noEquiv)).toBeUndefined();
    expect(
      prevotes(prevotes(tendermintTraceBuilder(faulty), a(0), 'S4'), b(0), 'S4').violation(noEquiv),
    ).toBeUndefined();
  });
});

describe('LOCK', () => {
  const lock = checker('LOCK');
  const locked = (adversaries?: typeof faulty): Trace =>
    precommits(prevotes(tendermintTraceBuilder(adversaries), a(1), 'S1', 'S2', 'S3'), a(1), 'S1');

  test('detects a prevote against the lock without a recent quorum for anything else', () => {
    expect(prevotes(locked(), b(2), 'S1').violation(lock)).toMatchObject({ nodes: ['S1'] });
    expect(
      prevotes(
        prevotes(prevotes(tendermintTraceBuilder(), b(0), 'S2', 'S3', 'S4'), a(1), 'S1', 'S2', 'S3'),
        b(2),
        'S1',
      ).violation(lock),
    ).toBeUndefined();
    const older = precommits(
      prevotes(prevotes(tendermintTraceBuilder(), b(0), 'S2', 'S3', 'S4'), a(1), 'S1', 'S2', 'S3'),
      a(1),
      'S1',
    );
    expect(prevotes(older, b(2), 'S1').violation(lock)).toBeDefined();
    expect(prevotes(prevotes(locked(faulty), b(2), 'S2'), b(3), 'S1').violation(lock)).toBeDefined();
  });

  test('allows nil, the locked value, and unlocking after a later quorum that may include faulty validators', () => {
    expect(prevotes(prevotes(locked(), nil(2), 'S1'), a(3), 'S1').violation(lock)).toBeUndefined();
    expect(prevotes(prevotes(locked(faulty), b(2), 'S2', 'S3'), b(3), 'S1').violation(lock)).toBeUndefined();
    expect(prevotes(prevotes(locked(), nil(2), 'S1', 'S2', 'S3'), b(3), 'S1').violation(lock)).toBeUndefined();
  });
});

describe('QUORUM and AGREE', () => {
  const quorum = checker('QUORUM');
  const agree = checker('TM-AGREE');
  const decision = (value: string, height = 1) => ({ height, value, id: votesOn(value, 0).id });

  test('a precommit needs the prevotes of more than two thirds in its round', () => {
    expect(
      precommits(prevotes(tendermintTraceBuilder(), a(0), 'S1', 'S2'), a(0), 'S1').violation(quorum)?.summary,
    ).toContain('S1 precommits');
    expect(
      precommits(prevotes(prevotes(tendermintTraceBuilder(), a(0), 'S1', 'S2'), a(1), 'S3'), a(1), 'S1').violation(
        quorum,
      ),
    ).toBeDefined();
    expect(
      precommits(prevotes(tendermintTraceBuilder(faulty), a(0), 'S1', 'S2'), a(0), 'S1').violation(quorum),
    ).toBeUndefined();
    expect(precommits(tendermintTraceBuilder(), nil(0), 'S1').violation(quorum)).toBeUndefined();
  });

  test('a decision needs the precommits of more than two thirds in one round', () => {
    const voted = [0, 1].reduce(
      (trace, round) => prevotes(trace, a(round), 'S1', 'S2', 'S3'),
      tendermintTraceBuilder(),
    );
    const pooled = precommits(precommits(voted, a(0), 'S1', 'S2'), a(1), 'S3').decide('S1', decision('A'));
    expect(pooled.violation(quorum)?.summary).toContain('no round has a precommit quorum');
    expect(
      precommits(prevotes(tendermintTraceBuilder(), a(0), 'S1', 'S2', 'S3'), a(0), 'S1', 'S2', 'S3')
        .decide('S4', decision('A'))
        .violation(quorum),
    ).toBeUndefined();
  });

  test("counts a validator's own unsent vote if it could have cast it", () => {
    const prevoted = prevotes(tendermintTraceBuilder(), a(0), 'S1', 'S2', 'S3');
    expect(
      precommits(prevotes(tendermintTraceBuilder(), a(0), 'S2', 'S3'), a(0), 'S1').violation(quorum),
    ).toBeUndefined();
    expect(precommits(prevoted, a(0), 'S2', 'S3').decide('S1', decision('A')).violation(quorum)).toBeUndefined();
    expect(
      precommits(prevotes(tendermintTraceBuilder(), a(0), 'S2', 'S3', 'S4'), a(0), 'S2', 'S3')
        .decide('S1', decision('A'))
        .violation(quorum),
    ).toBeUndefined();

    const otherwise = precommits(
      precommits(prevotes(tendermintTraceBuilder(), a(0), 'S1', 'S2', 'S3'), a(0), 'S2', 'S3'),
      nil(0),
      'S1',
    );
    expect(otherwise.decide('S1', decision('A')).violation(quorum)).toBeDefined();
    expect(
      precommits(prevotes(tendermintTraceBuilder(), a(0), 'S1', 'S2', 'S3'), a(0), 'S2')
        .decide('S1', decision('A'))
        .violation(quorum),
    ).toBeDefined();
  });

  test('requires a single valid decision per height', () => {
    expect(
      tendermintTraceBuilder().decide('S1', decision('A')).decide('S2', decision('B')).violation(agree),
    ).toMatchObject({ nodes: ['S1', 'S2'] });
    expect(tendermintTraceBuilder().decide('S1', decision('invalid')).violation(agree)?.summary).toContain(
      'the invalid value',
    );
    expect(
      tendermintTraceBuilder(faulty)
        .decide('S1', decision('A'))
        .decide('S2', decision('A'))
        .decide('S2', decision('B', 2))
        .decide('S4', decision('B'))
        .violation(agree),
    ).toBeUndefined();
  });
});
