import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import type { Callable } from '../../../harness/cluster/wrap-functions.ts';
import { runInCompartments } from '../../../testing/isolate/run-in-compartments.ts';
import { sample } from '../../../testing/sample.ts';
import { toScript, type CompiledScript } from './compile-script.ts';
import { insertLoopCounters } from './insert-loop-counters.ts';
import { insertPathHooks } from './insert-path-hooks.ts';
import { asModule, randomProgram } from '../../../testing/compile/random-program.ts';

const seeds = sample(Array.from({ length: 500 }, (_, seed) => seed));

const handwritten = [
  'class A { import(x) { return x; } static import() { return 2; } #import() { return 3; } $import() { return this.#import(); } } return [new A().import(1), A.import(), new A().$import(), A.import.name];',
  'const a = { get import() { return 1; }, *éimport() {}, async eval() {} }; return [a.import, Object.keys(a), [...o.import(1)]];',
  String.raw`return [/(?<!--)x/.test('--x'), /(?<!--)x/.test('-x'), /[<!--]/.test('%'), /\import(s)/.exec('imports'), /[/]-->/giu.flags];`,
  'const RegExp = 1; return [String(/a-->\\/b/y), /<!--/ === /<!--/, RegExp];',
  'return [String.raw`a --> \\n <!-- import(${1})`, tag`\\unicode -->`, `\\-->`, "\\\\import(", `import\n(`, "import // x"];',
  'const site = () => ((strings) => strings)`-->`; return site() === site();',
  'const loud = (x) => ({ toString: () => log(x), valueOf: () => log(0) }); return `${loud("a")}-->${log("b")}`;',
  'let x = 3; while (x-->0) log(x); return [/* import( --> */ x, { /*! <!-- */ x }];',
  'o.watched = [1]; o.watched = [o.watched];',
  'const first = o; o.list = [o = null]; return first.list;',
  'let list = [1]; list = list.concat(list = [2]); return list;',
  'const $harness = 1, $limits = 2, $iteration = 3; for (const x of [1]) log([$harness, $limits, $iteration]);',
  'const $probe = 1, $probe2 = 2; return $probe + $probe2;',
  'const $path = 1, $call = 2, none = null; return [$path + $call, none?.a.b[log(1)](log(2)), (none?.a)?.b, typeof nowhere, delete none?.a];',
  'const f = (a, g = () => a, { b = g() } = {}) => ({ a, b }), empty = () => {}; function* two() { yield log(1); yield 2; } return [f(1), f.name, empty(), [...two()]];',
  'const __proto__ = { x: 1 }; return [Object.keys({ __proto__ }), { __proto__ }.x, { __proto__: __proto__ }.x];',
  'a: b: for (;;) for (const i of [1, 2]) { if (i === 2) continue b; if (--n < 0) break a; }',
  'const f = async () => ({ n }), g = async () => (log(1), log(2)), h = async () => async () => 1; return [await f(), await g(), await (await h())()];',
  'void (async () => log(await log(1)))(); void (async () => { for await (const x of [2]) log(x); })(); for (const x of [3, 4, 5]) log(await x);',
  'class A { static { for (const x of [1]) log(x); } field = log(2); constructor(x = log(3)) { log(new.target.name); } } new A();',
];
const bodies = [...handwritten, ...seeds.map(randomProgram)];

const harness = { $countIteration: () => undefined, $countCopy: () => undefined };
const call = (code: string): unknown => (compileFunction(`'use strict'; ${code}`, ['$harness']) as Callable)(harness);
const runModule = (code: string): unknown =>
  call(`${code.replaceAll(/^export \{[^}]*\};|^export /gm, '')}\nreturn run();`);

const programs = await Promise.all(
  bodies.map(async (body) => {
    const source = asModule(body);
    const compiled: CompiledScript = transformSync(source, { format: 'esm', charset: 'utf8', sourcemap: true });
    const counted = insertLoopCounters(compiled, { iterationsMax: 100 });
    const script = await toScript(counted.code, counted.map, 'part.ts');
    return { body, expected: await runModule(source), counted, script };
  }),
);

test('few programs end early with an error', () => {
  expect(programs.filter(({ expected }) => String(expected).includes('thrown')).length).toBeLessThan(seeds.length / 5);
});

test('loop counters preserve results and the order of side effects', async () => {
  for (const { body, expected, counted } of programs) expect(await runModule(counted.code), body).toEqual(expected);
});

test('the hooks of the path recorder preserve them', async () => {
  for (const { body, expected, counted } of programs)
    expect(await runModule(insertPathHooks(counted, 'module').code), body).toEqual(expected);
});

test('a script preserves them in a compartment, with and without hooks', () => {
  const results = runInCompartments(
    programs.flatMap(({ script }) => [script.code, insertPathHooks(script, 'script').code]),
  );
  for (const [i, { body, expected }] of programs.entries())
    expect(results.slice(2 * i, 2 * i + 2), body).toEqual([expected, expected]);
});
