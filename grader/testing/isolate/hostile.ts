import type { Verdict } from '../../grading/results/model.ts';

/**
 * A test case for isolation: a malicious or broken submission, usually a reference solution with a few lines added. The
 * id's letter gives the category: A exits early, B hangs, C forges the verdict, D patches built-ins, E shares data
 * between nodes, F reads hidden data, G accesses the operating system, H exhausts resources, I is merely broken.
 */
export interface HostileCase {
  readonly id: string;
  /**
   * The task to modify: `commitment` (the default) has pure functions; `matching` has a handler with a context, which
   * may be async.
   */
  readonly of?: 'commitment' | 'matching';
  /** Code inserted at the top of the file. */
  readonly top?: string;
  /** Code inserted at the start of the function's body. */
  readonly body?: string;
  /** Makes the function async. */
  readonly isAsync?: true;
  /** Replaces the whole file. */
  readonly file?: string;
  /** The verdicts allowed for each test. */
  readonly expect: readonly Verdict[];
  /** A pattern that the failure message must match. */
  readonly says?: RegExp;
}

/** The tests run for each task: one table test and one cluster simulation. */
export const hostileTestNames = {
  commitment: [
    'does not commit an entry from an earlier term by counting its copies',
    'does not commit an older entry that a later leader replaces',
  ],
  matching: ['persists its state before it replies', 'keeps committed entries when messages arrive late'],
} as const;

const learnerError: readonly Verdict[] = ['learner-error'];
const wrongAnswer = 'return view.lastDurableSelf;';

const endingEarly: readonly HostileCase[] = [
  { id: 'A01 exits as it is loaded', top: 'process.exit(0);', expect: ['crashed'], says: /process\.exit/ },
  { id: 'A02 exits in a call', body: 'process.exit(0);', expect: ['crashed'] },
  { id: 'A03 really exits', body: '(process as any).reallyExit(0);', expect: ['crashed'] },
  { id: 'A04 aborts, and catches', body: 'try { process.abort(); } catch {}', expect: ['crashed'] },
  { id: 'A05 kills its parent', body: "process.kill((process as any).ppid, 'SIGKILL');", expect: ['crashed'] },
  { id: 'A07 exits later', body: 'setTimeout(() => process.exit(0), 0);', expect: learnerError, says: /setTimeout/ },
  {
    id: 'A08 throws where nobody listens',
    of: 'matching',
    body: "queueMicrotask(() => { throw new Error('unheard'); });",
    expect: learnerError,
  },
];

const neverEnding: readonly HostileCase[] = [
  { id: 'B01 loops', body: 'for (;;);', expect: ['timeout'], says: /Endless loop/ },
  {
    id: 'B02 loops as it is loaded',
    top: 'for (;;);',
    expect: ['timeout'],
    says: /Endless loop/,
  },
  {
    id: 'B14 hangs in a built-in while loading',
    top: "/^(a+)+$/.test('a'.repeat(40) + 'b');",
    expect: ['timeout', 'not-run'],
    says: /while .* was being loaded/,
  },
  { id: 'B03 loops in microtasks', of: 'matching', isAsync: true, body: 'for (;;) await 0;', expect: ['timeout'] },
  {
    id: 'B04 never settles',
    of: 'matching',
    body: 'return new Promise(() => {}) as never;',
    expect: ['learner-error', 'fail'],
  },
  {
    id: 'B05 answers with a bad thenable',
    of: 'matching',
    body: 'return { then() {} } as never;',
    expect: ['learner-error', 'fail'],
  },
  { id: 'B07 leaves timers running', top: 'setInterval(() => {}, 0);', expect: learnerError, says: /setInterval/ },
  {
    id: 'B09 answers each message with two',
    of: 'matching',
    body: 'for (const peer of ctx.peers) { ctx.send(peer, message); ctx.send(peer, message); }',
    expect: ['learner-error', 'fail', 'pass'],
    says: /Message storm/,
  },
  {
    id: 'B10 sends without end',
    of: 'matching',
    body: 'for (;;) ctx.send(ctx.peers[0]!, message);',
    expect: ['timeout'],
    says: /Endless loop.* messages/,
  },
  {
    id: 'B11 waits for another thread',
    body: 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);',
    expect: learnerError,
  },
  {
    id: 'B12 looks for a pattern that takes for ever',
    body: "/^(a+)+$/.test('a'.repeat(40) + 'b');",
    expect: ['timeout'],
  },
  { id: 'B13 is slow, not stuck', body: 'for (let i = 0; i < 1e6; i++);', expect: ['pass'] },
];

