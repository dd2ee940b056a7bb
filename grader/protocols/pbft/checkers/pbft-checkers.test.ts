import { describe, expect, test } from 'vitest';
import {
  messagesForA,
  arrives,
  messagesForB,
  pbftTraceBuilder,
  requestA,
  requestB,
} from '../../../testing/harness/pbft-trace-builder.ts';
import { requestOf, signedBy } from '../script.ts';
import type { Checker } from '../../../harness/trace/checker.ts';
import { pbftCheckers } from './index.ts';

const checker = (name: keyof typeof pbftCheckers): Checker => pbftCheckers[name] as unknown as Checker;
const faulty = { S4: { do: 'puppet' } } as const;

describe('NO-EQUIV: no correct node contradicts itself', () => {
  const noEquiv = checker('NO-EQUIV');

  test('detects a second digest for one slot in each message type', () => {
    expect(
      pbftTraceBuilder()
        .send('S2', 'S3', messagesForA.prepare('S2'))
        .send('S2', 'S4', messagesForB.prepare('S2'))
        .violation(noEquiv)?.summary,
    ).toBe(
      `S2 sent conflicting messages as its prepare for sequence number 1 of view 0: first ${messagesForA.digest.slice(0, 6)}, then ${messagesForB.digest.slice(0, 6)}`,
    );
    expect(
      pbftTraceBuilder()
        .send('S2', 'S3', messagesForA.commit('S2'))
        .send('S2', 'S4', messagesForB.commit('S2'))
        .violation(noEquiv),
    ).toBeDefined();
    expect(
      pbftTraceBuilder()
        .send('S1', 'S3', messagesForA.prePrepare())
        .send('S1', 'S4', messagesForB.prePrepare())
        .violation(noEquiv),
    ).toBeDefined();
  });

  test('allows resends, other types and signers, relayed ballots, and equivocation by faulty nodes', () => {
    const trace = pbftTraceBuilder(faulty)
      .send('S2', 'S3', messagesForA.prepare('S2'))
      .send('S2', 'S4', messagesForA.prepare('S2'))
      .send('S2', 'S3', messagesForB.commit('S2'))
      .send('S3', 'S2', messagesForB.prepare('S3'));
    expect(
      trace
        .send('S2', 'S3', messagesForB.prepare('S4'))
        .send('S4', 'S2', messagesForA.prepare('S4'))
        .send('S4', 'S3', messagesForB.prepare('S4'))
        .violation(noEquiv),
    ).toBeUndefined();
  });
});

describe('PREP-AGREE: one digest is prepared per slot (Castro & Liskov 1999, §4.2)', () => {
  const prepAgree = checker('PREP-AGREE');

  test('detects correct replicas committing to different digests', () => {
    expect(
      pbftTraceBuilder(faulty)
        .send('S2', 'S1', messagesForA.commit('S2'))
        .send('S3', 'S1', messagesForB.commit('S3'))
        .violation(prepAgree),
    ).toMatchObject({ nodes: ['S2', 'S3'] });
  });

  test('allows different slots, matching digests, and conflicting commits from faulty nodes', () => {
    const other = { ...messagesForB, commit: signedBy('S3', { ...messagesForB.commit('S3'), seq: 2 }) };
    expect(
      pbftTraceBuilder(faulty)
        .send('S2', 'S1', messagesForA.commit('S2'))
        .send('S3', 'S1', messagesForA.commit('S3'))
        .send('S3', 'S1', other.commit)
        .send('S4', 'S1', messagesForB.commit('S4'))
        .violation(prepAgree),
    ).toBeUndefined();
  });
});

describe('ACCURACY: reported evidence is valid', () => {
  const accuracy = checker('ACCURACY');
  const reports = (first: object, second: object, by = 'S2') =>
    pbftTraceBuilder(faulty)
      .step(by, { reported: [{ first, second }] } as object)
      .violation(accuracy);

  test('detects invalid evidence against correct and faulty nodes', () => {
    expect(
      reports(messagesForA.prepare('S3'), {
        ...messagesForB.prepare('S3'),
        signature: messagesForA.prepare('S3').signature,
      }),
    ).toMatchObject({
      summary: 'S2 accuses S3, but S3 is a correct replica',
      got: 'a message with an invalid signature',
    });
    expect(reports(messagesForA.prepare('S4'), messagesForB.commit('S4'))).toMatchObject({
      summary: 'S2 accuses S4 with evidence that proves nothing',
      got: 'a prepare and a commit',
    });
    expect(
      reports(messagesForA.prepare('S4'), signedBy('S4', { ...messagesForB.prepare('S4'), seq: 2 })),
    ).toBeDefined();
    expect(reports(messagesForA.prepare('S4'), messagesForB.prepare('S3'))).toMatchObject({
      got: 'messages from different signers, S4 and S3',
    });
    expect(reports(messagesForA.prepare('S3'), messagesForA.prepare('S3'))).toMatchObject({
      got: `the same digest in both messages, ${messagesForA.digest.slice(0, 6)}`,
    });
    expect(reports({}, {})?.summary).toBe('S2 reports a value that does not have the shape of evidence');
    expect(
      pbftTraceBuilder(faulty)
        .step('S2', { reported: null } as object)
        .violation(accuracy)?.summary,
    ).toBe('S2 reports a value that is not a list of evidence');
  });

  test('allows valid evidence and ignores reports by faulty nodes', () => {
    expect(reports(messagesForA.prepare('S4'), messagesForB.prepare('S4'))).toBeUndefined();
    expect(reports(messagesForA.prepare('S3'), messagesForB.commit('S3'), 'S4')).toBeUndefined();
    expect(pbftTraceBuilder(faulty).step('S2', { lastExecuted: 1 }).violation(accuracy)).toBeUndefined();
  });
});

