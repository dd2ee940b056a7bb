import { expect, test } from 'vitest';
import { wrong, type WrongFact } from '../../trace/wrong-fact.ts';
import type { Cause } from '../findings.ts';
import { formatLines, placeOfCalls } from '../testing/explain-calls.ts';

/** Lists the call of `f`, which a trial has replaced. */
async function listingOf(source: string, state: object, input: unknown, fact: WrongFact, cause: Partial<Cause> = {}) {
  const failure = { cause: { function: 'f', ...cause } };
  return (await placeOfCalls(source, state, [['f', input]], fact, { failure })).listing?.lines ?? expect.fail();
}

test('lists each line that ran once, in the order of the source, with the iteration that matters', async () => {
  const source = `export function f(state, peers) {
    if (peers.length === 0)
      return;
    for (const peer of peers)
      state.next[peer] = peer.length;
    state.other = 1;
  }`;
  const lines = await listingOf(source, { next: {}, other: 0 }, ['a', 'bb', 'ccc'], wrong.state('next', 'bb'));
  expect(lines.map(({ line, depth }) => [line, depth])).toEqual([
    [2, 0],
    [4, 0],
    [5, 1],
    [6, 0],
  ]);
  expect(lines[2]).toMatchObject({ note: 'next.bb becomes 2', repeat: [2, 3], rank: 0 });
  expect(lines[3]).toMatchObject({ note: 'other 0 → 1', isContext: true });
});

test.each([
  ['ids.length === 0', 'condition is false'],
  ['ids.length === n', 'ids.length is 1, n is 3'],
])('below a variable’s definition, the note of %s is “%s”', async (test, note) => {
  const source = `export function f(state, n) {
    const ids = state.ids.concat(n);
    if (${test}) return;
    state.ids = ids;
  }`;
  const lines = await listingOf(source, { ids: [] }, 3, wrong.state('ids'));
  expect(lines.slice(0, 2).map((line) => line.note)).toEqual(['ids = [3]', note]);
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

test('opens only the helper that produced the wrong value, below its call', async () => {
  const lines = await listingOf(withHelpers, { n: 0 }, 3, wrong.state('n'));
  expect(lines.map(({ line, depth }) => [line, depth])).toEqual([
    [8, 0],
    [9, 0],
    [2, 1],
  ]);
});

test('does not open another export if the function also fails with the reference’s', async () => {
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
