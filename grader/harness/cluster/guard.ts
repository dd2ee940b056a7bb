import { setLearnerFiles } from './console/format-values.ts';
import { nodeConsole, nodeOutputStream } from './console/node-console.ts';
import { stackTraceOf } from './stack-trace.ts';

/**
 * Guards determinism. Node code (the protocol code that runs on a simulated node) must get time and randomness from its
 * context, or the same seed would not give the same run. While node code runs, the global alternatives throw, and the
 * violation is recorded in case the code catches the error.
 */

/** Node code used a source of time or randomness other than its context. */
export class NondeterminismError extends Error {
  readonly api: string;

  constructor(api: string) {
    super(
      `${api} was called in node code, so the same seed would not give the same run; use the context (${contextAlternatives[api] ?? 'ctx'}) instead`,
    );
    this.name = 'NondeterminismError';
    this.api = api;
  }
}

/** Node code tried to end the process. */
export class ExitError extends Error {
  constructor(api: string) {
    super(`${api} was called; node code may not end the process that it runs in`);
    this.name = 'ExitError';
  }
}

/** A state-space search written by the learner exceeded its step limit. */
export class SearchError extends Error {
  constructor(stepsMax: number) {
    super(
      `The search was stopped after ${stepsMax.toLocaleString('en-US')} calls to step. Either it goes beyond the given bounds, or it doesn't recognise states that it has already visited`,
    );
    this.name = 'SearchError';
  }
}

/** Node code exceeded a limit on the work of one step. */
export class StepLimitError extends Error {
  /** `items` is the size of the input, if it was large enough to raise the limit. */
  constructor(limit: number, unit: string, items?: number) {
    const orSlow = items === undefined ? '' : `, or too slow for an input of ${items.toLocaleString('en-US')} items`;
    super(`Endless loop${orSlow}: the code was stopped after ${limit.toLocaleString('en-US')} ${unit} in one call.`);
    this.name = 'StepLimitError';
  }
}

/** The error classes that the guard throws into node code. */
export const guardErrorClasses = [NondeterminismError, ExitError, SearchError, StepLimitError] as const;

const contextAlternatives: Record<string, string> = {
  'Date.now': 'ctx.now()',
  'new Date': 'ctx.now()',
  'Temporal.Now': 'ctx.now()',
  'Intl.DateTimeFormat without a date': 'ctx.now()',
  'performance.now': 'ctx.now()',
  'process.uptime': 'ctx.now()',
  'process.hrtime': 'ctx.now()',
  'Math.random': 'ctx.random()',
  'crypto.randomUUID': 'ctx.random()',
  'crypto.getRandomValues': 'ctx.random()',
  setTimeout: 'ctx.setTimer',
  setInterval: 'ctx.setTimer',
  setImmediate: 'ctx.setTimer',
};

/** Nesting depth of node code. Also positive while its microtasks run. */
let depth = 0;
let violation: Error | null = null;
let unhandledRejection: { readonly error: unknown } | null = null;
let nodeFiles: readonly string[] = [];

/** Runs node code with the guard active. Errors propagate. */
export function inNodeCode<T>(run: () => T): T {
  depth++;
  try {
    return run();
  } finally {
    depth--;
  }
}

/** Keeps the guard active until the promise settles, for example while a module loads. */
export async function inAsyncNodeCode<T>(run: () => Promise<T>): Promise<T> {
  depth++;
  try {
    return await run();
  } finally {
    depth--;
  }
}

/** Captured before the guard replaces it. */
const { setImmediate } = globalThis;

/**
 * Node.js's internal function that runs all microtasks and `nextTick` callbacks and reports unhandled rejections. It
 * does nothing inside a microtask.
 */
const runTicks = (globalThis as { readonly process?: { readonly _tickCallback?: () => void } }).process?._tickCallback;

/** Whether microtasks can be drained synchronously. False in browsers. */
export const canDrainMicrotasks = runTicks !== undefined;

/** Whether the current code was called directly by the event loop rather than from a microtask. */
let isOutsideMicrotask = false;

/**
 * Runs `work` where it may call `drainMicrotasks`: immediately if possible, otherwise in a new turn of the event loop.
 * Nested calls are synchronous, so a whole run can execute in one turn.
 */
