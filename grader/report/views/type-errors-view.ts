import { basename } from 'node:path';
import type { TaskResult } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';

/** Further type errors usually have the same cause. */
const TYPE_ERRORS_MAX = 3;

/** Formats type errors, keeping only the first of each message, because one misspelled name can occur on many lines. */
export function formatTypeErrors({ typeSlips = [], file }: TaskResult): readonly string[] {
  const distinct = typeSlips.filter(({ message }, i) => typeSlips.findIndex((one) => one.message === message) === i);
  return distinct
    .slice(0, TYPE_ERRORS_MAX)
    .map(({ line, message, kind }) =>
      escapeText(`${kind ? '' : 'TypeScript says at '}${basename(file)}:${line}: ${message}`),
    );
}
