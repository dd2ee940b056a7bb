import { expect, test } from 'vitest';
import { strykerMutations } from './mutations.ts';

const program = `interface Entry { readonly term: 1 | 2 }
export function last(log: Entry[], least: number): number {
  if (log.length === 0) throw new Error('The log is ' + 'empty.');
  return log.length > least && least > 0 || least < 0 ? 1 : 2;
}
`;

test('mutates one location at a time, and leaves types and error messages alone', async () => {
  const mutations = await strykerMutations(program);
  const mutation = mutations.find(({ change }) => change === 'log.length > least → log.length >= least');
  expect(mutation).toMatchObject({ line: 4, at: 'return log.length > least && least > 0 || least < 0 ? 1 : 2;' });
  expect(mutation?.code).toBe(program.replace('log.length > least', 'log.length >= least'));
  expect(
    mutations.filter(({ code }) => !code.includes("throw new Error('The log is ' + 'empty.')") && !code.includes('{}')),
  ).toEqual([]);
});

test('preserves precedence when it swaps a logical operator', async () => {
  const mutations = await strykerMutations(program);
  expect(mutations.map(({ code }) => code)).toContainEqual(
    expect.stringContaining('return (log.length > least || least > 0) || least < 0'),
  );
  expect(mutations.map(({ code }) => code)).toContainEqual(
    expect.stringContaining('return (log.length > least && least > 0 && least < 0)'),
  );
});

test('truncates long code in the description of a mutation', async () => {
  const long = `'${'x'.repeat(99)}'`;
  const mutations = await strykerMutations(`export const long = ${long};\n`);
  expect(mutations.map(({ change }) => change)).toEqual([`${long.slice(0, 100)}… → ""`]);
});

test('attributes a change to its enclosing declaration, regardless of comments and layout', async () => {
  const source =
    '  function real() {\n/*\nfunction old() {}\n*/\nreturn true; }\nconst a = true, b = true;\nuse(true);';
  const mutations = await strykerMutations(source);
  expect(mutations.filter(({ change }) => change === 'true → false').map((mutation) => mutation.in)).toEqual([
    'real',
    'a',
    'b',
    '',
  ]);
});
