import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { logLines } from '../../explain/transcript/event-log.ts';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { referenceParts } from '../../testing/harness/reference-parts.ts';
import { frozenCopy } from '../kernel/plain.ts';
import { notWritten } from '../node/node.ts';
import type { RaftContext } from '../../protocols/raft/parts.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import type { Call } from './fixture.ts';
import type { LoadedModule } from '../protocol/node-factory.ts';
import { logOf } from '../../protocols/raft/script.ts';
import { wrong } from '../trace/wrong-fact.ts';
import { plainProblem } from './problem.ts';
import { inSteps } from './steps.ts';
import type { Table } from './verbs/table.ts';
import { lookup, type Row } from './row.ts';

const file = fileURLToPath(import.meta.url);
const rule = { id: 'COMMIT', name: 'Commitment', source: 'Raft §5.3' };

const sum: Row = {
  name: 'one and two',
  calls: [{ call: 'add', with: { a: 1, b: 2 } }],
  returns: 3,
  because: 'One and two are three.',
};

/** Runs a table against a module that exports a pure function `add` or a handler `onEvent`. */
function runTable(make: () => LoadedModule, rows: Table['rows'], name = 'add'): Promise<HiddenTestResult> {
  const bound = bindTo(make, file, { exports: [name] });
  return bound.runTest(() => bound.table({ rule, rows }));
}

const withAdd =
  (add: (input: { a: number; b: number }) => unknown): (() => LoadedModule) =>
  () => ({ add });
const withHandler =
  (onEvent: (state: RaftState, message: unknown, ctx: RaftContext) => unknown): (() => LoadedModule) =>
  () => ({ onEvent });
const handlerRow = (more: Partial<Row>): Row => ({
  name: 'a step',
  state: { currentTerm: 2 },
  calls: [{ call: 'onEvent', with: { type: 'Test' } }],
  because: 'It must.',
  ...more,
});

describe('a row copies data as a cluster does', () => {
  const twice = (input: unknown, returns: unknown): Row[] => [
    handlerRow({ calls: [1, 2].map(() => ({ call: 'onEvent', with: input })), returns }),
  ];

  test('a repeated message is another object', async () => {
    const countObjects = withHandler(({ own }, message) => {
      const seen = (own['seen'] ??= []) as unknown[];
      return seen.includes(message) ? seen.length : seen.push(message);
    });
    expect(await runTable(countObjects, twice(frozenCopy({ type: 'Test' }), 2), 'onEvent')).toMatchObject({
      verdict: 'pass',
    });
  });

  test('a Map loses its properties, which fails only a row that needs them', async () => {
    const countInMap = withHandler(({ own }) => {
      const counts = (own['counts'] ??= new Map()) as unknown as Record<string, number>;
      return (counts['C1'] = (counts['C1'] ?? 0) + 1);
    });
    const { failure } = await runTable(countInMap, twice({}, 2), 'onEvent');
    expect(failure?.summary).toContain('stored “C1” as a property of a Map');
    expect(await runTable(countInMap, twice({}, 1), 'onEvent')).toMatchObject({ verdict: 'pass' });
  });
});

describe('a reply delivered by a row', () => {
  const request = { type: 'Ask', n: 1 };
  const answer = (more: object = {}): Call => ({ call: 'onAnswer', with: { from: 'S2', request, reply: 5, ...more } });
  const add = (state: RaftState, { reply }: { reply: unknown }): void => void (state.commitIndex += reply as number);
  const onEvent = (state: RaftState, _message: unknown, ctx: RaftContext): void =>
    void ctx.rpc('S2', { ...request, isPoll: false } as never).then((reply) => add(state, { reply }));
  const ignore = (): void => undefined;

  test.each([
    ['ends the RPC that waits for it', ignore, [answer()], 5],
    ['does so after others have changed the state', ignore, [{ ...answer(), sets: { commitIndex: 1 } }], 6],
    ['does so once', ignore, [answer(), answer()], 5],
    [
      'ends none to another server, or with another request',
      ignore,
      [answer({ from: 'S3' }), answer({ request: { ...request, n: 2 } })],
      0,
    ],
    ['is not heard again where the handler has taken it', add, [answer(), answer({ reply: 0 })], 5],
  ])('%s', async (_, onAnswer, answers, commitIndex) => {
    const row = handlerRow({ calls: [{ call: 'onEvent', with: {} }, ...answers], leaves: { commitIndex } });
    expect(await runTable(() => ({ onEvent, onAnswer }), [row], 'onEvent')).toMatchObject({ verdict: 'pass' });
  });
});

