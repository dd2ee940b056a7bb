import { describe, expect, test } from 'vitest';
import '../../protocols/index.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { Cause } from '../findings.ts';
import { formatLines, placeOfCalls, type Explanation } from '../../testing/explain/explain-calls.ts';
import type { Call } from '../../testing/explain/record-calls.ts';
import type { PlaceSearch } from './find-place.ts';

const server = { currentTerm: 1, role: 'follower', votedFor: null, log: [], commitIndex: 0, own: {}, out: 0 };

function trialOf(name: string, number: number, cause: Partial<Cause> = {}): Partial<PlaceSearch> {
  const call = { number, nth: 1 };
  return {
    failure: fakeFailure({ cause: { function: name, isAlone: true, call, ...cause } }),
    replacedTurn: number - 1,
  };
}

const keptLines = ({ listings }: Explanation) =>
  formatLines(listings.flatMap(({ lines }) => lines.filter(({ isKept }) => isKept)));
const leftoversOf = ({ listings }: Explanation) =>
  listings.flatMap(({ lines }) => lines.flatMap(({ leftover }) => leftover?.leftover ?? []));

describe.for([
  ['a flag', 'state.own.seen = true', 'state.own.seen', 'state.own.seen = false', 'true'],
  ['a Set', '(state.own.seen ??= new Set()).add(id)', 'state.own.seen.has("a")', 'state.own.seen.clear()', '"a"'],
  ['a Map', '(state.own.seen ??= new Map()).set(id, 4)', 'state.own.seen.get("a")', 'state.own.seen.clear()', '4'],
] as const)('%s in private data', ([, write, read, reset, text]) => {
  const source = `export function note(state, id) {
    ${write};
  }
  export function advance(state) {
    state.currentTerm++;
  }
  export function restart(state, id) {
    ${reset};
    ${write};
  }
  export function act(state) {
    if (${read})
      state.out = 1;
  }`;
  const explain = (calls: Call[], search = trialOf('act', calls.length)) =>
    placeOfCalls(source, server, calls, wrong.state('out'), search);

  test('is listed with its write, and its reader is not blamed', async () => {
    const found = await explain([['note', 'a'], ['act']]);
    expect(found.place?.readsEarlierData).toBe(true);
    expect(keptLines(found)).toEqual([expect.stringMatching(/^1:2 /)]);
    expect(leftoversOf(found)).toEqual([]);
  });

  test('is a leftover in a later term, even in a run without a place', async () => {
    const found = await explain([['note', 'a'], ['advance'], ['advance'], ['act']], { isExample: false });
    expect(found.place).toBeUndefined();
    expect(found.listings.map(({ lines }) => lines.map(({ line }) => line))).toEqual([[12], [2]]);
    expect(leftoversOf(found)).toMatchObject([{ text, era: 'term 1', currentEra: 'term 3' }]);
  });

  test('is no leftover if this term has written it again', async () => {
    const found = await explain([['note', 'a'], ['advance'], ['restart', 'a'], ['act']], { isExample: false });
    expect(found.listings).toEqual([]);
  });
});

test.for([
  ['an earlier term', 1, ['{term: 1}']],
  ['this term, which arrived early,', 2, []],
] as const)('a growing list with an item of %s has these leftovers', async ([, term, texts]) => {
  const source = `export function add(state, term) {
    const votes = (state.own.votes ??= []);
    votes.push({ term });
    if (votes.length > 1)
      state.out = 1;
  }
  export function advance(state) {
    state.currentTerm++;
  }`;
  const calls: Call[] = [['add', term], ['advance'], ['add', 2]];
  const found = await placeOfCalls(source, server, calls, wrong.state('out'), trialOf('add', 3));
  expect(leftoversOf(found).map(({ text }) => text)).toEqual(texts);
});

test('lists the pass of a loop that wrote what a later pass reads', async () => {
  const source = `function step(state, n) {
    if (n === 3) state.out = state.saved.result;
    else state.saved = { result: n };
  }
  export function run(state) {
    for (const n of [1, 2, 3]) step(state, n);
  }`;
  const found = await placeOfCalls(source, { saved: {}, out: 0 }, [['run']], wrong.state('out'), trialOf('run', 1));
  expect(keptLines(found)).toEqual([expect.stringMatching(/^1:3 .*saved\.result 1 → 2$/)]);
});

describe('a value in a field of the protocol', () => {
  const source = `export function set(state, n) {
    state.votedFor = 'S2';
    state.commitIndex = n;
  }
  export function act(state) {
    state.out = state.commitIndex;
  }`;
  const explain = (search: Partial<PlaceSearch>) =>
    placeOfCalls(source, server, [['set', 2], ['act']], wrong.state('out'), search);

  test('gets no listing if the reference copes with it', async () => {
    expect((await explain(trialOf('act', 2))).listings).toMatchObject([{ entry: { turn: 1 } }]);
  });

  test('keeps its line in a faulty call, which is not where the failure shows', async () => {
    const found = await explain(trialOf('set', 1));
    expect(found.listings).toMatchObject([{ isAside: true }]);
    expect(keptLines(found)).toEqual([expect.stringMatching(/^1:3 /)]);
  });
});

test('does not list a helper that only fills a message which should not be sent', async () => {
  const source = `function contents(state) {
    return { n: state.out + 1 };
  }
  export function f(state, n, ctx) {
    if (n > 0)
      ctx.send('S2', { type: 'offer', ...contents(state) });
  }`;
  const fact = wrong.action('send', { type: 'offer' });
  const { listings } = await placeOfCalls(source, { out: 0 }, [['f', 1]], fact, trialOf('f', 1));
  expect(listings.map(({ entry }) => entry.statement.function)).toEqual(['f']);
});

test('lists the helper that acted last if something is missing', async () => {
  const source = `function finish(state) {
    state.a = 1;
    state.b = 1;
  }
  export function f(state, n) {
    const limit = n + 1;
    const twice = 2 * limit;
    const more = twice + 1;
    const most = more + 1;
    const all = most + 1;
    if (all > 100)
      state.out = 1;
    finish(state);
  }`;
  const { listings } = await placeOfCalls(
    source,
    { a: 0, b: 0, out: 0 },
    [['f', 1]],
    wrong.state('out'),
    trialOf('f', 1),
  );
  expect(listings.map(({ entry }) => entry.statement.function)).toEqual(['f', 'finish']);
});
