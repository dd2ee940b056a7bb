import { expect, test } from 'vitest';
import { isStateless } from './module-state.ts';
import { parseCode } from './parse-code.ts';

test.each([
  'var { timing } = $harness; var LEASE_MS = Math.floor(timing.min / 2); export { LEASE_MS };',
  'var RULES = [decide]; var TYPES = new Set(["vote"]); function decide() { return RULES.some(TYPES.has); }',
  'var slotOf = (state) => state.slot; function vote(state) { slotOf(state).votes.push(1); }',
  'var OK = { ok: true }; var reply = () => OK;',
  'var NIL = "nil"; function vote(state) { let count = 0; count++; state.votes[NIL] = count; }',
])('concurrent runs can share %s', (code) => {
  expect(isStateless(parseCode(code, 'module'))).toBe(true);
});

test.each([
  'var count = 0; function next() { return ++count; }',
  'var isBusy = false; function begin() { [isBusy] = [true]; }',
  'var last;',
  'var pending = new Map();',
  'var queue = [];',
  'var seen = new Set([0]); function see(index) { seen.add(index); }',
  'var byNode = {};',
  'var shared = { queue: [] };',
  'var totals = { sent: 0 }; function send() { totals.sent += 1; }',
  'function apply() { apply.isRunning = true; }',
  'var next = (() => { let count = 0; return () => count++; })();',
  'var Cache = class { static entries = new Map(); };',
])('concurrent runs could disturb each other through %s', (code) => {
  expect(isStateless(parseCode(code, 'module'))).toBe(false);
});