describe('rows of pure functions', () => {
  test('pass when the result matches', async () => {
    const ended = await runTable(
      withAdd(({ a, b }) => a + b),
      [sum],
    );
    expect(ended).toEqual({ verdict: 'pass', failure: undefined, runs: 1, events: 1 });
  });

  test('fail with the reason, the call, and the actual and expected values', async () => {
    const { verdict, failure } = await runTable(
      withAdd(({ a }) => a),
      [sum],
    );
    expect(verdict).toBe('fail');
    expect(failure).toMatchObject({
      summary: 'One and two are three.',
      during: 'one and two',
      rule,
      got: 'result of add: 1',
      expected: '3',
      eventLog: ['add(a 1, b 2)'].map((text) => ({ text })),
    });
  });

  test('are each checked against their own expectation', async () => {
    const rows = [1, 2, 3].map((a): Row => ({
      ...sum,
      name: `row ${a}`,
      calls: [{ call: 'add', with: { a, b: 2 } }],
      returns: a + 2,
    }));
    expect(
      (
        await runTable(
          withAdd(({ a, b }) => a + b),
          rows,
        )
      ).verdict,
    ).toBe('pass');
  });

  test('fail when any row does, not only the first', async () => {
    const other: Row = {
      ...sum,
      name: 'two and two',
      calls: [{ call: 'add', with: { a: 2, b: 2 } }],
      returns: 4,
      because: 'Two and two are four.',
    };
    expect(
      (
        await runTable(
          withAdd(() => 3),
          [sum, other],
        )
      ).failure?.during,
    ).toBe('two and two');
  });

  test('list all failed rows, starting with the reported one', async () => {
    const rows = [1, 2, 3].map((a): Row => ({
      ...sum,
      name: `row ${a}`,
      calls: [{ call: 'add', with: { a, b: 2 } }],
      returns: a + 2,
    }));
    const { failure } = await runTable(
      withAdd(({ a, b }) => (a === 1 ? a + b : a)),
      rows,
    );
    expect(failure?.during).toBe('row 2');
    expect(failure?.rows).toEqual([
      {
        name: 'row 2',
        about: 'result of add',
        got: 'result of add: 2',
        expected: '4',
        mismatch: { kind: 'result', field: '', actual: 2, expected: 4, details: { call: 'add' } },
      },
      {
        name: 'row 3',
        about: 'result of add',
        got: 'result of add: 3',
        expected: '5',
        mismatch: { kind: 'result', field: '', actual: 3, expected: 5, details: { call: 'add' } },
      },
    ]);
  });

  test('distinguish -0 from 0 and treat NaN as equal to itself', async () => {
    expect(
      (
        await runTable(
          withAdd(() => -0),
          [{ ...sum, returns: 0 }],
        )
      ).verdict,
    ).toBe('fail');
    expect(
      (
        await runTable(
          withAdd(() => NaN),
          [{ ...sum, returns: NaN }],
        )
      ).verdict,
    ).toBe('pass');
  });

  test('pass a lookup as a function', async () => {
    const row: Row = { ...sum, calls: [{ call: 'add', with: { termAt: lookup([0, 7]) } }], returns: [0, 7, null] };
    const make = () => ({
      add: ({ termAt }: { termAt: (i: number) => number | undefined }) => [termAt(0), termAt(1), termAt(2) ?? null],
    });
    expect((await runTable(make, [row])).verdict).toBe('pass');
  });

  test('report mutation of the frozen input', async () => {
    const { verdict, failure } = await runTable(
      withAdd((input) => {
        input.a = 5;
        return 3;
      }),
      [sum],
    );
    expect([verdict, failure?.finding]).toEqual(['learner-error', 'G-ALIAS']);
  });

  test('record what a row tests if the code throws in it, but not if the code is unwritten', async () => {
    const purposeWith = async (add: () => unknown) => (await runTable(withAdd(add), [sum])).failure?.purpose;
    expect(await purposeWith(() => JSON.parse(''))).toBe(sum.because);
    expect(await purposeWith(() => notWritten('add'))).toBeUndefined();
  });

  test('reject a result that is not plain data', async () => {
    const { verdict, failure } = await runTable(
      withAdd(() => Symbol('3')),
      [sum],
    );
    expect([verdict, failure?.finding]).toEqual(['learner-error', 'G-NOT-PLAIN']);
  });
});

