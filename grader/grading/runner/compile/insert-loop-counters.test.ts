import { SourceMap } from 'node:module';
import { runInNewContext } from 'node:vm';
import { transformSync } from 'esbuild';
import { afterEach, expect, test } from 'vitest';
import { takeGuardViolation } from '../../../harness/cluster/guard.ts';
import { countCopy, countIteration, resetStepLimits } from '../../../harness/cluster/step-limits.ts';
import { insertLoopCounters } from './insert-loop-counters.ts';

afterEach(takeGuardViolation);

const instrument = (source: string) =>
  insertLoopCounters(transformSync(source, { loader: 'ts', sourcemap: true }), { iterationsMax: 100 });
const asProgram = (body: string) => `(async () => { ${body} })();`;

function evaluate(body: string): unknown {
  resetStepLimits();
  return runInNewContext(instrument(asProgram(body)).code, {
    $harness: { $countCopy: countCopy, $countIteration: countIteration },
  });
}

test.each([
  'let n = 0; a: b: for (;;) for (const i of [1, 2]) { if (i === 2) continue b; if (++n > 3) break a; } return n;',
  'let n = 0; if (n) while (n) n--; else do n += 2; while (n < 5); return n;',
  'for (var i = 0; i < 3; i++); return i;',
  'const all = []; for (let i = 0; i < 3; i++) all.push(() => i); return all.map((get) => get()).join();',
  'let s = `é😀\n`; for (const key in { a: 1 }) s += key; for await (const x of [1, 2]) s += x; return s;',
  'function* all() { for (let i = 0; ; ) yield i++; } const [, second] = all(); return second;',
  'switch (1) { case 0: for (;;); case 1: for (;;) return 7; }',
  'for (const box of [{}]) if (box) box.a = [1]; else box.a = []; for (let a = []; !a[2]; ) a = [...a, 1]; return 1;',
  'let $iteration = 5; for (;;) return $iteration;',
  'let n = 0; while (n < 1900) n++; return n;',
  'let n = 0; while (Math.abs(n) < 99) n++; return n;',
])('preserves the result of %s', async (body) => {
  expect(await evaluate(body)).toBe(await runInNewContext(asProgram(body)));
});

test.each([
  'for (;;);',
  'let n = 0; while (Math.abs(n) < 101) n++;',
  'let all = Array(1000); for (let i = 0; i < 20; i++) all = [...all, i];',
  'let all = Array(1000); for (let i = 0; i < 20; i++) all = all.concat(i);',
  'do continue; while (true);',
  'const all = [0]; for (const one of all) all.push(one);',
  'for (;;) await 0;',
  'for (;;) try { for (;;); } catch {}',
  'const text = "$iteration $harness $limits"; for (;;);',
  'const retry = async () => (await 0, retry()); await retry();',
  ...['-1e9', 'NaN', '"1"'].map((cost) => `for (;;) $harness.$countIteration(0, ${cost}, Infinity);`),
  'for (;;) $harness.$countCopy(new Proxy([], { get: () => -1e9 }));',
  'async function retry() { await 0; return retry(); } await retry();',
])('stops %s', async (body) => {
  await expect(evaluate(body)).rejects.toThrow('Endless loop');
});

test('records the violation even if the code catches the error', async () => {
  expect(await evaluate('try { for (;;); } catch { return 1; }')).toBe(1);
  expect(takeGuardViolation()?.name).toBe('StepLimitError');
});

test('keeps source positions exact, and maps each counter to its loop', () => {
  const source = 'for (const a of first as A[]) while (second) third(a);';
  const { code, map } = instrument(source);
  const sourceMap = new SourceMap(JSON.parse(map) as never);
  const entryAt = (offset: number) => {
    const lines = code.slice(0, offset).split('\n');
    return sourceMap.findEntry(lines.length - 1, lines.at(-1)?.length ?? 0);
  };
  for (const name of ['first', 'second', 'third'])
    expect(entryAt(code.indexOf(name))).toMatchObject({ originalColumn: source.indexOf(name) });
  expect(entryAt(code.lastIndexOf('$count'))).toMatchObject({ originalColumn: source.indexOf('while') });
});
