import { execFileSync } from 'node:child_process';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { runInCompartments } from '../../testing/isolate/run-in-compartments.ts';

const TEMPORAL_NOW = Object.getOwnPropertyNames(Temporal.Now).map((name) => `Temporal.Now.${name}()`);
const OTHER_CLOCKS = [
  'new (new Date(0).constructor)()',
  'new Intl.DateTimeFormat().format()',
  'new Intl.DateTimeFormat().formatToParts()',
  'process.uptime()',
];
const ARITHMETIC = 'Temporal.Instant.fromEpochMilliseconds(0).add({ seconds: 2 }).epochMilliseconds';
const rejected = { thrown: expect.stringMatching(/^NondeterminismError: .*ctx\.now\(\)/) as string };

/** The guard can't be removed, so this starts a process. */
function evaluateWithGuard(uses: readonly string[], wrapper: 'inNodeCode' | '(use => use())') {
  const contents = `
    import { inNodeCode, installGuard } from './guard.ts';
    installGuard([]);
    const attempt = (use) => {
      try { return ${wrapper}(use); } catch (error) { return { thrown: String(error) }; }
    };
    console.log(JSON.stringify([${uses.map((use) => `attempt(() => ${use})`).join(', ')}]));`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  const input = buildSync({ stdin, bundle: true, platform: 'node', write: false }).outputFiles[0]?.text;
  return JSON.parse(execFileSync(process.execPath, { input, encoding: 'utf8' })) as readonly unknown[];
}

const inCompartments = (uses: readonly string[]) =>
  runInCompartments(uses.map((use) => `var $exports = { run: () => ${use} };`));

test('rejects each way to read the clock, in node code only', () => {
  const uses = [...TEMPORAL_NOW, ...OTHER_CLOCKS];
  expect(evaluateWithGuard(uses, 'inNodeCode')).toEqual(uses.map(() => rejected));
  expect(JSON.stringify(evaluateWithGuard(uses, '(use => use())'))).not.toContain('thrown');
});

test('lets node code compute with given times', () => {
  const formatted = "new Intl.DateTimeFormat('en', { year: 'numeric', timeZone: 'UTC' }).format(0)";
  const uses = [ARITHMETIC, formatted, 'new Date(0).constructor === Date'];
  expect(evaluateWithGuard(uses, 'inNodeCode')).toEqual([2000, '1970', true]);
});

test('a compartment has no clock either', () => {
  expect(inCompartments([ARITHMETIC, ...TEMPORAL_NOW])).toEqual([2000, ...TEMPORAL_NOW.map(() => rejected)]);
  expect(inCompartments(OTHER_CLOCKS)).toEqual(OTHER_CLOCKS.map(() => ({ thrown: expect.any(String) as string })));
});
