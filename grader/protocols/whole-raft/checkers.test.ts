import { describe, expect, test } from 'vitest';
import { Broken, type Checker } from '../../harness/trace/checker.ts';
import { wholeRaftCheckers } from './checkers.ts';

/** Returns the summary of the first violation in a cluster of four servers and a client. */
function violationOf(name: keyof typeof wholeRaftCheckers, ...events: object[]) {
  const checker: Checker = wholeRaftCheckers[name];
  const begin = { kind: 'begin', states: { S1: {}, S2: {}, S3: {}, S4: {}, C1: {} } };
  const memory = [begin, ...events].reduce(
    (last: unknown, event) => (last instanceof Broken ? last : checker.step(last, { at: 0, ...event } as never)),
    checker.start,
  );
  return memory instanceof Broken ? memory.summary : undefined;
}

const stateWith = (status: object) => ({ $status: { term: 0, isLeader: false, lastApplied: 0, ...status } });
const steps = (node: string, after: object, before = {}) => ({
  kind: 'step',
  node,
  before: stateWith(before),
  after: stateWith(after),
});
const leads = (node: string, term: number) => ({
  kind: 'leave',
  node,
  departure: { kind: 'decide', value: { $leads: term } },
});
const applies = (node: string, index: number, entry: unknown = 'a', result: unknown = null) => ({
  kind: 'leave',
  node,
  departure: { kind: 'apply', index, entry: { $entry: entry }, result },
});
const restarts = (node: string) => ({ kind: 'restart', node });

describe('ELECTED', () => {
  const half = [steps('S1', { term: 2 }), steps('S2', { term: 2 })];

  test('needs more than half of the servers to have reached the term', () => {
    expect(violationOf('ELECTED', ...half, steps('S3', { term: 1 }), leads('S1', 2))).toBe(
      'S1 leads term 2, but only S1 and S2 have reached that term',
    );
  });

  test('counts a voter that has moved on to a later term, or lost its term in a crash', () => {
    expect(violationOf('ELECTED', ...half, steps('S3', { term: 3 }), leads('S1', 2))).toBeUndefined();
    expect(violationOf('ELECTED', ...half, steps('S3', { term: 2 }), steps('S3', {}), leads('S1', 2))).toBeUndefined();
  });
});

test('a term has one leader', () => {
  expect(violationOf('REPORTED-ES', leads('S1', 1), leads('S2', 2), leads('S1', 1))).toBeUndefined();
  expect(violationOf('REPORTED-ES', leads('S1', 1), leads('S2', 1))).toBe('S1 and S2 are both leaders in term 1');
});

test('an index has one entry, whatever the order of its fields', () => {
  const first = applies('S1', 1, { term: 1, key: 'x' });
  expect(violationOf('REPORTED-SMS', first, applies('S2', 1, { key: 'x', term: 1 }), applies('S2', 2))).toBeUndefined();
  expect(violationOf('REPORTED-SMS', first, applies('S2', 1))).toContain('S1 had applied a different entry');
  expect(violationOf('REPORTED-SMS', first, restarts('S1'), applies('S1', 1))).toContain('it had applied a different');
});

describe('the order of applied entries', () => {
  test('may skip entries, and starts again after a restart', () => {
    const events = [applies('S1', 1), applies('S1', 5), applies('S2', 1), restarts('S1'), applies('S1', 1)];
    expect(violationOf('REPORTED-ORDER', ...events)).toBeUndefined();
  });

  test.each([2, 1])('must not return to entry %i after entry 2', (index) => {
    expect(violationOf('REPORTED-ORDER', applies('S1', 2), applies('S1', index))).toContain('twice or out of order');
  });

  test('must not lower lastApplied', () => {
    expect(violationOf('REPORTED-ORDER', steps('S1', { lastApplied: 2 }, { lastApplied: 3 }))).toBe(
      'S1 lowered its lastApplied',
    );
  });
});

describe('SAME-RESULT', () => {
  const compare = (first: unknown, second: unknown) =>
    violationOf('SAME-RESULT', applies('S1', 1, 'a', first), applies('S2', 1, 'a', second));
  const error = (code: number, text = '') => ({ type: 'error', code, text });

  test.each([
    [
      { type: 'read_ok', value: 0 },
      { type: 'read_ok', value: '' },
    ],
    [{ type: 'cas_ok' }, error(22)],
    [error(20), error(22)],
  ])('tells %j from %j', (first, second) => {
    expect(compare(first, second)).toBe('S2 applied entry 1 with another result than S1');
  });

  test.each([
    [error(22, 'one text'), error(22, 'another')],
    [{ type: 'write_ok', by: 'S1' }, { type: 'write_ok' }],
    [{ type: 'write_ok' }, null],
    [{ type: 'write_ok' }, error(11)],
    [{ type: 'write_ok' }, error(13)],
  ])('accepts %j beside %j', (first, second) => {
    expect(compare(first, second)).toBeUndefined();
  });
});

