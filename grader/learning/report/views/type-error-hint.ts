import type { TaskResult, TypeDiagnostic } from '../../../grading/results/model.ts';
import { causingTypeErrorOf } from '../../../grading/results/type-errors.ts';
import type { Hint } from './hints.ts';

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
