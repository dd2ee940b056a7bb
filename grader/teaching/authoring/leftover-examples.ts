import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import glob from 'fast-glob';
import type { Task } from '../../grading/results/model.ts';
import { formatList } from '../../base/text/grammar.ts';
import { pathIn } from '../../base/system/relative-paths.ts';

/** A file that still has example text from `grade dev new`. */
export interface Leftover {
  /** Relative to the workbook. */
  readonly file: string;
  /** Where its sentences start, counted from 1. */
  readonly lines: readonly number[];
}

/** The templates mark the text that an author must replace. A marked passage contains no template variable. */
const EXAMPLE_BLOCK = /\{\{#example\}\}([^]*?)\{\{\/example\}\}/g;

/** Finds the sentences of the templates' examples in the tasks' files, also if they were moved or rewrapped. */
export async function findLeftovers(root: string, tasks: readonly Task[]): Promise<readonly Leftover[]> {
  const patterns = (await readExampleSentences(root)).map(patternOf);
  const leftovers: Leftover[] = [];
  for (const { folder, manifest } of tasks) {
    // The starter only repeats the contract.
    const names = (await glob('**/*.{md,json,ts}', { cwd: folder })).filter((name) => name !== manifest.file);
    for (const name of names.sort()) {
      const lines = matchingLines(await readFile(join(folder, name), 'utf8'), patterns);
      if (lines.length > 0) leftovers.push({ file: pathIn(root, join(folder, name)), lines });
    }
  }
  return leftovers;
}

export function describeLeftover({ file, lines: [first, ...others] }: Leftover): string {
  const more =
    others.length === 0 ? '' : ` (also line${others.length > 1 ? 's' : ''} ${formatList(others.map(String))})`;
  return `${file}:${first}${more} still has example text from \`grade dev new\`. Learners will see it, so replace it with your own.`;
}

async function readExampleSentences(root: string): Promise<readonly string[]> {
  const paths = await glob('templates/new-task/**/*.hbs', { cwd: root, absolute: true });
  const templates = await Promise.all(paths.map((path) => readFile(path, 'utf8')));
  return templates
    .flatMap((template) => [...template.matchAll(EXAMPLE_BLOCK)])
    .flatMap(([, passage = '']) => passage.trim().split(/(?<=[.?])\s+/));
}

function patternOf(sentence: string): RegExp {
  const words = sentence.split(/\s+/).map((word) => RegExp.escape(word));
  return new RegExp(words.join('\\s+'), 'g');
}

function matchingLines(text: string, patterns: readonly RegExp[]): readonly number[] {
  const lines = patterns
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .map(({ index }) => text.slice(0, index).split('\n').length);
  return [...new Set(lines)].sort((a, b) => a - b);
}
