import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import { afterEach, describe, expect, test } from 'vitest';
import { noteOf } from '../../learning/report/views/failure/path-view.ts';
import { insertPathHooks } from '../../grading/runner/compile/insert-path-hooks.ts';
import { setStepObserver, stepObserver } from '../../harness/cluster/step-observer.ts';
import type { Callable } from '../../harness/cluster/wrap-functions.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { executedLines, describeExecutedLine } from './executed-lines.ts';
import { connectRecorder } from './path-recorder.ts';
import { CONTROL_RECORDER, isRecording, type Recording } from './recording.ts';

afterEach(() => setStepObserver(undefined));

/** Records one call of a function with this body, whose first line is line 2. */
async function record(body: string, state: object = {}, helpers = '') {
  const source = `export async function f(state, ctx) {\n${body}\n}\n${helpers}`;
  const compiled = transformSync(source, { loader: 'ts', format: 'iife', globalName: '$exports', sourcemap: true });
  const { code, ...outline } = insertPathHooks(compiled, 'script');
  const module = connectRecorder((compileFunction(`${code}; return $exports;`) as () => LoadedModule)());
  const control = module[CONTROL_RECORDER] as Callable;
  control({ statements: outline.statements, isExample: true, turns: new Map([[0, 20]]) });
  stepObserver?.onStep('S1', { kind: 'client', message: {} }, state);
  const ctx = {
    persist: () => stepObserver?.onEffect({ kind: 'persist', contents: {} }),
    slow: () => Promise.resolve().then(() => void Object.assign(state, { term: 9 })),
  };
  const result = await ((module['f'] as Callable)(state, ctx) as Promise<unknown>).catch(() => 'thrown');
  stepObserver?.onPureCall?.();
  const recording = control() as Recording;
  const executed = executedLines(recording, outline);
  const lines = executed
    .filter(({ kind }) => kind !== 'entry' && kind !== 'end')
    .map((line) => describeExecutedLine(line, outline.source));
  return { result, recording, outline, lines, notes: lines.map(noteOf) };
}

test.each([
  [
    'if (state.term > 3 || state.log[2]?.term === 1) return;',
    'state.term is 2, so > is false; state.log[2] is undefined; state.log[2]?.term is undefined',
  ],
  ['if (state.term < 3 || state.log[2]) return;', 'state.term is 2, so < is true; returns'],
  [
    'if (state.votes.length > Math.floor(state.term / 2)) return;',
    'state.votes is ["S1"]; state.votes.length and Math.floor(state.term / 2) are both 1, so > is false',
  ],
  [
    'state.votes.push("S2"), ctx.persist();',
    '["S1"].push("S2") is 2; ctx.persist() is undefined; votes ["S1"] → ["S1", "S2"]; begins a write to disk',
  ],
  ['return state.votes.some((id) => id === "S3");', 'id is "S1"; ["S1"].some(…) is false; returns false'],
  ['if (state.votes.length !== 0) return;', 'state.votes is ["S1"]; returns'],
  ['const isFirst = 1 === state.term;', 'state.term is 2; isFirst = false'],
  ['if (state.vote === undefined) return;', 'state.vote is undefined; returns'],
  ['if (state.vote === state.leader) return;', 'state.vote and state.leader are both undefined; returns'],
  ['if (state.votes[0] === state.term) return;', 'state.votes[0] is "S1", state.term is 2'],
  [
    'if (state.term / 0 - Infinity === state.term * NaN) return;',
    expect.stringMatching(/are both NaN, so === is false/),
  ],
  [
    'if (state.votes.indexOf("S1", state.term) + 1 > state.term) return;',
    expect.stringContaining('state.votes.indexOf(…) + 1 is 0, state.term is 2'),
  ],
  [
    'return [1, 2].find((term) => term === state.term);',
    'term is 1, state.term is 2; then term and state.term are both 2; [1, 2].find(…) is 2; returns 2',
  ],
  ['state.votes = state.votes.slice(1);', 'votes ["S1"] → []'],
  ['await ctx.slow();', 'while it waits: term 2 → 9'],
  ['return state.log[0].term;', 'state.log is []; state.log[0] is undefined; stops with an error'],
])('describes %s', async (body, note) => {
  expect((await record(body, { term: 2, log: [], votes: ['S1'] })).notes).toEqual([note]);
});

test('gives a value once, and again after it has changed or the call has waited', async () => {
  const check = 'if (ids.length === 0) return;';
  const body = ['let ids = [1];', check, 'ids = [2];', check, check, 'await ctx.slow();', check].join('\n');
  const { notes } = await record(body);
  expect(notes).toEqual(['ids = [1]', '', 'ids = [2]', '', '', expect.any(String), 'ids is [2]']);
});

test('gives a value once in each call of a function', async () => {
  const helper = 'function check(n) {\n  const ids = [n];\n  if (ids.length === 0) return;\n}';
  const { lines } = await record('check(1);\ncheck(1);', {}, helper);
  expect(lines.filter(({ depth }) => depth > 0).map(noteOf)).toEqual(['ids = [1]', '', 'ids = [1]', '']);
});

