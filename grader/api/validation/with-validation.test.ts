import { describe, expect, test } from 'vitest';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../../testing/harness/reference-parts.ts';
import { logOf, raftRules, type Row, type Table } from '../suite.ts';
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
const stateType = { fields: new Map([['role', ['string']]]), shapes: {}, functions: {} };

async function problemsIn(body: (verbs: Verbs) => Promise<unknown>): Promise<readonly string[]> {
  const verbs = bindTo(() => ({ ...allReferenceParts.commitment, echo: (value: unknown) => value }), file, {
    validates: true,
    options: { seeds: null, firstSeed: 1, validatesSuites: true },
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
  ['table', 'check must be a function', withRow({ check: 'the term is 2' })],
  ['table', 'state must be an object', withRow({ state: [1, 2] })],
  ['table', 'leaves needs a `state`', withRow({ leaves: { role: 'leader' } })],
  ['table', 'sets needs a `state`', withRow({ calls: [{ call: 'echo', sets: { role: 'leader' } }] })],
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
  expect(verbSchemas[verb](argument, { path: verb, stateType })).toEqual([expect.stringContaining(message)]);
});

test.each([{ returns: false }, { returns: null }, { returns: [] }, { returns: undefined, check: () => undefined }])(
  'accepts the expectation %o',
  async (fields) => {
    expect(await problemsIn(({ table }) => table(withRow(fields)))).toEqual([]);
  },
);

test('compares state fields with those of the task', async () => {
  expect(await problemsIn(({ table }) => table(withRow({ state: { role: 'leader', comitIndex: 1 } })))).toEqual([
    expect.stringContaining('table.rows[“one”].state has an unknown field `comitIndex`. Did you mean `commitIndex`?'),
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

describe('an ordinary grading', () => {
  const heartbeat = {
    type: 'AppendEntries',
    term: 2,
    leaderId: 'S2',
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
  };
  const calls = [{ call: 'onAppendEntries', with: heartbeat }];
  const withFields = (fields: object): Table => withRow({ state: {}, calls, returns: { success: true }, ...fields });

  /** Grades task 2 with a handler that accepts everything, and says that its term is `term`. */
  async function grade(body: (verbs: Verbs) => Promise<unknown>, term: unknown = 2, isReference?: true) {
    const verbs = bindTo(() => ({ onAppendEntries: () => ({ term, success: true }) }), file, {
      task: 'task-02-log-matching',
      part: 'follower',
      exports: ['onAppendEntries'],
      validates: true,
      isReference,
    });
    const { verdict, failure } = await verbs.runTest(async () => {
      await body(verbs);
    });
    return { verdict, summary: failure?.summary };
  }
  const suiteError = (message: string) => ({
    verdict: 'grader-error',
    summary: expect.stringContaining(message) as string,
  });

  test('names the row, the field and the remedy if a log is written as screens print it', async () => {
    expect(await grade(({ table }) => table(withFields({ state: { log: [1, 1, 2, 2, 2] } })))).toEqual({
      verdict: 'grader-error',
      summary:
        "The hidden suite has a mistake: table.rows[“one”].state.log[0] is 1, but must be {term, command}. Screens show a log's terms, and `logOf(1, 1, 2)` from #harness/suite builds its entries. If it is meant to be so, give the row `hasOddState: true`.",
    });
  });

  test.each<[string, object]>([
    ['has an unknown field `judge`', { returns: undefined, judge: () => 'wrong' }],
    ['calls[0] has an unknown field `spoiled`', { calls: [{ ...calls[0], spoiled: true }] }],
    ['calls is empty', { calls: [] }],
    ['has no expectation', { returns: undefined }],
    ['has no expectation', { returns: undefined, leaves: {} }],
    ['“one”: `check` returned false', { check: () => false }],
    ['“one”: `check` returned a promise', { steps: [{ calls, check: () => Promise.resolve('wrong') }] }],
    ['leaves has an unknown field `comitIndex`', { leaves: { comitIndex: 0 } }],
    ['leaves.log[0].command is missing', { leaves: { log: [{ term: 1 }] } }],
    ['calls[0].sets.log[0] is 1', { calls: [{ ...calls[0], sets: { log: [1] } }] }],
  ])('gives no verdict, and reports: %s', async (message, fields) => {
    expect(await grade(({ table }) => table(withFields(fields)))).toEqual(suiteError(message));
  });

  test.each<[string, (verbs: Verbs) => Promise<unknown>]>([
    ['rows is empty', ({ table }) => table({ rule, rows: [] })],
    ['has no expectation', ({ simulate }) => simulate({ ...simulation, checkers: [] } as never)],
    ['the test checks nothing', () => Promise.resolve()],
    ['is not awaited', ({ table }) => Promise.resolve(void table(withFields({})))],
    ['results.state.log[0] is 1', ({ results }) => results({ rule, state: { log: [1] }, calls })],
    [
      'has no expectation',
      ({ sample, property }) => sample(property({ rule, row: () => ({ name: 'one', calls, because: '' }) }), 1),
    ],
  ])('gives no verdict for a whole test, and reports: %s', async (message, body) => {
    expect(await grade(body)).toEqual(suiteError(message));
  });

  test.each([
    { state: { log: logOf(1, 1, 2) } },
    { leaves: {} },
    { because: undefined },
    { state: { log: [1], extra: 1 }, hasOddState: true },
  ])('accepts %j', async (fields) => {
    expect(await grade(({ table }) => table(withFields(fields)))).toMatchObject({ verdict: 'pass' });
  });

  test('accepts a row whose `leaves` has other fields than its `state`, and so does the compiler', async () => {
    const { verdict } = await grade(({ table }) =>
      table({
        rule,
        rows: [{ name: 'one', state: { log: logOf(1) }, calls, leaves: { commitIndex: 0 }, because: '' }],
      }),
    );
    expect(verdict).toBe('pass');
  });

  test("doesn't blame the suite for a state that is built from a learner's wrong value", async () => {
    const body = async ({ results, table }: Verbs): Promise<void> => {
      const [first] = await results({ rule, state: {}, calls });
      const { term } = first?.result as { term: unknown };
      await table(withFields({ state: { currentTerm: term }, returns: { success: false } }));
    };
    expect((await grade(body, 'two')).verdict).not.toBe('grader-error');
    expect(await grade(body, 'two', true)).toEqual(suiteError('state.currentTerm is "two"'));
  });
});
