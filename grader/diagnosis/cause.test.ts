import { expect, test } from 'vitest';
import { findTaskCause } from '../harness/localize/counterexamples.ts';
import type { Cause, TestResult } from '../results/model.ts';
import { withDeclarationLine } from './cause.ts';

const blamedFunction = (...causes: readonly Cause[]): string | undefined =>
  findTaskCause({
    task: 'a task',
    tests: causes.map((cause, i): TestResult => ({
      name: `${i}`,
      suite: 'unit',
      source: '',
      points: 1,
      verdict: 'fail',
      runs: 1,
      events: 1,
      failure: { summary: '', cause },
    })),
  })?.function;

test('picks the function blamed by the most failures', () => {
  expect(blamedFunction({ function: 'onVote' }, { function: 'onWrite' }, { function: 'onWrite' })).toBe('onWrite');
});

test('prefers a function that fails in isolation to those that fail only in combination', () => {
  expect(blamedFunction({ function: 'onWrite' }, { function: 'onVote', isAlone: true }, { function: 'onWrite' })).toBe(
    'onVote',
  );
});

test('prefers a function that fails in isolation in a table row to those that do so in runs', () => {
  const failing = (name: string, overrides = {}) =>
    ({ failure: { summary: '', cause: { function: name, isAlone: true }, ...overrides } }) as TestResult;
  expect(
    findTaskCause({ task: 'a task', tests: [failing('perform'), failing('toReply', { rows: [] }), failing('perform')] })
      ?.function,
  ).toBe('toReply');
});

test.each([
  [
    'a call stands above it',
    'onBallot',
    ['export function onAccept(n) {', '  onBallot(n);', '}', 'export async function onBallot(n) {}'],
    4,
  ],
  [
    'a local name is the same',
    'digest',
    ['function sum(text) {', '  const digest = text.length;', '}', 'export const digest = () => 1;'],
    4,
  ],
  [
    'it is exported by a list',
    'digest',
    ['export {', '  digest,', '};', 'function sum() {', '  let digest;', '}', 'function digest() {}'],
    7,
  ],
  [
    'it is a member, and a helper has its name',
    'log.termAt',
    ['function termAt() {}', 'export const log = {', '  lastIndex: () => 0,', '  termAt(state) {},', '};'],
    4,
  ],
  [
    'its name only begins another one',
    'onAccept',
    ['export function onAccepted() {}', 'export function onAccept() {}'],
    2,
  ],
  ['a commented-out copy precedes it', 'f', ['/*', 'export function f() {}', '*/', 'export function f() {}'], 4],
  ['its object is wrapped', 'log.f', ['export const log = Object.freeze({', 'f() {},', '} satisfies Log);'], 2],
  ['the file nests too deeply', 'f', ['export function f() {}', '('.repeat(100_000)], undefined],
  ['parsing would take exponential time', 'f', ['export function f() {}', 'async <T>(a = '.repeat(40)], undefined],
  ['it is only called', 'onBallot', ['onBallot(1);'], undefined],
])('locates the declaration of a function when %s', async (_, name, lines, line) => {
  expect((await withDeclarationLine(lines.join('\n'), { function: name })).line).toBe(line);
});
