import { expect, test } from 'vitest';
import type { Failure } from '../harness/suite/outcome.ts';
import type { TaskResult } from './model.ts';
import { withThrownLine } from './thrown-line.ts';

const SOURCE = 'const index = 7;\r\nconst entry = log[index];\r\nreturn entry.term;\r\n';
const location = { file: '/book/tasks/log.ts', line: 3, column: 14 };

function shownLines(details: Partial<Failure>, rest: Partial<TaskResult> = {}): readonly string[] | undefined {
  const failure = { summary: '', error: { name: 'TypeError' }, location, ...details };
  const tests: TaskResult['tests'] = [
    { name: 'a', suite: 'unit', source: '', points: 1, runs: 0, events: 0, verdict: 'learner-error', failure },
  ];
  const result = { task: 'task-01-log', title: '', file: 'tasks/log.ts', tests, points: 0, maxPoints: 1, ...rest };
  const frame = withThrownLine(result, SOURCE).tests[0]?.failure?.frame;
  return frame?.marks.map(({ line }) => frame.source.find((shown) => shown.line === line)?.text ?? '');
}

test('quotes the line that threw', () => {
  expect(shownLines({})).toEqual(['return entry.term;']);
});

test('keeps a line that the search or the type checker blames in front of it', () => {
  const both = ['const index = 7;', 'return entry.term;'];
  expect(shownLines({ frame: { marks: [{ line: 1, function: 'f', notes: [] }], source: [] } })).toEqual(both);
  expect(shownLines({}, { cause: { function: 'f', lines: [1] } })).toEqual(both);
});

test('quotes nothing if another file threw', () => {
  expect(shownLines({ location: { ...location, file: '/book/tasks/votes.ts' } })).toBeUndefined();
});

test('quotes the line that changed a frozen message', () => {
  expect(shownLines({ error: undefined, finding: 'G-ALIAS' } as never)).toEqual(['return entry.term;']);
});