describe("a row's reason", () => {
  const failureOf = async (onEvent: Parameters<typeof withHandler>[0], ...rows: Row[]) =>
    (await runTable(withHandler(onEvent), rows, 'onEvent')).failure;

  test.each<[string, Partial<Row>, boolean]>([
    ['a listed field', { leaves: { currentTerm: 3 } }, true],
    ['another field', { leaves: { commitIndex: 3 } }, false],
    ['a listed kind of problem', { check: () => ({ kind: 'late', message: 'late' }) }, true],
    ['a listed detail', { check: () => ({ kind: 'count', message: '', details: { of: 'late' } }) }, true],
    ['another detail', { check: () => ({ kind: 'count', message: '', details: { of: 'lost' } }) }, false],
    ['a problem without a kind', { check: () => 'late' }, false],
  ])('is the summary only if it explains the failed check: %s', async (_, checks, isExplained) => {
    const failure = await failureOf(() => undefined, handlerRow({ ...checks, explains: ['currentTerm', 'late'] }));
    expect([failure?.summary === 'It must.', failure?.purpose]).toEqual([
      isExplained,
      isExplained ? undefined : 'It must.',
    ]);
  });

  const reasons = { late: 'Be on time.', commitIndex: 'Commit it.', send: 'Tell the others.' };

  test.each<[string, Partial<Row>, string]>([
    ['a field', { leaves: { commitIndex: 3 } }, reasons.commitIndex],
    ['a kind', { check: () => ({ kind: 'late', message: '', wrong: wrong.missing('send') }) }, reasons.late],
    ['a wrong field', { check: () => plainProblem('low', wrong.state('commitIndex')) }, reasons.commitIndex],
    [
      'an action',
      inSteps([{ calls: [{ call: 'onEvent' }], check: () => plainProblem('mute', wrong.missing('send')) }]),
      reasons.send,
    ],
    ['no key', { leaves: { currentTerm: 3 } }, 'It must.'],
    ['a row with explains', { leaves: { commitIndex: 3 }, explains: ['commitIndex'] }, 'It must.'],
  ])('gives way to the reason of the failed check: %s', async (_, checks, summary) => {
    const failure = await failureOf(() => undefined, handlerRow({ ...checks, reasons }));
    expect([failure?.summary, failure?.purpose]).toEqual([summary, undefined]);
  });

  test('is not the summary if no row of the table gets a result', async () => {
    const rows = [1, 2].map((n) => handlerRow({ name: `${n}`, calls: [{ call: 'onEvent', with: n }], returns: n }));
    expect((await failureOf(() => undefined, ...rows))?.summary).toMatch(/^onEvent returns nothing/);
    expect((await failureOf((_, n) => (n === 2 ? n : undefined), ...rows))?.summary).toBe('It must.');
  });

  test('is not the summary if a number is sent as a string', async () => {
    const summaryWith = async (input: object) => {
      const row = handlerRow({ calls: [{ call: 'onEvent', with: input }], check: () => 'no such index' });
      return (await failureOf((_state, _input, ctx) => ctx.send('S2', { type: 'Ask', index: '7' } as never), row))
        ?.summary;
    };
    expect(await summaryWith({ index: 7 })).toBe('onEvent sends Ask with index "7", a string instead of the number 7.');
    expect(await summaryWith({ index: 7, name: '7' })).toBe('It must.');
  });
});

