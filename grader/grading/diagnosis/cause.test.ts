import { expect, test } from 'vitest';
import { withDeclarationLine } from './cause.ts';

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
  ['its key is quoted', 'log.f', ['export const log = {', "a: 'f',", "'f': () => 1,", '};'], 3],
  ['it shares a declaration', 'f', ['export const a = [b, f = 1],', 'f = () => 1;'], 2],
  ['it is a shorthand member', 'log.f', ['function f() {}', 'export const log = { f };'], 2],
  ['it is a generator', 'f', ['', 'export function* f() {}'], 2],
  ['the file nests deeply', 'f', ['export function f() {}', '('.repeat(100_000)], 1],
  ['the search would take too long', 'f', ['export function f() {}', "\\'".repeat(120_000)], undefined],
  ['it is only called', 'onBallot', ['onBallot(1);'], undefined],
])('locates the declaration of a function when %s', (_, name, lines, line) => {
  expect(withDeclarationLine(lines.join('\n'), { function: name }).line).toBe(line);
});