test('what the caller does after a return is not attributed to a finally block', async () => {
  const helper = 'function g() {\n  try {\n    return 1;\n  } finally {\n    Math.abs(1);\n  }\n}';
  const callAndPersist = (call: () => void) => {
    call();
    stepObserver?.onEffect({ kind: 'persist', contents: {} });
  };
  const { lines } = await record('state.callAndPersist(g);', { callAndPersist }, helper);
  const writing = lines.filter((line) => noteOf(line).includes('begins a write'));
  expect(writing.map(({ line }) => line)).toEqual([2]);
});

test('gives no value for a built-in such as Temporal', async () => {
  const { notes } = await record('Temporal.Duration.from(Map.groupBy([], String).size);');
  expect(notes.join()).not.toMatch(/(Temporal|Temporal.Duration|Map) is/);
});

test('a closing brace has no note', async () => {
  const { recording, outline } = await record('state.term = 1;');
  expect(executedLines(recording, outline).at(-1)).toMatchObject({ kind: 'end', notes: [] });
});

test('shows the result of a sort without its comparisons, which depend on the engine', async () => {
  const { notes } = await record('const list = [1, 3, 2];\nlist.sort((a, b) => b - a);');
  expect(notes[1]).toBe('list is now [3, 2, 1]');
});

test("lists a helper below its caller, joins a statement's lines, and leaves out prints and skipped lines", async () => {
  const body = 'if (state.no)\n  console.log(1);\nconst total = double(\n  4, // Four.\n);\nif (total < 0)\n  return;';
  const { lines } = await record(body, {}, 'function double(n) {\n  return 2 * n;\n}');
  expect(lines.map(({ line, depth, text }) => [line, depth, text])).toEqual([
    [2, 0, 'if (state.no)'],
    [4, 0, 'const total = double(4,);'],
    [11, 1, 'return 2 * n;'],
    [7, 0, 'if (total < 0)'],
  ]);
});

describe('remarks on a pitfall only if it takes effect', () => {
  test.each([
    ['return a === [1];', 'return a === [2];', 'two different'],
    ['return a !== [1];', 'return a !== a;', 'two different'],
    ['return a < [2];', 'return a[0] < 2;', 'into text'],
    ['return `${a}0` < "9";', 'return `${a}0` < "20";', 'character by character'],
    ['return [a].includes([1]);', 'return [a].includes(a);', 'the very same object'],
    ['new Set([a]).add([1]);', 'new Set([a]).add(a);', 'the very same object'],
    ['return a[1] + 1;', 'return a[0] + 1;', 'NaN'],
    ['return `${{ a }}`;', 'return `${a}`;', '[object Object]'],
    ['new Map()[a[0]] = 1;', 'new Map().set(a[0], 1);', 'not one of its entries'],
    ['a.forEach((n) => {\nreturn n;\n});', 'a.forEach((n) => {\nif (n > 1) return n;\n});', 'forEach discards'],
    ['await ctx.persist;', 'await ctx.persist();', 'it is not called'],
    ['if (ctx.slow()) return;', 'if (await ctx.slow()) return;', 'a promise'],
  ])('%s', async (faulty, harmless, remark) => {
    const remarksOf = async (body: string) =>
      (await record(`const a = [1];\n${body}`)).lines.flatMap((line) => line.remark ?? []);
    expect(await remarksOf(faulty)).toEqual([expect.stringContaining(remark)]);
    expect(await remarksOf(harmless)).toEqual([]);
  });
});

test('runs no getter, iterator or conversion of a value', async () => {
  const { result, notes } = await record(`let runs = 0;
    const list = Object.assign([1], { [Symbol.iterator]: () => runs++, toString: () => runs++ });
    const sly = { list, get field() { return runs++; } };
    state.sly = sly;
    return runs;`);
  expect(result).toBe(0);
  expect(notes).toContain('sly = {list: [1], field: (a getter)}');
});

test('is bounded for long loops, and for huge and circular values', async () => {
  const { recording, outline, lines } = await record(`const huge = [new Array(1e9), 'x'.repeat(1e7), 7n ** 99999n];
    huge.push(huge);
    for (let i = 0; i < 1e5; i++)
      state.count = i;
    return state.count;`);
  expect(JSON.stringify(recording).length).toBeLessThan(20_000);
  expect(isRecording(recording, outline.statements.length)).toBe(true);
  expect(lines.slice(-2)).toMatchObject([{ repeat: [20, 1e5] }, { notes: ['returns 99999'] }]);
});

test('rejects a forged recording', async () => {
  const { recording, outline } = await record('return 1;');
  for (const forged of [
    { statement: 99 },
    { notes: [{}] },
    { notes: ['x'.repeat(999)] },
    { depth: -1 },
    { operands: [{ slot: 0 }] },
    { changes: [{ path: 'log', text: '' }] },
  ])
    expect(
      isRecording({ ...recording, executions: [{ ...recording.executions[0], ...forged }] }, outline.statements.length),
    ).toBe(false);
});