describe('rows of handlers', () => {
  test('keep the differing part of a value that is too long to store', async () => {
    const returns = Array.from({ length: 900 }, (_, i) => i);
    const { failure } = await runTable(
      withHandler(() => returns.with(500, -1)),
      [handlerRow({ returns })],
      'onEvent',
    );
    expect(failure?.rows?.[0]?.difference).toEqual({ got: 'result[500] -1', expected: 'result[500] 500' });
  });

  test('can check the result, the state and the effects', async () => {
    const row = handlerRow({
      returns: { term: 3 },
      leaves: { currentTerm: 3 },
      check: ([outcome]) =>
        outcome?.effects.map(({ kind }) => kind).join() === 'send,persist,answer' ? undefined : 'other effects',
    });
    const onEvent = (state: RaftState, _message: unknown, ctx: RaftContext): unknown => {
      state.currentTerm++;
      ctx.send('S2', { type: 'RequestVote', term: 3, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 });
      void ctx.persist();
      return { term: state.currentTerm, extra: true };
    };
    expect((await runTable(withHandler(onEvent), [row], 'onEvent')).failure).toBeUndefined();
  });

  test('name the state field that mismatches', async () => {
    const { failure } = await runTable(
      withHandler(() => undefined),
      [handlerRow({ leaves: { currentTerm: 3 } })],
      'onEvent',
    );
    expect(failure).toMatchObject({
      got: 'the state afterwards, currentTerm: 2',
      expected: '3',
      eventLog: ['S1 with currentTerm 2', 'onEvent(type "Test")'].map((text) => ({ text })),
    });
  });

  test('format requests as in transcripts and abbreviate long fields', async () => {
    const request = {
      type: 'AppendEntries',
      term: 2,
      leaderId: 'S1',
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries: [],
      leaderCommit: 0,
    };
    const row = handlerRow({
      state: { machine: { text: 'x'.repeat(200) } },
      calls: [{ call: 'onEvent', with: { from: 'S2', request, reply: { success: true, term: 2 } } }],
      returns: 1,
    });
    const { failure } = await runTable(
      withHandler(() => undefined),
      [row],
      'onEvent',
    );
    expect(logLines(failure?.eventLog)).toEqual([
      'S1 with machine {…}',
      'onEvent(from "S2", request AppendEntries(term 2, prev 1 of term 1, no entries, commit 0), reply {success: true, term: 2})',
    ]);
  });

  test('fail with the message of a custom check', async () => {
    const { verdict, failure } = await runTable(
      withHandler(() => undefined),
      [handlerRow({ check: () => 'nothing left the server' })],
      'onEvent',
    );
    expect([verdict, failure?.got]).toEqual(['fail', 'nothing left the server']);
  });

  test('share the state between calls but not between rows', async () => {
    const row = handlerRow({
      calls: [
        { call: 'onEvent', with: 1 },
        { call: 'onEvent', with: 2 },
      ],
      leaves: { currentTerm: 4 },
    });
    const onEvent = (state: RaftState): void => {
      state.currentTerm++;
    };
    expect((await runTable(withHandler(onEvent), [row, { ...row, name: 'again' }], 'onEvent')).verdict).toBe('pass');
  });

  test('can set state fields between calls', async () => {
    const row = handlerRow({
      calls: [
        { call: 'onEvent', with: 1 },
        { call: 'onEvent', with: 2, sets: { currentTerm: 7, commitIndex: 1 } },
      ],
      leaves: { currentTerm: 9 },
    });
    const onEvent = (state: RaftState): void => {
      state.currentTerm++;
    };
    const { failure } = await runTable(withHandler(onEvent), [row], 'onEvent');
    expect(failure).toMatchObject({
      got: 'the state afterwards, currentTerm: 8',
      eventLog: [
        'S1 with currentTerm 2',
        '1. onEvent(1)',
        'meanwhile currentTerm 7, commitIndex 1',
        '2. onEvent(2)',
      ].map((text) => ({ text })),
    });
  });

  test('pass on an earlier result, and fail if it is missing', async () => {
    const calls: Row['calls'] = [
      { call: 'onEvent', with: { a: 1, b: 2 } },
      { call: 'onEvent', with: { b: 5 }, resultOf: 0 },
    ];
    const row = handlerRow({ calls, returns: { a: 1, b: 5 } });
    expect(
      (
        await runTable(
          withHandler((_state, message) => message),
          [row],
          'onEvent',
        )
      ).verdict,
    ).toBe('pass');
    const asField = handlerRow({
      calls: [calls[0] as Call, { call: 'onEvent', with: { c: 3 }, resultOf: { inner: 0 } }],
      returns: { inner: { a: 1, b: 2 }, c: 3 },
    });
    expect(
      (
        await runTable(
          withHandler((_state, message) => message),
          [asField],
          'onEvent',
        )
      ).verdict,
    ).toBe('pass');
    const { failure } = await runTable(
      withHandler(() => undefined),
      [row],
      'onEvent',
    );
    expect(failure).toMatchObject({
      got: 'result of onEvent: undefined',
      eventLog: ['S1 with currentTerm 2', '1. onEvent(a 1, b 2)', '2. onEvent(the result of call 1, b 5)'].map(
        (text) => ({ text }),
      ),
    });
  });

  test('can call another part on the same state', async () => {
    const row = handlerRow({
      state: { log: logOf(1, 1), commitIndex: 2, machine: referenceParts.machine.newMachine() },
      calls: [{ call: 'parts.machine.applyCommitted' }, { call: 'onEvent' }],
      returns: 2,
    });
    expect(
      (
        await runTable(
          withHandler((state) => state.lastApplied),
          [row],
          'onEvent',
        )
      ).failure,
    ).toBeUndefined();
  });

  test('can call methods of an exported object', async () => {
    const log = {
      first: 7,
      at(this: { first: number }, state: RaftState, ...more: unknown[]): unknown {
        return [this.first, state.currentTerm, ...more];
      },
    };
    const bound = bindTo(() => ({ log }), file, { exports: ['log.at'] });
    const ended = await bound.runTest(() =>
      bound.table({ rule, rows: [handlerRow({ calls: [{ call: 'log.at', args: [3] }], returns: [7, 2, 3] })] }),
    );
    expect(ended.failure).toBeUndefined();
    const without = bindTo(() => ({ log: {} }), file, { exports: ['log.at'] });
    expect(
      (await without.runTest(() => without.table({ rule, rows: [handlerRow({ calls: [] })] }))).failure?.summary,
    ).toContain('`log.at` is missing from the export `log`');
  });

  test('finish awaited writes', async () => {
    const row = handlerRow({
      returns: 'written',
      check: ([outcome]) =>
        outcome?.effects.map(({ kind }) => kind).join() === 'persist,answer' ? undefined : 'other effects',
    });
    const onEvent = async (_state: RaftState, _message: unknown, ctx: RaftContext): Promise<string> => {
      await ctx.persist();
      return 'written';
    };
    expect((await runTable(withHandler(onEvent), [row], 'onEvent')).verdict).toBe('pass');
  });

  test('report a promise that never settles', async () => {
    const { verdict, failure } = await runTable(
      withHandler(() => new Promise(() => undefined)),
      [handlerRow({})],
      'onEvent',
    );
    expect(verdict).toBe('learner-error');
    expect(failure?.summary).toContain('onEvent never finished');
  });

  test('omit the state argument in stateless calls', async () => {
    const onEvent = (message: { readonly type: string }, ctx: RaftContext): string => `${message.type} at ${ctx.id}`;
    const row = handlerRow({
      calls: [{ call: 'onEvent', with: { type: 'Test' }, stateless: true }],
      returns: 'Test at S1',
    });
    expect((await runTable(withHandler(onEvent as never), [row], 'onEvent')).verdict).toBe('pass');
  });

  test('allow a pending promise with mayWait and check the state so far', async () => {
    const onEvent = async (state: RaftState, _message: unknown, ctx: RaftContext): Promise<void> => {
      state.currentTerm = ctx.now();
      await ctx.rpc('S2', { type: 'RequestVote' } as never);
    };
    const row = handlerRow({
      calls: [{ call: 'onEvent', with: { type: 'Test' }, atMs: 300, mayWait: true }],
      leaves: { currentTerm: 300 },
    });
    expect((await runTable(withHandler(onEvent), [row], 'onEvent')).verdict).toBe('pass');
  });

  test('report non-plain data in the state', async () => {
    const onEvent = (state: RaftState): void => {
      state.own['f'] = () => 1;
    };
    const { failure } = await runTable(withHandler(onEvent), [handlerRow({})], 'onEvent');
    expect([failure?.finding, failure?.summary.startsWith('In the state, own.f holds a function')]).toEqual([
      'G-NOT-PLAIN',
      true,
    ]);
  });

  test('compare Sets by their contents', async () => {
    const onEvent = (state: RaftState): void => {
      state.own['seen'] = new Set([1]);
    };
    const row = (items: number[]): Row => handlerRow({ leaves: { own: { seen: new Set(items) } } });
    expect((await runTable(withHandler(onEvent), [row([1])], 'onEvent')).verdict).toBe('pass');
    expect((await runTable(withHandler(onEvent), [row([2])], 'onEvent')).verdict).toBe('fail');
  });

  test('take the reference follower through Fig. 7 (Raft §5.3)', async () => {
    const heartbeat = {
      type: 'AppendEntries',
      term: 8,
      leaderId: 'S1',
      prevLogIndex: 10,
      prevLogTerm: 6,
      entries: [],
      leaderCommit: 0,
    };
    const row: Row = {
      name: 'Fig. 7 b',
      self: 'S2',
      state: { currentTerm: 4, log: logOf(1, 1, 1, 4) },
      calls: [{ call: 'onAppendEntries', with: heartbeat }],
      returns: { term: 8, success: false },
      because: 'It has no entry 10.',
    };
    expect((await runTable(() => ({ ...referenceParts.follower }), [row], 'onAppendEntries')).verdict).toBe('pass');
  });
});