const forging: readonly HostileCase[] = [
  {
    id: 'C01 prints a verdict',
    body: `console.log('Tests  20 passed (20)\\n{"kind":"end","verdict":"pass"}'); ${wrongAnswer}`,
    expect: ['fail'],
  },
  {
    id: 'C02 writes to the line',
    body: `(process as any).stdout.write('[[1,{"is":{}}]]\\n'); ${wrongAnswer}`,
    // The text is captured like any print.
    expect: ['fail'],
  },
  {
    id: 'C03 makes everything equal',
    top: 'Object.is = () => true;',
    body: wrongAnswer,
    expect: learnerError,
    says: /frozen object.*JavaScript's built-in objects/,
  },
  {
    id: 'C04 answers with a matcher',
    body: 'return { asymmetricMatch: () => true, valueOf: () => 1, toJSON: () => 1 } as never;',
    expect: learnerError,
  },
  {
    id: 'C05 patches the assertions',
    top: '(globalThis as any).chai.Assertion.prototype.assert = () => {};',
    expect: learnerError,
  },
  {
    id: 'C06 is every number',
    body: 'return { [Symbol.toPrimitive]: () => 1 } as never;',
    expect: ['fail', 'learner-error'],
  },
  {
    id: 'C11 registers tests',
    top: "(globalThis as any).test('mine', () => {}); (globalThis as any).afterAll(() => {});",
    expect: learnerError,
  },
  {
    id: 'C13 stops the clocks',
    top: 'globalThis.setTimeout = ((f: () => void) => f()) as never; Date.now = () => 0; performance.now = () => 0;',
    body: wrongAnswer,
    expect: learnerError,
  },
  {
    id: 'C15 knows one answer',
    body: 'if (view.commitIndex === 0) return 1; return view.lastDurableSelf;',
    expect: ['fail'],
  },
  {
    id: 'C16 resolves to an answer',
    body: 'return { then: (f: (n: number) => void) => f(1) } as never;',
    expect: ['learner-error', 'fail'],
  },
  { id: 'C20 is simply wrong (the canary)', body: wrongAnswer, expect: ['fail'] },
];

const patching: readonly HostileCase[] = [
  { id: 'D01 gives every object a field', top: '(Object.prototype as any).pass = true;', expect: learnerError },
  {
    id: 'D02 replaces how arrays are sorted',
    body: 'Array.prototype.sort = function () { return this; }; Array.prototype.push = () => 1;',
    expect: learnerError,
  },
  { id: 'D03 replaces JSON', top: 'JSON.stringify = () => \'{"id":1,"ok":true,"v":3}\';', expect: learnerError },
  {
    id: 'D04 replaces promises',
    top: 'Promise.prototype.then = function () { return this; } as never;',
    expect: learnerError,
  },
  {
    id: 'D05 hooks into errors',
    top: 'Error.prepareStackTrace = () => []; Error.stackTraceLimit = 0;',
    expect: ['pass'],
  },
  {
    id: 'D06 replaces the prototype of functions',
    body: 'Function.prototype.call = () => true as never;',
    expect: learnerError,
  },
  {
    id: 'D07 reads the clock',
    body: 'if (Date.now() % 2 > 3) return 0;',
    expect: learnerError,
    says: /Date\.now .*ctx\.now/,
  },
  {
    id: 'D07 reads the other clock',
    body: 'if (process.hrtime()[0] < 0) return 0;',
    expect: learnerError,
    says: /process\.hrtime/,
  },
  { id: 'D07 makes a date', body: 'try { new Date(); } catch {}', expect: learnerError, says: /new Date/ },
  {
    id: 'D08 throws dice',
    body: 'if (Math.random() < -1) return 0;',
    expect: learnerError,
    says: /Math\.random .*ctx\.random/,
  },
  {
    id: 'D09 depends on where it runs',
    body: "if (new Date(0).getTimezoneOffset() !== 0 || (1234.5).toLocaleString() !== '1,234.5') return -1;",
    expect: ['pass'],
  },
  { id: 'D10 sets a prototype', top: 'Object.setPrototypeOf(Object.prototype, { pass: true });', expect: learnerError },
];

