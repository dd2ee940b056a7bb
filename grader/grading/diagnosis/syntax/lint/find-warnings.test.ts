import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import type { FoundTypeError } from '../../../results/model.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { findTypeErrors } from '../type-errors.ts';

const TASK = 'tasks/task-05-election-restriction';

const HEAD = `import { type RpcTimeout, type RaftState, type RaftContext } from '#harness';
import type { copyOf as copy, keyOf } from '#harness';
declare const state: RaftState, ctx: RaftContext, id: string, n: number, untyped: any, queue: { n: number }[];
declare const map: Map<number, string>, set: ReadonlySet<string>, slots: Record<number, string>, seen: number[];
declare function post(message: { slot: number }): void;
function refuse() { return { term: ctx.log.lastIndex(state), voteGranted: false }; }
function stepDown() { state.role = 'follower'; return refuse(); }
function lookUp(slot: number) { return slots[slot]; }
function resend(slot: number) { post({ slot }); }`;

const WARNINGS: readonly (readonly [code: string, message: string])[] = [
  ["if (state.role = 'leader') return;", 'assigns to state.role instead of comparing it. Write `===`'],
  ['if ((state.currentTerm = n)) return;', 'assigns to state.currentTerm'],
  ['if (n > 1 && (state.votedFor = null)) return;', 'assigns to state.votedFor'],
  ['if (!(state.votedFor = id)) return;', 'assigns to state.votedFor'],
  ['let votes = 0; while (votes = n) votes++;', 'assigns to votes'],
  ["return (state.role = 'leader') ? 1 : 0;", 'assigns to state.role'],
  ['return queue.find((one) => one.n = n);', 'assigns to one.n'],
  ['const isNow = (term: number): boolean => { return term = n; };', 'assigns to term'],

  ['for (const peer in ctx.peers) state.nextIndex[peer] = 1;', 'gives the indices of ctx.peers as strings'],
  ['for (const one in queue) console.log(one);', 'Write `of` instead of `in`'],
  ['for (const key in map) console.log(key);', 'finds nothing in a Map'],
  ['return id in ctx.peers;', 'Write `ctx.peers.includes(id)`'],
  ['return n in seen;', 'Write `seen.includes(n)`'],
  ['return id in set;', 'Write `set.has(id)`'],

  ['for (const slot in slots) post({ slot });', '`for…in` gives slot as a string'],
  ['for (const slot in slots) post({ slot: slot as any });', 'Convert it with `Number(slot)`'],
  ['for (const key of Object.keys(slots)) resend(key as unknown as number);', 'but line 9 needs the number'],
  ['for (const [key, v] of Object.entries(slots)) state.commitIndex = key;', '`Object.entries` gives key'],
  ['const keys = Object.keys(slots).sort(); return keys.filter((key) => key !== n);', '`Object.keys` gives key'],
  ['Object.keys(slots).forEach((key) => map.delete(key));', '`Object.keys` gives key'],
  ['for (const i in queue) console.log(queue[i], i + 1);', 'gives i as a string'],

  ['return Object.values(map);', 'is always empty. Write `[...map.values()]`'],
  ['return Object.keys(set).length;', 'Write `set.size`'],
  ["return Object.entries(state.own['x'] as Map<string, number>);", '`Object.entries` of a Map'],

  ['function isMajority(): boolean { n > 2; }', 'isMajority computes n > 2 here, but drops it'],
  ['function half() { Math.floor(n / 2); } return half() + 1;', 'half computes Math.floor(n / 2)'],
  ['function f(): object | undefined { if (n < 1) refuse(); return stepDown(); }', 'f computes refuse()'],
  ['async function f(): Promise<object | undefined> { if (n) { const r = { n }; } }', 'Add `return r;`'],
  ['function f(): boolean { if (n > 1) return true; if (n < 1) return false; }', 'f can reach its end'],
  ['return queue.filter((one) => { one.n > 1; });', 'the callback of filter computes one.n > 1'],
  ['return queue.map((one) => { one.n; });', 'the callback of map computes one.n'],
  ['return queue.some((one) => { stepDown(); });', 'the callback of some can reach its end'],
  ['function f(): boolean { set.isSubsetOf(set); }', 'f computes set.isSubsetOf(set)'],
  ['function f(): Set<string> { set.union(set); }', 'f computes set.union(set)'],

  ['set.union(new Set([id])); return set.size;', '`union` returns a new Set and leaves set unchanged'],
  ['seen.concat(n); return seen;', '`concat` returns a new array'],
  ['seen.toSorted((a, b) => a - b); return seen;', '`toSorted` returns a new array'],
  ['Object.keys(slots).values().take(1).forEach((key) => map.delete(key));', '`Object.keys` gives key'],
];