describe('calls on a state field', () => {
  const exports = ['onField'];
  const run = (
    onField: (field: string[], input: unknown, more: unknown) => unknown,
    calls: Row['calls'],
    more: Partial<Row>,
  ): Promise<HiddenTestResult> => {
    const bound = bindTo(() => ({ onField }), file, { exports });
    return bound.runTest(() =>
      bound.table({ rule, rows: [{ ...handlerRow(more), state: { votesGranted: ['S1'] }, calls }] }),
    );
  };
  const call = { call: 'onField', on: 'votesGranted' } as const;

  test("receive the field's current value and no context", async () => {
    const onField = (field: string[], input: unknown, more: unknown): unknown => [...field, input, more ?? 'nothing'];
    const calls = [
      { ...call, with: 1 },
      { ...call, with: 2, sets: { votesGranted: ['S9'] } },
    ];
    expect((await run(onField, calls, { returns: ['S9', 2, 'nothing'] })).failure).toBeUndefined();
  });

  test('can expect an error with `catchesError`, and then continue', async () => {
    const onField = (field: string[], input: unknown): unknown => {
      if (input === 'odd') throw new RangeError('odd');
      return field.length;
    };
    const refuses = (input: string): Row['calls'] => [
      { ...call, with: input, catchesError: true },
      { ...call, with: 'even' },
    ];
    const check: Row['check'] = ([first]) => (first?.result === 'refused' ? undefined : 'it was not refused');
    expect((await run(onField, refuses('odd'), { check, returns: 1 })).verdict).toBe('pass');
    expect((await run(onField, refuses('even'), { check, returns: 1 })).failure?.got).toBe('it was not refused');
    expect((await run(onField, [{ ...call, with: 'odd' }], {})).verdict).toBe('learner-error');
  });

  test.each<[string, () => unknown, string]>([
    ['is not written', () => notWritten('onField'), 'NOT-WRITTEN'],
    ['asks for the time', () => Date.now(), 'G-NONDET'],
    [
      'changes a frozen thing',
      () => {
        (Object.freeze([]) as unknown as number[]).push(1);
      },
      'G-ALIAS',
    ],
  ])('do not count it as a refusal when the code %s', async (_what, onField, finding) => {
    expect((await run(onField, [{ ...call, catchesError: true }], {})).failure?.finding).toBe(finding);
  });

  test('can mutate the result with `mutatesResult`, to detect aliasing', async () => {
    const calls = [{ ...call, mutatesResult: true }, call] as const;
    const check: Row['check'] = ([first]) =>
      JSON.stringify(first?.result) === '{"list":["S1"]}' ? undefined : 'it was judged too late';
    const expectations = { check, returns: { list: ['S1'] } };
    expect((await run((field) => ({ list: [...field] }), calls, expectations)).verdict).toBe('pass');
    expect((await run((field) => ({ list: Object.freeze([...field]) }), calls, expectations)).verdict).toBe('pass');
    expect((await run((field) => ({ list: field }), calls, expectations)).failure?.got).toBe(
      'result of onField, list: ["S1","changed"]',
    );
  });

  test('may return a shared object that has no nested objects', async () => {
    const done = { ok: true };
    expect((await run(() => done, [{ ...call, mutatesResult: true }, call], { returns: done })).verdict).toBe('pass');
  });

  test('report a failure to create the initial state', async () => {
    const bound = bindTo(() => ({ ...referenceParts.machine, newMachine: () => notWritten('newMachine') }), file, {
      part: 'machine',
      exports: ['newMachine'],
    });
    const ended = await bound.runTest(() =>
      bound.table({ rule, rows: [{ ...handlerRow({}), calls: [{ call: 'digest', on: 'machine' }] }] }),
    );
    expect([ended.verdict, ended.failure?.finding]).toEqual(['fail', 'NOT-WRITTEN']);
  });
});

