import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { canonicalText, frozenCopy, NotPlain, thawedCopy } from './plain.ts';

/** Returns the path and message of the error that `frozenCopy` throws for `value`. */
function copyError(value: unknown): { path: string; message: string } {
  try {
    frozenCopy(value, undefined, 'the state');
  } catch (error) {
    if (error instanceof NotPlain) return { path: error.path, message: error.message };
    throw error;
  }
  throw new Error('The value was accepted.');
}

describe('frozenCopy', () => {
  test('shares no objects with the original', () => {
    const live = { log: [{ term: 1 }], votes: new Map([['S1', { term: 1 }]]) };
    const copy = frozenCopy(live);
    live.log[0] = { term: 9 };
    (live.votes.get('S1') as { term: number }).term = 9;
    expect(canonicalText(copy)).toBe(canonicalText({ log: [{ term: 1 }], votes: new Map([['S1', { term: 1 }]]) }));
  });

  test('freezes nested values', () => {
    const copy = frozenCopy<{ list: { inner: { x: number } }[] }>({ list: [{ inner: { x: 1 } }] });
    expect(() => {
      copy.list = [];
    }).toThrow(TypeError);
    expect(() => copy.list.push({ inner: { x: 2 } })).toThrow(TypeError);
    expect(() => {
      (copy.list[0] as { inner: { x: number } }).inner.x = 2;
    }).toThrow(TypeError);
  });

  test('freezes Maps, Sets and their contents', () => {
    const copy = frozenCopy({ map: new Map([['a', { x: 1 }]]), set: new Set([1]) });
    expect(() => copy.map.set('b', { x: 2 })).toThrow(TypeError);
    expect(() => copy.map.delete('a')).toThrow(TypeError);
    expect(() => {
      copy.map.clear();
    }).toThrow(TypeError);
    expect(() => copy.set.add(2)).toThrow(TypeError);
    expect(() => copy.set.delete(1)).toThrow(TypeError);
    expect(() => {
      copy.set.clear();
    }).toThrow(TypeError);
    expect(() => {
      (copy.map.get('a') as { x: number }).x = 2;
    }).toThrow(TypeError);
    expect(copy.map.get('a')).toEqual({ x: 1 });
    expect(copy.set.has(1)).toBe(true);
  });

  test('copies objects that were frozen by other code', () => {
    const inner = { x: 1 };
    const foreign = Object.freeze({ inner });
    const copy = frozenCopy(foreign);
    inner.x = 2;
    expect(copy).toEqual({ inner: { x: 1 } });
  });

  test('reuses its own frozen copies', () => {
    const entry = frozenCopy({ term: 1 });
    expect(frozenCopy(entry)).toBe(entry);
    expect(frozenCopy({ entries: [entry] }).entries[0]).toBe(entry);
  });

  test('returns the previous copy when nothing changed', () => {
    const live = { term: 1, log: [{ term: 1 }], own: new Map([['a', new Set([1])]]) };
    const before = frozenCopy(live);
    expect(frozenCopy(live, before)).toBe(before);
    expect(frozenCopy({ log: [{ term: 1 }], own: new Map([['a', new Set([1])]]), term: 1 }, before)).toBe(before);
  });

  test('shares unchanged parts with the previous copy', () => {
    const live = { term: 1, log: [{ term: 1 }, { term: 1 }], own: { a: { x: 1 } } };
    const before = frozenCopy(live);
    live.log[1] = { term: 2 };
    const after = frozenCopy(live, before);
    expect(after).not.toBe(before);
    expect(after.log).not.toBe(before.log);
    expect(after.log[0]).toBe(before.log[0]);
    expect(after.log[1]).toEqual({ term: 2 });
    expect(after.own).toBe(before.own);
    expect(before.log[1]).toEqual({ term: 1 });
  });

  test('copies correctly for any previous copy, and returns that copy only if it is equal', async () => {
    const key = fc.constantFrom('a', 'b', '__proto__', 'constructor');
    const { value } = fc.letrec<{ value: unknown }>((tie) => ({
      value: fc.oneof(
        { maxDepth: 3 },
        fc.constantFrom(0, -0, NaN, undefined, null, 'a'),
        fc.array(tie('value'), { maxLength: 3 }),
        fc.array(fc.tuple(key, tie('value')), { maxLength: 3 }).map((fields) => Object.fromEntries(fields)),
        fc.array(fc.tuple(fc.constantFrom(1, 2), tie('value')), { maxLength: 2 }).map((entries) => new Map(entries)),
      ),
    }));
    await fc.assert(
      fc.property(value, value, (first, second) => {
        const before = frozenCopy(first);
        const copy = frozenCopy(second, before);
        expect(canonicalText(copy)).toBe(canonicalText(second));
        expect(Object.is(copy, before)).toBe(canonicalText(first) === canonicalText(second));
      }),
      { seed: 1, numRuns: 2000 },
    );
  });

  test("lets getOrInsert read a copied Map's entry, but not add one", () => {
    const copy = frozenCopy(new Map([['S1', 1]]));
    expect([copy.getOrInsert('S1', 2), copy.getOrInsertComputed('S1', () => 2)]).toEqual([1, 1]);
    expect(() => copy.getOrInsert('S2', 2)).toThrow('Cannot change a Map');
    expect(() => copy.getOrInsertComputed('S2', () => 2)).toThrow('Cannot change a Map');
    expect(copy.size).toBe(1);
  });

  test('preserves a __proto__ key in frozen and thawed copies', () => {
    const live = JSON.parse('{"__proto__": {"polluted": true}, "a": 1}') as object;
    for (const copy of [frozenCopy(live), thawedCopy(frozenCopy(live))]) {
      expect(Object.keys(copy)).toEqual(['__proto__', 'a']);
      expect(Object.getPrototypeOf(copy)).toBe(Object.prototype);
      expect('polluted' in copy).toBe(false);
    }
  });

  test('accepts every kind of plain data', () => {
    const live = {
      u: undefined,
      n: null,
      b: true,
      i: -0,
      nan: NaN,
      s: '',
      big: 7n,
      list: [undefined],
      bare: Object.assign(Object.create(null), { x: 1 }) as object,
    };
    const copy = frozenCopy(live);
    expect(Object.keys(copy)).toEqual(Object.keys(live));
    expect(Object.is(copy.i, -0)).toBe(true);
    expect(copy.bare).toEqual({ x: 1 });
  });
});

