import { membersOf, slotOf } from './built-in-slot.ts';

/** The built-ins that Node.js has, and that a browser with the required ones may still lack. */
export const OPTIONAL_BUILT_INS: readonly string[] = [
  'Array.fromAsync',
  ...membersOf('ArrayBuffer.prototype', 'resize transfer transferToFixedLength'),
  'AsyncDisposableStack',
  ...membersOf('Atomics', 'pause waitAsync'),
  ...membersOf('DataView.prototype', 'getFloat16 setFloat16'),
  'Date.prototype.toTemporalInstant',
  'DisposableStack',
  ...membersOf('Error', 'captureStackTrace isError'),
  'Float16Array',
  'Intl.DurationFormat',
  ...membersOf('Intl.Locale.prototype', 'getCalendars getCollations getHourCycles getNumberingSystems'),
  ...membersOf('Intl.Locale.prototype', 'getTextInfo getTimeZones getWeekInfo'),
  'Iterator.concat',
  ...membersOf('JSON', 'isRawJSON rawJSON'),
  'Math.f16round',
  'SuppressedError',
  ...membersOf('Symbol', 'asyncDispose dispose'),
  'Temporal',
  ...membersOf('Uint8Array', 'fromBase64 fromHex'),
  ...membersOf('Uint8Array.prototype', 'setFromBase64 setFromHex toBase64 toHex'),
];

/** Node.js lacks these built-ins. Code that uses one would pass on the site, and fail in a course. */
export const BROWSER_ONLY_BUILT_INS: readonly string[] = [
  ...membersOf('Iterator', 'zip zipKeyed'),
  ...membersOf('Iterator.prototype', 'includes join'),
  'Math.sumPrecise',
];

/**
 * Gives a worker the same built-ins as Node.js. Each missing one gets a stand-in that throws, and `report` is called
 * for the first that is used, even if the error is caught. Call this after the grader's own modules have loaded,
 * because libraries test for these built-ins while they load.
 */
export function matchNodeBuiltIns(report: (name: string) => void, scope: object = globalThis): void {
  let hasReported = false;
  for (const path of BROWSER_ONLY_BUILT_INS) {
    const slot = slotOf(path, scope);
    if (slot) Reflect.deleteProperty(slot.owner, slot.key);
  }
  for (const path of OPTIONAL_BUILT_INS) {
    const slot = slotOf(path, scope);
    if (!slot || slot.key in slot.owner) continue;
    const use = (): never => {
      if (!hasReported) report(path);
      hasReported = true;
      throw new TypeError(`This browser lacks ${path}.`);
    };
    // A symbol is used by reading it.
    const descriptor = path.startsWith('Symbol.') ? { get: use } : { value: createStandIn(use), writable: true };
    Object.defineProperty(slot.owner, slot.key, { ...descriptor, configurable: true });
  }
}

/** Returns a function, class or namespace. Calling it or any member, such as `Temporal.Duration.from`, calls `use`. */
function createStandIn(use: () => never): object {
  // Unlike an arrow function, a bound one can be called with `new`.
  const standIn: object = new Proxy(Object.bind(undefined), {
    apply: use,
    construct: use,
    get: (target, key): unknown => (typeof key === 'symbol' || key in target ? Reflect.get(target, key) : standIn),
  });
  return standIn;
}
