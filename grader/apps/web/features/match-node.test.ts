import { createContext, runInContext } from 'node:vm';
import { expect, test } from 'vitest';
import { NODE_VERSION } from '../../../base/node-version.js';
import { hasBuiltIn } from './built-in-slot.ts';
import { matchNodeBuiltIns, BROWSER_ONLY_BUILT_INS, OPTIONAL_BUILT_INS } from './match-node.ts';
import { REQUIRED_BUILT_INS } from './browser-support.ts';

/** Runs code in a new realm that lacks some built-ins, and has one that Node.js lacks. */
function runInOtherEngine(code: string) {
  const context = createContext();
  const scope = runInContext(
    `delete Uint8Array.prototype.toHex; delete globalThis.Temporal; delete globalThis.DisposableStack;
    globalThis.Symbol = {}; Math.sumPrecise = () => 0; globalThis`,
    context,
  ) as object;
  const reported: string[] = [];
  matchNodeBuiltIns((name) => reported.push(name), scope);
  const result: unknown = runInContext(`try { ${code} } catch (error) { error.message }`, context);
  return { reported, result };
}

test.runIf(Number.parseInt(process.versions.node) === NODE_VERSION)('the lists agree with Node.js', () => {
  expect([...REQUIRED_BUILT_INS, ...OPTIONAL_BUILT_INS].filter((path) => !hasBuiltIn(path))).toEqual([]);
  expect(BROWSER_ONLY_BUILT_INS.filter((path) => hasBuiltIn(path))).toEqual([]);
});

test.each([
  ['new Uint8Array(1).toHex()', 'Uint8Array.prototype.toHex'],
  ['Temporal.Duration.from({ seconds: 1 })', 'Temporal'],
  ['new Temporal.Instant(0n)', 'Temporal'],
  ['new (class extends DisposableStack {})()', 'DisposableStack'],
  ['({ [Symbol.dispose]() {} })', 'Symbol.dispose'],
  ['try { new DisposableStack(); } catch {} Temporal.Now.instant()', 'DisposableStack'],
])('%s reports %s', (code, name) => {
  expect(runInOtherEngine(code).reported).toEqual([name]);
});

test.each([
  ['[].toHex()', '[].toHex is not a function'],
  ['new Uint8Array(1).tohex()', '(intermediate value).tohex is not a function'],
  ['Math.sumPrecise([1])', 'Math.sumPrecise is not a function'],
  ['new (class extends Uint8Array { toHex() { return 3; } })().toHex()', 3],
  ['Uint8Array.prototype.toHex = () => 3; new Uint8Array(1).toHex()', 3],
  ['new Uint8Array(3).toBase64()', 'AAAA'],
  ['({}) instanceof Temporal.Instant', false],
  ['let count = 0; for (const key in new Uint8Array()) count++; count', 0],
])('%s behaves as in Node.js', (code, result) => {
  expect(runInOtherEngine(code)).toEqual({ reported: [], result });
});