const hears = (node: string, from: string, term = 1) => ({
  ...steps(node, { term }, { term }),
  event: { kind: 'reply', from },
});

test('a term may fall only in a crash', () => {
  expect(violationOf('REPORTED-TERM', steps('S1', { term: 1 }, { term: 2 }))).toBe('S1 lowered its term from 2 to 1');
  const start = { ...steps('S1', { term: 1 }), before: { $status: null } };
  expect(violationOf('REPORTED-TERM', steps('S1', { term: 2 }), restarts('S1'), start)).toBeUndefined();
});

test('a leader has heard from a majority of the servers since it reached its term', () => {
  const winAfter = (last: object) => violationOf('REPORTED-VOTERS', hears('S1', 'S2', 2), last, leads('S1', 2));
  expect(winAfter(hears('S1', 'S3', 2))).toBeUndefined();
  for (const last of [hears('S1', 'S3', 1), hears('S1', 'S2', 2), hears('S1', 'C1', 2)])
    expect(winAfter(last)).toBe('S1 leads term 2, but has heard from only S2 since it reached that term');
});

describe('a commit', () => {
  const request = { type: 'read', key: 'x', clientId: 'C1', seq: 1 };
  const arrives = { ...steps('S1', { term: 1 }), event: { kind: 'message', from: 'C1', message: request } };
  const [second, third] = [hears('S2', 'S1'), hears('S3', 'S1')];
  const writes = (node: string) => ({ kind: 'written', node });
  const commits = applies('S1', 1, { request });
  const tooEarly = 'S1 applied entry 1 before a majority stored it';

  test('needs a majority that has received something since the request first arrived', () => {
    expect(violationOf('REPORTED-COMMIT', third, arrives, second, commits)).toBe(tooEarly);
    expect(violationOf('REPORTED-COMMIT', arrives, second, third, arrives, commits)).toBeUndefined();
  });

  test('needs their finished writes once there are disks', () => {
    const events = [writes('S3'), arrives, second, third, writes('S2')];
    expect(violationOf('REPORTED-DISKS', ...events, commits)).toBe(tooEarly);
    expect(violationOf('REPORTED-DISKS', ...events, writes('S3'), commits)).toBeUndefined();
  });

  const stores = (node: string, ...log: unknown[]) => ({ kind: 'written', node, disk: { log } });
  const replaced = { request: { ...request, clientId: 'C2' } };

  test('needs the request itself in those writes', () => {
    const events = [stores('S1', { request }), stores('S2', { request }), stores('S3', replaced)];
    expect(violationOf('REPORTED-STORED', ...events, commits)).toBe(tooEarly);
    expect(violationOf('REPORTED-STORED', ...events, stores('S3', { request }), commits)).toBeUndefined();
  });

  test('counts a server whose snapshot has replaced the request since', () => {
    const events = [stores('S2', { request }), stores('S3', { request }), stores('S3')];
    expect(violationOf('REPORTED-STORED', ...events, commits)).toBeUndefined();
  });

  test('is not judged by the disks of a design that encodes its log', () => {
    const encoded = ['S2', 'S3'].map((node) => stores(node, JSON.stringify(request)));
    const leader = [steps('S1', { isLeader: true }), stores('S1', { waiting: request })];
    expect(violationOf('REPORTED-STORED', ...leader, ...encoded, commits)).toBeUndefined();
  });

  test('may follow the next election only if its request came before that', () => {
    expect(violationOf('REPORTED-COMMIT', arrives, second, third, leads('S4', 2), commits)).toBeUndefined();
    expect(violationOf('REPORTED-COMMIT', leads('S4', 2), arrives, second, third, commits)).toContain(
      'S4 had won term 2',
    );
  });

  test.each([null, 'read x', { ...request, seq: 0 }])('of %j is not judged by another request', (entry) => {
    expect(violationOf('REPORTED-COMMIT', arrives, applies('S1', 1, entry))).toBeUndefined();
  });
});
