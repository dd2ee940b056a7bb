import { expect, test } from 'vitest';
import { checkReferences, findReferences, type KnownTest } from './mistake-references.ts';

const tests: readonly KnownTest[] = [
  { name: 'counts votes', cases: [{ kind: 'row', name: 'two of four', tags: ['even'] }] },
  { name: 'elects', cases: [{ kind: 'scenario', name: 'a partition', tags: ['split'] }] },
];
const check = (source: string, known = tests): readonly string[] =>
  checkReferences('m.ts', findReferences(source), known);

test.each([
  ["false && rows({ test: 'counts', tag: 'even' })", 'test “counts”'],
  ["const name = 'x'; evidence.passed(name)", 'test “x”'],
  ["const names = ['elects', 'x'] as const; names.some(failed)", 'test “x”'],
  ["['x'].every((test) => rows({ test }))", 'test “x”'],
  ["reads.some(({ test }) => test === 'x')", 'test “x”'],
  ["rows({ tag: ['even', 'evem'] })", 'row tag “evem”. Did you mean `even`?'],
  ["rows({ test: 'elects', withoutTag: 'even' })", 'row tag “even”'],
  ["const has = (tag) => rows({ tag }); has('even') || has('x')", 'row tag “x”'],
  ["row.tags.includes('split')", 'row tag “split”'],
  ["rows({ name: 'of five' })", 'row title “of five”'],
  ["failedScenario('even')", 'scenario tag “even”'],
])('rejects %s', (source, problem) => {
  expect(check(source)).toEqual([expect.stringContaining(`m.ts:1: unknown ${problem}`)]);
});

test.each([
  "rows({ test: 'counts votes', tag: 'even', name: 'of four' }) && failedScenario('split')",
  "rows({ name: /five/, details: { name: 'TypeError' } })",
  "const test = 'x'; reads.some(({ test }) => failed(test))",
  'const loop = loop; failed(loop)',
])('accepts %s', (source) => {
  expect(check(source)).toEqual([]);
});

test('skips titles and tags that cannot be known', () => {
  expect(check("rows({ tag: 'x' })", [{ name: 'not run' }])).toEqual([]);
  expect(check("rows({ name: 'x' })", [{ name: 'compares', cases: [{ kind: 'row' }] }])).toEqual([]);
});

test("accepts a test's title in a query, but not in a comparison with its name", () => {
  const titled = tests.map((one) => ({ ...one, title: `${one.name} correctly` }));
  expect(check("failed('elects correctly')", titled)).toEqual([]);
  expect(check("rows({ test: 'elects correctly', tag: 'even' })", titled)).toEqual([
    expect.stringContaining('unknown row tag'),
  ]);
  expect(check("row.test === 'elects correctly'", titled)).toEqual([expect.stringMatching(/unknown test.*`inTest`/)]);
  expect(check("reads.some(inTest('elects correctly'))", titled)).toEqual([]);
  expect(check("reads.some(inTest('elects corectly'))", titled)).toEqual([
    expect.stringContaining('Did you mean `elects correctly`?'),
  ]);
});
