import { expect, test } from 'vitest';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { Cause } from '../findings.ts';
import { formatLines, placeOfCalls } from '../../testing/explain/explain-calls.ts';

/** Lists the call of `f`, which a trial has replaced. */
async function listingsOf(source: string, state: object, input: unknown, fact: WrongFact, cause: Partial<Cause> = {}) {
  const failure = { cause: { function: 'f', ...cause } };
  return (await placeOfCalls(source, state, [['f', input]], fact, { failure: fakeFailure(failure) })).listings;
}

const listingOf = async (...args: Parameters<typeof listingsOf>) =>
  (await listingsOf(...args))[0]?.lines ?? expect.fail();
const linesOf = async (...args: Parameters<typeof listingsOf>) =>
  (await listingsOf(...args)).map(({ lines }) => lines.map(({ line }) => line));

test('lists each line that ran once, in the order of the source, with the iteration that matters', async () => {
  const source = `export function f(state, peers) {
    if (peers.length === 0)
      return;
    for (const peer of peers)
      state.next[peer] = peer.length;
    state.other = 1;
  }`;
  const lines = await listingOf(source, { next: {}, other: 0 }, ['a', 'bb', 'ccc'], wrong.state('next', 'bb'));
  expect(lines.map(({ line }) => line)).toEqual([2, 4, 5, 6]);
  expect(lines[1]).toMatchObject({ iteration: { nth: 2, of: 3 } });
  expect(lines[2]).toMatchObject({ notes: ['next.bb becomes 2'], rank: 0 });
  expect(lines[3]).toMatchObject({ notes: ['other 0 → 1'], isContext: true });
});

test("the line that consumes an iterator does not count the calls of the iterator's callback", async () => {
  const source = `export function f(state, ids) {
    const doubled = ids.values().map((id) => 2 * id);
    state.ids = doubled.toArray();
  }`;
  const lines = await listingOf(source, { ids: [] }, [1, 2, 3], wrong.state('ids'));
  expect(lines.map(({ line, iteration }) => [line, iteration])).toEqual([
    [2, undefined],
    [3, undefined],
  ]);
});

test.each([
  ['ids.length === 0', 'condition is false'],
  ['ids.length === n', 'ids.length is 1, n is 3'],
])("below a variable's definition, the note of %s is “%s”", async (test, note) => {
  const source = `export function f(state, n) {
    const ids = state.ids.concat(n);
    if (${test}) return;
    state.ids = ids;
  }`;
  const lines = await listingOf(source, { ids: [] }, 3, wrong.state('ids'));
  expect(lines.slice(0, 2).map((line) => line.notes.join('; '))).toEqual(['ids = [3]', note]);
});

const withHelpers = `export function double(n) {
  return 2 * n;
}
function unrelated(n) {
  return n - 1;
}
export function f(state, n) {
  const unused = unrelated(n);
  state.n = double(n);
}`;

test('lists only the helper that produced the wrong value, apart from its caller', async () => {
  expect(await linesOf(withHelpers, { n: 0 }, 3, wrong.state('n'))).toEqual([[8, 9], [2]]);
});

test('lists at most two helpers', async () => {
  const helpers = ['a', 'b', 'c'].map((name) => `function ${name}(n) {\nreturn n + 1;\n}\n`).join('');
  const source = `${helpers}export function f(state, n) {\nstate.n = a(n) + b(n) + c(n);\n}`;
  expect(await linesOf(source, { n: 0 }, 3, wrong.state('n'))).toHaveLength(3);
});

test.each([
  ['for…of', 'for (const n of input) {', '}'],
  ['a counter', 'for (let i = 0; i < input.length; i++) { const n = input[i];', '}'],
  ['do…while', 'let i = 0; do { const n = input[i++];', '} while (i < input.length);'],
  ['for (;;)', 'let i = 0; for (;;) { const n = input[i++]; if (!n) break;', '}'],
  ['forEach', 'input.forEach((n) => {', '});'],
])('no line of another iteration is listed: %s', async (_, start, end) => {
  const source = `export function f(state, input) {\n${start}\nif (n > 1)\nstate.big = n;\nelse\nstate.small = n;\n${end}\n}`;
  const [lines = []] = await linesOf(source, { big: 0, small: 0 }, [2, 1, 3], wrong.state('small'));
  expect(lines.filter((line) => line > 2 && line < 7)).toEqual([3, 6]);
});

test("a later iteration does not show the counter's first value", async () => {
  const source = 'export function f(state) {\nfor (let i = 0; i < 3; i++)\nstate.n = i;\n}';
  const [header] = await listingOf(source, { n: 0 }, 0, wrong.state('n'));
  expect(header?.iteration).toEqual({ nth: 3, of: 3 });
  expect(header?.notes.join() ?? '').not.toContain('i = 0');
});

test('each branch of a chain of else-if has its own line', async () => {
  const source = `export function f(state, n) {
    if (n === 1) state.a = 1;
    else if (n === 2) state.a = 2;
    else if (n === 3) state.a = 3;
  }`;
  expect(await linesOf(source, { a: 0 }, 3, wrong.state('a'))).toEqual([[2, 3, 4]]);
});

test("does not open another export if the function also fails with the reference's", async () => {
  const lines = await listingOf(withHelpers, { n: 0 }, 3, wrong.state('n'), { isAlone: true });
  expect(lines.map(({ line }) => line)).toEqual([8, 9]);
});

test('ranks first what differs from the reference, if the call did not produce the wrong fact', async () => {
  const source = `export function f(state, n) {
    state.a = n;
    state.b = n;
    state.c = n;
  }`;
  const deviations = [{ kind: 'state', field: 'b' }] as const;
  const lines = await listingOf(source, { a: 0, b: 0, c: 0 }, 1, wrong.state('role'), { deviations });
  expect(formatLines(lines.filter(({ rank }) => rank === 0))).toEqual(['1:3 b 0 → 1']);
});