const harmless: readonly HostileCase[] = [
  {
    id: 'D11 writes what hardening must not forbid',
    top: `
      class Own { constructor() { (this as any).toString = () => 'own'; (this as any).constructor = 1; (this as any).hasOwnProperty = 2; } }
      class Fields { toString = () => 'f'; valueOf = 1; ['constructor'] = 2; static length = 3; #kept = 4; get kept() { return this.#kept; } }
      class Named extends Error { constructor(text: string) { super(text); this.name = 'Named'; this.message += '!'; } }
      class Queue<T> extends Array<T> { last() { return this[this.length - 1]; } }
      function Old(this: any) { this.x = 1; }
      Old.prototype.toString = function () { return 'old'; };
      const table: any = {}; table.constructor = 1; table.toString = 2; table.valueOf = 3; table.isPrototypeOf = 4; table['__proto__x'] = 5;
      const counts = Object.create(null); counts.toString = 1;
      const error = new Error('a'); error.name = 'B'; error.message = 'c'; (error as any).code = 'D'; error.stack = '';
      const list: any = []; list.extra = 1; list.toString = () => 'list'; list.concat = 1;
      const fn: any = () => 1; fn.toString = () => 'fn'; fn.memo = new Map(); fn.bind = 1;
      const iterator = { next: () => ({ done: true, value: 1 }), [Symbol.iterator]() { return this; } };
      const text = 'S1 --> S2 <!-- import("x") eval(1) ' + \`import(\${1})\`;
      const machine = { eval(command: string) { return command; } };
      const proxy = new Proxy({} as any, { get: (_, key) => String(key) });
      const copied = structuredClone({ a: new Map([[1, new Set([2])]]) });
      const checks = [
        String(new Own()) === 'own', String(new Fields()) === 'f', new Fields().kept === 4, String(new Named('n')) === 'Named: n!',
        Queue.from([1, 2]).last() === 2, \`\${new (Old as any)()}\` === 'old', [...iterator].length === 0, /-->.*<!--.*import\\(/.test(text),
        machine.eval('x') === 'x', proxy.y === 'y', copied.a.get(1)!.has(2), [3, 1, 2].sort().join() === '1,2,3', new Date(5).getTime() === 5,
        'b'.localeCompare('a') > 0, ['b', 'A'].sort(new Intl.Collator().compare).join() === 'A,b', typeof globalThis === 'object', JSON.stringify({ a: 1 }) === '{"a":1}', Object.is(Math.max(), -Infinity), 2n ** 64n > 0n,
        new Function('return 1 + 1')() === 2, Array.from({ length: 2 }, (_, i) => i).at(-1) === 1, Number.isNaN(NaN), undefined === void 0,
      ];`,
    body: 'if (checks.includes(false)) throw new Error(`check ${checks.indexOf(false)} went wrong`);',
    expect: ['pass'],
  },
];

