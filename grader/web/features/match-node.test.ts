import { createContext, runInContext } from 'node:vm';
import { expect, test } from 'vitest';
import { NODE_VERSION } from '../../support/node-version.js';
import { hasBuiltIn } from './built-in-slot.ts';
import { matchNodeBuiltIns, NEWER_BUILT_INS, OPTIONAL_BUILT_INS } from './match-node.ts';
import { REQUIRED_BUILT_INS } from './required-features.ts';

/** Runs code in a new realm that lacks some built-ins, and has one that Node.js lacks. */
function runInOtherEngine(code: string) {
  const context = createContext();
  const scope = runInContext(
    `delete Map.prototype.getOrInsert; delete globalThis.Temporal; delete globalThis.DisposableStack;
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
  expect(NEWER_BUILT_INS.filter((path) => hasBuiltIn(path))).toEqual([]);
});

test.each([
  ['new Map().getOrInsert(1, 2)', 'Map.prototype.getOrInsert'],
  ['Temporal.Duration.from({ seconds: 1 })', 'Temporal'],
  ['new Temporal.Instant(0n)', 'Temporal'],
  ['new (class extends DisposableStack {})()', 'DisposableStack'],
  ['({ [Symbol.dispose]() {} })', 'Symbol.dispose'],
  ['try { new DisposableStack(); } catch {} Temporal.Now.instant()', 'DisposableStack'],
])('%s reports %s', (code, name) => {
  expect(runInOtherEngine(code).reported).toEqual([name]);
});

test.each([
  ['[].getOrInsert(1, 2)', '[].getOrInsert is not a function'],
  ['new Map().getOrinsert(1, 2)', '(intermediate value).getOrinsert is not a function'],
  ['Math.sumPrecise([1])', 'Math.sumPrecise is not a function'],
  ['new (class extends Map { getOrInsert() { return 3; } })().getOrInsert()', 3],
  ['Map.prototype.getOrInsert = () => 3; new Map().getOrInsert()', 3],
  ['new WeakMap().getOrInsert({}, 3)', 3],
  ['({}) instanceof Temporal.Instant', false],
  ['let count = 0; for (const key in new Map()) count++; count', 0],
])('%s behaves as in Node.js', (code, result) => {
  expect(runInOtherEngine(code)).toEqual({ reported: [], result });
});
