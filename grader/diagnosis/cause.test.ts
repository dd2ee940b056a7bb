import { expect, test } from 'vitest';
import type { Cause, TestResult } from '../results/model.ts';
import { causeIn, placedIn } from './cause.ts';

const named = (...causes: readonly Cause[]): string | undefined =>
  causeIn({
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

test('it is the function that most failures lead to', () => {
  expect(named({ function: 'onVote' }, { function: 'onWrite' }, { function: 'onWrite' })).toBe('onWrite');
});

test('but one that fails alone outweighs all that fail only beside others', () => {
  expect(named({ function: 'onWrite' }, { function: 'onVote', isAlone: true }, { function: 'onWrite' })).toBe('onVote');
});

test('and one that fails alone in a row outweighs those that do so in runs', () => {
  const failing = (name: string, more = {}) =>
    ({ failure: { summary: '', cause: { function: name, isAlone: true }, ...more } }) as TestResult;
  expect(
    causeIn({ task: 'a task', tests: [failing('perform'), failing('toReply', { rows: [] }), failing('perform')] })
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
])('the line is that of the declaration: %s', async (_, name, lines, line) => {
  expect((await placedIn(lines.join('\n'), { function: name })).line).toBe(line);
});
