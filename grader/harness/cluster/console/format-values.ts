import { formatWithOptions, inspect, type InspectOptions } from 'node:util';
import { stackTraceOf } from '../stack-trace.ts';

/** Formats printed values with Node.js's own formatter. */

/** A custom inspection function would be handed objects of the host, which isolated code must not reach. */
const BASE_OPTIONS: InspectOptions = { customInspect: false, colors: false };

/** Matches a stack frame, and captures its function's name and its location. */
const FRAME_PATTERN = /^\s+at (?:async )?(?:(.*?) \()?(.*?)\)?$/;

let learnerFiles: readonly string[] = [];

/** Sets the files whose frames are kept in printed stack traces. */
export function setLearnerFiles(files: readonly string[]): void {
  learnerFiles = files;
}

/** Formats the arguments of `console.log`. */
export function formatArguments(args: readonly unknown[]): string {
  return withoutThrowing(() => formatWithOptions(BASE_OPTIONS, ...args.map(withPrintableStack)));
}

export function formatValue(value: unknown, options: InspectOptions): string {
  return withoutThrowing(() => inspect(withPrintableStack(value), { ...options, ...BASE_OPTIONS }));
}

/**
 * Returns an error's stack frames in the learner's files. They have no line numbers, because those of isolated code refer to
 * the compiled file.
 */
export function learnerFramesOf(error: Error): readonly string[] {
  return stackTraceOf(error)
    .split('\n')
    .flatMap((line) => {
      const [, name = '<anonymous>', location] = FRAME_PATTERN.exec(line) ?? [];
      if (!learnerFiles.some((file) => location?.includes(file))) return [];
      return [`    at ${name.replace(/^(Object|Module)\./, '').replace(/ \[as .*\]$/, '')}`];
    });
}

/** Copies an error without the grader's stack frames. Other values are returned unchanged. */
function withPrintableStack(value: unknown): unknown {
  if (!(value instanceof Error)) return value;
  const frames = learnerFramesOf(value);
  return Object.create(Object.getPrototypeOf(value) as object, {
    ...Object.getOwnPropertyDescriptors(value),
    stack: { value: [`${value.name}: ${value.message}`, ...frames].join('\n') },
    // Hardened JavaScript turns the inherited property into an accessor, which the formatter ignores.
    constructor: { value: value.constructor },
  });
}

/** A `toString` or `toJSON` method or a proxy can throw, and a print must not change the outcome. */
function withoutThrowing(format: () => string): string {
  try {
    return format();
  } catch {
    return '(unprintable)';
  }
}