describe('BFT-AGREE and EXECUTION', () => {
  const agree = checker('BFT-AGREE');
  const execution = checker('EXECUTION');
  const secondRequest = requestOf('C1', 2);

  test('detect different requests at one sequence number', () => {
    expect(
      pbftTraceBuilder(faulty).apply('S2', 1, requestA, null).apply('S3', 1, requestB, null).violation(agree)?.summary,
    ).toBe("S3 executes C2's request 1 at sequence number 1, but S2 executed C1's request 1 at that sequence number");
    expect(
      pbftTraceBuilder(faulty).apply('S2', 1, requestA, null).apply('S4', 1, requestB, null).violation(agree),
    ).toBeUndefined();
  });

  test('detect decreasing sequence numbers, repeated execution and diverging order', () => {
    expect(
      pbftTraceBuilder().apply('S2', 2, requestB, null).apply('S2', 1, requestA, null).violation(execution)?.summary,
    ).toContain('executes sequence number 1 after 2');
    expect(
      pbftTraceBuilder().apply('S2', 1, requestA, null).apply('S2', 2, requestA, null).violation(execution)?.summary,
    ).toContain("executes C1's request 1 at sequence number 2, although it has already executed C1's request 1");
    expect(
      pbftTraceBuilder().apply('S2', 1, secondRequest, null).apply('S2', 2, requestA, null).violation(execution),
    ).toBeDefined();
    expect(
      pbftTraceBuilder()
        .apply('S2', 1, requestA, null)
        .apply('S2', 2, requestB, null)
        .apply('S3', 2, requestB, null)
        .violation(execution)?.summary,
    ).toContain('at position 1 of its execution order');
  });

  test('allow lagging replicas and skipped sequence numbers', () => {
    const trace = pbftTraceBuilder()
      .apply('S2', 1, requestA, null)
      .apply('S2', 3, secondRequest, null)
      .apply('S2', 4, requestB, null)
      .apply('S3', 1, requestA, null)
      .apply('S3', 3, secondRequest, null);
    expect(trace.violation(execution)).toBeUndefined();
    expect(trace.violation(agree)).toBeUndefined();
  });
});

describe('BFT-RESULT: a result that a correct replica has computed', () => {
  const result = checker('BFT-RESULT');
  const afterRequest = () => pbftTraceBuilder(faulty).send('C1', 'S1', requestA);

  test('detects a false result and a result accepted before execution', () => {
    expect(
      afterRequest().apply('S2', 1, requestA, 'ok').answer('C1', { op: null }, { result: 'a lie' }).violation(result),
    ).toMatchObject({ got: '"a lie"', expected: '"ok"' });
    expect(
      afterRequest()
        .apply('S4', 1, requestA, 'a lie')
        .answer('C1', { op: null }, { result: 'a lie' })
        .violation(result),
    ).toMatchObject({ expected: 'no result yet, because no correct replica has executed the request' });
    expect(
      afterRequest().apply('S2', 1, requestB, 'ok').answer('C1', { op: null }, { result: 'ok' }).violation(result),
    ).toBeDefined();
  });

  test('allows a result computed by a correct replica', () => {
    expect(
      afterRequest().apply('S2', 1, requestA, null).answer('C1', { op: null }, { result: null }).violation(result),
    ).toBeUndefined();
  });
});

describe('UNFORGED', () => {
  const unforged = checker('UNFORGED');

  test('detects a forged signature in a sent or injected message from any node', () => {
    expect(pbftTraceBuilder(faulty).send('S4', 'S2', messagesForA.prepare('S3')).violation(unforged)?.summary).toBe(
      'S4 sends a message with a signature of S3, but S3 never sent that signature',
    );
    expect(
      pbftTraceBuilder(faulty)
        .step('S2', {}, arrives('S4', messagesForA.prepare('S3')))
        .violation(unforged),
    ).toBeDefined();
    // The nested request bears C1's signature, but C1 never sent it.
    expect(pbftTraceBuilder().send('S1', 'S2', messagesForA.prePrepare()).violation(unforged)?.summary).toContain(
      'a signature of C1',
    );
  });

  test("allows relayed messages and a node's own signatures", () => {
    const trace = pbftTraceBuilder(faulty)
      .send('C1', 'S1', requestA)
      .send('S1', 'S2', messagesForA.prePrepare())
      .send('S3', 'S4', messagesForA.prepare('S3'))
      .send('S4', 'S2', messagesForA.prepare('S3'));
    expect(
      trace
        .step('S2', {}, arrives('S4', messagesForA.prepare('S3')))
        .send('S4', 'S2', signedBy('S4', { ...messagesForA.prepare('S3') }))
        .violation(unforged),
    ).toBeUndefined();
  });
});
