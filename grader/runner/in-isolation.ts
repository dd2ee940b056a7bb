import { SourceMap, type SourceMapPayload } from 'node:module';

/** What Node.js has and isolated code doesn't; what refuses there as it does elsewhere is no part of it. */
const absent = [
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
  // Of the language itself, what would remember or is newer than the hardening.
  'AsyncDisposableStack',
  'DisposableStack',
  'Error.isError',
  'RegExp.escape',
  'RegExp.lastMatch',
  ...Array.from({ length: 9 }, (_, i) => `RegExp.$${i + 1}`),
];
/** The language's own objects, which nobody may change there. */
const frozen =
  '(?:Array|ArrayBuffer|BigInt|Boolean|Function|Iterator|JSON|Map|Math|Number|Object|Promise|Reflect|RegExp|Set|String|Symbol|WeakMap|WeakSet)(?:\\.prototype)?';

/**
 * For the compiler: these names, where nothing of the code's own has them, are written out. That changes nothing but that they can be found.
 */
export const namesWrittenOut: Readonly<Record<string, string>> = Object.fromEntries(
  absent.map((name) => [name, `globalThis.${name}`]),
);

const uses = new RegExp(`\\bglobalThis\\.(${absent.map((name) => name.replaceAll(/[.$]/g, '\\$&')).join('|')})\\b`);
const changes = new RegExp(
  `(?<![\\w$.])(?:Object\\.(?:assign|definePropert(?:y|ies))\\()?(${frozen})(?:(?<=\\(\\1),|(?:\\.[\\w$]+|\\[[^\\]\\n]*\\])\\s*=(?![=>]))`,
);

/** What compiled code does that it can't do in isolation, with its place in the source; null where nothing of that kind is seen. */
export function refusedInIsolation(
  code: string,
  map: string,
): { readonly what: string; readonly line: number; readonly column: number } | null {
  const [use, change] = [uses.exec(code), changes.exec(code)];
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
