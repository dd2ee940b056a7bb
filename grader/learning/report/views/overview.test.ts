import { expect, test } from 'vitest';
import { smallWorkbook } from '../../../testing/small-workbook.ts';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { overviewOf } from './overview.ts';

test('highlights the task that the report is about', () => {
  const progress = { 'task-03-commitment': { best: 5, last: 2, here: true as const } };
  const idsOf = (...tasks: readonly string[]): readonly (string | undefined)[] => {
    const results = tasks.map((task) => ({ ...steppedResult('+ - . -'), task }));
    const { focus, groups } = overviewOf(results, { ...smallWorkbook, progress }, '/book');
    return [focus?.id, ...groups.flatMap(({ rows }) => rows.flatMap(({ id, isNext }) => (isNext ? id : [])))];
  };
  expect(idsOf()).toEqual(['task-03', 'task-03']);
  expect(idsOf('task-11-paxos')).toEqual(['task-11', 'task-11']);
});
