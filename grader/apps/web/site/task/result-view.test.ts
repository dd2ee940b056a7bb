import { expect, test } from 'vitest';
import { adviceFor } from '../../../../grading/diagnosis/advice.ts';
import type { CallPath } from '../../../../explain/recorder/call-path.ts';
import type { Place } from '../../../../explain/findings.ts';
import { hintsFor } from '../../../../learning/report/views/hint-sequence.ts';
import type { Task, TaskResult, TestResult } from '../../../../grading/results/model.ts';
import { withPlace, withStoppingLine } from '../../../../grading/results/place.ts';
import { everyOutcome } from '../../../../testing/every-outcome.ts';
import { fakeFailure, type FailureFields } from '../../../../testing/fake-failure.ts';
import { steppedResult } from '../../../../testing/stepped-result.ts';
import { resultView } from './result-view.ts';
import { sitePointers } from './site-pointers.ts';

const [failing, unloadable, partlyWritten] = everyOutcome.tasks as [TaskResult, TaskResult, TaskResult];

function viewOf(result: TaskResult) {
  const file = result.file.split('/').at(-1);
  const task = { id: result.task, folder: `/workbook/tasks/${result.task}`, manifest: { file } } as Task;
  return resultView(result, { task, solved: { sentence: '', links: [] } });
}

function failingWith(failure: FailureFields): TaskResult {
  const tests = failing.tests.slice(1, 2).map((one) => ({ ...one, failure: fakeFailure(failure) }));
  return { ...failing, diagnoses: [], tests };
}

test('blames the grader for its own errors', () => {
  expect(viewOf(failing).announcement).toMatch(/not a problem in your code.*The suite threw/);
});

test('does not call a task solved if the course has more tests', () => {
  const tests = failing.tests.filter(({ verdict }) => verdict === 'pass');
  const passing = { task: failing.task, title: failing.title, file: failing.file, tests, points: 2, maxPoints: 2 };
  expect(viewOf(passing).announcement).toMatch(/^Solved\./);
  expect(viewOf({ ...passing, withheldPoints: 9 }).announcement).toMatch(/^All public tests pass\..* 9 more points/);
});

test("names an earlier part's file and a module's type without folders", () => {
  const location = { file: '/workbook/tasks/task-03-commitment/commitment.ts', line: 19, column: 3 };
  const message = 'Property `x` does not exist on type `typeof import("/workbook/grader/api/harness")`.';
  const result = failingWith({ summary: 'The code threw', location });
  const shown = JSON.stringify(viewOf({ ...result, typeErrors: [{ line: 1, message }] }));
  expect(shown).toContain('"commitment.ts:19:3"');
  expect(shown).toContain(String.raw`import(\"harness\")`);
  expect(shown).not.toContain('task-03-commitment/');
});

test('names the next stub instead of a failure', () => {
  expect(viewOf(partlyWritten)).toMatchObject({
    tone: 'open',
    hasHints: false,
    marks: [],
    unwritten: { name: 'onAppendEntries' },
  });
});

test('marks each step by its own tests, whichever function is at fault', () => {
  const steps = ['first', 'second'].map((title) => ({ title, functions: ['shared'] }));
  const [failed] = failingWith({ summary: 'Wrong.' }).tests as [TestResult];
  const { failure: _, ...test } = failed;
  const tests: TestResult[] = [
    { ...failed, suite: 'cluster', step: 1 },
    { ...test, name: 'later', suite: 'unit', verdict: 'pass', step: 2 },
  ];
  const view = viewOf({ ...failing, diagnoses: [], steps, tests, cause: { function: 'shared' } });
  expect(view.stepMarks?.map(({ status }) => status)).toEqual(['failing', 'passed']);
});

test('gives the editor every part of the excerpt, and the whole path of the deciding call', () => {
  const callOf = (number: number, lines: readonly number[]): CallPath => ({
    number,
    functions: ['quorumMatch'],
    ...(number === 2 && { isDeciding: true }),
    lines: lines.map((line) => ({ line, lastLine: line, depth: 0, text: 'step();', notes: [] })),
  });
  const path = {
    excerpt: [callOf(1, [9]), callOf(2, [4])],
    calls: [callOf(1, [8, 9]), callOf(2, [3, 4])],
    uncalled: [],
    usedFields: [],
  };
  expect(viewOf(failingWith({ summary: 'Wrong.', path })).excerpt).toMatchObject({
    parts: [{ rows: [{ line: 9, isMarked: false }] }, { rows: [{ line: 4, isMarked: false }] }],
    wholePath: { rows: [{ line: 3 }, { line: 4 }] },
  });
  expect(viewOf(failingWith({ summary: 'Wrong.' })).excerpt).toBeNull();
});

