import { expect, test } from 'vitest';
import { lineOfFunction } from './line-of-function.ts';

const source = `/**
 * export function onVote() {}
 */
const text = \`
export function onVote() {}\`;
function helper() {
  const onTimeout = () => onVote(log.termAt(1)); // export const log = {
}
export function onVoteReply() {}
export async function onVote<T>(state: T) {}
export const log: { termAt(index: number): number } = {
  lastIndex(state) {
    return f(1, termAt(state), { termAt: 1 });
  },
  // termAt(index) {
  termAt(index) {},
  append: (entry) => {},
  truncate,
};
function truncate() {}
const onTimeout = () => {};
function start() {}
export { onTimeout, start as onStart };
const other = { a: 1, missing() {} };
`;

test.each([
  ['onVote', 10],
  ['onVoteReply', 9],
  ['log.lastIndex', 12],
  ['log.termAt', 16],
  ['log.append', 17],
  ['log.truncate', 20],
  ['onTimeout', 21],
  ['onStart', 22],
  ['log.missing', undefined],
  ['missing.termAt', undefined],
  ['termAt', undefined],
])('finds %s on line %s', (name, line) => {
  expect(lineOfFunction(source, name)).toBe(line);
  expect(lineOfFunction(source.replaceAll('\n', '\r\n'), name)).toBe(line);
});
