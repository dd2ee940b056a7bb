import { basename } from 'node:path';
import type { TaskResult, TypeDiagnostic } from '../../../grading/results/model.ts';
import { typeErrorsOf } from '../../../grading/results/type-errors.ts';
import { escapeText } from '../../../base/text/escape.ts';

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
