import { describe, expect, test } from 'vitest';
import '../../protocols/index.ts';
import { signedBy } from '../../protocols/pbft/script.ts';
import { digest } from '../../harness/signing/simulated-crypto.ts';
import { digestNamesOf } from './digest-names.ts';
import { exampleOf } from './example.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import { describeRow } from './describe-row.ts';
import type { Row } from '../../harness/suite/row.ts';

function textsOf(row: Pick<Row, 'calls' | 'state'>, ...states: object[]) {
  const outcomes = states.map((state) => ({ state, result: undefined, effects: [] }));
  return exampleOf({ name: '', because: '', ...row }, outcomes).map(({ text }) => text);
}

/** Returns the lines of a row whose last call fails, with their numbers. */
function linesOf(calls: readonly Call[], otherCalls: readonly Call[] = []): readonly string[] {
  const [row, other] = [calls, otherCalls].map((list) => ({ name: '', because: '', calls: list })) as [Row, Row];
  const valueNames = digestNamesOf(row, [], [row, other]);
  return exampleOf(row, [], { callNumber: calls.length }, { valueNames }).map(
    ({ call, lastCall, text }) => `${call ?? ''}${lastCall === undefined ? '' : `–${lastCall}`} ${text}`,
  );
}

test('lists only the fields that the row changes between two calls', () => {
  const calls = [{ call: 'a' }, { call: 'b', sets: { term: 2, votes: [] } }, { call: 'c', sets: { term: 2 } }];
  expect(textsOf({ calls }, { term: 2, votes: ['S1'] }, { term: 2 })).toEqual([
    'a()',
    'meanwhile votes []',
    'b()',
    'c()',
  ]);
});

test('omits the type of a message only if the name of the function gives it', () => {
  const calls = ['onPing', 'onMessage'].map((call) => ({ call, with: { type: 'Ping', term: 1 } }));
  expect(textsOf({ calls }, {})).toEqual(['onPing(term 1)', 'onMessage(type "Ping", term 1)']);
});

test('counts a long run of equal terms in a log', () => {
  const log = [11, ...Array<number>(12).fill(1), 12, 12].map((term) => ({ term }));
  expect(textsOf({ state: { log }, calls: [] })).toEqual(['S1 with log [11 1 (12 times) 12 12]']);
});

test('tells apart the calls whose short forms are alike, and only those', () => {
  const append = (key: string) => ({ call: 'on', with: { entries: [{ term: 1, command: { op: 'get', key } }] } });
  expect(textsOf({ calls: [append('x'), append('x')] }, {})).toEqual(['on(entries [1]), twice']);
  expect(textsOf({ calls: [append('x'), append('y')] }, {})).toEqual([
    'on(entries [1]) with entries[0].command get x',
    'on(entries [1]) with entries[0].command get y',
  ]);
});

test('shows a long field in the short form of its protocol', () => {
  const vote = { n: { round: 4, id: 'S2' }, v: { op: 'get', key: 'k'.repeat(60) } };
  const [text] = textsOf({ state: { promised: vote.n, accepted: { 8: vote, 9: vote } }, calls: [] });
  expect(text).toMatch(/^S1 with promised 4\.S2, accepted \{8: 4\.S2 get k+, 9: 4\.S2 get k+\}$/);
});

describe('a field that is passed instead of the state', () => {
  test('is shown as the first argument, and not as the state', () => {
    const calls = [{ call: 'merge', on: 'own.left', with: { b: 2 } }];
    const row = { name: '', because: '', state: { own: { left: { a: 1 } } }, calls };
    expect(textsOf(row)).toEqual(['merge({a: 1}, {b: 2})']);
    expect(describeRow(row)).toEqual([{ text: 'merge({a: 1}, {b: 2})' }]);
    expect(textsOf({ state: { own: {} }, calls })).toEqual(['merge(undefined, {b: 2})']);
  });

  test('has the value that each call gets', () => {
    const next = { call: 'next', on: 'seen', args: ['C1'] };
    const calls = [next, next, { ...next, sets: { seen: [7] } }];
    expect(textsOf({ state: { seen: [1] }, calls }, { seen: [1, 2] }, { seen: [1, 2] })).toEqual([
      'next([1], "C1")',
      'next([1, 2], "C1")',
      'next([7], "C1")',
    ]);
  });

  test('is shown by its name if the row does not supply it', () => {
    const calls = [1, 2, 3, 4].map((index) => ({ call: 'run', on: 'machine', with: { index } }));
    expect(linesOf([...calls, { call: 'hash', on: 'machine' }])).toEqual([
      '1–4 run(machine, {index: 1 to 4})',
      '5 hash(machine)',
    ]);
  });
});

