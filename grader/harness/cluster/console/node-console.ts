import type { InspectOptions } from 'node:util';
import type { Milliseconds } from '../../node/node.ts';
import { formatTable } from './format-table.ts';
import { formatArguments, formatValue, learnerFramesOf } from './format-values.ts';
import { outputSource, writeOutput } from './output.ts';

/*
 * Values are formatted with `node:util`, or in a browser with a library extracted from it. Formatting is slow, so a
 * test stops it after 100,000 characters, and the failure that is shown is repeated with a larger budget.
 */

/** The console of node code, in local, isolated and browser runs. It prints what Node.js's does, in simulated time. */

interface ConsoleState {
  groupDepth: number;
  readonly counts: Map<string, number>;
  readonly startTimes: Map<string, Milliseconds>;
}

type ConsoleMethod = (...args: unknown[]) => void;

/** Deeper groups are not indented further, since code may open one in every step and never close it. */
const GROUP_DEPTH_MAX = 20;
/** The options of `console.dir` that are passed on if their values are primitive. */
const DIR_OPTIONS = ['depth', 'maxArrayLength', 'maxStringLength', 'breakLength', 'compact', 'sorted'];

const states = new WeakMap<object, ConsoleState>();

function currentState(): ConsoleState {
  const { owner } = outputSource();
  return states.getOrInsertComputed(owner, () => ({ groupDepth: 0, counts: new Map(), startTimes: new Map() }));
}

function printLine(text: () => string): void {
  writeOutput(() => {
    const indent = '  '.repeat(Math.min(currentState().groupDepth, GROUP_DEPTH_MAX));
    return `${indent}${text().replaceAll('\n', `\n${indent}`)}\n`;
  });
}

const log: ConsoleMethod = (...args) => printLine(() => formatArguments(args));

const group: ConsoleMethod = (...args) => {
  if (args.length > 0) log(...args);
  currentState().groupDepth++;
};

const doNothing: ConsoleMethod = () => undefined;

function labelOf(label: unknown = 'default'): string {
  return String(label);
}

/** Prints a timer's elapsed time. */
function logTimer(method: string, label: string, args: readonly unknown[]): void {
  const start = currentState().startTimes.get(label);
  if (start === undefined) return log("Warning: No such label '%s' for console.%s()", label, method);
  log('%s: %dms', label, Number((outputSource().now - start).toFixed(3)), ...args);
}

function dirOptionsOf(options: unknown): InspectOptions {
  const entries = DIR_OPTIONS.map((name) => [name, (options as Record<string, unknown> | undefined)?.[name]] as const);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined && Object(value) !== value));
}

export const nodeConsole: Readonly<Record<string, ConsoleMethod>> = {
  log,
  info: log,
  debug: log,
  warn: log,
  error: log,
  dirxml: log,
  dir: (value, options) => printLine(() => formatValue(value, dirOptionsOf(options))),
  table: (data, columns) => {
    if (typeof data !== 'object' || data === null) return log(data);
    printLine(() => formatTable(data, Array.isArray(columns) ? columns.map(String) : undefined));
  },
  trace: (...args) =>
    printLine(() => {
      const heading = args.length > 0 ? `Trace: ${formatArguments(args)}` : 'Trace';
      return [heading, ...learnerFramesOf(new Error())].join('\n');
    }),
  assert: (condition, ...args) => {
    if (condition) return;
    const [first, ...rest] = args;
    if (typeof first === 'string') log(`Assertion failed: ${first}`, ...rest);
    else log('Assertion failed', ...args);
  },
  group,
  groupCollapsed: group,
  groupEnd: () => {
    const state = currentState();
    state.groupDepth = Math.max(0, state.groupDepth - 1);
  },
  count: (label) => {
    const { counts } = currentState();
    const count = (counts.get(labelOf(label)) ?? 0) + 1;
    counts.set(labelOf(label), count);
    log('%s: %d', labelOf(label), count);
  },
  countReset: (label) => {
    if (!currentState().counts.delete(labelOf(label))) log("Warning: Count for '%s' does not exist", labelOf(label));
  },
  time: (label) => {
    const { startTimes } = currentState();
    if (startTimes.has(labelOf(label))) log("Warning: Label '%s' already exists for console.time()", labelOf(label));
    else startTimes.set(labelOf(label), outputSource().now);
  },
  timeLog: (label, ...args) => logTimer('timeLog', labelOf(label), args),
  timeEnd: (label) => {
    logTimer('timeEnd', labelOf(label), []);
    currentState().startTimes.delete(labelOf(label));
  },
  // These do nothing in Node.js either, without a terminal or an inspector.
  clear: doNothing,
  profile: doNothing,
  profileEnd: doNothing,
  timeStamp: doNothing,
};

/** Node code's `process.stdout` and `process.stderr`. */
export const nodeOutputStream = {
  isTTY: false,
  write: (chunk: unknown): boolean => {
    writeOutput(() => (chunk instanceof Uint8Array ? new TextDecoder().decode(chunk) : String(chunk)));
    return true;
  },
};