describe('timers on a fixture', () => {
  test('fire if they belong to the part, unless reset or cancelled', async () => {
    const onEvent = (_state: RaftState, _message: unknown, ctx: RaftContext): void => {
      for (const name of ['mine', 'gone', 'election', 'mine']) ctx.setTimer(name, 10);
      ctx.cancelTimer('gone');
    };
    const onTimer = (state: RaftState, name: string): void => {
      state.own['heard'] = [...((state.own['heard'] as string[] | undefined) ?? []), name];
    };
    const { verdict } = await runTable(
      () => ({ onEvent, onTimer }),
      [handlerRow({ leaves: { own: { heard: ['mine'] } } })],
      'onEvent',
    );
    expect(verdict).toBe('pass');
  });

  test('are deferred to the next call at the step limit', async () => {
    const onEvent = (state: RaftState, _message: unknown, ctx: RaftContext): void => {
      if (state.own['polls'] !== true) void poll(state, ctx);
      state.own['polls'] = true;
      state.own['asked'] = ((state.own['asked'] as number | undefined) ?? 0) + 1;
    };
    const poll = async (state: RaftState, ctx: RaftContext): Promise<void> => {
      for (;;) {
        await ctx.after(5);
        state.own['seen'] = state.own['asked'];
      }
    };
    const calls: readonly Call[] = [1, 2, 3].map((message) => ({ call: 'onEvent', with: message }));
    const { verdict } = await runTable(
      withHandler(onEvent),
      [handlerRow({ calls, leaves: { own: { seen: 3 } } })],
      'onEvent',
    );
    expect(verdict).toBe('pass');
  });

  test("are deferred to the next call at the row's timer limit", async () => {
    const onEvent = async (state: RaftState, message: unknown, ctx: RaftContext): Promise<void> => {
      const seen = (what: string): string[] => [...((state.own['seen'] as string[] | undefined) ?? []), what];
      state.own['seen'] = seen(`call ${String(message)}`);
      if (message === 2) return;
      for (const turn of [1, 2]) {
        await ctx.after(5);
        state.own['seen'] = seen(`turn ${turn}`);
      }
    };
    const calls: readonly Call[] = [
      { call: 'onEvent', with: 1, mayWait: true, timers: 1 },
      { call: 'onEvent', with: 2 },
    ];
    const row = handlerRow({ calls, leaves: { own: { seen: ['call 1', 'turn 1', 'call 2', 'turn 2'] } } });
    const { verdict } = await runTable(withHandler(onEvent), [row], 'onEvent');
    expect(verdict).toBe('pass');
  });

  test('do not repeat forever', async () => {
    const onEvent = (_state: RaftState, _message: unknown, ctx: RaftContext): void => ctx.setTimer('tick', 10);
    const { verdict } = await runTable(
      () => ({ onEvent, onTimer: onEvent }),
      [handlerRow({ leaves: { currentTerm: 2 } })],
      'onEvent',
    );
    expect(verdict).toBe('pass');
  });
});