function failingAt(place: Place | undefined): TaskResult {
  const lines = [4, 5].map((line) => ({ line, lastLine: line, depth: 0, text: 'step();', notes: ['n = 1'] }));
  const excerpt = [{ functions: ['quorumMatch'], firstLine: 3, lines }];
  const path = { excerpt, calls: [], uncalled: [], usedFields: [] };
  return failingWith({ summary: 'Wrong.', path, ...(place && { place }) });
}

test.each<[string, Place | undefined, readonly number[]]>([
  ['a line', { kind: 'line', proof: 'slip', line: 4 }, [4]],
  ['a call', { kind: 'call', proof: 'trial', function: 'quorumMatch' }, []],
  ['a function', { kind: 'function', proof: 'trial', function: 'quorumMatch' }, []],
  ['nothing', undefined, []],
])('the editor and the summary list the same lines, and mark only a proven one, if %s is proven', (_, place, lines) => {
  const { excerpt, counterexample, marks } = viewOf(failingAt(place));
  const rows = excerpt?.parts.flatMap((part) => part.rows) ?? [];
  expect(excerpt?.parts).toEqual(counterexample?.excerpt);
  expect(rows.map(({ line }) => line)).toEqual([4, 5]);
  expect(rows.filter(({ isMarked }) => isMarked).map(({ line }) => line)).toEqual(lines);
  expect(marks.map(({ line }) => line)).toEqual(lines);
});

test('a planned failure shows the same excerpt in the editor and the summary, but no marked line or mistake', () => {
  const result: TaskResult = {
    ...failingAt({ kind: 'line', proof: 'slip', line: 4 }),
    diagnoses: [{ mistake: 'X', title: 'it forgets', signals: [] }],
  };
  expect(viewOf(result)).toMatchObject({ marks: [{ line: 4 }], mistake: 'it forgets' });
  const { excerpt, counterexample, marks, mistake } = viewOf({ ...result, isPlannedFailure: true });
  expect(excerpt?.parts).toMatchObject([{ rows: [{ line: 4, note: 'n = 1', isMarked: false }, { line: 5 }] }]);
  expect([counterexample?.excerpt, marks, mistake]).toEqual([excerpt?.parts, [], '']);
});

test('marks the line of a load problem', () => {
  const problem = { kind: 'syntax', message: 'Unexpected "}".', line: 3 } as const;
  expect(viewOf({ ...unloadable, problem }).marks).toEqual([{ line: 3, message: problem.message }]);
});

test('quotes the line that threw, but does not mark it', () => {
  const location = { file: '/workbook/tasks/task-03-commitment/commitment.ts', line: 1, column: 1 };
  const failing = failingWith({ summary: 'Threw.', error: { name: 'Error' }, location });
  const { marks, excerpt } = viewOf(withStoppingLine(withPlace(failing), 'run();'));
  expect(marks).toEqual([]);
  expect(excerpt?.parts[0]?.rows).toMatchObject([{ line: 1, text: 'run();', note: 'throws', isMarked: false }]);
});

test('marks a lint warning that causes the failure with its message, and omits one that did not run', () => {
  const result: TaskResult = {
    ...failingWith({ summary: 'Wrong.' }),
    cause: { function: 'quorumMatch' },
    typeErrors: [
      { line: 4, kind: 'lint', message: 'Write `===`.', hasRun: true, isCause: true },
      { line: 9, kind: 'lint', message: 'Write `of`.', hasRun: false },
    ],
  };
  const { marks, typeErrors } = viewOf(withPlace(result));
  expect(marks).toEqual([{ line: 4, message: 'Write `===`.' }]);
  expect(typeErrors.map(({ line }) => line)).toEqual([4]);
});

test('points to the page instead of commands and files', () => {
  const result = failingWith({ summary: 'Wrong.', output: Array.from({ length: 10 }, () => 'printed') });
  const advice = adviceFor(result);
  const sequence =
    advice.kind === 'counterexample'
      ? hintsFor(result, advice, { catalogue: { mistakes: [], checklist: [] }, pointersFor: sitePointers })
      : undefined;
  expect(viewOf(result).counterexample?.facts.at(-1)?.text).toContain('(2 more lines, shown under “All tests”)');
  expect(sequence?.hints[0]?.paragraphs[0]).toMatch(/The requirements are in .*the lesson\.$/);
});

test('names a planned failure in the mark of its step, and a step that is only not begun as unwritten', () => {
  const currentMark = (marks: string, fields: Partial<TaskResult> = {}) =>
    viewOf({ ...steppedResult(marks), isPlannedFailure: true, ...fields }).stepMarks?.find(
      ({ isCurrent }) => isCurrent,
    );
  expect(currentMark('+ + + -')).toMatchObject({ status: 'planned', description: 'failing as planned' });
  expect(currentMark('+ + + -', { mayBeAttempted: true })).toMatchObject({
    status: 'planned',
    description: 'failing, perhaps as planned',
  });
  expect(currentMark('+ - . .')).toEqual({ status: 'unwritten', isCurrent: true });
});
