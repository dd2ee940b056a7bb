import { expect, test } from 'vitest';
import { isStateless } from './module-state.ts';
import { parseCode } from './parse-code.ts';

test.each([
  'var { timing } = $harness; var LEASE_MS = Math.floor(timing.min / 2); export { LEASE_MS };',
  'var RULES = [decide]; var TYPES = new Set(["vote"]); function decide(m) { return TYPES.has(m) || RULES.some((rule) => rule(m)); }',
  'var RULES = [() => 1]; function run() { for (const rule of RULES) rule(); }',
  'var TIMES = { retry: { min: 5 } }; function wait(state) { const { min } = TIMES.retry; state.ms = min + TIMES.retry.min; }',
  'var log = { last: (s) => s.n, next(s) { return log.last(s) + 1; } }; export { log };',
  'function lock() {} function run(other) { const rules = [other ?? lock]; rules.some((rule) => rule()); }',
  'var byTerm = (a, b) => a.term - b.term; function order(all) { return all.sort(byTerm); }',
  'var OK = { ok: true }; var reply = () => ({ ...OK });',
  'var slotOf = (state) => state.slot; function vote(state) { slotOf(state).votes.push(1); }',
  'var OK = Object.freeze({ ok: true }); var reply = () => OK;',
  'var NIL = "nil"; function vote(state) { let count = 0; count++; state.votes[NIL] = count; }',
])('concurrent runs can share %s', (code) => {
  expect(isStateless(parseCode(code, 'module'))).toBe(true);
});

test.each([
  'var count = 0; function next() { return ++count; }',
  'var isBusy = false; function begin() { [isBusy] = [true]; }',
  'var last;',
  'var round = { n: 0 }; function step(other) { for (const one of [other ?? round]) one.n++; }',
  'var round = { isOver: false }; var end = (one) => { one.isOver = true; }; var step = () => end(round);',
  'var round = { n: 0, next() { return ++this.n; } }; var step = () => round.next();',
  'var round = { n: 0 }; var get = () => round; var step = () => get().n++;',
  'var round = { n: 0 }; var same = round; function step() { const one = same; one.n++; }',
  'var round = { n: 0 }; var step = () => Object.assign(round, { n: 1 });',
  'var round = { n: 0 }; var step = () => delete round?.n;',
  'var round = { n: 0 }; var step = (one = round) => one.n++;',
  'var round = { n: 0 }; var step = () => round.valueOf().n++;',
  'var round = { n: 0 }; function step(m) { ({ n: round.n } = m); }',
  'var round = { n: 0 }; function step(state) { state.own = { round }; }',
  'var all = [{ n: 0 }]; var step = () => all.forEach((one) => one.n++);',
  'var all = [{ n: 0 }]; function step() { for (const one of all) one.n++; }',
  'var all = [{ n: 0 }]; function step() { const [one] = all; one.n++; }',
  'var all = [{ n: 0 }]; var step = () => [...all][0].n++;',
  'var all = Object.freeze([{ n: 0 }]); var step = () => all[0].n++;',
  'var all = [0]; var step = () => all.map((n, i, same) => same[i]++);',
  'var all = [0]; var step = () => all["push"](1);',
  'var last = 0; function step(all) { for (last of all); }',
  'var step = function self() { self.n = 1; };',
  'function step() { mark(step); } function mark(one) { one.n = 1; }',
  'function step() { globalThis.n = 1; }',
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

test('code that is too deep to analyse may have state', () => {
  expect(isStateless(parseCode(`var read = (a) => a${'.b'.repeat(30_000)};`, 'module'))).toBe(false);
});