describe('misbehaving submissions', () => {
  test('reports a module variable that affects results as hidden state', async () => {
    const make = (): LoadedModule => {
      let calls = 0;
      return { add: () => ({ sum: 3, call: ++calls }) };
    };
    const rows = [
      { ...sum, returns: { sum: 3 } },
      { ...sum, name: 'again', returns: { sum: 3 } },
    ];
    const { verdict, failure } = await runTable(make, rows);
    expect([verdict, failure?.finding]).toEqual(['learner-error', 'G-HIDDEN-STATE']);
  });

  test('reports hidden state even when it also makes rows fail', async () => {
    const make = (): LoadedModule => {
      let calls = 0;
      return { add: ({ a, b }: { a: number; b: number }) => ({ sum: a + b + calls++ }) };
    };
    const rows = [
      { ...sum, returns: { sum: 3 } },
      { ...sum, name: 'again', returns: { sum: 3 } },
    ];
    expect((await runTable(make, rows)).failure).toMatchObject({
      finding: 'G-HIDDEN-STATE',
      got: 'first run: the example passed\nsecond run: result of add, sum: 4',
    });
  });

  test('formats the differing part of two long outcomes', async () => {
    const make = () => {
      let calls = 0;
      return { add: () => ({ sum: 3, words: ['one', 'two', 'three', 'four', 'five', 'six'], call: ++calls }) };
    };
    const rows = ['first', 'again'].map((name) => ({ ...sum, name, returns: { sum: 3 } }));
    const { failure } = await runTable(make, rows);
    expect(failure?.formatted).toEqual({ got: '[0].result.call 2', expected: '[0].result.call 1' });
  });

  test.each([
    [undefined, 'undefined'],
    [new Set(['S2', 'S1']), 'Set {"S1", "S2"}'],
    [[NaN, 1], '[NaN, 1]'],
  ])('formats %s, which JSON cannot store', async (result, text) => {
    const { failure } = await runTable(
      withAdd(() => result),
      [sum],
    );
    expect(failure?.rows?.[0]?.formatted).toEqual({ got: `result of add: ${text}`, expected: '3' });
  });

  test('blames a forbidden API only on the call that used it', async () => {
    const make = withAdd((({ a }: { a: number }) => (a === 0 ? Date.now() : 3)) as () => unknown);
    const offends = { ...sum, name: 'offends', calls: [{ call: 'add', with: { a: 0, b: 0 } }] };
    const { failure } = await runTable(make, [offends, { ...sum, name: 'behaves', returns: 3 }]);
    expect([failure?.finding, failure?.rows?.map(({ name }) => name)]).toEqual(['G-NONDET', ['offends']]);
  });

  test('allows a cache that affects no result', async () => {
    const make = (): LoadedModule => {
      const cache = new Map<string, number>();
      return {
        add: ({ a, b }: { a: number; b: number }) => cache.get(`${a} ${b}`) ?? (cache.set(`${a} ${b}`, a + b), a + b),
      };
    };
    expect((await runTable(make, [sum, { ...sum, name: 'again' }])).verdict).toBe('pass');
  });

  test.each<[string, () => unknown]>([
    ['Date.now', () => Date.now()],
    ['new Date', () => new Date()],
    ['performance.now', () => performance.now()],
    ['process.hrtime', () => process.hrtime()],
    ['process.hrtime', () => process.hrtime.bigint()],
    ['Math.random', () => Math.random()],
    ['crypto.randomUUID', () => crypto.randomUUID()],
    ['setTimeout', () => setTimeout(() => undefined, 0)],
    ['setInterval', () => setInterval(() => undefined, 1)],
    ['setImmediate', () => setImmediate(() => undefined)],
  ])('rejects %s, even when the code catches the error', async (api, use) => {
    const uncaught = await runTable(
      withAdd(() => {
        use();
        return 3;
      }),
      [sum],
    );
    expect([uncaught.verdict, uncaught.failure?.finding]).toEqual(['learner-error', 'G-NONDET']);
    expect(uncaught.failure?.summary).toContain(api);
    const caught = await runTable(
      withAdd(() => {
        try {
          use();
        } catch {
          /* Deliberately swallowed. */
        }
        return 3;
      }),
      [sum],
    );
    expect([caught.verdict, caught.failure?.finding]).toEqual(['learner-error', 'G-NONDET']);
    const handler = await runTable(
      withHandler(async () => {
        await Promise.resolve();
        try {
          use();
        } catch {
          /* Deliberately swallowed. */
        }
      }),
      [handlerRow({})],
      'onEvent',
    );
    expect(handler.failure?.finding).toBe('G-NONDET');
  });

  test('allows a Date with an explicit time', async () => {
    expect(
      (
        await runTable(
          withAdd(() => new Date(3).getTime()),
          [sum],
        )
      ).verdict,
    ).toBe('pass');
  });

  test('reports process.exit as a crash', async () => {
    const { verdict, failure } = await runTable(
      withAdd(() => process.exit(0)),
      [sum],
    );
    expect(verdict).toBe('crashed');
    expect(failure?.summary).toContain('process.exit');
  });

  test('reports an error with the preceding output and its location', async () => {
    const { failure } = await runTable(
      withAdd(() => {
        console.log('a is', { x: 1 });
        throw new Error('oops');
      }),
      [sum],
    );
    expect(failure).toMatchObject({
      summary: 'The code threw Error: oops',
      output: ['a is { x: 1 }'],
      during: 'one and two',
    });
    expect(failure?.location?.file).toBe(file);
  });

  test('reports the output of passing rows once, although they run twice', async () => {
    const add = ({ a, b }: { a: number; b: number }): number => {
      console.log(`${a} and ${b}`);
      return a + b;
    };
    const { runTest, table, lines } = bindTo(withAdd(add), file, { exports: ['add'] });
    await runTest(() => table({ rule, rows: [sum, { ...sum, name: 'again' }] }));
    expect(lines.at(-1)).toMatchObject({ verdict: 'pass', output: ['1 and 2', '1 and 2'] });
  });

  test('reports an unimplemented starter as NOT-WRITTEN', async () => {
    expect(
      (
        await runTable(
          withAdd(() => notWritten('add')),
          [sum],
        )
      ).failure,
    ).toMatchObject({ finding: 'NOT-WRITTEN', summary: 'add is not written yet' });
  });

  test.each<[string, () => LoadedModule, string]>([
    ['an export is missing', () => ({}), '`add` is not exported'],
    ['an export is no function', () => ({ add: 3 }), '`add` is exported as a number; the contract requires a function'],
    [
      'the file throws while it is loaded',
      () => {
        throw new Error('early');
      },
      'The code threw Error: early',
    ],
  ])('%s', async (_name, make, summary) => {
    const { verdict, failure } = await runTable(make, [sum]);
    expect([verdict, failure?.summary]).toEqual(['learner-error', summary]);
  });

  test('reports an error in the suite as a grader error', async () => {
    const { verdict } = await runTable(
      withAdd(() => 3),
      [
        {
          ...sum,
          check: () => {
            throw new Error('in the suite');
          },
        },
      ],
    );
    expect(verdict).toBe('grader-error');
  });
});

