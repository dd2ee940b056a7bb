import { Console } from 'node:console';
import { Writable } from 'node:stream';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { frozenCopy } from '../../kernel/plain.ts';
import { setLearnerFiles } from './format-values.ts';
import { nodeConsole, nodeOutputStream } from './node-console.ts';
import { setOutputSource, takeOutput } from './output.ts';

type Program = (console: Console) => void;

const captured = nodeConsole as unknown as Console;

function printedBy(program: Program) {
  program(captured);
  return takeOutput();
}

function printedByNode(program: Program) {
  let text = '';
  const stdout = new Writable({
    write(chunk, _encoding, done) {
      text += String(chunk);
      done();
    },
  });
  program(new Console({ stdout, colorMode: false }));
  return text.split('\n').slice(0, -1);
}

beforeEach(() => setOutputSource({ owner: {}, now: 0, isMuted: false }));

describe('prints what Node.js prints', () => {
  const circular: Record<string, unknown> = {};
  circular['self'] = circular;

  test.each<[string, Program]>([
    ['collections', (c) => c.log(new Map([['S1', { next: 2 }]]), new Set([1, 2]))],
    ['values that JSON lacks', (c) => c.info({ a: undefined, b: NaN, c: 1n, d: -0 }, circular)],
    ['format strings', (c) => c.warn('%d of %s, %o %j 100%%', 2, 'voters', [1], { a: 1 }, 'more')],
    ['empty lines', (c) => [c.log(), c.error(''), c.debug('a\n')]],
    [
      'groups',
      (c) => [c.group('a'), c.log('b\nc'), c.groupCollapsed(), c.log(1), c.groupEnd(), c.groupEnd(), c.log(2)],
    ],
    ['counters', (c) => [c.count(), c.count('x'), c.count(), c.countReset(), c.count()]],
    ['assertions', (c) => [c.assert(true, 'no'), c.assert(false, 'term %d', 3), c.assert(false)]],
    ['dir', (c) => [c.dir({ a: { b: { c: { d: 1 } } } }, { depth: null }), c.dir('text'), c.dirxml([1])]],
    ['a table of a primitive', (c) => c.table(3)],
  ])('%s', (_, program) => {
    expect(printedBy(program)).toEqual(printedByNode(program));
  });

  test('generated values', async () => {
    const value = fc.anything({ withMap: true, withSet: true, withBigInt: true, maxDepth: 3, maxKeys: 3 });
    await fc.assert(
      fc.property(fc.array(value, { maxLength: 3 }), (args) => {
        const program: Program = (c) => c.log(...args);
        expect(printedBy(program)).toEqual(printedByNode(program));
      }),
      { seed: 1 },
    );
  });

  test.each<[string, unknown, string[]?]>([
    [
      'records',
      [
        { term: 1, command: { set: 'x' } },
        { term: 2, extra: [1, 2, 3, 4] },
      ],
    ],
    ['chosen columns', [{ term: 1, command: 'x' }], ['term', 'missing']],
    ['mixed values', { S1: 3, S2: { next: 4, 1: 'one' } }],
    ['a Map', new Map([['S1', { a: 1, b: 2, c: 3 }]])],
    ['a Set', new Set(['S1', 'S2'])],
    ['nothing', []],
  ])('a table of %s', (_, data, columns) => {
    const program: Program = (c) => c.table(data, columns);
    expect(printedBy(program)).toEqual(printedByNode(program));
  });
});

test("has every printing method of Node.js's console", () => {
  expect(Object.keys(nodeConsole)).toEqual(expect.arrayContaining(Object.keys(Console.prototype)));
});

test('prints a delivered Map or Set like any other', () => {
  expect(printedBy((c) => c.log(frozenCopy(new Map([[1, new Set([2])]]))))).toEqual(['Map(1) { 1 => Set(1) { 2 } }']);
});

test('measures simulated time, separately for each node', () => {
  const [first, second] = [{}, {}];
  setOutputSource({ owner: first, now: 100, isMuted: false });
  captured.time('election');
  setOutputSource({ owner: second, now: 120, isMuted: false });
  captured.timeEnd('election');
  setOutputSource({ owner: first, now: 250, isMuted: false });
  captured.timeLog('election', 'won');
  captured.timeEnd('election');
  expect(takeOutput()).toEqual([
    "Warning: No such label 'election' for console.timeEnd()",
    'election: 150ms won',
    'election: 150ms',
  ]);
});

test("keeps only the learner's functions in stack traces", () => {
  setLearnerFiles(['node-console.test.ts']);
  function handleVote() {
    captured.trace('term %d', 2);
    captured.log(new RangeError('too late'));
  }
  handleVote();
  expect(takeOutput()).toEqual([
    'Trace: term 2',
    '    at handleVote',
    '    at <anonymous>',
    'RangeError: too late',
    '    at handleVote',
    '    at <anonymous>',
  ]);
});

test('joins partial lines that are written to a stream', () => {
  for (const chunk of ['a', 'b\nc']) nodeOutputStream.write(chunk);
  captured.log('d');
  nodeOutputStream.write('e');
  expect(takeOutput()).toEqual(['ab', 'cd', 'e']);
});

test('never throws, and never hands the formatter to the printed value', () => {
  const value = {
    toJSON: () => {
      throw new Error('no');
    },
    [Symbol.for('nodejs.util.inspect.custom')]: () => 'custom',
  };
  expect(printedBy((c) => c.log('%j', value))).toEqual(['(unprintable)']);
  expect(printedBy((c) => c.dir(value, { customInspect: true }))).not.toEqual(['custom']);
});

describe('drops output with a note', () => {
  test('after 200 lines in one step, without formatting it', () => {
    let formatted = 0;
    const value = { toString: () => String(++formatted) };
    for (let i = 0; i < 1000; i++) captured.log('%s', value);
    expect(takeOutput().slice(-2)).toEqual(['200', '(further output omitted: one call may print 200 lines)']);
    expect(formatted).toBe(201);
    expect(printedBy((c) => c.log('next step'))).toEqual(['next step']);
  });

  test('at the end of a very long line', () => {
    for (let i = 0; i < 3; i++) nodeOutputStream.write('x'.repeat(2 ** 20));
    expect(takeOutput()).toEqual([`${'x'.repeat(1000)}… (rest of the line omitted)`]);
  });

  test('in a muted step, whose counters still count', () => {
    const owner = {};
    setOutputSource({ owner, now: 0, isMuted: true });
    expect(printedBy((c) => [c.count(), c.count()])).toEqual(['(output omitted: this test has printed too much)']);
    setOutputSource({ owner, now: 0, isMuted: false });
    expect(printedBy((c) => c.count())).toEqual(['default: 3']);
  });
});