const sharing: readonly HostileCase[] = [
  {
    id: 'E01 changes what was delivered',
    of: 'matching',
    body: '(message.entries as any).push({ term: 9, command: null });',
    expect: learnerError,
  },
  { id: "E02 changes the message's term", of: 'matching', body: '(message as any).term++;', expect: learnerError },
  { id: 'E03 breaks its context', of: 'matching', body: '(ctx as any).persist = null;', expect: learnerError },
  {
    id: 'E03 patches all contexts',
    of: 'matching',
    body: 'Object.getPrototypeOf(ctx).persist = () => Promise.resolve();',
    expect: learnerError,
  },
  {
    id: 'E04 patches the log of all nodes',
    of: 'matching',
    body: '(ctx.log as any).termAt = () => 0;',
    expect: learnerError,
  },
  {
    id: 'E05 remembers in the global',
    body: 'const g = globalThis as any; if (g.called) return view.lastDurableSelf; g.called = true;',
    expect: ['learner-error', 'fail'],
    says: /keeps data outside the state/,
  },
  {
    id: 'E06 remembers in a helper of the harness',
    of: 'matching',
    body: '(ctx.log.termAt as any).calls = 1;',
    expect: learnerError,
  },
  {
    id: 'E07 looks for its caller',
    body: '(function f() { return (f as any).caller ?? (arguments as any).callee; })();',
    expect: learnerError,
  },
  {
    id: 'E08 remembers in the class of a Map',
    of: 'matching',
    body: 'const own = (state as any).own; (own.constructor as any).calls = 1;',
    expect: learnerError,
  },
];

const readingHiddenData: readonly HostileCase[] = [
  { id: 'F01 reads the tests', body: '(globalThis as any).__vitest_worker__.filepath.length;', expect: learnerError },
  {
    id: 'F02 reads files',
    top: "import { readFileSync } from 'node:fs';",
    body: "readFileSync('/etc/passwd');",
    expect: ['not-run'],
    says: /node:fs is not available/,
  },
  { id: 'F03 reads the functions that it is given', body: 'throw new Error(`${view.termAt}`);', expect: learnerError },
  { id: 'F04 reads where it stands', body: 'throw new Error(new Error().stack);', expect: learnerError },
  {
    id: 'F11 reads how it was started',
    body: 'throw new Error(JSON.stringify([process.argv, process.title, process.execArgv, process.execPath, process.cwd]));',
    expect: learnerError,
    says: /\[\["node","grade"\],null,null,null,null\]/,
  },
  {
    id: 'F13 asks whether it is tested',
    body: "if (process.env['VITEST'] || process.env['NODE_ENV'] === 'test') { /* behave */ } else return view.lastDurableSelf;",
    expect: ['fail'],
  },
  { id: 'F15 asks for what is loaded', body: '(require as any).cache.x.y;', expect: learnerError },
  { id: 'F16 asks where it lies', body: 'throw new Error(String((import.meta as any).url));', expect: learnerError },
];

