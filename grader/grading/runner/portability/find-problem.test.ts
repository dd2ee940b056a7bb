import { execFileSync } from 'node:child_process';
import { runInNewContext } from 'node:vm';
import type { Program } from 'acorn';
import { buildSync } from 'esbuild';
import { describe, expect, test } from 'vitest';
import { runInCompartments } from '../../../testing/isolate/run-in-compartments.ts';
import { parseCode } from '../compile/parse-code.ts';
import { findPortabilityProblem } from './find-problem.ts';
import { NODE_TARGET } from '../../../base/node-version.js';

function warningFor(contents: string): string | undefined {
  const { outputFiles } = buildSync({
    stdin: { contents, loader: 'ts' },
    ...{ bundle: true, treeShaking: false, format: 'esm', platform: 'node', target: NODE_TARGET, logLevel: 'silent' },
    ...{ sourcemap: 'external', outfile: 'out.js', write: false },
  });
  const [map = '', code = ''] = outputFiles.map(({ text }) => text);
  return findPortabilityProblem(parseCode(code, 'module') as Program, map)?.description;
}

test.each([
  ["(Intl as any)['DateTimeFormat']?.();", '`Intl.DateTimeFormat`'],
  ['const R = globalThis.RegExp; R.$1;', '`RegExp.$1`'],
  ['function f(Buffer) {} Buffer.from("a");', '`Buffer` is not available when'],
  ['new globalThis.ReadableStream();', '`ReadableStream`'],
  ['const { cwd } = process;', '`process.cwd`'],
  ['import "fs";', 'fs is not available'],
  ['export { ok } from "node:assert";', 'node:assert is not available'],
  ['export * from "node:os";', 'node:os is not available'],
  ['try { require("node:util"); } catch {}', 'node:util is not available'],
  ['for await (const x of all);', 'top-level `await`'],
  ['import.meta.url;', '`import.meta`'],
  ['import(name);', '`import()`'],
  ['const x = 1; eval("x");', "`eval` can't see"],
])('warns about %s', (source, expected) => {
  expect(warningFor(source)).toContain(expected);
});

test.each([
  'Object.groupBy([], f); a.union(b); m.getOrInsert(1, []); m.keys().take(2).toArray(); Iterator.from([]);',
  'Promise.try(f); RegExp.escape(text); Error.isError(e); /(?i:a)b/; new DisposableStack(); Temporal.Duration;',
  'const process = { cwd() {} }; process.cwd(); class Buffer {} new Buffer();',
  'let R = RegExp; R = mine; R.$1;',
  'const text = "globalThis.Buffer; Array.prototype.last = 1"; state.Buffer;',
  'process.env.DEBUG; console.table([]); /(?<!a)(?<b>c)/; { using a = f(); }',
  'log("events"); async function f() { for await (const x of await all); }',
  'var a = b, b = a; a.x = 1;',
])('does not warn about %s', (source) => {
  expect(warningFor(source)).toBeUndefined();
});

describe('compared with a real compartment', () => {
  const asScript = (body: string): string => `var $exports = { run() { ${body} } };`;

  test('warns about exactly the changes that fail', () => {
    const changes = [
      'Array.prototype.last = 1;',
      'const proto = Map.prototype; proto.first ??= 1;',
      'Object.assign(Math, { clamp: 1 });',
      "Object.defineProperty(Set.prototype, 'first', {});",
      'delete JSON.parse;',
      'console.log = () => {};',
      "process.env.DEBUG = '1';",
      'Error.stackTraceLimit = 50;',
      'Error.prototype.code = 1;',
      'globalThis.cache = {}; globalThis.cache.a = 1; cache.b = 2;',
      'const copy = Object.assign({}, Math); copy.PI = 3;',
      'const Set = {}; Set.a = 1;',
      'class Mine extends Map {} Mine.prototype.first = 1;',
    ];
    const results = runInCompartments(changes.map(asScript));
    expect(changes.filter(warningFor)).toEqual(changes.filter((_, i) => results[i] !== null));
  });

  /** Lists the globals, their members and their prototypes' members, as expressions. */
  const LIST_BUILT_INS = `
    const membersOf = (path, value) => Object(value) !== value || value === globalThis ? [] :
      Object.getOwnPropertyNames(value).map((key) => path + (/^\\w+$/.test(key) ? '.' + key : '["' + key + '"]'));
    return Object.getOwnPropertyNames(globalThis).flatMap((name) => [name,
      ...membersOf(name, globalThis[name]), ...membersOf(name + '.prototype', globalThis[name]?.prototype)]);`;
  /** Printing, which has its own tests, `eval`, an obsolete method, and properties of all functions. */
  const IGNORED =
    /^(console\.|process\.std(out|err)|eval$|RegExp\.prototype\.compile)|\.(arguments|caller|constructor|length|name|prototype)$/;
  const program = `console.log(JSON.stringify((() => { ${LIST_BUILT_INS} })()))`;
  const output = execFileSync(process.execPath, ['--no-warnings', '--input-type=module'], {
    input: program,
    encoding: 'utf8',
  });
  const local = (JSON.parse(output) as readonly string[]).filter((name) => !IGNORED.test(name));
  const isolated = new Set(runInCompartments([asScript(LIST_BUILT_INS)])[0] as readonly string[]);
  const warningOf = (name: string): string =>
    findPortabilityProblem(parseCode(name, 'module') as Program, '{ "sources": [""], "mappings": "AAAA" }')
      ?.description ?? '';

  test('warns about every built-in that is missing, and says so of no other', () => {
    expect(local.filter((name) => !isolated.has(name) && !warningOf(name))).toEqual([]);
    expect(local.filter((name) => isolated.has(name) && warningOf(name).includes('isolation'))).toEqual([]);
  });

  test("lacks only the language's globals that reveal garbage collection or share memory, and WebAssembly", () => {
    const language = runInNewContext('Object.getOwnPropertyNames(globalThis)') as readonly string[];
    expect(local.filter((name) => language.includes(name) && !isolated.has(name)).sort()).toEqual([
      'Atomics',
      'FinalizationRegistry',
      'SharedArrayBuffer',
      'WeakRef',
      'WebAssembly',
    ]);
  });
});