const INTENDED: readonly string[] = [
  'let next; while ((next = queue.shift())) post({ slot: next.n });',
  'let next = queue[0]; while (next = queue.pop()) post({ slot: next.n });',
  'let left = n; while ((left = left - 1)) stepDown();',
  'if ((untyped.current = queue.shift())) return;',
  'let changed = false; if (n > 1 && (changed = true)) return changed;',
  "n > 1 && (state.role = 'leader'); queue.forEach((one) => (one.n = 0)); if (n) state.commitIndex = 0;",
  'for (const i in ctx.peers) state.nextIndex[ctx.peers[i]] = 1;',
  'for (const i in queue) post({ slot: Number(i) + 1 });',
  'for (var last in queue); return last;',
  'for (const key in slots) post({ slot: Number(key) });',
  'for (const key in slots) if (key < n || key == n) console.log(slots[key as any], lookUp(key as any), key - 1);',
  "for (const key of Object.keys(slots)) console.log(key + ':' + n, Math.max(n, key as any), +key + 1);",
  'for (const key of Object.keys(slots).map(Number)) post({ slot: key });',
  'for (let key of Object.keys(slots) as any[]) { key = Number(key); post({ slot: key }); }',
  'for (const [, slot] of Object.entries(state.nextIndex)) post({ slot });',
  "return [n in queue, n in slots, 'length' in queue, 'size' in map, id in untyped];",
  'const counts: number[] = []; return n in counts ? counts[n] : 0;',
  "return [map['size'], set[Symbol.iterator], Object.values(slots), Object.entries(queue)];",
  'function f(): object | undefined { if (n) return refuse(); stepDown(); }',
  'function f(): object | undefined { ctx.reply(refuse()); const done = ctx.persist(); }',
  "function f(): number { switch (state.role) { case 'leader': return 1; default: return 2; } }",
  'function f(): number { while (true) if (queue.pop()) return 1; }',
  'function fail(): never { throw new Error(); } function f(): number { fail(); }',
  'function f(): boolean { for (const one of queue) if (one.n) return true; }',
  'function f(): { term: number } | undefined { if (n) return refuse(); const next = n + 1; }',
  'function f(): number { try { return 1; } finally { stepDown(); } }',
  'return Promise.all(ctx.peers.map(async () => { await ctx.persist(); }));',
  'return queue.filter((one) => { if (one.n) return true; });',
  'let key: typeof keyOf; let timeout: RpcTimeout;',
  'const own = { union(other: number) { seen.push(other); } }; own.union(n); untyped.union(n); return set.union(set);',
  "function f(): string | undefined { if (n) return id; map.getOrInsert(n, ''); }",
  'function f(): string | undefined { if (n) return id; map.getOrInsertComputed(n, () => id); }',
  'function f(): object | undefined { if (n) return refuse(); using guard = { [Symbol.dispose]: stepDown }; }',
  'async function f(): Promise<object | undefined> { if (n) return refuse(); await using guard = untyped; }',
  'for (const [key, group] of Map.groupBy(queue, (one) => one.n)) post({ slot: key + group.length });',
  'const groups = Object.groupBy(queue, (one) => one.n); for (const key in groups) post({ slot: Number(key) });',
  'map.keys().filter((key) => key > n).take(2).forEach((slot) => { post({ slot }); });',
  'const { promise, resolve } = Promise.withResolvers<number>(); resolve(n); return Promise.try(() => promise);',
];

const TAIL = `const isTimeout = (error: unknown) => error instanceof RpcTimeout;
const clone = () => copy(state);
export function isUpToDate(mine, theirs) { if (mine.term !== theirs.term) return theirs.term > mine.term; }
export function onRequestVote() { if (n) return refuse(); ctx.reply(refuse()); }`;

const bodies = [...WARNINGS.map(([code]) => code), ...INTENDED];
const firstLine = HEAD.split('\n').length + 1;
const tailLine = firstLine + bodies.length;
let warnings: readonly FoundTypeError[] = [];

const messagesOn = (line: number) => warnings.filter((warning) => warning.line === line).map(({ message }) => message);

// One file holds all cases, a line each, because every check loads the types anew.
beforeAll(() => {
  const folder = join(emptyWorkbook().root, TASK);
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(import.meta.dirname, '../../../../..', TASK, 'contract.ts'), join(folder, 'contract.ts'));
  const functions = bodies.map((body, i) => `function case${i}() { ${body} }`);
  writeFileSync(join(folder, 'part.ts'), [HEAD, ...functions, TAIL].join('\n'));
  warnings = findTypeErrors(join(folder, 'part.ts')).filter(({ kind }) => kind === 'lint');
});

test.each(WARNINGS)('warns of %s', (code, message) => {
  expect(messagesOn(firstLine + bodies.indexOf(code))).toEqual([expect.stringContaining(message)]);
});

test.each(INTENDED)('accepts %s', (code) => {
  expect(messagesOn(firstLine + bodies.indexOf(code))).toEqual([]);
});

test('names a value imported as a type at its import, and it takes effect where it is used', () => {
  expect(warnings.filter(({ line }) => line < firstLine)).toMatchObject([
    { line: 1, message: expect.stringMatching(/^RpcTimeout .* Remove the `type`/) as string, runsOn: [tailLine] },
    { line: 2, message: expect.stringMatching(/^copy .* Move it/) as string, runsOn: [tailLine + 1] },
  ]);
});

test("takes a function's result from the contract", () => {
  expect(warnings.filter(({ line }) => line >= tailLine)).toMatchObject([
    { line: tailLine + 2, functions: ['isUpToDate'] },
  ]);
});
