import { execFileSync } from 'node:child_process';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { runInCompartments } from '../../isolate/testing/run-in-compartments.ts';

/** Older versions of Node.js have `Temporal` only with a flag, so these tests start a process. */
const flags = 'Temporal' in globalThis ? [] : ['--harmony-temporal'];
const USES = [
  'Temporal.Now.instant()',
  'Temporal.Now.plainDateISO()',
  'Temporal.Duration.from({ seconds: 2 }).seconds',
];
const rejected = {
  thrown: expect.stringMatching(/^NondeterminismError: Temporal\.Now was called.*ctx\.now\(\)/) as string,
};

test('rejects Temporal.Now in node code only, and allows the rest of Temporal', () => {
  const contents = `
    import { inNodeCode, installGuard } from './guard.ts';
    installGuard([]);
    const attempt = (use) => {
      try { return inNodeCode(use); } catch (error) { return { thrown: String(error) }; }
    };
    const inside = [${USES.map((use) => `attempt(() => ${use})`).join(', ')}];
    console.log(JSON.stringify({ inside, outside: Temporal.Now.instant().epochMilliseconds > 0 }));`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  const input = buildSync({ stdin, bundle: true, platform: 'node', write: false }).outputFiles[0]?.text;
  const output = execFileSync(process.execPath, flags, { input, encoding: 'utf8' });
  expect(JSON.parse(output)).toEqual({ inside: [rejected, rejected, 2], outside: true });
});

test('does the same in a compartment', () => {
  const scripts = USES.map((use) => `var $exports = { run: () => ${use} };`);
  expect(runInCompartments(scripts, flags)).toEqual([rejected, rejected, 2]);
});
