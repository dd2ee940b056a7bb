import { SourceMap, type SourceMapPayload } from 'node:module';

/**
 * Node.js globals that a submission lacks in isolated (sandboxed) grading. Those that are forbidden in all grading are
 * not listed.
 */
const unavailableGlobals = [
  'AbortController',
  'AbortSignal',
  'Atomics',
  'Blob',
  'BroadcastChannel',
  'Buffer',
  'CustomEvent',
  'DOMException',
  'Event',
  'EventTarget',
  'File',
  'FinalizationRegistry',
  'FormData',
  'Headers',
  'MessageChannel',
  'Request',
  'Response',
  'SharedArrayBuffer',
  'URL',
  'URLSearchParams',
  'WeakRef',
  'WebAssembly',
  'WebSocket',
  'atob',
  'btoa',
  'fetch',
  'global',
  'Intl.DateTimeFormat',
  'process.cwd',
  'process.memoryUsage',
  'process.on',
  'process.pid',
  'process.platform',
  'process.stderr',
  'process.stdin',
  'process.stdout',
  'process.uptime',
  'process.version',
  'process.versions',
  // Language features that keep global state or are newer than the SES lockdown.
  'AsyncDisposableStack',
  'DisposableStack',
  'Error.isError',
  'RegExp.escape',
  'RegExp.lastMatch',
  ...Array.from({ length: 9 }, (_, i) => `RegExp.$${i + 1}`),
];
/** Built-in objects that are frozen in isolation. */
const frozenBuiltins =
  '(?:Array|ArrayBuffer|BigInt|Boolean|Function|Iterator|JSON|Map|Math|Number|Object|Promise|Reflect|RegExp|Set|String|Symbol|WeakMap|WeakSet)(?:\\.prototype)?';

/**
 * An esbuild `define` map that prefixes these globals with `globalThis.`. Shadowed names are left alone, so a text
 * search then finds only real uses.
 */
export const qualifiedGlobals: Readonly<Record<string, string>> = Object.fromEntries(
  unavailableGlobals.map((name) => [name, `globalThis.${name}`]),
);

const globalUsePattern = new RegExp(
  `\\bglobalThis\\.(${unavailableGlobals.map((name) => name.replaceAll(/[.$]/g, '\\$&')).join('|')})\\b`,
);
const builtinChangePattern = new RegExp(
  `(?<![\\w$.])(?:Object\\.(?:assign|definePropert(?:y|ies))\\()?(${frozenBuiltins})(?:(?<=\\(\\1),|(?:\\.[\\w$]+|\\[[^\\]\\n]*\\])\\s*=(?![=>]))`,
);

/**
 * Finds a use of an unavailable global or a change to a built-in in compiled code. Returns its source position, or
 * null.
 */
export function findIsolationProblem(
  code: string,
  map: string,
): { readonly what: string; readonly line: number; readonly column: number } | null {
  const [use, change] = [globalUsePattern.exec(code), builtinChangePattern.exec(code)];
  const found = use ?? change;
  if (!found) return null;
  const before = code.slice(0, found.index).split('\n');
  const { originalLine = 0, originalColumn = 0 } = new SourceMap(JSON.parse(map) as SourceMapPayload).findEntry(
    before.length - 1,
    before.at(-1)?.length ?? 0,
  ) as Partial<{ originalLine: number; originalColumn: number }>;
  const name = `\`${found[1] ?? ''}\``;
  return {
    what: use
      ? `${name} is not available when a part is graded in isolation`
      : `${name} can't be changed when a part is graded in isolation: write a function of your own`,
    line: originalLine + 1,
    column: originalColumn + 1,
  };
}
