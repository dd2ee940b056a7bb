import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { writeFileWithParents } from '../support/replace-file.ts';
import { scratchFolder } from '../testing/scratch.ts';
import { designsIn } from '../workbook/designs-in.ts';
import { referencesIn } from '../workbook/reference-in.ts';
import { loadMistakes } from './load-mistakes.ts';
import type { CodeSignal } from './mistake.ts';
import { readCode } from '../legacy/code-signals/read-code.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** Checks a signal against its examples, and against the correct designs of a task, or of all tasks for null. */
// oxlint-disable-next-line typescript/no-deprecated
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

const COURSE_MISTAKE = `
const signal = { kind: 'code', weight: 1, says: 'a pattern' };
export const mistake = {
  id: 'L3-BROAD', title: 't', symptom: 's', why: 'w', fix: 'f', hints: ['q', 'r', 'f'], source: 'Our course',
  signals: [
    { kind: 'test', weight: 3, says: 'a failure', seen: () => true },
    { ...signal, find: (code) => code.calls('guess')[0], examples: { wrong: ['guess()'], right: ['count()'] } },
    { ...signal, find: (code) => code.comparisons[0], examples: { wrong: ['f()'], right: ['a < b'] } },
  ],
};`;

// Only courses have code signals, so the test adds a sound and a faulty one to the workbook's.
test('every code signal, except a faulty one, fits its examples and matches no correct design', async () => {
  const course = scratchFolder();
  await writeFileWithParents(join(course, 'tasks/task-03-commitment/mistakes/l3-broad.ts'), COURSE_MISTAKE);
  const mistakes = [...(await loadMistakes(root)), ...(await loadMistakes(course))];
  const problems = mistakes.flatMap(({ id, task, signals = [] }) =>
    signals.flatMap((signal) => (signal.kind === 'code' ? problemsOf(signal, task).map((one) => `${id} ${one}`) : [])),
  );
  expect(problems).toContain('L3-BROAD matches the design reference');
  expect(problems.filter((one) => !one.startsWith('L3-BROAD matches the design'))).toEqual([
    'L3-BROAD misses f()',
    'L3-BROAD matches a < b',
  ]);
});
