import { describe, expect, test } from 'vitest';
import { isEqual } from '../../harness/kernel/plain.ts';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import '../../protocols/index.ts';
import { placeOfCalls } from '../../testing/explain/explain-calls.ts';
import { recordCalls, type Call, type RecordedCalls } from '../../testing/explain/record-calls.ts';
import type { Correction } from '../recorder/correct-value.ts';

interface Example {
  readonly state?: object;
  readonly calls?: readonly Call[];
  readonly fact?: WrongFact;
  readonly isRun?: true;
  /** The parts of the outcome that the example checks. */
  readonly expected?: Partial<RecordedCalls['outcome']>;
}

/** Explains a failing example of `f`, whose body starts on line 2. Other calls can assign to the state with `set`. */
async function explain(
  body: string,
  { state = {}, calls = [['f']], fact = wrong.result(), expected = {}, isRun }: Example,
) {
  const source = `export ${body.includes('await') ? 'async' : ''} function f(state, input, ctx) {\n${body}\n}
    export function set(state, fields) { Object.assign(state, fields); }`;
  const passWith = async (corrections: readonly Correction[]) => {
    const trial = await recordCalls(source, state, calls, corrections);
    return isEqual({ ...trial.outcome, ...expected }, trial.outcome) ? trial.recording : undefined;
  };
  const { suspect, place, listings } = await placeOfCalls(source, state, calls, fact, { isExample: !isRun, passWith });
  const slip = suspect?.slip;
  // A slip's line is marked, and no other.
  expect(place?.line).toBe(slip?.line);
  return {
    slip,
    listing: listings[0]?.lines.map(({ line, notes }) => `${line} ${notes.join('; ')}`),
    lines: listings[0]?.lines,
  };
}

const slipOf = async (body: string, example: Example) => (await explain(body, example)).slip;
const returning = (result: unknown, input?: unknown): Example => ({ calls: [['f', input]], expected: { result } });

describe('a default sort', () => {
  const body = 'return input\n.map((n) => n)\n.sort()\n.pop();';

  test('gets its own line in a chain of methods', async () => {
    expect(await explain(body, returning(10, [9, 10]))).toMatchObject({
      slip: { kind: 'default-sort', line: 4, value: '[10, 9]' },
      listing: expect.arrayContaining(['4 sort() gives [10, 9]; returns 9']) as unknown,
    });
  });

  test('is named for numeric keys', async () => {
    const slip = await slipOf('return Object.keys(input).sort().pop();', returning('10', { 9: 0, 10: 0 }));
    expect(slip?.kind).toBe('default-sort');
  });

  test('is not named if the order is right, or if the result is wrong anyway', async () => {
    expect(await slipOf(body, returning(2, [2, 3]))).toBeUndefined();
    expect(await slipOf(body, returning(2, [2, 10, 99]))).toBeUndefined();
  });
});

describe('a switch that falls through', () => {
  const body = "let n = 0;\nswitch (input) {\ncase 'a':\ncase 'b':\nn += 1;\ncase 'c':\nn += 2;\n}\nreturn n;";

  test('is named', async () => {
    expect(await slipOf(body, returning(1, 'a'))).toEqual({ kind: 'fall-through', line: 6, otherLine: 7 });
  });

  test('is not named if it may be intended, or did not happen', async () => {
    expect(await slipOf(body, returning(4, 'a'))).toBeUndefined();
    expect(await slipOf(body, returning(1, 'c'))).toBeUndefined();
  });
});

describe.each([
  'state.list.forEach((n, i) => {\nif (n < 3)\nstate.list.splice(i, 1);\n});',
  'for (const n of state.list)\nif (n < 3)\nstate.list.splice(state.list.indexOf(n), 1);',
  'for (let i = 0; i < state.list.length; i++)\nif (state.list[i] < 3)\nstate.list.splice(i, 1);',
])('a removal in %j', (body) => {
  const keeping = (list: number[], kept: number[]) =>
    slipOf(body, { state: { list }, fact: wrong.state('list'), expected: { state: { list: kept } } });

  test('is named only if the skipped item matters', async () => {
    expect(await keeping([1, 2, 3], [3])).toEqual({ kind: 'removal-in-loop', line: 4, code: 'state.list' });
    expect(await keeping([1, 4, 3], [4])).toBeUndefined();
  });
});

describe('the value of x++', () => {
  test('is named if the new value is the right one', async () => {
    const example = { ...returning(5), state: { seq: 4 } };
    expect(await slipOf('return state.seq++;', example)).toMatchObject({ kind: 'postfix-value', value: '4' });
    expect(await slipOf('return state.seq++;', { ...example, ...returning(6) })).toBeUndefined();
  });

  test('is not named outside the function that the trials blame', async () => {
    const source = 'export function f(state) {\nreturn state.seq++;\n}\nexport function g() {}';
    const slipIfBlaming = async (name: string) => {
      const passWith = async () => (await recordCalls(source, { seq: 4 }, [['f']])).recording;
      const search = { failure: fakeFailure({ cause: { function: name } }), passWith };
      return (await placeOfCalls(source, { seq: 4 }, [['f']], wrong.result(), search)).suspect?.slip.kind;
    };
    expect([await slipIfBlaming('f'), await slipIfBlaming('g')]).toEqual(['postfix-value', undefined]);
  });

  test('is not named if it takes turns', async () => {
    expect(await slipOf("let turn = 0;\nreturn ['S1', 'S2'][turn++ % 2];", returning('S2'))).toBeUndefined();
  });

  test('is not named if another line has set the counter', async () => {
    expect(await slipOf('state.next = 4;\nreturn state.next++;', returning(5))).toBeUndefined();
  });
});

