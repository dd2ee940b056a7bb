import { resolve } from 'node:path';
import { diagnose } from '../../grading/diagnosis/diagnose.ts';
import type { RunResult, TaskResult, TestResult } from '../../grading/results/model.ts';
import { lineToOpen } from '../../grading/results/place.ts';
import { titleOf } from '../../grading/results/test-title.ts';
import { isNotWritten } from '../../grading/results/verdicts.ts';
import { run } from '../../grading/runner/node-runner.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import { failureLines } from '../../learning/report/terminal/failure-lines.ts';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import { explanationLines } from '../../learning/report/terminal/screen-lines.ts';
import { failureView } from '../../learning/report/views/failure/failure-view.ts';
import { runView, taskView } from '../../learning/report/views/view.ts';
import { findSuite } from './find-suite.ts';

/**
 * One hidden suite, bound to the learner's file. Unlike `grade`, it saves nothing. Each suite has its own process, so
 * Vitest may run tests that `grade` skips after four hangs or crashes.
 */
export interface BoundSuiteFile {
  /** Runs the tests with these titles, on the default seeds. */
  readonly grade: (titles: readonly string[]) => Promise<void>;
  /** Rejects with an explanation unless the test with this name has passed. */
  readonly assertPassed: (name: string) => Promise<void>;
}

export function bindSuiteFile(root: string, file: string): BoundSuiteFile {
  let result: RunResult | undefined;
  return {
    grade: async (titles) => {
      const { task, tests } = await findSuite(root, file);
      const names = tests.filter((test) => titles.includes(titleOf(test))).map(({ name }) => name);
      result = await run({
        root,
        tasks: [task],
        // Vitest prints every failure, so each run is worth shrinking.
        options: { firstSeed: 1, seeds: null, shrinksAll: true },
        toolkit: toolkitIn(import.meta.dirname),
        wanted: (name) => names.includes(name),
      });
    },
    assertPassed: async (name) => {
      if (!result) throw new Error('The suite has not been graded.');
      const error = await errorOfTest(root, result, name);
      if (error) throw error;
    },
  };
}

const WIDTH = 80;

/** Returns the error that Vitest shows for a test, or undefined if the test has passed. */
async function errorOfTest(root: string, run: RunResult, name: string): Promise<Error | undefined> {
  const [task] = run.tasks;
  const test = task?.tests.find((one) => one.name === name);
  if (!task || !test) return errorAt('Grader error', `The task no longer has the test “${name}”. Run Vitest again.`);
  if (run.graderError !== undefined) return errorAt('Grader error', runView(run, root).graderError);
  if (test.verdict === 'pass') return undefined;
  const file = resolve(root, task.file);
  if (task.problem) return errorAt('Not loaded', task.problem.message, { file, line: task.problem.line });
  if (!test.failure) return errorAt('Not run', `To see why, run: npx grade ${shortId(task.task)}`);
  const { summary, location } = test.failure;
  if (test.verdict === 'grader-error') return errorAt('Grader error', summary);
  if (isNotWritten(test)) return errorAt('To do', summary, location);
  // A mistake's signals read the results of all suites, so only `grade` can name one.
  const [diagnosed = task] = (await diagnose({ ...run, tasks: [withOnly(task, test)] }, { root, mistakes: [] })).tasks;
  const line = lineToOpen(diagnosed);
  return errorAt('Failed', explain(root, diagnosed, test), line === undefined ? location : { file, line });
}

/** Makes one test the counterexample. The others stay listed, because a replay command must tell their titles apart. */
function withOnly(task: TaskResult, test: TestResult): TaskResult {
  const withoutResult = ({ failure: _failure, ...other }: TestResult): TestResult => ({ ...other, verdict: 'not-run' });
  return { ...task, tests: task.tests.map((one) => (one === test ? one : withoutResult(one))) };
}

function explain(root: string, task: TaskResult, { failure }: TestResult): string {
  const view = taskView(task, root);
  const lines =
    view.counterexample || !failure
      ? explanationLines(view, { root, width: WIDTH, paint: plain })
      : failureLines(failureView(failure, root), WIDTH);
  const replay = view.results.find((one) => one.replay !== '')?.replay;
  return [
    '',
    ...lines,
    '',
    ...(replay ? [`  This run, event by event: ${replay}`] : []),
    `  The likely mistake, and hints: npx grade ${view.id}`,
  ].join('\n');
}

/**
 * The stack's only frame is in the learner's file, where editors mark it. The stack includes the message, because Vitest
 * prints errors with equal stacks only once.
 */
function errorAt(name: string, message: string, place?: { file: string; line?: number | undefined }): Error {
  const frame = place?.line === undefined ? '' : `\n    at ${place.file}:${place.line}:1`;
  return Object.assign(new Error(message), { name, stack: `${name}: ${message}${frame}` });
}