export function outsideMicrotasks<T>(work: () => T): T | Promise<T> {
  if (isOutsideMicrotask || !canDrainMicrotasks) return work();
  return new Promise((resolve, reject) => {
    setImmediate(() => {
      isOutsideMicrotask = true;
      try {
        resolve(work());
      } catch (thrown) {
        // oxlint-disable-next-line prefer-promise-reject-errors -- it is passed on as it was thrown
        reject(thrown);
      } finally {
        isOutsideMicrotask = false;
      }
    });
  });
}

/** Synchronously runs all pending microtasks with the guard active. Only valid inside `outsideMicrotasks`. */
export function drainMicrotasks(): void {
  depth++;
  isOutsideMicrotask = false;
  try {
    runTicks?.();
  } finally {
    isOutsideMicrotask = true;
    depth--;
  }
}

/** The asynchronous alternative to `drainMicrotasks`, for when `canDrainMicrotasks` is false. */
export function waitForMicrotasks(): Promise<void> {
  return inAsyncNodeCode(() => new Promise((resolve) => void setImmediate(resolve)));
}

/** Returns and clears the first guard violation, even if the code caught its error. */
export function takeGuardViolation(): Error | null {
  const found = violation;
  violation = null;
  return found;
}

/** Returns and clears the first unhandled rejection in node code. */
export function takeUnhandledRejection(): { readonly error: unknown } | null {
  const found = unhandledRejection;
  unhandledRejection = null;
  return found;
}

let areGlobalsGuarded = false;
let areRejectionsTracked = false;

/**
 * For a process whose node code runs only in SES compartments with `createGuardedGlobals`. Its own globals are frozen,
 * so later calls of `installGuard` leave them alone.
 */
export function installCompartmentGuard(): void {
  areGlobalsGuarded = true;
  trackRejections();
}

/**
 * Patches the globals, once per process. `files` identify node code in stack traces; if empty, all guarded code counts
 * as node code.
 */
export function installGuard(files: readonly string[]): void {
  nodeFiles = files;
  setLearnerFiles(files);
  if (areGlobalsGuarded) return;
  areGlobalsGuarded = true;
  guardFunction(Date, 'now', 'Date.now');
  guardFunction(Math, 'random', 'Math.random');
  guardFunction(performance, 'now', 'performance.now');
  guardFunction(process, 'hrtime', 'process.hrtime');
  guardFunction(process, 'uptime', 'process.uptime');
  guardFunction(globalThis, 'setTimeout', 'setTimeout');
  guardFunction(globalThis, 'setInterval', 'setInterval');
  guardFunction(globalThis, 'setImmediate', 'setImmediate');
  guardFunction(globalThis.crypto, 'randomUUID', 'crypto.randomUUID');
  guardFunction(globalThis.crypto, 'getRandomValues', 'crypto.getRandomValues');
  guardDate();
  guardDateTimeFormat();
  guardTemporal();
  guardExit();
  captureConsole();
  captureStream('stdout');
  captureStream('stderr');
  trackRejections();
}

function isNodeCode(): boolean {
  if (depth === 0) return false;
  const stack = stackTraceOf(new Error());
  return nodeFiles.length === 0 || nodeFiles.some((file) => stack.includes(file));
}

/** Throws the error, and records it in case node code catches it. */
export function throwViolation(error: Error): never {
  violation ??= error;
  throw error;
}

export function throwNondeterminism(api: string): never {
  return throwViolation(new NondeterminismError(api));
}

export function throwSearchLimit(stepsMax: number): never {
  return throwViolation(new SearchError(stepsMax));
}

export function throwExitAttempt(api: string): never {
  return throwViolation(new ExitError(api));
}

type AnyFunction = (...args: unknown[]) => unknown;

function replace(owner: object, name: string, replacement: unknown): void {
  Object.defineProperty(owner, name, { value: replacement, configurable: true, writable: true, enumerable: false });
}

