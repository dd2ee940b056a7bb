import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { askYesNo } from './ask.ts';

test.each([
  ['y\r', 'yes'],
  [' YES \r', 'yes'],
  ['n\r', 'no'],
  ['\r', 'no'],
  ['maybe\r', 'no'],
  ['yn\r', 'no'],
  ['y\u0003', 'interrupted'],
  ['\u0004', 'no'],
])('interprets %j as %s', async (typed, answer) => {
  const input = new PassThrough();
  const output = new PassThrough();
  const pending = askYesNo('Really? ', input, output);
  input.write(typed);
  expect(await pending).toBe(answer);
  expect(await text(output.end())).toContain('Really? ');
});

test('treats end of input as no', async () => {
  const input = new PassThrough();
  const pending = askYesNo('Really? ', input, new PassThrough());
  input.end('y');
  expect(await pending).toBe('no');
});
