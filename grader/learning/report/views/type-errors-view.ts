import { basename } from 'node:path';
import { escapeText } from '../../../base/text/escape.ts';
import type { TaskResult, TypeDiagnostic } from '../../../grading/results/model.ts';
import { typeErrorsOf, causingTypeErrorOf } from '../../../grading/results/type-errors.ts';
import type { Hint } from './hints.ts';

/** Further type errors usually have the same cause. */
const TYPE_ERRORS_MAX = 3;

export interface TypeErrorView {
  readonly line: number;
  /** The message with its location. */
  readonly text: string;
}

/** Keeps only the first error with each message, because one misspelled name can occur on many lines. */
function typeErrorViews(file: string, errors: readonly TypeDiagnostic[]): readonly TypeErrorView[] {
  const distinct = errors.filter(({ message }, i) => errors.findIndex((one) => one.message === message) === i);
  return distinct.slice(0, TYPE_ERRORS_MAX).map(({ line, message, kind }) => ({
    line,
    text: escapeText(`${kind ? '' : 'TypeScript says at '}${basename(file)}:${line}: ${message}`),
  }));
}

/** Returns the errors that belong beside the counterexample, because their code ran in it. All do if there is none. */
export function relevantTypeErrorViews(result: TaskResult): readonly TypeErrorView[] {
  const relevant = typeErrorsOf(result).filter(({ hasRun }) => hasRun !== false);
  return typeErrorViews(result.file, relevant);
}

export function formatTypeErrors(result: TaskResult): readonly string[] {
  return typeErrorViews(result.file, typeErrorsOf(result)).map(({ text }) => text);
}

const ADVICE: Readonly<Record<NonNullable<TypeDiagnostic['kind']>, string>> = {
  'missing-field':
    'Code that reads a missing field gets undefined. Give the object every field that its type requires, with exactly that name.',
  'missing-await':
    'An async function returns a promise, not its result. Await the call, or make the called function synchronous if it waits for nothing.',
  'missing-import': 'The helpers of `#harness` are not global. Import each one that your file uses.',
  'async-function':
    'An async function returns a promise, and a caller that expects a plain result does not wait for it. Remove `async` from the function, and every `await` in it.',
  lint: 'In JavaScript, that code does not do what it appears to. Print its values with console.log, and compare them with what you meant.',
};

/** For an error in TypeScript's own words. */
const COMPILER_ADVICE =
  'Your file runs although its types are wrong: a misspelled field or a missing argument is undefined, and a misspelled string matches nothing. Compare the names on that line with their declarations.';

/** Builds the hint for the type error that causes the counterexample, if there is one. The screen has its message. */
export function hintForTypeError(result: TaskResult): Hint | undefined {
  const error = causingTypeErrorOf(result);
  if (!error) return undefined;
  const advice = error.kind === undefined ? COMPILER_ADVICE : ADVICE[error.kind];
  return { title: 'what to change', paragraphs: [`Correct line ${error.line} first. ${advice}`] };
}
