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

// `lockdown` turns configurable `constructor` properties into accessors, and Node.js 20 can't name such a value's class
// when it prints it.
for (const { prototype } of [Map, Set, Promise])
  Reflect.defineProperty(prototype, 'constructor', { configurable: false });

lockdown({
  // Allow legitimate overrides such as `this.toString = …` or `error.name = …`.
  // Case D11 in `testing/hostile.ts` has more examples.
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