test('an ordering with undefined is named only if it decides', async () => {
  const body = 'return [1, 2].filter((n) => n <= input.last).length;';
  expect(await slipOf(body, returning(2, {}))).toEqual({ kind: 'ordered-undefined', line: 2, code: 'input.last' });
  expect(await slipOf(body, returning(1, {}))).toBeUndefined();
  expect(await slipOf('return input.entry?.term > 1;', returning(true, {}))).toBeUndefined();
});

describe('a falsy value', () => {
  test.each([
    ['return input.v || null;', 0, 0, '0'],
    ['return input.v || null;', false, false, 'false'],
    ["if (!input.v) return 'none';\nreturn 'some';", '', 'some', '""'],
    ["const has = input && input.v;\nif (has) return 'some';\nreturn 'none';", 0, 'some', '0'],
  ])('is named in %j for %j', async (body, v, result, value) => {
    expect(await slipOf(body, returning(result, { v }))).toMatchObject({ kind: 'falsy-value', line: 2, value });
  });

  test('is not named in a run unless it is a guard, because any change may avoid the failure there', async () => {
    expect(await slipOf('return input.v || null;', { ...returning(0, { v: 0 }), isRun: true })).toBeUndefined();
  });

  test.each([
    ['a flag', 'return input.isOn ? 1 : 2;'],
    ['an amount', 'return input.list.length ? 1 : 2;'],
    ['a log index', 'const prev = input.prevIndex;\nreturn prev ? 1 : 2;'],
    ['a computed 0', 'const rest = input.v * 2;\nreturn rest ? 1 : 2;'],
    ['a default of 0', 'return input.v || 0;'],
    ['a result that is wrong anyway', 'return input.v || 7;'],
  ])('is not named for %s', async (_, body) => {
    expect(await slipOf(body, returning(1, { v: 0, isOn: false, list: [], prevIndex: 0 }))).toBeUndefined();
  });
});

describe('a return in a loop', () => {
  const body = "for (const id of input) {\nif (id === 2) return;\nctx.send('C1', { id });\n}\nstate.isDone = true;";
  const sending = (input: number[], ids: number[]): Example => ({
    calls: [['f', input]],
    fact: wrong.missing('send', { id: ids.at(-1) }),
    expected: { sent: ids.map((id) => ({ id }) as never) },
  });

  test('is named if a later item needs what is missing', async () => {
    expect(await explain(body, sending([2, 3], [3]))).toMatchObject({
      slip: { kind: 'return-in-loop', line: 3 },
      listing: ['2 id = 2', '3 id is 2'],
    });
  });

  test('is not named if its own item needs that, or if no item remained', async () => {
    expect(await slipOf(body, sending([2, 3], [2, 3]))).toBeUndefined();
    const example = {
      calls: [['f', [2]]] as Call[],
      fact: wrong.state('isDone'),
      expected: { state: { isDone: true } },
    };
    expect(await slipOf(body, example)).toBeUndefined();
  });
});

test('the time is named only in replicated state', async () => {
  const storing = (field: string) =>
    slipOf(`const at = ctx.now();\nstate.${field}.at = at;`, {
      state: { machine: {}, own: {} },
      fact: wrong.state(field),
    });
  expect(await storing('machine')).toEqual({ kind: 'replicated-time', line: 2, otherLine: 3 });
  expect(await storing('own')).toBeUndefined();
});

describe('a value from before an await', () => {
  const during = (fields: object, fact: WrongFact, expected = {}): Example => ({
    state: { n: 1, other: 0 },
    calls: [['f'], ['set', fields]],
    fact,
    expected,
  });

  test('is named if the current value is the right one', async () => {
    const body = "const n = state.n;\nawait ctx.persist();\nctx.send('S2', { n: n + 1 });";
    const sending = (n: number) => during({ n: 5 }, wrong.action('send', {}, 'n'), { sent: [{ n }] });
    expect(await slipOf(body, sending(6))).toMatchObject({ kind: 'stale-read', line: 4, field: 'n' });
    expect(await slipOf(body, sending(1))).toBeUndefined();
  });

  test('is not named if the code checks the field again', async () => {
    const body = "const n = state.n;\nawait ctx.persist();\nif (state.n !== n) return;\nctx.send('S2', {});";
    expect(await slipOf(body, during({ n: 5 }, wrong.missing('send')))).toBeUndefined();
  });
});

describe('a pitfall', () => {
  test('is named if its correction passes', async () => {
    const slip = await slipOf('return [[1]].some((one) => one === input.list);', returning(true, { list: [1] }));
    expect(slip).toMatchObject({ kind: 'equal-objects', line: 2 });
  });

  test.each([
    ['return [[1]].includes(input.list);', 'an equal item is there'],
    ['const n = input.count + 1;\nreturn n;', 'the result is NaN'],
    ["state.votes['S2'] = true;\nreturn state.votes.size;", 'brackets use a property'],
  ])('that has no correction gets only a remark: %j', async (body, remark) => {
    const { slip, lines } = await explain(body, { ...returning(1, { list: [1] }), state: { votes: new Map() } });
    expect(slip).toBeUndefined();
    expect(lines?.[0]?.remark).toContain(remark);
  });
});
