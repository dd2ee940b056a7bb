import { describe, expect, test } from 'vitest';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { Cause } from '../findings.ts';
import { formatLines, placeOfCalls } from '../../testing/explain/explain-calls.ts';
import type { Call } from '../../testing/explain/record-calls.ts';
import type { FoundPlace, PlaceSearch } from './find-place.ts';

/** What a place claims. Calls count from 1. */
function claimOf({ place }: FoundPlace) {
  if (!place) return undefined;
  const { kind, proof, line, entry } = place;
  return { kind, proof, line, function: entry.statement.function, call: entry.turn + 1 };
}

const trial = (cause: Cause): Partial<PlaceSearch> => ({
  failure: fakeFailure({ cause }),
  replacedTurn: cause.call && cause.call.number - 1,
});

describe('a wrong value that passes through two functions', () => {
  const source = `export function put(state, { key, n }) {
    state.slots[key] = n + 1;
  }
  export function read(state, key) {
    state.out = state.slots[key];
  }`;
  const putX: Call = ['put', { key: 'x', n: 5 }];
  const calls: Call[] = [putX, ['put', { key: 'y', n: 7 }], ['read', 'x']];
  const placeWith = (search: Partial<PlaceSearch>, made = calls) =>
    placeOfCalls(source, { slots: {}, out: 0 }, made, wrong.state('out'), search);

  test.each([1, 2])('is placed in call %i if the trial replaced it, and not where it shows', async (number) => {
    const found = await placeWith(trial({ function: 'put', isAlone: true, call: { number, nth: 1 }, callNumber: 3 }));
    expect(claimOf(found)).toEqual({ kind: 'call', proof: 'trial', function: 'put', call: number });
    expect(found.place?.readsEarlierData).toBeUndefined();
  });

  test('claims only the function if no call was replaced, and lists the call that the value came from', async () => {
    const found = await placeWith(trial({ function: 'put' }));
    expect(claimOf(found)).toEqual({ kind: 'function', proof: 'trial', function: 'put', call: 1 });
  });

  test('is placed in the only call of the faulty function', async () => {
    const found = await placeWith(trial({ function: 'put' }), [putX, ['read', 'x']]);
    expect(claimOf(found)).toEqual({ kind: 'call', proof: 'trial', function: 'put', call: 1 });
  });

  test('may come from an earlier call, unless the function also fails alone', async () => {
    const cause = { function: 'read', call: { number: 3, nth: 1 } };
    expect((await placeWith(trial(cause))).place?.readsEarlierData).toBe(true);
    expect((await placeWith(trial({ ...cause, isAlone: true }))).place?.readsEarlierData).toBeUndefined();
  });

  test('has no place without a trial, and an example lists the call whose check failed, and the write that it reads', async () => {
    const { place, listings } = await placeWith({});
    expect(place).toBeUndefined();
    expect(listings.map(({ lines }) => formatLines(lines))).toEqual([['3:5 out 0 → 6'], ['1:2 slots.x becomes 6']]);
  });

  test('has no code in a run without a place', async () => {
    expect((await placeWith({ isExample: false })).listings).toEqual([]);
  });

  test('has no place if the blamed function never ran', async () => {
    expect((await placeWith(trial({ function: 'erase' }))).place).toBeUndefined();
  });
});

test("an example's only call is the place, without a line", async () => {
  const source = 'export function f(state, n) {\nreturn n + 1;\n}';
  const placeIf = (isSingleCall: boolean) => placeOfCalls(source, {}, [['f', 1]], wrong.result(), { isSingleCall });
  expect(claimOf(await placeIf(true))).toEqual({ kind: 'call', proof: 'only-call', function: 'f', call: 1 });
  expect(claimOf(await placeIf(false))).toBeUndefined();
});

