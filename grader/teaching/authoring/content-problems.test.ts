import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { Task } from '../../grading/results/model.ts';
import {
  comparisonProblems,
  comparisonFormatProblems,
  findFileLinks,
  unknownMistakeProblems,
  missingMutantProblems,
  affectsProblems,
  checklistProblems,
} from './content-problems.ts';

test('finds links to local files, ignoring URLs, anchors and code', () => {
  const text = [
    'See [the other](../other/README.md#rule "title") and ![a picture](fig%208.png), [`code`](contract.ts),',
    '[far](https://example.org/x), [below](#rule), [mail](mailto:a@b.c), `[not](one.md)`, and [this][ref].',
    '```',
    '[not](one.md)',
    '```',
    '[ref]: <interview.md>',
  ].join('\n');
  expect(findFileLinks(text)).toEqual(['../other/README.md', 'fig 8.png', 'contract.ts', 'interview.md']);
});

test('requires a mutant for every mistake, two if it has signals, and a mistake for every mutant', () => {
  const files = [
    { id: 'A', file: 'tasks/t/mistakes/a.ts' },
    { id: 'B', file: 'tasks/t/mistakes/b.ts', signals: [] },
  ];
  const mutants = [
    { mistake: 'A', second: false },
    { mistake: 'B', second: true },
    { mistake: 'C', second: true },
    { mistake: 'C', second: false },
  ];
  expect(missingMutantProblems(files, mutants)).toEqual([expect.stringContaining('mistakes/b.ts has no first mutant')]);
  expect(missingMutantProblems(files, [])).toEqual([
    expect.stringContaining('a.ts has no mutant'),
    expect.stringContaining('b.ts'),
  ]);
  expect(unknownMistakeProblems(files, 'ours.mutants.ts', mutants)).toEqual([
    expect.stringContaining('ours.mutants.ts refers to C, and no file'),
  ]);
});

test('a mistake affects functions that the learner writes', () => {
  const file = 'tasks/t/mistakes/a.ts';
  expect(
    affectsProblems(
      [
        { id: 'A', file, affects: ['log.termAt', 'append'] },
        { id: 'B', file: 'b.ts' },
      ],
      ['log.termAt'],
    ),
  ).toEqual([expect.stringContaining(`${file}: \`affects\` names append`)]);
});

test('a mistake without affects has fixes only for functions that the learner writes', () => {
  const mistake = { id: 'A', file: 'a.ts', fixes: { 'log.termAt': 'a fix', termAt: 'another' } };
  expect(affectsProblems([mistake], ['log.termAt'])).toEqual([expect.stringContaining('a.ts: `fixes` names termAt')]);
});

test('requires a comparison to have a title, a well-formed table, a verdict, a measurement and sources', async () => {
  const validPage =
    '# A, B\n\n| | A | B |\n|---|---|---|\n| cost | 1 | 2 |\n\n**Verdict.** A.\n\n## Measure it\n\n## Sources\n';
  expect(comparisonFormatProblems(validPage)).toEqual([]);
  expect(comparisonFormatProblems(validPage.replace('| 2 |', '|'))).toEqual([
    'has a table whose rows are not all of one length',
  ]);
  expect(comparisonFormatProblems(validPage.replace('| 2 |', '| 2 | 3 |'))).toEqual([
    'has a table whose rows are not all of one length',
  ]);
  expect(comparisonFormatProblems(validPage.replace('| 2 |', '| 2 \\| 3 |'))).toEqual([]);
  expect(comparisonFormatProblems('A or B\n')).toEqual([
    'has no title in its first line',
    'has no table',
    'has no “**Verdict.**”',
    'has no “## Measure it”',
    'has no “## Sources”',
  ]);
  expect(await comparisonProblems(fileURLToPath(new URL('../../..', import.meta.url)))).toEqual([]);
});

const task = {
  id: 'task-05-a',
  manifest: { steps: [{}], exports: ['onVote'], tests: [{ name: 'first', title: 'votes once' }] },
} as unknown as Task;
const item = { task: task.id, file: 'list.ts', title: 'the term is old' };

test('accepts a test by its name or title, and ignores other tasks', () => {
  const own = { ...item, step: 1, affects: ['onVote'], tests: ['first', 'votes once'] };
  expect(checklistProblems(task, [own, { ...item, task: 'task-06-b', step: 9 }])).toEqual([]);
});

test('reports each step, function and test that the task lacks', () => {
  expect(checklistProblems(task, [{ ...item, step: 2, affects: ['onVotes'], tests: ['second'] }])).toEqual(
    ['step 2', 'exported function onVotes', 'test “second”'].map(
      (missing) => `list.ts: the task has no ${missing}. Correct the item “the term is old”.`,
    ),
  );
});
