import 'ses';
import { isLearnerScriptName } from './script-name.ts';

/**
 * Hardens JavaScript for the whole process by freezing the built-ins with SES. The bundle runs this before `host.ts`.
 */

/** Restricts stack traces to frames in the learner's files. */
Error.prepareStackTrace = (error, sites) => {
  const frames = sites.filter((site) => isLearnerScriptName(site.getScriptNameOrSourceURL())).map(formatFrame);
  return [formatErrorHeader(error), ...frames].join('\n');
};

function formatFrame(site: NodeJS.CallSite): string {
  const location = `${site.getScriptNameOrSourceURL() ?? ''}:${site.getLineNumber() ?? 0}:${site.getColumnNumber() ?? 0}`;
  const name = site.getFunctionName();
  return name === null ? `    at ${location}` : `    at ${name} (${location})`;
}

/** A submission's error may throw when converted to a string. */
function formatErrorHeader(error: Error): string {
  try {
    return String(error);
  } catch {
    return 'Error';
  }
}

// SES removes these, because they are newer than its list of built-ins. None has state or reaches outside the code.
const escape: unknown = Reflect.get(RegExp, 'escape');
const isError: unknown = Reflect.get(Error, 'isError');
const disposeIterator: unknown = Reflect.get(Iterator.prototype, Symbol.dispose);
const asyncGeneratorPrototype = Object.getPrototypeOf(async function* () {}.prototype) as object;
const asyncIteratorPrototype = Object.getPrototypeOf(asyncGeneratorPrototype) as object;
const disposeAsyncIterator: unknown = Reflect.get(asyncIteratorPrototype, Symbol.asyncDispose);

repairIntrinsics({
  // Allow legitimate overrides such as `this.toString = …` or `error.name = …`.
  // Case D11 in `testing/isolate/hostile.ts` has more examples.
  overrideTaming: 'severe',
  // Use native stack traces, which are filtered above.
  errorTaming: 'unsafe-debug',
  stackFiltering: 'verbose',
  // The process's locale and time zone are fixed, so they need no taming.
  localeTaming: 'unsafe',
  consoleTaming: 'unsafe',
  domainTaming: 'unsafe',
  // The harness installs its own handlers for uncaught errors.
  errorTrapping: 'none',
  unhandledRejectionTrapping: 'none',
  reporting: 'none',
});

const restore = (owner: object, key: PropertyKey, value: unknown): void =>
  void Object.defineProperty(owner, key, { value, writable: true, configurable: true });

// A compartment has its own `RegExp` and `Error`, which are the constructors that the prototypes name.
for (const owner of [RegExp, RegExp.prototype.constructor]) restore(owner, 'escape', escape);
for (const owner of [Error, Error.prototype.constructor]) restore(owner, 'isError', isError);
restore(Iterator.prototype, Symbol.dispose, disposeIterator);
restore(asyncIteratorPrototype, Symbol.asyncDispose, disposeAsyncIterator);
// Otherwise this class would lead to the original `Error`, which controls the stack traces.
Object.setPrototypeOf(SuppressedError, Error.prototype.constructor);

hardenIntrinsics();
