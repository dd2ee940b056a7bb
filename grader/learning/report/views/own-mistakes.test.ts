import { expect, test } from 'vitest';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { withGraded } from '../../progress/scores.ts';
import { taskStatuses } from '../../progress/task-status.ts';
import {
  isLessonPractice,
  mergePractice,
  withDiagnosedMistakes,
  type PracticeRecords,
} from '../../progress/weak-spots.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { smallWorkbook } from '../../../testing/small-workbook.ts';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { ownMistakesView } from './own-mistakes.ts';

const solved = steppedResult('+ + + +');
const task = fakeTask(solved.task, { steps: solved.steps ?? [], tests: solved.tests });
const mistakes = smallWorkbook.mistakes.flatMap((one) =>
  ['FIRST', 'SECOND', 'TRAP', one.id].map((id) => ({ ...one, id, title: id })),
);

/** Grades the results in turn. The records pass through a merge, as in an import. */
function after(results: readonly TaskResult[], earlier: PracticeRecords = {}) {
  const practice = mergePractice({}, withDiagnosedMistakes(earlier, results, new Date(0)));
  expect(Object.values(practice).every(isLessonPractice)).toBe(true);
  const statuses = taskStatuses([task], withGraded({}, results));
  return ownMistakesView(statuses, results.slice(-1), { practice, mistakes, questions: smallWorkbook.questions });
}

const statesAfter = (...args: Parameters<typeof after>) =>
  after(...args).entries.map((one) => `${one.title} ${one.state}`);

test('a mistake is fixed only when its step passes', () => {
  const [first, second] = [steppedResult('+ - . -', 'FIRST'), steppedResult('+ - . -', 'SECOND')];
  expect(statesAfter([first, second])).toEqual(['SECOND open', 'FIRST unconfirmed']);
  expect(statesAfter([first, second, steppedResult('+ + . -')])).toEqual(['FIRST fixed', 'SECOND fixed']);
  expect(after([first, second, solved]).tally).toBe('2 fixed');
});

test('a mistake that returns is open again', () => {
  const failing = steppedResult('+ - . -', 'FIRST');
  expect(statesAfter([failing, solved, failing])).toEqual(['FIRST open']);
});

test("the mistake of a planned failure is not the learner's", () => {
  expect(statesAfter([{ ...steppedResult('+ + + -', 'TRAP'), isPlannedFailure: true }])).toEqual([]);
});

test('lists a slip instead of the diagnosis that it replaces', () => {
  const result = steppedResult('+ - . -', 'FIRST');
  const path = {
    excerpt: [],
    calls: [],
    uncalled: [],
    usedFields: [],
    slip: { kind: 'default-sort', line: 4 },
  } as const;
  const tests = result.tests.map((one) =>
    one.name === '2.1' ? { ...one, failure: fakeFailure({ summary: 'No.', path }) } : one,
  );
  expect(statesAfter([{ ...result, tests }, solved])).toEqual(['numbers are sorted as text fixed']);
});

test('lists the mistakes in records from version 1.1.0, also after the task is solved', () => {
  const at = '2026-12-01T10:00:00.000Z';
  const earlier = { [task.id]: { answers: [], mistakes: { FIRST: at, TRAP: at, REMOVED: at }, forgotten: {} } };
  expect(statesAfter([steppedResult('+ + . -')], earlier)).toEqual(['FIRST unconfirmed']);
  expect(statesAfter([solved], earlier)).toEqual(['FIRST fixed']);
});

test("offers the rule, and the mistake's card or else the task's quiz", () => {
  const { entries } = after([steppedResult('- - . -', 'L3-OLD-TERM'), steppedResult('- - . -', 'FIRST')]);
  expect(entries).toMatchObject([
    { rule: 'Copies of the current term count.', card: null, command: 'npx grade quiz task-01' },
    { card: { question: smallWorkbook.questions[0]?.question }, command: 'npx grade interview task-03' },
  ]);
});