test.each([
  [1, '1:2 n is 2, so >= is true'],
  [2, '1:2 n is 3, so >= is true'],
])('lists call %i of a function that one event calls twice', async (nth, line) => {
  const source = `export function isNewer(n) {
    return n >= 1;
  }
  export function vote(state, n) {
    if (isNewer(n) && isNewer(n + 1)) state.vote = n;
  }`;
  const search = trial({ function: 'isNewer', call: { number: 1, nth } });
  const { listings } = await placeOfCalls(source, { vote: 0 }, [['vote', 2]], wrong.state('vote'), search);
  expect(formatLines(listings[0]?.lines)).toEqual([line]);
});

describe('a line that throws', () => {
  const source = `export function clear(state) {
    state.log = [];
  }
  export function last(state) {
    return state.log[0].term;
  }`;
  const placeWith = (search: Partial<PlaceSearch>) =>
    placeOfCalls(
      source,
      { log: [{ term: 1 }] },
      [['clear'], ['last']],
      { kind: 'throw' },
      { stoppingLine: 5, ...search },
    );

  test('is the place if no trial gives one', async () => {
    expect(claimOf(await placeWith({}))).toEqual({ kind: 'line', proof: 'throw', line: 5, function: 'last', call: 2 });
  });

  test('is only context if a trial blames an earlier call', async () => {
    const found = await placeWith(trial({ function: 'clear', isAlone: true, call: { number: 1, nth: 1 } }));
    expect(claimOf(found)).toEqual({ kind: 'call', proof: 'trial', function: 'clear', call: 1 });
    expect(found.listings.at(-1)).toMatchObject({ stops: true, lines: [{ line: 5 }] });
    expect(found.listings.at(-1)?.lines[0]?.notes.at(-1)).toBe('throws');
  });

  test('is not the place if a trial blames its caller', async () => {
    const caller = `${source}\nexport function check(state) {\nreturn last({ log: [] });\n}`;
    const search = { stoppingLine: 5, ...trial({ function: 'check', isAlone: true, call: { number: 1, nth: 1 } }) };
    const found = await placeOfCalls(caller, {}, [['check']], { kind: 'throw' }, search);
    expect(claimOf(found)).toEqual({ kind: 'call', proof: 'trial', function: 'check', call: 1 });
    expect(found.listings.map(({ lines }) => lines.map(({ line }) => line))).toEqual([[8], [5]]);
  });
});

describe('a trial that blames the reader of some data', () => {
  const sourceWith = (field: string) => `export function note(state, n) {
    state.${field} = n + 1;
  }
  export function act(state) {
    state.out = state.${field};
  }
  export function report(state) {
    return state.${field} > 1;
  }`;
  const placeOf = (name: string, field: string, cause: Partial<Cause> = {}) =>
    placeOfCalls(
      sourceWith(field),
      { own: { index: 0 }, index: 0, out: 0 },
      [['note', 1], [name]],
      name === 'act' ? wrong.state('out') : wrong.result(),
      trial({ function: name, call: { number: 2, nth: 1 }, ...cause }),
    );

  test.each<[string, string, Partial<Cause>]>([
    ['does not fail alone', 'act', {}],
    ['was tried only with its group', 'act', { isAlone: true, isGrouped: true }],
    ['only reports that data', 'report', { isAlone: true }],
  ])('gives no place if the data is private and the reader %s', async (_, name, cause) => {
    const { place, isDoubtful } = await placeOf(name, 'own.index', cause);
    expect({ place, isDoubtful }).toEqual({ isDoubtful: true });
  });

  test.each<[string, string, Partial<Cause>]>([
    ['the reference reads that data too', 'index', {}],
    ['the reader also fails alone', 'own.index', { isAlone: true }],
  ])('gives the call if %s', async (_, field, cause) => {
    const found = await placeOf('act', field, cause);
    expect(claimOf(found)).toEqual({ kind: 'call', proof: 'trial', function: 'act', call: 2 });
    expect(found.isDoubtful).toBeUndefined();
    expect(found.place?.readsEarlierData).toBe(true);
  });
});
