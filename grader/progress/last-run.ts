import { readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { lastRunFile } from './changed-files.ts';
import { hasFuzzTest } from '../results/fuzz-test.ts';
import { isConclusive } from '../results/is-conclusive.ts';
import { toSaveFailure, type SaveFailure } from './task-store.ts';
import type { Results, Task, TaskResult } from '../results/model.ts';
import { isPlayableRun } from './played-run.ts';
import { writeFileWithParents } from '../support/replace-file.ts';

const VERSION = 1;

/** The saved result of the learner's last grading of a task, used by commands such as `grade hint`. */
export interface LastRun {
  readonly result: TaskResult;
  /** The saved file's modification time. */
  readonly savedAtMs: number;
}

/** Returns null if the task was never graded or the saved file is unreadable or invalid. */
export function readLastRun(root: string, task: string): Promise<LastRun | null> {
  return read(lastRunFile(root, task), task);
}

/** Like `readLastRun`, but for a task with the fuzz test it returns the last failure of `grade fuzz`. */
export function readLastRunOf(root: string, { id, manifest }: Task): Promise<LastRun | null> {
  return hasFuzzTest(manifest) ? read(fuzzFailureFile(root, id), id) : readLastRun(root, id);
}

/** Saves a failure of `grade fuzz`. The seed is added because a generated row doesn't record it. */
export function saveFuzzFailure(root: string, result: TaskResult, seed: number): Promise<SaveFailure | null> {
  const tests = result.tests.map((test) => (test.failure ? { ...test, failure: { ...test.failure, seed } } : test));
  return save(fuzzFailureFile(root, result.task), { ...result, tests });
}

export function removeFuzzFailure(root: string, task: string): Promise<void> {
  return rm(fuzzFailureFile(root, task)).catch(() => undefined);
}

function fuzzFailureFile(root: string, task: string): string {
  return join(root, '.grade', 'fuzz', `${task}.json`);
}

async function read(file: string, task: string): Promise<LastRun | null> {
  try {
    const [text, { mtimeMs }] = await Promise.all([readFile(file, 'utf8'), stat(file)]);
    const value = JSON.parse(text) as { version?: unknown; result?: unknown } | null;
    if (value?.version !== VERSION || !isTaskResult(value.result) || value.result.task !== task) return null;
    return { result: value.result, savedAtMs: mtimeMs };
  } catch {
    return null;
  }
}

/**
 * Saves each conclusive task result in its own file. Returns the first write error, or null. Traces are large, so
 * callers replace them with diagrams first.
 */
export async function saveLastRun(root: string, { tasks }: Results): Promise<SaveFailure | null> {
  const graded = tasks.filter(isConclusive);
  const saveFailures = await Promise.all(graded.map((result) => save(lastRunFile(root, result.task), result)));
  return saveFailures.find((one) => one !== null) ?? null;
}

/** Replaces the file atomically, so concurrent graders need no lock; the last write wins. */
async function save(file: string, { cached: _, ...result }: TaskResult): Promise<SaveFailure | null> {
  try {
    await writeFileWithParents(file, `${JSON.stringify({ version: VERSION, result })}\n`);
    return null;
  } catch (error) {
    return toSaveFailure('The result was not saved for `grade hint`', file, error);
  }
}

/** Validates the fields that reports use, because the file may have been edited. */
function isTaskResult(value: unknown): value is TaskResult {
  return (
    hasFields(value, { task: 'string', title: 'string', file: 'string', points: 'number', maxPoints: 'number' }) &&
    isAbsentOr(value['problem'], (problem) => hasFields(problem, { kind: 'string', message: 'string' })) &&
    isListOf(value['tests'], isTestResult) &&
    isAbsentOr(value['cause'], (cause) => hasFields(cause, { function: 'string' })) &&
    isAbsentOr(value['scorecard'], (scorecard) => isListOf(scorecard, isMeasurement)) &&
    isAbsentOr(value['diagnoses'], (diagnoses) => isListOf(diagnoses, isDiagnosis))
  );
}

function isTestResult(value: unknown): boolean {
  return (
    hasFields(value, { name: 'string', suite: 'string', source: 'string', points: 'number', verdict: 'string' }) &&
    isAbsentOr(value['failure'], isFailure)
  );
}

function isMeasurement(value: unknown): boolean {
  return (
    hasFields(value, { label: 'string' }) &&
    [value['value'], value['reference']].every((figure) => figure === null || typeof figure === 'number') &&
    isAbsentOr(value['systems'], (systems) => isListOf(systems, (name) => typeof name === 'string')) &&
    isAbsentOr(value['relation'], (relation) => typeof relation === 'string')
  );
}

function isFailure(value: unknown): boolean {
  return (
    hasFields(value, { summary: 'string' }) &&
    isAbsentOr(value['rule'], (rule) => hasFields(rule, { id: 'string', name: 'string', source: 'string' })) &&
    isAbsentOr(value['seed'], (seed) => typeof seed === 'number') &&
    isAbsentOr(value['playable'], isPlayableRun)
  );
}

/** `signs` lists the evidence for the mistake, each item with its description in `says`. */
function isDiagnosis(value: unknown): boolean {
  return (
    hasFields(value, { mistake: 'string', title: 'string' }) &&
    isListOf(value['signs'], (signal) => hasFields(signal, { kind: 'string', says: 'string' }))
  );
}

function hasFields(
  value: unknown,
  fields: Readonly<Record<string, 'string' | 'number'>>,
): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(fields).every(([name, type]) => typeof (value as Record<string, unknown>)[name] === type);
}

function isListOf(value: unknown, isItem: (one: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isItem);
}

function isAbsentOr(value: unknown, isValid: (value: unknown) => boolean): boolean {
  return value === undefined || isValid(value);
}
