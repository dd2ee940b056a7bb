import { expect, test } from 'vitest';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../../testing/harness/reference-parts.ts';
import { raftRules, type Row, type Table } from '../suite.ts';
import { verbSchemas } from './verb-schemas.ts';

type Verbs = ReturnType<typeof bindTo>;

const file = import.meta.filename;
const rule = raftRules.commitment;
const row: Row = { name: 'one', calls: [{ call: 'echo', with: 1 }], returns: 1, because: 'It echoes.' };
const valid: Table = { rule, rows: [row] };
const withRow = (fields: object): Table => ({ rule, rows: [{ ...row, ...fields }] });
const scenario = { name: 'calm', servers: 3, script: [{ do: 'wait', ms: 1 }] };
const simulation = { scenario, checkers: ['SMS'], seeds: 1 };
const withScenario = (fields: object): object => ({ ...simulation, scenario: { ...scenario, ...fields } });
const expecting = (...all: object[]): object =>
  withScenario({ script: [{ do: 'expect', all, otherwise: 'no', rule }] });
const model = { name: 'small', servers: 3, network: 'immediate', may: [], statesMax: 9, checkers: ['SMS'] };

async function problemsIn(
  body: (verbs: Verbs) => Promise<unknown>,
  validateWith: string[] = [file],
): Promise<readonly string[]> {
  const verbs = bindTo(() => ({ ...allReferenceParts.commitment, echo: (value: unknown) => value }), file, {
    options: { seeds: null, firstSeed: 1, validateWith },
  });
  await verbs.runTest(async () => {
    await body(verbs);
  });
  return verbs.lines.flatMap((line) => (line.kind === 'end' ? (line.suiteProblems ?? []) : []));
}

test.each<[keyof typeof verbSchemas, string, unknown]>([
  ['table', 'unknown field `onse`. Did you mean `once`?', { ...valid, onse: true }],
  ['table', 'rule is undefined', { rows: [row] }],
  ['table', 'rule is not a rule', { ...valid, rule: 'commitment' }],
  ['table', 'rows is empty', { rule, rows: [] }],
  ['table', 'rows[“one”] has an unknown field `leave`', withRow({ leave: {} })],
  ['table', 'calls is empty', withRow({ calls: [] })],
  ['table', 'calls[0] has an unknown field `returns`', withRow({ calls: [{ call: 'echo', returns: 1 }] })],
  ['table', 'has no expectation', withRow({ returns: undefined })],
  ['table', 'has no expectation', withRow({ returns: undefined, steps: [{ calls: [{ call: 'any' }] }] })],
  ['table', "don't match its `calls`", withRow({ steps: () => [] })],
  ['table', 'matches anything', withRow({ returns: { term: undefined }, leaves: {} })],
  [
    'table',
    '`catchesError` only catches',
    withRow({ returns: undefined, calls: [{ call: 'echo', catchesError: true }] }),
  ],
  ['simulate', 'seeds must be a number', { ...simulation, seeds: 0 }],
  ['simulate', 'has no expectation', { ...simulation, checkers: [] }],
  ['simulate', 'Did you mean `MAJORITY`?', { ...simulation, checkers: ['MAJORTY'] }],
  ['simulate', 'runs nothing', withScenario({ script: [] })],
  ['simulate', 'Did you mean `loss`?', withScenario({ network: { lost: 1 } })],
  ['simulate', 'Did you mean `expect`?', withScenario({ script: [{ do: 'expects' }] })],
  ['simulate', 'all is empty', expecting()],
  ['simulate', 'all[0] is always true', expecting({ node: 'S1', field: 'role' })],
  ['simulate', 'Did you mean `atLeast`?', expecting({ node: 'S1', field: 'role', atleast: 1 })],
  ['simulateAll', 'scenarios is empty', { scenarios: [], checkers: ['SMS'], seeds: 1 }],
  ['explore', 'Did you mean `goals`?', { ...model, goal: [] }],
  ['explore', 'has no expectation', { ...model, checkers: [] }],
  ['explore', 'Did you mean `role`?', { ...model, may: [{ do: 'crash', when: [{ field: 'rol', is: 'leader' }] }] }],
  ['expectTolerance', 'is empty', []],
])('%s reports: %s', (verb, message, argument) => {
  expect(verbSchemas[verb](argument, { path: verb, stateFields: ['role'] })).toEqual([
    expect.stringContaining(message),
  ]);
});

test.each([{ returns: false }, { returns: null }, { returns: [] }, { returns: undefined, check: () => undefined }])(
  'accepts the expectation %o',
  async (fields) => {
    expect(await problemsIn(({ table }) => table(withRow(fields)))).toEqual([]);
  },
);

test('compares state fields with those of the task', async () => {
  expect(await problemsIn(({ table }) => table(withRow({ state: { role: 'leader', comitIndex: 1 } })))).toEqual([
    'table.rows[“one”].state has an unknown field `comitIndex`. Did you mean `commitIndex`?',
  ]);
});

test('accepts an unrelated first argument as the state', async () => {
  expect(await problemsIn(({ table }) => table(withRow({ state: { lastLogTerm: 1, lastLogIndex: 2 } })))).toEqual([]);
});

test('reports a test that calls no checking verb', async () => {
  expect(await problemsIn(({ results }) => results({ rule, calls: row.calls }))).toEqual([
    expect.stringContaining('checks nothing'),
  ]);
});

test('reports a verb only if it is not awaited', async () => {
  expect(await problemsIn(({ table }) => Promise.all([table(valid), table(valid)]))).toEqual([]);
  const forgetful = async ({ table }: Verbs): Promise<void> => {
    void table(valid);
    await table(valid);
  };
  expect(await problemsIn(forgetful)).toEqual([expect.stringContaining('is not awaited')]);
});

test('does not validate while other submissions run', async () => {
  expect(await problemsIn(({ table }) => table({ rule, rows: [] }), [])).toEqual([]);
});

test.each([
  ['The row “one” has an unknown field `judge`', { returns: undefined, judge: () => 'wrong' }],
  ['A call of the row “one” has an unknown field `spoiled`', { calls: [{ call: 'echo', with: 1, spoiled: true }] }],
])('an ordinary grading reports: %s', async (message, fields) => {
  const { table, runTest } = bindTo(() => ({ ...allReferenceParts.commitment, echo: (value: unknown) => value }), file);
  const { verdict, failure } = await runTest(() => table(withRow(fields)));
  expect([verdict, failure?.summary]).toEqual(['grader-error', expect.stringContaining(message)]);
});