describe('rejects non-plain data and reports its path', () => {
  class Log {
    entries = [];
  }
  const cyclic: Record<string, unknown> = { x: 1 };
  cyclic['again'] = cyclic;
  let deep: unknown = 1;
  for (let i = 0; i < 300; i++) deep = { d: deep };

  test.each([
    ['a function', { own: { f: () => 1 } }, 'the state.own.f', 'a function'],
    ['a symbol', { own: [Symbol('x')] }, 'the state.own.0', 'a symbol'],
    ['an instance of a class', { log: new Log() }, 'the state.log', 'an instance of Log'],
    ['an object of a nameless class', { own: new (class {})() }, 'the state.own', 'an instance of a class'],
    ['a Date', { a: [0, new Date(0)] }, 'the state.a.1', 'an instance of Date'],
    ['a typed array', { bytes: new Uint8Array(1) }, 'the state.bytes', 'an instance of Uint8Array'],
    ['a function as a value in a Map', { m: new Map([['k', () => 1]]) }, 'the state.m', 'a function'],
    ['a function in a Set', { s: new Set([() => 1]) }, 'the state.s', 'a function'],
  ])('%s', (_name, value, path, what) => {
    const { path: found, message } = copyError(value);
    expect(found).toBe(path);
    expect(message).toContain(what);
  });

  test('a value that contains itself', () => {
    expect(copyError({ own: cyclic }).message).toContain('contains itself');
    expect(copyError({ own: cyclic }).path).toMatch(/^the state\.own(\.again)+$/);
  });

  test('a promise, with the advice to await it', () => {
    expect(copyError({ own: { answer: Promise.resolve() } }).message).toBe(
      'In the state, own.answer holds a promise instead of data. Did you forget await?',
    );
  });

  test('an iterator, with the advice to collect it', () => {
    expect(copyError({ own: { ids: new Set([1]).values().map(String) } }).message).toBe(
      'In the state, own.ids holds an iterator instead of data. Did you forget toArray()?',
    );
    expect(copyError({ ids: (function* () {})() }).message).toContain('an iterator instead of data');
    expect(() => canonicalText({ ids: [1].values() })).toThrow('The input of a key or digest holds an iterator');
  });

  test('nesting beyond the depth limit, but not within it', () => {
    expect(copyError({ own: deep }).message).toContain('more than 200 deep');
    let shallow: unknown = 1;
    for (let i = 0; i < 150; i++) shallow = { d: shallow };
    expect(frozenCopy({ own: shallow })).toEqual({ own: shallow });
  });

  test('even if the previous copy was valid', () => {
    const before = frozenCopy<{ own: { a: unknown } }>({ own: { a: 1 } });
    expect(() => frozenCopy({ own: { a: () => 1 } }, before)).toThrow(NotPlain);
  });
});

describe('thawedCopy', () => {
  test('preserves a null prototype, as frozenCopy does', () => {
    const bare = Object.assign(Object.create(null), { x: 1 }) as object;
    const frozen = frozenCopy({ bare });
    expect(Object.getPrototypeOf(frozen.bare)).toBe(null);
    expect('constructor' in thawedCopy(frozen).bare).toBe(false);
    expect('constructor' in thawedCopy(frozenCopy({ bare: { x: 1 } })).bare).toBe(true);
  });

  test('returns a fully mutable copy that is independent of the original', () => {
    const frozen = frozenCopy({ log: [{ term: 1 }], map: new Map([['a', { x: 1 }]]), set: new Set([1]) });
    const before = canonicalText(frozen);
    const live = thawedCopy(frozen);
    expect(live).toEqual({ log: [{ term: 1 }], map: new Map([['a', { x: 1 }]]), set: new Set([1]) });
    live.log.push({ term: 2 });
    (live.log[0] as { term: number }).term = 3;
    live.map.set('b', { x: 2 });
    (live.map.get('a') as { x: number }).x = 4;
    live.set.add(2);
    expect(canonicalText(frozen)).toBe(before);
  });
});

test.each([
  { term: 1, command: { value: -0 } },
  { term: 1, command: { value: 0, extra: undefined } },
  { term: 1, command: { other: 0 } },
  { term: 1, command: {} },
  { term: 1, command: null },
  { term: 1 },
])('notices that an item became %j, and shares the other items', (changed) => {
  const entry = () => ({ term: 1, command: { value: 0 } });
  const stateWith = (last: object) => ({ log: [entry(), last], byId: new Map([entry(), last].entries()) });
  const before = frozenCopy(stateWith(entry()));
  expect(frozenCopy(stateWith(entry()), before)).toBe(before);
  const after = frozenCopy(stateWith(changed), before);
  expect([after.log[1], after.byId.get(1)]).toStrictEqual([changed, changed]);
  expect(after.log[0]).toBe(before.log[0]);
  expect(after.byId.get(0)).toBe(before.byId.get(0));
});
