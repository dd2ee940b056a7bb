import { runInNewContext } from 'node:vm';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { insertLoopCounters } from './insert-loop-counters.ts';
import { insertProbes } from './insert-probes.ts';

type Hook = (id: number, value: unknown, scope?: () => object) => unknown;

function compile(source: string) {
  const compiled = transformSync(source, { loader: 'ts', format: 'iife', globalName: '$exports', sourcemap: true });
  const { code, probes } = insertProbes(compiled, 'script');
  const load = (text: string) =>
    runInNewContext(`'use strict'; ${text}; $exports`) as { run: () => unknown; $setHooks: (hook: Hook) => void };
  return { original: load(compiled.code), instrumented: load(code), probes };
}

test.each([
  'const a = 1, b = { a, [a + 1]: 2, ...{ c: 3 } }; const { c: d = 4, e = 5 } = b; return [b, d, e];',
  'const a = null; return [a?.b.c(1), a?.[0].d, a ?? 2, 0 || "x", typeof missing];',
  'const o = { n: 1, get m() { return this.n; }, f() { return this.m; } }; delete o["x"]; o["n"]++; return o.f();',
  'let n = 0; outer: for (;;) for (const i of [1, 2]) { if (i === 2) continue outer; else if (++n > 3) break outer; } return n;',
  'let n = 0; do n += 2; while (n < 5); for (;;) return (n++, n);',
  'class A { #x = 1; has(o) { return #x in o; } } class B extends A { constructor() { super(); } has(o) { return super.has(o); } } return new B().has(new A());',
  'let a = 1, b = 2; [a, b] = [b, a]; ({ a } = { a: b }); switch (a) { case 1: b = 7; default: b++; } return `${a}${b}`;',
  'function* g() { yield 1; } try { throw [...g(), , 2]; } catch (e) { return await Promise.resolve(e.map((x) => ({ x }))); }',
])('preserves the meaning of %s', async (body) => {
  const { original, instrumented, probes } = compile(`export async function run() { ${body} }`);
  expect(probes.length).toBeGreaterThan(3);
  expect(JSON.stringify(await instrumented.run())).toBe(JSON.stringify(await original.run()));
});

test('loop counters neither add nor hide probes', () => {
  const source = 'function f(a, b) { for (const x of b) a.all = [...a.all, x]; } const g = async (a) => a + 1;';
  const compiled = transformSync(source, { sourcemap: true });
  const counted = insertLoopCounters(compiled, { iterationsMax: 100 });
  expect(insertProbes(counted, 'module').probes).toEqual(insertProbes(compiled, 'module').probes);
});

test('probes private methods', () => {
  const { probes } = compile('class A { #half(n) { return n / 2; } } export const run = () => new A();');
  expect(probes.map((probe) => probe.function)).toContain('#half');
});

test('gives a probe the variables that are declared before it, and the field that it overwrites', () => {
  const { instrumented, probes } = compile(`export function run({ a = 1 } = {}, [b] = [2]) {
    const state = { n: 3 };
    { const hidden = 4; }
    for (const c of [5]) state.n = c;
    const later = 6;
  }`);
  const scopes: unknown[] = [];
  instrumented.$setHooks((id, value, scope) => {
    if (probes[id]?.hasTarget) scopes.push(JSON.parse(JSON.stringify(scope?.())));
    return value;
  });
  instrumented.run();
  expect(scopes).toMatchObject([{ a: 1, b: 2, c: 5, state: { n: 3 }, $target: 3 }]);
  for (const name of ['hidden', 'later']) expect(scopes[0]).not.toHaveProperty(name);
});

test('puts no probes on a print', () => {
  const { probes } = compile(['export function run(a) {', 'console.log(a + 1, [a]);', 'return a;', '}'].join('\n'));
  const lines = probes.map(({ line }) => line);
  expect(lines).toContain(3);
  expect(lines).not.toContain(2);
});

test('maps probes to the lines and helpers of the TypeScript source, and lets the hook change a value', () => {
  const { instrumented, probes } = compile(
    [
      'interface Erased {',
      '}',
      "const isLeader = (role: string) => role === 'leader';",
      'export function run() {',
      "  return isLeader('follower');",
      '}',
    ].join('\r\n'),
  );
  const target = probes.findIndex(({ text }) => text === "role === 'leader'");
  expect(probes[target]).toMatchObject({ line: 3, function: 'isLeader', role: 'result' });
  expect(instrumented.run()).toBe(false);
  instrumented.$setHooks((id, value) => id === target || value);
  expect(instrumented.run()).toBe(true);
});
