import { nodeConsole, nodeOutputStream } from './console/node-console.ts';
import { nativeTemporal, throwNondeterminism, throwExitAttempt } from './guard.ts';

type AnyFunction = (...args: never[]) => unknown;
type Constructor = new (...args: never[]) => unknown;

/**
 * Creates the globals for a submission that runs in a SES (hardened JavaScript) compartment: time, randomness and exit
 * functions that throw, to keep runs deterministic; a capturing console; and a few standard utilities. Nothing else of
 * the host is exposed.
 */
export function createGuardedGlobals(): Readonly<Record<string, unknown>> {
  const forbidden =
    (api: string): AnyFunction =>
    () =>
      throwNondeterminism(api);
  const exit =
    (name: string): AnyFunction =>
    () =>
      throwExitAttempt(`process.${name}`);
  return {
    Date: createGuardedDate(),
    // SES omits `Temporal.Now`, so using it would be reported as a `TypeError`.
    ...(nativeTemporal && {
      Temporal: Object.defineProperties(
        {},
        {
          ...Object.getOwnPropertyDescriptors(nativeTemporal),
          Now: {
            value: Object.fromEntries(
              Object.getOwnPropertyNames(nativeTemporal.Now).map((name) => [name, forbidden('Temporal.Now')]),
            ),
          },
        },
      ),
    }),
    Math: Object.defineProperties(
      {},
      { ...Object.getOwnPropertyDescriptors(Math), random: { value: forbidden('Math.random') } },
    ),
    performance: { now: forbidden('performance.now') },
    crypto: { randomUUID: forbidden('crypto.randomUUID'), getRandomValues: forbidden('crypto.getRandomValues') },
    setTimeout: forbidden('setTimeout'),
    setInterval: forbidden('setInterval'),
    setImmediate: forbidden('setImmediate'),
    // Timers can't be created, so there is nothing to clear.
    clearTimeout: () => undefined,
    clearInterval: () => undefined,
    clearImmediate: () => undefined,
    process: {
      argv: ['node', 'grade'],
      hrtime: Object.assign(forbidden('process.hrtime'), { bigint: forbidden('process.hrtime') }),
      exit: exit('exit'),
      abort: exit('abort'),
      reallyExit: exit('reallyExit'),
      kill: exit('kill'),
      env: {},
      stdout: nodeOutputStream,
      stderr: nodeOutputStream,
      nextTick: (task: (...args: unknown[]) => unknown, ...args: unknown[]) =>
        void Promise.resolve().then(() => void task(...args)),
    },
    // Compartments omit these because NaN bit patterns are a side channel, but that can't affect a verdict.
    Float16Array,
    Float32Array,
    Float64Array,
    // SES doesn't know these yet.
    DisposableStack,
    AsyncDisposableStack,
    SuppressedError,
    console: nodeConsole,
    // The locale is fixed, so `Intl` is deterministic except for `DateTimeFormat`, which reveals the current time.
    Intl: Object.fromEntries(
      Object.entries(Object.getOwnPropertyDescriptors(Intl)).flatMap(([name, { value }]) =>
        name === 'DateTimeFormat' ? [] : [[name, value as unknown]],
      ),
    ),
    structuredClone: clone,
    queueMicrotask: (task: () => unknown) => void Promise.resolve().then(() => void task()),
  };
}

/** Wraps `structuredClone` so that it doesn't leak the host's shared `DOMException` class. */
function clone(value: unknown): unknown {
  try {
    return structuredClone(value);
  } catch (error) {
    throw error instanceof DOMException ? Object.assign(new Error(error.message), { name: error.name }) : error;
  }
}

/** Returns a `Date` that supports date arithmetic but throws on reading the current time. */
function createGuardedDate(): unknown {
  const Original = Date;
  const construct = function (...args: unknown[]): unknown {
    const target = new.target as unknown as Constructor | undefined;
    if (target === undefined || args.length === 0) throwNondeterminism('new Date');
    return Reflect.construct(Original, args, target === (construct as unknown) ? Original : target) as unknown;
  };
  construct.prototype = Original.prototype;
  // A bound function appears as native code in V8's error messages, like the real `Date`.
  const GuardedDate: unknown = construct.bind(undefined);
  Object.defineProperties(GuardedDate, {
    name: { value: 'Date' },
    prototype: { value: Original.prototype },
    now: { value: () => throwNondeterminism('Date.now') },
    parse: { value: Original.parse },
    UTC: { value: Original.UTC },
  });
  return GuardedDate;
}
