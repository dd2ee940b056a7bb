import { readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { lastRunFile } from './changed-files.ts';
import { hasFuzzTest } from '../results/fuzz-test.ts';
import { isConclusive } from '../results/is-conclusive.ts';
import { toSaveFailure, type SaveFailure } from './task-store.ts';
import type { Results, Task, TaskResult } from '../results/model.ts';
import { playableRun } from './played-run.ts';
import { writeFileWithParents } from '../support/replace-file.ts';

const VERSION = 1;

const [text, number] = [v.string(), v.number()];

const failure = v.object({
  summary: text,
  rule: v.optional(v.object({ id: text, name: text, source: text })),
  seed: v.optional(number),
  playable: v.optional(playableRun),
});

const testResult = v.object({
  name: text,
  suite: text,
  source: text,
  points: number,
  verdict: text,
  failure: v.optional(failure),
});

const measurement = v.object({
  label: text,
  value: v.nullable(number),
  reference: v.nullable(number),
  systems: v.optional(v.array(text)),
  relation: v.optional(text),
});

const diagnosis = v.object({ mistake: text, title: text, signs: v.array(v.object({ kind: text, says: text })) });

/** The fields that reports use. They are validated because the file may have been edited. */
const savedResult = v.object({
  version: v.literal(VERSION),
  result: v.object({
    task: text,
    title: text,
    file: text,
    points: number,
    maxPoints: number,
    problem: v.optional(v.object({ kind: text, message: text })),
    tests: v.array(testResult),
    cause: v.optional(v.object({ function: text })),
    scorecard: v.optional(v.array(measurement)),
    diagnoses: v.optional(v.array(diagnosis)),
  }),
});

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

/** Returns the saved results of those tasks that have one. */
export async function readLastResults(root: string, tasks: readonly Task[]): Promise<readonly TaskResult[]> {
  const runs = await Promise.all(tasks.map(({ id }) => readLastRun(root, id)));
  return runs.flatMap((run) => run?.result ?? []);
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
    const [json, { mtimeMs }] = await Promise.all([readFile(file, 'utf8'), stat(file)]);
    const saved = JSON.parse(json) as { readonly result: TaskResult };
    if (!v.is(savedResult, saved) || saved.result.task !== task) return null;
    return { result: saved.result, savedAtMs: mtimeMs };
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
