import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { designsIn } from '../workbook/designs-in.ts';
import { referencesIn } from '../workbook/reference-in.ts';
import { loadMistakes } from './load-mistakes.ts';
import type { CodeSignal } from './mistake.ts';
import { readCode } from './syntax/read-code.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** Checks a signal against its examples, and against the correct designs of a task, or of all tasks for null. */
function problemsOf({ find, examples, weight }: CodeSignal, task: string | null) {
  const matches = (source: string) => find(readCode(source)) !== undefined;
  const tasks = task === null ? [...referencesIn(root).keys()] : [task];
  // A signal against a mistake may well be found in correct code.
  const designs = weight > 0 ? tasks.flatMap((id) => [...(designsIn(root, id) ?? [])]) : [];
  return [
    ...examples.wrong.filter((source) => !matches(source)).map((source) => `misses ${source}`),
    ...examples.right.filter(matches).map((source) => `matches ${source}`),
    ...designs.filter(([, path]) => matches(readFileSync(path, 'utf8'))).map(([name]) => `matches the design ${name}`),
  ];
}

test('every code signal fits its examples and matches no correct design', async () => {
  const tooBroad: CodeSignal = {
    kind: 'code',
    weight: 1,
    says: 'a comparison',
    find: (code) => code.comparisons[0],
    examples: { wrong: ['f()'], right: ['a < b'] },
  };
  expect(problemsOf(tooBroad, 'task-03-commitment')).toEqual(
    expect.arrayContaining(['misses f()', 'matches a < b', 'matches the design reference']),
  );
  const problems = (await loadMistakes(root)).flatMap(({ id, task, signals = [] }) =>
    signals.flatMap((signal) => (signal.kind === 'code' ? problemsOf(signal, task).map((one) => `${id} ${one}`) : [])),
  );
  expect(problems).toEqual([]);
});
