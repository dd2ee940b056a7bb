import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import glob from 'fast-glob';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { Task } from '../results/model.ts';
import type { Entrant } from './download.ts';

/** What every result depends on, beside the task's own files. How it is shown afterwards is no part of it. */
const SHARED = [
  'grader/{api,diagnosis,harness,isolate,protocols,report/diagram,results,runner,support,workbook}/**/*.ts',
  'grader/report/last-run.ts',
  'solutions/**',
  'tasks/shared-mistakes/*.ts',
  'package-lock.json',
];
const NOT_SHARED = ['**/*.test.ts', '**/testing/**'];

/** Fingerprints of what tests a task: contents alone count, so they are the same on every machine. */
export async function suitePrints(root: string, tasks: readonly Task[]): Promise<ReadonlyMap<string, string>> {
  const shared = await printOf(root, SHARED, NOT_SHARED);
  const prints = tasks.map(
    async ({ id }) =>
      [
        id,
        hashOf([shared, await printOf(root, [`tasks/${id}/{task.json,contract.ts,hidden/**,mistakes/**}`])]),
      ] as const,
  );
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

async function printOf(root: string, patterns: readonly string[], ignore: readonly string[] = []): Promise<string> {
  const files = (await glob([...patterns], { cwd: root, ignore: [...ignore], dot: true })).sort();
  const texts = await Promise.all(files.map((file) => readFile(join(root, file), 'utf8')));
  return hashOf(files.map((file, i) => [file, texts[i]]));
}

function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}
