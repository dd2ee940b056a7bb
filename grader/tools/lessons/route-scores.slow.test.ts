import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkpointSources } from '../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { gradeCode, root } from '../../testing/grade-code.ts';
import { taskNumber } from '../../grading/workbook/task-names.ts';
import { releasedTasks } from './released-tasks.ts';

const route = readFileSync(join(root, 'tasks/interview-route.md'), 'utf8');

/** What the route asks for beyond a task's checkpoint. */
const additions: Readonly<Record<string, readonly [RegExp, string]>> = {
  1: [/ctx\.log\.append\(.*;/, '$& ctx.persist();'],
  5: [
    /return candidate\.lastLogIndex/,
    'if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm; $&',
  ],
};

test.for(route.match(/\*\*Write, .*(?:\n  .*)*/g) ?? [])('the score of writing day %$ is as stated', async (item) => {
  const [, number = '', score] = /\[task (\d+)[^]*Score: (\d+) of 20/.exec(item) ?? [];
  const task = releasedTasks.find(({ id }) => taskNumber(id) === Number(number));
  if (!task) throw new Error(`No task and score in: ${item}`);
  const step =
    /, steps? (?:\d to )?(\d)/.exec(item)?.[1] ??
    task.manifest.steps?.findIndex(({ title }) => item.includes(`the steps before "${title}"`));
  // Other tests grade the references.
  if (Number(step) === task.manifest.steps?.length) return expect(score).toBe('20');
  const checkpoint = (await checkpointSources(root, task))[Number(step)] ?? '';
  const addition = additions[number];
  const { result } = await gradeCode(task.id, addition ? checkpoint.replace(...addition) : checkpoint, {
    wanted: () => true,
  });
  expect(result.points).toBe(Number(score));
});
