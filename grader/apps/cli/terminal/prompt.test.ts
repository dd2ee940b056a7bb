import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { openPrompt, askYesNo } from './prompt.ts';

test('buffers lines typed ahead for later questions', async () => {
  const [input, output] = [new PassThrough(), new PassThrough()];
  const prompt = openPrompt(input, output);
  const first = prompt.ask('One? ');
  input.write('a\rb\rc\r');
  expect(await first).toEqual({ kind: 'line', text: 'a' });
  expect(await prompt.ask('Two? ')).toEqual({ kind: 'line', text: 'b' });
  expect(await prompt.ask('Three? ')).toEqual({ kind: 'line', text: 'c' });
  const last = prompt.ask('Four? ');
  prompt.close();
  expect(await last).toEqual({ kind: 'ended' });
  expect(await text(output.end())).toContain('Four? ');
});

test('accepts a complete answer without Enter and ignores an Enter that follows', async () => {
  const input = new PassThrough();
  const prompt = openPrompt(input, new PassThrough());
  const isDigit = (text: string): boolean => /^[1-4]$/.test(text);
  const first = prompt.ask('One? ', isDigit);
  input.write('3\r');
  expect(await first).toEqual({ kind: 'line', text: '3' });
  const second = prompt.ask('Two? ', isDigit);
  input.write('good\r');
  expect(await second).toEqual({ kind: 'line', text: 'good' });
  const last = prompt.ask('Three? ');
  input.write('4\r');
  expect(await last).toEqual({ kind: 'line', text: '4' });
  prompt.close();
});

test('keeps returning the same result after end of input or Ctrl-C', async () => {
  for (const [typed, kind] of [
    ['\u0004', 'ended'],
    ['x\u0003', 'interrupted'],
  ] as const) {
    const input = new PassThrough();
    const prompt = openPrompt(input, new PassThrough());
    const first = prompt.ask('One? ');
    input.write(typed);
    expect((await first).kind).toBe(kind);
    expect((await prompt.ask('Two? ')).kind).toBe(kind);
    prompt.close();
  }
});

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
