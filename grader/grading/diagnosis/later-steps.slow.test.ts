import { expect, test } from 'vitest';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import { screenLines } from '../../learning/report/terminal/screen-lines.ts';
import { taskView } from '../../learning/report/views/view.ts';
import { checkpointSources } from '../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { gradeCode, root } from '../../testing/grade-code.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { firstStepOf } from '../results/lesson-steps.ts';
import { discover } from '../workbook/discover.ts';
import { diagnoseTask } from './diagnose-task.ts';
import { findFailingLaterStep } from './later-steps.ts';
import { loadMistakes } from './load-mistakes.ts';

const task = (await discover(root)).tasks.find(({ id }) => id === 'task-05-election-restriction');
if (!task) throw new Error('There is no task 5.');
const { steps = [] } = task.manifest;
const voterOnly = (await checkpointSources(root, task))[firstStepOf('startElection', steps) - 1] ?? '';
const mistakes = await loadMistakes(root, [task.id]);

const screenOf = async (source: string): Promise<string> => {
  const result = await diagnoseTask((await gradeCode(task.id, source)).result, { mistakes, source });
  return screenLines(taskView(result, root), { root, width: 200, paint: plain }).join('\n');
};

test('the simple version that the lesson asked for is no failure yet', async () => {
  expect(await screenOf(voterOnly)).toMatch(/pass(es)?\. Next, write startElection/);
});

test('says that a wrong attempt at a later step fails, and how to see why', async () => {
  const title = 'Protect committed entries';
  const step = steps.findIndex((one) => one.title === title) + 1;
  const screen = await screenOf(
    voterOnly.replace(/return (?=candidate\.lastLogIndex)/, '$&candidate.lastLogTerm >= voter.lastLogTerm && '),
  );
  expect(screen).toContain(`✗ ${step}. ${title}`);
  expect(screen).toMatch(new RegExp(`step ${step} .*fails[^]*--details .*step ${step}\\b`));
});

test('a step with a new function counts as written once its stub is gone', () => {
  const result = steppedResult('+ . - -');
  expect(findFailingLaterStep(result, [], "notWritten('second')")).toBeUndefined();
  expect(findFailingLaterStep(result, [], "// notWritten('second')")).toBe(3);
});

test('recognizes the stub of a method', () => {
  const result = steppedResult('+ . - -');
  const withMethods = {
    ...result,
    steps: (result.steps ?? []).map((step) => ({ ...step, functions: step.functions.map((name) => `log.${name}`) })),
  };
  expect(findFailingLaterStep(withMethods, [], "notWritten('log.second')")).toBeUndefined();
  expect(findFailingLaterStep(withMethods, [], '')).toBe(3);
});