function guardFunction(owner: object, name: string, api: string): void {
  const original = (owner as Record<string, AnyFunction | undefined>)[name];
  // Browsers lack some of these functions.
  if (!original) return;
  const guarded = function (this: unknown, ...args: unknown[]): unknown {
    if (depth > 0 && isNodeCode()) throwNondeterminism(api);
    return Reflect.apply(original, this === undefined ? owner : this, args);
  };
  // Copy the function's own properties, such as `hrtime.bigint` and the timers' promisify hooks.
  Object.defineProperties(guarded, Object.getOwnPropertyDescriptors(original));
  if (name === 'hrtime') guardFunction(guarded, 'bigint', api);
  replace(owner, name, guarded);
}

function guardDate(): void {
  const Original = Date;
  replace(
    globalThis,
    'Date',
    new Proxy(Original, {
      construct(target, args: unknown[], newTarget) {
        if (args.length === 0 && depth > 0 && isNodeCode()) throwNondeterminism('new Date');
        return Reflect.construct(target, args, newTarget) as object;
      },
      apply(target, self, args: unknown[]) {
        if (depth > 0 && isNodeCode()) throwNondeterminism('new Date');
        return Reflect.apply(target, self, args) as unknown;
      },
    }),
  );
  replace(Original.prototype, 'constructor', Date);
}

/** Without a date, `format` and `formatToParts` use the current time. */
function guardDateTimeFormat(): void {
  const { prototype } = Intl.DateTimeFormat;
  for (const name of ['format', 'formatToParts']) {
    const original = Object.defineProperty({}, name, Object.getOwnPropertyDescriptor(prototype, name) ?? {});
    Object.defineProperty(prototype, name, {
      configurable: true,
      get(this: Intl.DateTimeFormat) {
        const method = Reflect.get(original, name, this) as AnyFunction;
        return (date: unknown): unknown => {
          if (date === undefined && isNodeCode()) throwNondeterminism('Intl.DateTimeFormat without a date');
          return method.call(this, date);
        };
      },
    });
  }
}

/** Undefined in some browsers. Only its `Now` depends on the clock and the machine's time zone. */
export const nativeTemporal = (globalThis as { readonly Temporal?: { readonly Now: object } }).Temporal;

function guardTemporal(): void {
  if (!nativeTemporal) return;
  const { Now } = nativeTemporal;
  for (const name of Object.getOwnPropertyNames(Now)) guardFunction(Now, name, 'Temporal.Now');
}

function guardExit(): void {
  for (const name of ['exit', 'abort', 'reallyExit', 'kill'] as const) {
    const original = (process as unknown as Record<string, AnyFunction>)[name] as AnyFunction;
    replace(process, name, function (this: unknown, ...args: unknown[]) {
      if (depth > 0) throwExitAttempt(`process.${name}`);
      return Reflect.apply(original, process, args);
    });
  }
}

function captureConsole(): void {
  const methods = console as unknown as Record<string, AnyFunction | undefined>;
  for (const [name, captured] of Object.entries(nodeConsole)) {
    const original = methods[name]?.bind(console);
    methods[name] = (...args) => (depth > 0 ? captured(...args) : original?.(...args));
  }
}

/** Replaces the getter, because Node.js creates the stream only when it is first used. */
function captureStream(name: 'stdout' | 'stderr'): void {
  const original = Object.getOwnPropertyDescriptor(process, name);
  Object.defineProperty(process, name, {
    configurable: true,
    get: (): unknown => (depth > 0 ? nodeOutputStream : (original?.get?.call(process) ?? original?.value)),
  });
}

/** Records unhandled rejections while node code runs, and passes all others to the previous listeners. */
export function trackRejections(): void {
  if (areRejectionsTracked) return;
  areRejectionsTracked = true;
  const previousListeners = process.listeners('unhandledRejection');
  process.removeAllListeners('unhandledRejection');
  process.on('unhandledRejection', (error, promise) => {
    if (depth > 0) unhandledRejection ??= { error };
    else if (previousListeners.length === 0) throw error;
    else for (const other of previousListeners) other.call(process, error, promise);
  });
}

/** Converts any value to a string without throwing. */
export function printable(value: unknown): string {
  try {
    if (typeof value === 'string') return value;
    if (value instanceof Error) return `${value.name}: ${value.message}`;
    return typeof value === 'object' ? JSON.stringify(value) : `${value as number}`;
  } catch {
    return '(unprintable)';
  }
}
