import { expect, test } from 'vitest';
import { changesOf } from './changes.ts';

const program = `interface Entry { readonly term: 1 | 2 }
export function last(log: Entry[], least: number): number {
  if (log.length === 0) throw new Error('The log is ' + 'empty.');
  return log.length > least && least > 0 || least < 0 ? 1 : 2;
}
`;

test('each change is made in its own place, and leaves types and the words of errors alone', async () => {
  const changes = await changesOf('last.ts', program);
  const one = changes.find(({ change }) => change === 'log.length > least → log.length >= least');
  expect(one).toMatchObject({ line: 4, at: 'return log.length > least && least > 0 || least < 0 ? 1 : 2;' });
  expect(one?.code).toBe(program.replace('log.length > least', 'log.length >= least'));
  expect(
    changes.filter(({ code }) => !code.includes("throw new Error('The log is ' + 'empty.')") && !code.includes('{}')),
  ).toEqual([]);
});

test('an exchanged operator binds as the one that it replaces', async () => {
  const changes = await changesOf('last.ts', program);
  expect(changes.map(({ code }) => code)).toContainEqual(
    expect.stringContaining('return (log.length > least || least > 0) || least < 0'),
  );
  expect(changes.map(({ code }) => code)).toContainEqual(
    expect.stringContaining('return (log.length > least && least > 0 && least < 0)'),
  );
});

test('a long change is told by the beginnings of both, what stood there and what stands there now', async () => {
  const long = `'${'x'.repeat(99)}'`;
  const changes = await changesOf('long.ts', `export const long = ${long};\n`);
  expect(changes.map(({ change }) => change)).toEqual([`${long.slice(0, 100)}… → ""`]);
});

test('attributes a change to its enclosing declaration, regardless of comments and layout', async () => {
  const source =
    '  function real() {\n/*\nfunction old() {}\n*/\nreturn true; }\nconst a = true, b = true;\nuse(true);';
  const changes = await changesOf('names.ts', source);
  expect(changes.filter(({ change }) => change === 'true → false').map((one) => one.in)).toEqual([
    'real',
    'a',
    'b',
    '',
  ]);
});
