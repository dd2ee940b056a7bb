import { describe, expect, test } from 'vitest';
import type { Checker } from '../../harness/trace/checker.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import {
  acceptedIn,
  acceptIn,
  ballotOf,
  multiPaxosTraceBuilder,
  prepareFrom,
  promiseOf,
  votedState,
} from '../../testing/harness/multi-paxos-trace-builder.ts';
import type { Command } from '../raft/state.ts';
import { multiPaxosCheckers } from './checkers.ts';

const [ballot1, ballot2, ballot3] = [ballotOf(1, 'S1'), ballotOf(2, 'S2'), ballotOf(3, 'S3')];
const [a, b]: readonly Command[] = [
  { op: 'get', key: 'a' },
  { op: 'get', key: 'b' },
];
const [x, y] = [a as Command, b as Command];
const checker = (name: keyof typeof multiPaxosCheckers): Checker => multiPaxosCheckers[name] as Checker;
const summaryOf = (
  name: keyof typeof multiPaxosCheckers,
  trace: ReturnType<typeof multiPaxosTraceBuilder>,
): string | undefined => trace.violation(checker(name))?.summary;

describe('agreement per slot', () => {
  const chosen = () =>
    multiPaxosTraceBuilder()
      .stepAndPersist('S1', votedState(ballot1, { 1: { n: ballot1, v: x }, 2: { n: ballot1, v: y } }))
      .stepAndPersist('S2', votedState(ballot1, { 1: { n: ballot1, v: x }, 2: { n: ballot1, v: y } }));

  test('allows different values in different slots', () => {
    expect(
      summaryOf(
        'SLOT-AGREE',
        chosen()
          .apply('S1', 1, x as never)
          .apply('S1', 2, y as never)
          .apply('S3', 1, x as never),
      ),
    ).toBeUndefined();
  });

  test('reports executing a value that is not chosen in that slot', () => {
    expect(summaryOf('SLOT-AGREE', chosen().apply('S3', 2, x as never))).toContain('Slot 2: S3 learns');
    expect(summaryOf('SLOT-AGREE', multiPaxosTraceBuilder().apply('S3', 4, x as never))).toContain('Slot 4: S3 learns');
  });

  test('reports a second chosen value in one slot', () => {
    const second = { 1: { n: ballot2, v: y }, 2: { n: ballot1, v: y } };
    expect(
      summaryOf(
        'SLOT-AGREE',
        chosen()
          .stepAndPersist('S2', votedState(ballot2, second))
          .stepAndPersist('S3', votedState(ballot2, { 1: { n: ballot2, v: y } })),
      ),
    ).toContain('Slot 1:');
  });

  test('counts votes on the initial disks', () => {
    const initialDisk = votedState(ballot1, { 3: { n: ballot1, v: x } });
    expect(
      summaryOf('SLOT-AGREE', multiPaxosTraceBuilder({ S1: initialDisk, S3: initialDisk }).apply('S2', 3, x as never)),
    ).toBeUndefined();
    expect(
      summaryOf('SLOT-AGREE', multiPaxosTraceBuilder({ S1: initialDisk, S3: initialDisk }).apply('S2', 3, y as never)),
    ).toContain('Slot 3:');
  });
});

describe('safe proposals per slot', () => {
  /** A trace in which S2 prepares ballot 2 and S3 promises it, reporting `votes`. */
  const promised = (fromSlot: number, toSlot?: number, ...votes: Parameters<typeof promiseOf>[1][]) =>
    multiPaxosTraceBuilder()
      .stepAndPersist('S2', { promised: ballot2 })
      .send('S2', 'S3', prepareFrom(ballot2, fromSlot, toSlot))
      .reply('S3', 'S2', prepareFrom(ballot2, fromSlot, toSlot), promiseOf(ballot2, ...votes));

  test('applies a promise only to the slots that its prepare covers', () => {
    for (const slot of [4, 5, 99])
      expect(summaryOf('SLOT-P2C', promised(4).send('S2', 'S3', acceptIn(ballot2, slot, x)))).toBeUndefined();
    expect(summaryOf('SLOT-P2C', promised(4).send('S2', 'S3', acceptIn(ballot2, 3, x)))).toContain(
      'Slot 3: S2 proposes',
    );
    expect(summaryOf('SLOT-P2C', promised(4, 5).send('S2', 'S3', acceptIn(ballot2, 6, x)))).toContain(
      'Slot 6: S2 proposes',
    );
  });

  test('requires a reported value in its slot and allows any value in the others', () => {
    const trace = () => promised(1, undefined, { slot: 2, n: ballot1, v: x });
    expect(
      summaryOf(
        'SLOT-P2C',
        trace()
          .send('S2', 'S3', acceptIn(ballot2, 2, x))
          .send('S2', 'S3', acceptIn(ballot2, 1, y))
          .send('S2', 'S3', acceptIn(ballot2, 3, y)),
      ),
    ).toBeUndefined();
    expect(summaryOf('SLOT-P2C', trace().send('S2', 'S3', acceptIn(ballot2, 2, y)))).toContain('Slot 2: S2 proposes');
  });

  test("counts the candidate's own promise and earlier votes once the promise is on disk", () => {
    const beforeOwnPromise = () =>
      multiPaxosTraceBuilder()
        .stepAndPersist('S2', votedState(ballot1, { 1: { n: ballot1, v: x } }))
        .send('S2', 'S3', prepareFrom(ballot2, 1))
        .reply('S3', 'S2', prepareFrom(ballot2, 1), promiseOf(ballot2));
    expect(summaryOf('SLOT-P2C', beforeOwnPromise().send('S2', 'S3', acceptIn(ballot2, 1, x)))).toContain(
      'only S3 of 3',
    );
    expect(
      summaryOf(
        'SLOT-P2C',
        beforeOwnPromise()
          .stepAndPersist('S2', { promised: ballot2 })
          .send('S2', 'S3', acceptIn(ballot2, 1, x)),
      ),
    ).toBeUndefined();
    expect(
      summaryOf(
        'SLOT-P2C',
        beforeOwnPromise()
          .stepAndPersist('S2', { promised: ballot2 })
          .send('S2', 'S3', acceptIn(ballot2, 1, y)),
      ),
    ).toContain('S2 reported accepting');
  });

  test('tolerates malformed promises', () => {
    const malformed = multiPaxosTraceBuilder()
      .reply('S3', 'S2', prepareFrom(ballot2, 1), { type: 'promise', n: ballot2, accepted: [null, { slot: 'x' }] })
      .reply('S1', 'S2', prepareFrom(ballot2, 1), { type: 'promise', n: ballot2 });
    expect(summaryOf('SLOT-P2C', malformed.send('S2', 'S3', acceptIn(ballot2, 1, x)))).toBeUndefined();
  });
});