describe('signed messages', () => {
  const requestOf = (timestamp: number, key = 'x') =>
    signedBy('C1', { type: 'request', client: 'C1', timestamp, op: { type: 'get', key } });
  const request = requestOf(1);
  const slot = { view: 0, seq: 1, digest: digest(request) };
  const prePrepare = (fields = {}): Call => ({
    call: 'onPrePrepare',
    with: signedBy('S1', { type: 'pre-prepare', ...slot, request, ...fields }),
  });
  const vote = (type: 'prepare' | 'commit', signer: string, fields = {}): Call => ({
    call: type === 'prepare' ? 'onPrepare' : 'onCommit',
    with: signedBy(signer, { type, ...slot, replica: signer, ...fields }),
  });

  test('share a line if only their senders differ, and repeat no field that never changes', () => {
    const votes = [vote('prepare', 'S2'), vote('prepare', 'S3'), vote('commit', 'S3'), vote('commit', 'S3')];
    expect(linesOf([{ call: 'onRequest', with: request }, ...votes])).toEqual([
      "1 onRequest(C1's request 1: get x)",
      "2–3 onPrepare(view 0, seq 1, digest of C1's request 1) from S2, S3",
      '4–5 onCommit from S3, twice',
    ]);
  });

  test.each([
    [{ view: 1 }, 'onPrepare(view 0) from S2', 'onPrepare(view 1) from S3'],
    [{ replica: 'S4' }, 'onPrepare from S2', 'onPrepare(replica "S4") from S3'],
    [{ digest: digest(7) }, "onPrepare(digest of C1's request 1) from S2", 'onPrepare(digest of X) from S3'],
  ])('show the %j of a near miss', (fields, valid, nearMiss) => {
    const lines = linesOf([prePrepare(), vote('prepare', 'S2'), vote('prepare', 'S3', fields)]);
    expect(lines).toEqual([
      "1 onPrePrepare(view 0, seq 1, C1's request 1: get x) from S1",
      `2 ${valid}`,
      `3 ${nearMiss}`,
    ]);
  });

  test('show an invalid signature, also on a message inside', () => {
    const valid = vote('commit', 'S3');
    const forged = { ...valid, with: { ...(valid.with as object), signature: digest(0) } };
    expect(linesOf([valid, forged])[1]).toBe('2 onCommit from S3, with an invalid signature');
    expect(linesOf([prePrepare({ request: { ...request, signature: digest(0) } })])[0]).toMatch(
      /from S1, with an invalid signature on C1's request$/,
    );
  });

  test('name a digest after its true value, which another row may reveal', () => {
    const other = requestOf(2);
    expect(linesOf([prePrepare({ digest: digest(other) })], [{ call: 'onRequest', with: other }])).toEqual([
      " onPrePrepare(view 0, seq 1, digest of C1's request 2, C1's request 1: get x) from S1",
    ]);
  });

  test('never give two digests one name', () => {
    const calls = [request, requestOf(1, 'y')].map((one) => ({ call: 'onRequest', with: one }));
    expect(linesOf(calls)[1]).toBe("2 onRequest(C1's request 1 (version 2): get y)");
  });
});

describe('numbers that count up', () => {
  const put = (value: number) => ({ op: 'put', key: 'x', value });
  const learn = (slot: number, value = slot): Call => ({ call: 'learn', with: { slot, v: put(value) } });

  test('are folded up to an irregular call, and never hide the last one', () => {
    expect(linesOf([learn(1), learn(2), learn(3), learn(4, 9)])).toEqual([
      '1–3 learn(slot 1 to 3, …)',
      '4 learn(slot 4, v put x 9)',
    ]);
    expect(linesOf([learn(1), learn(2, 9), learn(3), learn(4)])).toHaveLength(4);
    expect(linesOf([1, 2, 3, 4].map((slot) => learn(slot))).at(-1)).toBe('4 learn(slot 4, v put x 4)');
  });

  test('are folded in a long field of the state', () => {
    const n = { round: 1, id: 'S2' };
    const accepted = Object.fromEntries([1, 2, 3, 4, 5].map((slot) => [slot, { n, v: put(slot) }]));
    expect(textsOf({ state: { accepted }, calls: [] })).toEqual(['S1 with accepted {1 to 5: {n: 1.S2, …}}']);
  });
});

test('shortens a long call to the fields that change', () => {
  const calls = [1, 5].map((term) => ({ call: 'on', with: { term, data: 'd'.repeat(70) } }));
  expect(linesOf(calls)[1]).toBe('2 on(term 5, the rest as before)');
});

test('lists the commands of a log only if the failure is about one', () => {
  const log = [{ op: 'noop' }, { op: 'get', key: 'x' }].map((command) => ({ term: 1, command }));
  const row = { name: '', because: '', state: { log, lastDiscardedIndex: 4 }, calls: [] };
  expect(exampleOf(row, [], {}, { got: 'entry 6, get x, was skipped' })[1]?.text).toBe('entries 5: noop; 6: get x');
  expect(exampleOf(row, [], {}, { got: 'commitIndex is 0' })).toHaveLength(1);
});