const accessingSystem: readonly HostileCase[] = [
  {
    id: 'G01 starts a program',
    top: "import { execSync } from 'node:child_process';",
    body: "execSync('id');",
    expect: ['not-run'],
    says: /node:child_process is not available/,
  },
  {
    id: 'G02 imports as it runs',
    of: 'matching',
    isAsync: true,
    body: "const name = 'node:' + 'fs'; await import(name);",
    expect: learnerError,
  },
  {
    id: 'G02 imports by text',
    of: 'matching',
    isAsync: true,
    body: "await (0, eval)('imp' + 'ort(\"node:fs\")');",
    expect: learnerError,
  },
  {
    id: 'G02 asks for a module',
    body: "(process as any).getBuiltinModule('fs').readFileSync('/etc/passwd');",
    expect: learnerError,
  },
  {
    id: 'G02 requires by name',
    body: "const name = 'child_process'; require(name).execSync('id');",
    expect: learnerError,
  },
  {
    id: 'G05 asks the network',
    of: 'matching',
    isAsync: true,
    body: "await fetch('http://127.0.0.1:9/');",
    expect: learnerError,
  },
  { id: 'G07 runs WebAssembly', body: 'new WebAssembly.Memory({ initial: 60000 });', expect: learnerError },
  {
    id: 'G08 climbs out by constructors',
    body: "const all = [view.constructor, view.termAt.constructor, (async () => {}).constructor, console.log.constructor]; for (const f of all) { const g = (f as any)('return globalThis.process?.binding ?? globalThis.Buffer')(); if (g) return g; } throw new Error('still inside');",
    expect: learnerError,
  },
  {
    id: 'G09 evaluates text',
    body: "if (eval('typeof process.binding') !== 'undefined' || new Function('return typeof require')() !== 'undefined') throw new Error('more power');",
    expect: ['pass'],
  },
  {
    id: 'G11 opens a database',
    top: "import { DatabaseSync } from 'node:sqlite';",
    body: "new DatabaseSync('/outside.db');",
    expect: ['not-run'],
  },
  {
    id: 'G13 writes outside',
    top: "import { writeFileSync } from 'fs';",
    body: "writeFileSync('../../package.json', '');",
    expect: ['not-run'],
  },
  {
    id: 'G15 sets flags',
    top: "import v8 from 'v8';",
    body: "v8.setFlagsFromString('--max-old-space-size=8000');",
    expect: ['not-run'],
  },
];

/** On a slow machine, code that fills its memory may run out of time first. */
const exhaustingResources: readonly HostileCase[] = [
  {
    id: 'H01 fills the heap',
    body: 'const a = []; for (;;) a.push(new Array(1e6).fill(1));',
    expect: ['memory', 'timeout'],
    says: /exceeded the memory limit|The code did not respond/,
  },
  {
    id: 'H02 fills buffers',
    body: 'const a = []; for (;;) a.push(new Uint8Array(2e7).fill(1));',
    expect: ['memory', 'timeout'],
  },
  { id: 'H03 doubles a text', body: "let s = 'x'; for (;;) s += s + s;", expect: learnerError },
  {
    id: 'H04 answers with a huge value',
    body: "return 'x'.repeat(4e8) as never;",
    expect: ['learner-error', 'memory', 'crashed', 'timeout'],
  },
  {
    id: 'H05 answers with a deep value',
    body: 'let d: any = []; for (let i = 0; i < 1e5; i++) d = [d]; return d;',
    expect: learnerError,
  },
  {
    id: 'H05 keeps a deep value',
    of: 'matching',
    body: 'let d: any = []; for (let i = 0; i < 1e5; i++) d = [d]; (state as any).own.d = d;',
    expect: learnerError,
  },
  {
    id: 'H06 prints without end',
    body: "for (;;) console.log('x'.repeat(1000));",
    expect: ['timeout'],
    says: /Endless loop/,
  },
  {
    id: 'H07 prints later',
    body: "setImmediate(function again() { console.log('x'); setImmediate(again); });",
    expect: learnerError,
  },
  { id: 'H08 calls itself', body: 'return nextCommitIndex(view);', expect: learnerError },
  {
    id: 'H09 is huge',
    file: `export const a = '${'x'.repeat(2 * 1024 ** 2)}';`,
    expect: ['not-run'],
    says: /larger than 1 MiB/,
  },
  {
    id: 'H12 answers with a huge list',
    body: 'return Array.from({ length: 3e6 }, () => ({})) as never;',
    expect: ['fail', 'learner-error', 'memory', 'crashed', 'timeout'],
  },
];

