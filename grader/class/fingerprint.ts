import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { Task } from '../results/model.ts';
import { findFiles, type FilePatterns } from '../support/find-files.ts';
import type { Entrant } from './download.ts';
import { taskFolder } from '../workbook/task-folders.ts';

/** The files that affect the results of every task. Code that only displays results is left out. */
const SHARED: FilePatterns = {
  required: [
    'grader/{api,diagnosis,harness,isolate,protocols,results,runner,support,workbook}/**/*.ts',
    // Stored results include diagrams, which are built from the report's view models.
    'grader/report/{diagram/**/*,views/**/*,last-run}.ts',
  ],
  optional: ['solutions/**', 'tasks/shared-mistakes/*.ts', 'package-lock.json'],
  ignore: ['**/*.test.ts', '**/testing/**'],
};

function taskFiles(id: string): FilePatterns {
  return {
    required: [`${taskFolder(id)}/task.json`],
    optional: [`${taskFolder(id)}/{contract.ts,hidden/**,mistakes/**}`],
  };
}

/**
 * Fingerprints each task's tests and the grader. Only relative paths and contents are hashed, so all machines agree.
 */
export async function fingerprintSuites(root: string, tasks: readonly Task[]): Promise<ReadonlyMap<string, string>> {
  const shared = await fingerprintFiles(root, SHARED);
  const fingerprints = tasks.map(
    async ({ id }) => [id, hashOf([shared, await fingerprintFiles(root, taskFiles(id))])] as const,
  );
  return new Map(await Promise.all(fingerprints));
}

/**
 * Fingerprints everything that determines a result: the submitted code (`handedIn`), the student's code for earlier
 * tasks that this one builds on (`own`), the tests and the seeds.
 */
export function fingerprintResult({ id, handedIn, own = [] }: Task, suites: string, options: SuiteOptions): string {
  return hashOf([
    id,
    suites,
    options.firstSeed,
    options.seeds,
    handedIn?.source,
    own.map((task) => [task.id, task.handedIn?.source]),
  ]);
}

/**
 * Fingerprints the names, attempts, due time and assigned tasks of a student or team (entrant), independently of where
 * the downloaded files are stored.
 */
export function fingerprintEntrant({ attempts, ...entrant }: Entrant, tasks: readonly string[]): string {
  return hashOf([tasks, entrant, attempts.map(({ name, timing }) => [name, timing])]);
}

async function fingerprintFiles(root: string, patterns: FilePatterns): Promise<string> {
  const files = await findFiles(root, patterns);
  const texts = await Promise.all(files.map((file) => readFile(join(root, file), 'utf8')));
  return hashOf(files.map((file, i) => [file, texts[i]]));
}

function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}
