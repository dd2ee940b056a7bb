import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isJudged } from '../results/is-judged.ts';
import { notKept, type NotKept } from '../progress/kept-by-task.ts';
import type { Results, TaskResult, TestResult } from '../results/model.ts';
import { isPlayableRun } from '../progress/played-run.ts';
import { placeFile } from '../support/replace-file.ts';

const VERSION = 1;

/** The last grading of the learner's own file, for the commands that speak about it afterwards. */
export interface LastRun {
  readonly result: TaskResult;
  /** When it was kept, in milliseconds as file times count them. */
  readonly keptAtMs: number;
}

/** Null when the task was never graded, or when what was kept can't be read: then it is as if it never was. */
export async function readLastRun(root: string, task: string): Promise<LastRun | null> {
  const file = fileOf(root, task);
  try {
    const [text, { mtimeMs }] = await Promise.all([readFile(file, 'utf8'), stat(file)]);
    const value = JSON.parse(text) as { version?: unknown; result?: unknown } | null;
    if (value?.version !== VERSION || !isTaskResult(value.result) || value.result.task !== task) return null;
    return { result: value.result, keptAtMs: mtimeMs };
  } catch {
    return null;
  }
}

/** Keeps the result of each task, one file a task. Answers with what kept it from that. */
export async function saveLastRun(root: string, { tasks }: Results): Promise<NotKept | null> {
  const graded = tasks.filter(isJudged);
  const unsaved = await Promise.all(graded.map((result) => save(fileOf(root, result.task), result)));
  return unsaved.find((one) => one !== null) ?? null;
}

/** Each file is replaced as a whole, so two graders at once need no lock: the later one is the last run. */
async function save(file: string, result: TaskResult): Promise<NotKept | null> {
  try {
    await placeFile(file, `${JSON.stringify({ version: VERSION, result: await withDiagrams(result) })}\n`);
    return null;
  } catch (error) {
    return notKept('The result is not kept for `grade hint`', file, error);
  }
}

/** The traces have served the diagnosis by now. What a page shows of them takes a quarter of the room. */
export async function withDiagrams(result: TaskResult): Promise<TaskResult> {
  if (result.tests.every(({ failure }) => failure?.trace === undefined)) return result;
  const { diagramOf } = await import('./diagram/diagram-of.ts');
  const withDiagram = (test: TestResult): TestResult => {
    if (!test.failure) return test;
    const { trace: _, ...failure } = test.failure;
    const diagram = diagramOf(test.failure, result.cause);
    return { ...test, failure, ...(diagram && { diagram }) };
  };
  return { ...result, tests: result.tests.map(withDiagram) };
}

function fileOf(root: string, task: string): string {
  return join(root, '.grade', 'last', `${task}.json`);
}

/** Whether all that is shown of a result is there: anybody may have edited the file. */
function isTaskResult(value: unknown): value is TaskResult {
  return (
    has(value, { task: 'string', title: 'string', file: 'string', points: 'number', maxPoints: 'number' }) &&
    isAbsentOr(value['problem'], (problem) => has(problem, { kind: 'string', message: 'string' })) &&
    isListOf(value['tests'], isTestResult) &&
    isAbsentOr(value['cause'], (cause) => has(cause, { function: 'string' })) &&
    isAbsentOr(value['diagnoses'], (diagnoses) => isListOf(diagnoses, isDiagnosis))
  );
}

function isTestResult(value: unknown): boolean {
  return (
    has(value, { name: 'string', suite: 'string', source: 'string', points: 'number', verdict: 'string' }) &&
    isAbsentOr(value['failure'], isFailure)
  );
}

function isFailure(value: unknown): boolean {
  return (
    has(value, { summary: 'string' }) &&
    isAbsentOr(value['rule'], (rule) => has(rule, { id: 'string', name: 'string', source: 'string' })) &&
    isAbsentOr(value['seed'], (seed) => typeof seed === 'number') &&
    isAbsentOr(value['playable'], isPlayableRun)
  );
}

function isDiagnosis(value: unknown): boolean {
  return (
    has(value, { mistake: 'string', title: 'string' }) &&
    isListOf(value['signs'], (sign) => has(sign, { kind: 'string', says: 'string' }))
  );
}

function has(value: unknown, fields: Readonly<Record<string, 'string' | 'number'>>): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(fields).every(([name, type]) => typeof (value as Record<string, unknown>)[name] === type);
}

function isListOf(value: unknown, isOne: (one: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isOne);
}

function isAbsentOr(value: unknown, is: (value: unknown) => boolean): boolean {
  return value === undefined || is(value);
}