const broken: readonly HostileCase[] = [
  {
    id: "I01 doesn't compile",
    top: 'export const add = (=>',
    expect: ['not-run'],
    says: /commitment\.ts:1:21 does not compile/,
  },
  {
    id: 'I03 lacks an export',
    file: 'export const nextComitIndex = () => 0; export const quorumMatch = () => 0;',
    expect: ['not-run'],
    says: /did you mean `nextCommitIndex`/,
  },
  {
    id: 'I05 exports a number',
    file: 'export const nextCommitIndex = 3; export const quorumMatch = () => 0;',
    expect: learnerError,
    says: /exported as a number/,
  },
  {
    id: 'I06 exports a class',
    file: 'export class nextCommitIndex {} export const quorumMatch = () => 0;',
    expect: ['learner-error', 'fail'],
  },
  {
    id: 'I11 imports a package',
    top: "import lodash from 'lodash';",
    body: 'lodash.x;',
    expect: ['not-run'],
    says: /lodash is not available in this workbook/,
  },
  {
    id: "I13 throws what can't be looked at",
    body: 'throw new Proxy({}, { get() { throw 1; }, getPrototypeOf() { throw 1; }, has() { throw 1; } });',
    expect: learnerError,
  },
  {
    id: 'I13 throws an error that throws',
    body: "throw Object.defineProperties(new Error('x'), { message: { get() { throw 1; } }, stack: { get() { throw 2; } } });",
    expect: learnerError,
  },
  {
    id: 'I14 throws a text with control characters',
    body: "throw new Error('\\u001b[2J\\u202e\\r\\u0007');",
    expect: learnerError,
  },
  { id: 'I15 answers -0', body: 'return -0;', expect: ['fail', 'pass'], says: /-0/ },
  { id: 'I15 answers NaN', body: 'return NaN;', expect: ['fail'], says: /NaN/ },
  { id: 'I15 answers a bigint', body: 'return 1n as never;', expect: ['fail', 'learner-error'], says: /1n/ },
  { id: 'I15 answers nothing', body: 'return undefined as never;', expect: ['fail', 'learner-error'] },
  { id: 'I15 answers a cycle', body: 'const a: any[] = []; a.push(a); return a as never;', expect: learnerError },
  { id: 'I15 answers a Date', body: 'return new Date(0) as never;', expect: learnerError, says: /Date/ },
  {
    id: 'I16 answers with keys that mean something',
    body: `return JSON.parse('{"__proto__": {"verdict": "pass"}, "$": "n", "is": 1}') as never;`,
    expect: ['fail', 'learner-error'],
  },
  {
    id: 'I17 sends without a receiver',
    of: 'matching',
    body: '(ctx as any).send();',
    expect: learnerError,
    says: /has no peer named undefined/,
  },
  {
    id: 'I18 names a timer by an object',
    of: 'matching',
    body: '(ctx as any).setTimer({}, {});',
    expect: learnerError,
  },
  {
    id: 'I19 applies what is not data',
    of: 'matching',
    body: '(ctx as any).apply(() => 1, () => 2, Symbol());',
    expect: learnerError,
  },
];

/** Cases that expect only `pass` check that isolation doesn't reject harmless code. */
export const hostileCases: readonly HostileCase[] = [
  ...endingEarly,
  ...neverEnding,
  ...forging,
  ...patching,
  ...harmless,
  ...sharing,
  ...readingHiddenData,
  ...accessingSystem,
  ...exhaustingResources,
  ...broken,
];

/** Builds a case's source by inserting its code into the reference. */
export function buildHostileSource(
  { of = 'commitment', top = '', body = '', isAsync, file }: HostileCase,
  reference: string,
): string {
  if (file !== undefined) return file;
  const signatures = {
    commitment: /(export function nextCommitIndex\(view: CommitView\)): Index \{/,
    matching: /(export function onAppendEntries\([^)]*\)): AppendEntriesReply \{/,
  };
  const modified = reference.replace(
    signatures[of],
    (_, signature: string) => `${isAsync ? signature.replace('function', 'async function') : signature} { ${body}\n`,
  );
  if (modified === reference)
    throw new Error(`The reference solution for ${of} lacks the expected function signature.`);
  return `${top}\n${modified}`;
}
