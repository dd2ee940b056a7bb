import { escapeText } from '../../../base/text/escape.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { isClusterRun } from '../../../grading/results/featured-run.ts';
import { firstOpenStep, testsSoFar, firstStepOf } from '../../../grading/results/lesson-steps.ts';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { lineToOpen, placeOf } from '../../../grading/results/place.ts';
import { currentStep, stepProgress } from '../../../grading/results/step-progress.ts';
import { typeErrorsOf } from '../../../grading/results/type-errors.ts';
import { isNotWritten, hasPassingCode } from '../../../grading/results/verdicts.ts';
import { stepAnchor } from '../../../grading/workbook/lesson-links.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { playableTasks } from '../../../protocols/index.ts';
import { formatSourceLocation } from './failure/failure-view.ts';
import type { PlannedView } from './planned-view.ts';
import { replayCommandFor, rerunArgumentsOf } from './replay-command.ts';
import { describeLaterFailure, stepsView } from './steps-view.ts';

/** The suggested next action, with related commands or files. */
export interface NextView {
  readonly sentence: string;
  /** The file that `sentence` names, with its line if known. */
  readonly location?: string;
  readonly commands: readonly SuggestedCommand[];
}

export interface SuggestedCommand {
  readonly command: string;
  readonly does: string;
  /** The address of the document that `command` names, relative to the workbook. */
  readonly page?: string;
}

/** The commands that investigate a result's failures, in the order in which they are offered. */
export type Investigations = Partial<Readonly<Record<'hint' | 'replay' | 'play' | 'debug', SuggestedCommand>>>;

/** Returns null if no test has a failure that the learner can act on. */
export function nextView(result: TaskResult, root: string): NextView | null {
  const { file } = result;
  const unresolved = unresolvedTests(result);
  if (unresolved.length === 0) return null;
  if (unresolved.every(isNotWritten)) return unwrittenView(result);
  const failed = unresolved.filter((test) => !isNotWritten(test));
  const reported = failed.find(({ failure }) => failure?.location)?.failure?.location;
  const line = lineToOpen(result);
  const location =
    reported && (line === undefined || line === reported.line)
      ? formatSourceLocation(reported, root)
      : escapeText(withLineNumber(file, line));
  const { kind, function: name } = placeOf(result) ?? {};
  const target =
    name === undefined || kind === 'line' || line === undefined ? location : `${escapeText(name)} in ${location}`;
  return { sentence: `Next: open ${target}.`, location, commands: Object.values(investigationsOf(result)) };
}

function unresolvedTests(result: TaskResult): readonly TestResult[] {
  return testsSoFar(result).filter(({ verdict, failure }) => failure && verdict !== 'grader-error');
}

export function investigationsOf(result: TaskResult): Investigations {
  const { task } = result;
  const failed = unresolvedTests(result).filter((test) => !isNotWritten(test));
  if (failed.length === 0) return {};
  const seeded = [counterexampleOf(result) ?? [], failed].flat().find(({ failure }) => failure?.seed !== undefined);
  const hint = { command: `npx grade hint ${shortId(task)}`, does: 'a hint, one step at a time' };
  const play = { command: `npx grade play ${shortId(task)} --failure`, does: 'steer this run yourself' };
  const canPlay =
    playableTasks().includes(task) &&
    failed.some((test) => isClusterRun(test) || (test.suite !== 'unit' && test.failure?.kind !== 'row'));
  const debug = { command: `npx grade debug ${shortId(task)}`, does: 'debug the step that fails' };
  const replays = seeded ? { replay: { command: replayCommandFor(result, seeded), does: 'the same run again' } } : {};
  // The other commands use the learner's file and last result.
  return result.reference ? replays : { hint, ...replays, ...(canPlay && { play }), debug };
}

/** Returns the current step's first stub, or in a task without steps the first in the file. */
export function nextStub(result: TaskResult): { readonly name: string; readonly line: number | undefined } {
  const stubs = result.tests.flatMap(({ failure }) =>
    failure?.finding === 'NOT-WRITTEN' ? [{ name: failure.unwritten, line: failure.location?.line }] : [],
  );
  stubs.sort((a, b) => (a.line ?? Infinity) - (b.line ?? Infinity));
  const [name = stubs[0]?.name] = currentStep(stepProgress(result))?.stubs ?? [];
  return { name: escapeText(name ?? 'the rest'), line: stubs.find((stub) => stub.name === name)?.line };
}

function unwrittenView(result: TaskResult): NextView {
  const { name, line } = nextStub(result);
  return {
    sentence: [
      stepsView(result)?.passingSentence,
      describeLaterFailure(result),
      stubRemarkOf(result),
      `Next, write ${name}:`,
    ]
      .filter(Boolean)
      .join(' '),
    commands: [
      { command: escapeText(withLineNumber(result.file, line)), does: 'your file' },
      lessonPointer(result),
      ...laterFailurePointer(result),
    ],
  };
}

function laterFailurePointer(result: TaskResult): NextView['commands'] {
  const { failingLaterStep: step } = result;
  if (step === undefined) return [];
  return [{ command: `npx grade ${rerunArgumentsOf(result)} --details`, does: `why step ${step} fails` }];
}

/** Sends the learner to a step that is not begun. */
export function plannedNextView(result: TaskResult, { question }: PlannedView): NextView {
  const help = { command: `npx grade hint ${shortId(result.task)}`, does: 'a hint' };
  return { sentence: question, commands: [lessonPointer(result), help] };
}

function lessonPointer(result: TaskResult): SuggestedCommand {
  const { task, lessonLine } = result;
  const step = firstOpenStep(result) ?? 1;
  const lesson = escapeText(`${taskFolder(task)}/README.md`);
  const page = lessonAddress(task, step);
  // A beginner needs the text before the first step too.
  if (step === 1) return { command: lesson, does: 'the lesson', page };
  return { command: withLineNumber(lesson, lessonLine), does: `read step ${step}`, page };
}

function withLineNumber(file: string, line: number | undefined): string {
  return line === undefined ? file : `${file}:${line}`;
}

const NOT_WRITTEN = 'Not written yet.';

/** Returns the remark before “Next, write …”, which may be empty. */
export function stubRemarkOf(result: TaskResult): string {
  const { tests, steps = [] } = result;
  const typeErrors = typeErrorsOf(result);
  const stubLines = tests.filter(isNotWritten).map(({ failure }) => failure?.location?.line);
  const leftover = typeErrors.find(({ kind, line }) => kind === 'lint' && stubLines.includes(line));
  if (leftover) return `Line ${leftover.line} still calls notWritten.`;
  const faulty = [...new Set(typeErrors.flatMap(({ functions = [] }) => functions))];
  if (faulty.length > 0) return escapeText(`Fix first: ${faulty.join(', ')}.`);
  const current = currentStep(stepProgress(result));
  if (!current) return tests.some(hasPassingCode) ? 'Right so far.' : NOT_WRITTEN;
  const [stub = ''] = current.stubs;
  const stubStep = firstStepOf(stub, steps);
  if (stubStep > current.number)
    return escapeText(
      `With your code, the tests of step ${current.number} reach ${stub}, which belongs to step ${stubStep}. Check that they should.`,
    );
  return tests.every(isNotWritten) && stub === steps[0]?.functions[0] ? NOT_WRITTEN : '';
}

/** Returns the address of a lesson, relative to the workbook. A beginner needs the text before the first step too. */
export function lessonAddress(task: string, step = 1): string {
  return `${taskFolder(task)}/README.md${step > 1 ? `#${stepAnchor(step)}` : ''}`;
}