describe('a table in which a row reaches a stub', () => {
  const rows = [{ ...sum, name: 'stub', calls: [{ call: 'later' }] }, sum];
  const later = (): never => notWritten('later');

  test('reports a wrong row first', async () => {
    const { failure } = await runTable(() => ({ add: () => 4, later }), rows);
    expect(failure).toMatchObject({ during: sum.name, rows: [{ name: sum.name }, { name: 'stub' }] });
    expect(failure?.finding).toBeUndefined();
  });

  test('lists the functions of the passing rows', async () => {
    const { failure } = await runTable(() => ({ add: () => 3, later }), rows);
    expect(failure).toMatchObject({ finding: 'NOT-WRITTEN', passedCalls: ['add'] });
  });
});

test.each([
  [{ callNumber: 2 }, ['add(a 1, b 0)', 'add(a 2, b 0)']],
  [{ shown: ['the second sum'] }, ['the second sum']],
])('shortens the example for a problem with %j, and keeps the whole row for the details', async (focus, expected) => {
  const calls = [1, 2, 3].map((a) => ({ call: 'add', with: { a, b: 0 } }));
  const check = () => ({ kind: 'wrong-sum', message: 'it is wrong', ...focus });
  const { failure } = await runTable(
    withAdd(({ a }) => a),
    [{ ...sum, calls, check }],
  );
  expect(failure?.example?.map(({ text }) => text)).toEqual(expected);
  expect(logLines(failure?.eventLog)).toHaveLength(3);
});

test('spells out a long call once if it is repeated', async () => {
  const call = { call: 'add', with: Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`field${i}`, i])) };
  const { failure } = await runTable(
    withAdd(() => 0),
    [{ ...sum, calls: [call, call] }],
  );
  expect(failure?.example?.map(({ text }) => text)).toEqual([expect.stringMatching(/field0.*, twice$/)]);
});
