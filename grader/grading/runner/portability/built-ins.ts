/** What a submission can use in isolation. `find-problem.test.ts` compares these lists with a real compartment. */

const names = (list: string): ReadonlySet<string> => new Set(list.trim().split(/\s+/));

/** The globals that exist there, from SES or from `createGuardedGlobals`. */
export const availableGlobals = names(`
  AggregateError Array ArrayBuffer BigInt BigInt64Array BigUint64Array Boolean DataView Date Error EvalError Function
  Infinity Int16Array Int32Array Int8Array Iterator JSON Map Math NaN Number Object Promise Proxy RangeError
  ReferenceError Reflect RegExp Set String Symbol SyntaxError Temporal TextDecoder TextEncoder TypeError URIError URL
  URLSearchParams Uint16Array Uint32Array Uint8Array Uint8ClampedArray WeakMap WeakSet decodeURI decodeURIComponent
  encodeURI encodeURIComponent escape globalThis isFinite isNaN parseFloat parseInt undefined unescape
  AsyncDisposableStack DisposableStack Float16Array Float32Array Float64Array Intl SuppressedError clearImmediate
  clearInterval clearTimeout console crypto performance process queueMicrotask setImmediate setInterval setTimeout
  structuredClone
`);

/** Globals that have only these members in isolation. */
export const reducedGlobals: ReadonlyMap<string, ReadonlySet<string>> = new Map([
  ['crypto', names('getRandomValues randomUUID')],
  ['performance', names('now')],
  ['process', names('abort argv env exit hrtime kill nextTick reallyExit stderr stdout')],
]);

/** Members that are missing in isolation, because they depend on global state. */
export const removedMembers = names(`
  Intl.DateTimeFormat RegExp.input RegExp.lastMatch RegExp.lastParen RegExp.leftContext RegExp.rightContext RegExp.$_
  RegExp.$& RegExp.$+ RegExp.$\` RegExp.$' RegExp.$1 RegExp.$2 RegExp.$3 RegExp.$4 RegExp.$5 RegExp.$6 RegExp.$7
  RegExp.$8 RegExp.$9 URL.createObjectURL URL.revokeObjectURL
`);
