/**
 * What a submission can use on a course's machine: in isolation, and on the oldest supported Node.js.
 * `find-problem.test.ts` compares these lists with a real compartment.
 */

export const OLDEST_NODE = 20;

const names = (list: string): ReadonlySet<string> => new Set(list.trim().split(/\s+/));

/** The globals that exist there, from SES or from `createGuardedGlobals`. */
export const availableGlobals = names(`
  AggregateError Array ArrayBuffer BigInt BigInt64Array BigUint64Array Boolean DataView Date Error EvalError Function
  Infinity Int16Array Int32Array Int8Array JSON Map Math NaN Number Object Promise Proxy RangeError ReferenceError
  Reflect RegExp Set String Symbol SyntaxError TextDecoder TextEncoder TypeError URIError Uint16Array Uint32Array
  Uint8Array Uint8ClampedArray WeakMap WeakSet decodeURI decodeURIComponent encodeURI encodeURIComponent escape
  globalThis isFinite isNaN parseFloat parseInt undefined unescape
  Float32Array Float64Array Intl clearImmediate clearInterval clearTimeout console crypto performance process
  queueMicrotask setImmediate setInterval setTimeout structuredClone
`);

/** Globals that have only these members in isolation. */
export const reducedGlobals: ReadonlyMap<string, ReadonlySet<string>> = new Map([
  ['crypto', names('getRandomValues randomUUID')],
  ['performance', names('now')],
  ['process', names('abort argv env exit hrtime kill nextTick reallyExit stderr stdout')],
]);

/** Members that are missing in isolation, because they depend on global state or are newer than SES. */
export const removedMembers = names(`
  Error.isError Intl.DateTimeFormat RegExp.escape RegExp.input RegExp.lastMatch RegExp.lastParen RegExp.leftContext
  RegExp.rightContext RegExp.$_ RegExp.$& RegExp.$+ RegExp.$\` RegExp.$' RegExp.$1 RegExp.$2 RegExp.$3 RegExp.$4
  RegExp.$5 RegExp.$6 RegExp.$7 RegExp.$8 RegExp.$9
`);

/** Globals and static members that the oldest Node.js lacks. */
export const newerMembers = names(`
  Array.fromAsync Intl.DurationFormat Iterator JSON.isRawJSON JSON.rawJSON Map.groupBy Math.f16round Math.sumPrecise
  Object.groupBy Promise.try Promise.withResolvers Uint8Array.fromBase64 Uint8Array.fromHex
`);

/** Methods that the oldest Node.js lacks, by class. No object from the harness has a method with one of these names. */
export const newerMethods: Readonly<Record<string, ReadonlySet<string>>> = {
  DataView: names('getFloat16 setFloat16'),
  Iterator: names('toArray'),
  Map: names('getOrInsert getOrInsertComputed'),
  Set: names('difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union'),
  Uint8Array: names('setFromBase64 setFromHex toBase64 toHex'),
  WeakMap: names('getOrInsert getOrInsertComputed'),
};

/** Methods that its iterators lack, but that arrays or objects from the harness have. */
export const iteratorHelpers = names('drop every filter find flatMap forEach map reduce some take');