describe('promises and acceptances per slot', () => {
  test('requires them to be on disk before the reply is sent', () => {
    const request = acceptIn(ballot1, 2, x);
    const wrong = multiPaxosTraceBuilder()
      .stepAndPersist('S2', votedState(ballot1, { 1: { n: ballot1, v: x } }))
      .reply('S2', 'S1', request, acceptedIn(ballot1, 2));
    expect(summaryOf('SLOT-DUR', wrong)).toContain('Slot 2: S2 replied to S1 before');
    expect(
      summaryOf(
        'SLOT-DUR',
        multiPaxosTraceBuilder()
          .stepAndPersist('S2', votedState(ballot1, { 2: { n: ballot1, v: x } }))
          .reply('S2', 'S1', request, acceptedIn(ballot1, 2)),
      ),
    ).toBeUndefined();
    expect(
      summaryOf('SLOT-DUR', multiPaxosTraceBuilder().reply('S2', 'S1', prepareFrom(ballot1, 1), promiseOf(ballot1))),
    ).toContain('before it had persisted a promise');
  });

  test('enforces a promise in every slot that its prepare covers', () => {
    const trace = () =>
      multiPaxosTraceBuilder()
        .stepAndPersist('S2', { promised: ballot3 })
        .reply('S2', 'S3', prepareFrom(ballot3, 4), promiseOf(ballot3));
    expect(
      summaryOf('SLOT-PROMISE-MONO', trace().stepAndPersist('S2', { accepted: { 6: { n: ballot1, v: x } } })),
    ).toContain('Slot 6: S2 accepts ballot');
    expect(
      summaryOf('SLOT-PROMISE-MONO', trace().stepAndPersist('S2', { accepted: { 6: { n: ballot3, v: x } } })),
    ).toBeUndefined();
    expect(summaryOf('SLOT-PROMISE-MONO', trace().stepAndPersist('S2', { promised: ballot1 }))).toContain(
      'the promise on its disk is lower',
    );
  });

  test('allows one value per ballot and slot', () => {
    const trace = () =>
      multiPaxosTraceBuilder()
        .send('S1', 'S2', acceptIn(ballot1, 1, x))
        .send('S1', 'S2', acceptIn(ballot1, 2, y));
    expect(summaryOf('SLOT-ONE-VALUE', trace())).toBeUndefined();
    expect(summaryOf('SLOT-ONE-VALUE', trace().send('S1', 'S3', acceptIn(ballot1, 2, x)))).toContain(
      'Slot 2: S1 proposes',
    );
  });
});

describe('what is wrong names the slot', () => {
  test('for a second value under one ballot', () => {
    const trace = multiPaxosTraceBuilder()
      .send('S1', 'S2', acceptIn(ballot1, 2, x))
      .send('S1', 'S3', acceptIn(ballot1, 2, y));
    expect(trace.violation(checker('SLOT-ONE-VALUE'))?.wrong).toEqual(
      wrong.action('send', { type: 'accept', to: 'S3', slot: 2 }, 'v'),
    );
  });

  test('for a second chosen value, at the acceptor that completes its majority', () => {
    const trace = multiPaxosTraceBuilder()
      .stepAndPersist('S1', votedState(ballot1, { 2: { n: ballot1, v: x } }))
      .stepAndPersist('S2', votedState(ballot1, { 2: { n: ballot1, v: x } }))
      .stepAndPersist('S2', votedState(ballot2, { 2: { n: ballot2, v: y } }))
      .stepAndPersist('S3', votedState(ballot2, { 2: { n: ballot2, v: y } }));
    expect(trace.violation(checker('SLOT-AGREE'))?.wrong).toEqual({ ...wrong.state('accepted', 2), node: 'S3' });
  });

  test('for executing a value that is not chosen', () => {
    const trace = multiPaxosTraceBuilder().apply('S1', 1, x as never);
    expect(trace.violation(checker('SLOT-AGREE'))?.wrong).toEqual(wrong.action('apply', { index: 1 }));
  });
});
