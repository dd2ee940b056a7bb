import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { Task } from '../results/model.ts';
import { findFiles, type FilePatterns } from '../support/find-files.ts';
import type { Entrant } from './download.ts';

/** What every result depends on, beside the task's own files. How it is shown afterwards is no part of it. */
const SHARED: FilePatterns = {
  required: [
    'grader/{api,diagnosis,harness,isolate,protocols,results,runner,support,workbook}/**/*.ts',
    // Stored results include diagrams, which are built from views.
    'grader/report/{diagram/**/*,views/**/*,last-run}.ts',
  ],
  optional: ['solutions/**', 'tasks/shared-mistakes/*.ts', 'package-lock.json'],
  ignore: ['**/*.test.ts', '**/testing/**'],
};

function taskFiles(id: string): FilePatterns {
  return { required: [`tasks/${id}/task.json`], optional: [`tasks/${id}/{contract.ts,hidden/**,mistakes/**}`] };
}

/** Fingerprints of what tests a task: contents alone count, so they are the same on every machine. */
export async function suitePrints(root: string, tasks: readonly Task[]): Promise<ReadonlyMap<string, string>> {
  const shared = await printOf(root, SHARED);
  const prints = tasks.map(async ({ id }) => [id, hashOf([shared, await printOf(root, taskFiles(id))])] as const);
  return new Map(await Promise.all(prints));
}

/** Fingerprint of all that a result depends on: what was handed in, what tests it, and from which seeds. */
export function resultPrint({ id, handedIn, own = [] }: Task, suites: string, options: SuiteOptions): string {
  return hashOf([
    id,
    suites,
    options.firstSeed,
    options.seeds,
    handedIn?.source,
    own.map((task) => [task.id, task.handedIn?.source]),
  ]);
}

/** Fingerprint of an entrant's names, attempts, due time and assigned tasks, wherever the download lies. */
export function entrantPrint({ attempts, ...entrant }: Entrant, tasks: readonly string[]): string {
  return hashOf([tasks, entrant, attempts.map(({ name, timing }) => [name, timing])]);
}

async function printOf(root: string, patterns: FilePatterns): Promise<string> {
  const files = await findFiles(root, patterns);
  const texts = await Promise.all(files.map((file) => readFile(join(root, file), 'utf8')));
  return hashOf(files.map((file, i) => [file, texts[i]]));
}

function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}
