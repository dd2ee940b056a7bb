import { expect, test } from 'vitest';
import { wrapModuleFunctions } from '../../harness/cluster/wrap-functions.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { exportConstantsSource, exportReplacerSource } from './compile/export-hooks.ts';
import { parseCode } from './compile/parse-code.ts';
import { ConstantWatcher } from './constant-watcher.ts';

/** Loads a module as the harness does, and calls its `log.step`. */
async function mayChange(declarations: string, body: string): Promise<boolean> {
  const code = `${declarations} var log = { n: 0, step() { ${body} } }; export { log };`;
  const program = parseCode(code, 'module') ?? expect.fail();
  const source = code + exportReplacerSource(code, program) + exportConstantsSource(code, program);
  const module = (await import(`data:text/javascript,${encodeURIComponent(source)}`)) as LoadedModule;
  const watcher = new ConstantWatcher();
  watcher.add(module);
  wrapModuleFunctions(module, (original) => original);
  watcher.recordNewObjects();
  (module['log'] as { readonly step: () => void }).step();
  return watcher.mayHaveChanged();
}

test.each([
  ['var OK = { ok: true };', 'return OK;'],
  ['var TYPES = new Set(["vote"]); function read(one) { return one.size; }', 'return read(TYPES) + this.n;'],
])('finds no state in %s %s', async (declarations, body) => {
  expect(await mayChange(declarations, body)).toBe(false);
});

test.each([
  ['', 'this.n++;'],
  ['var all = [{ n: 0 }]; var first = () => all[0];', 'first().n++;'],
  ['var seen = new Set([0]);', 'seen.add(1);'],
  ['function apply() {}', 'apply.isRunning = true;'],
  ['var count = 0;', 'count++;'],
  ['var next = (() => { let count = 0; return () => count++; })();', 'next();'],
  ['', 'return globalThis;'],
])('suspects state in %s %s', async (declarations, body) => {
  expect(await mayChange(declarations, body)).toBe(true);
});
