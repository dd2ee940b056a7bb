import { pathToFileURL } from 'node:url';
import { startTests, type File, type VitestRunner } from '@vitest/runner';
import { suiteFile, type ChildLine, type Job } from '../job.ts';
import { locateSuiteError } from './suite-error.ts';
import { receiveJob } from './thread-job.ts';
import { writeLine } from '../child/write-line.ts';

/**
 * Entry point of the worker thread that runs the suites in sequence. If a submission blocks it, the main thread can
 * still report where.
 */

type FinalMessage = Extract<ChildLine, { kind: 'final' }>;

/**
 * Uses vitest's runner without its server: the suites are already compiled, and most run in less time than the server
 * needs to start.
 */
function createRunner(job: Job): VitestRunner {
  return {
    config: {
      root: job.folder,
      name: undefined,
      setupFiles: [],
      passWithNoTests: false,
      testNamePattern: undefined,
      allowOnly: false,
      sequence: { seed: 1, hooks: 'stack', setupFiles: 'list' },
      chaiConfig: undefined,
      maxConcurrency: 1,
      // The parent process enforces timeouts.
      testTimeout: 0,
      hookTimeout: 0,
      retry: 0,
      includeTaskLocation: false,
      tags: [],
      tagsFilter: undefined,
      strictTags: false,
    },
    importFile: (path) => import(pathToFileURL(path).href) as Promise<unknown>,
  };
}

/** Loads the modules that every suite imports. */
async function preloadHarness(): Promise<void> {
  await import('../../api/suite.ts');
  await import('./binding-entry.ts');
}

async function runSuites(): Promise<FinalMessage> {
  // If the harness fails to load, each suite reports the error.
  await preloadHarness().catch(() => undefined);
  process.setSourceMapsEnabled(true);
  const job = await receiveJob();
  const runner = createRunner(job);
  const suiteLoadErrors: FinalMessage['suiteLoadErrors'][number][] = [];
  for (const [unit, { suites }] of job.units.entries()) {
    // A unit is one submission with its suites. They all load before its first test, so a process that waits at that
    // test has preloaded them all.
    const files = await startTests(
      suites.map(({ name }) => suiteFile(job.folder, unit, name)),
      runner,
    );
    for (const [i, { name }] of suites.entries()) {
      const message = collectionError(files[i], job.folder);
      if (message !== undefined) suiteLoadErrors.push({ unit, suite: name, message });
    }
  }
  return { kind: 'final', suiteLoadErrors };
}

function collectionError(file: File | undefined, folder: string): string | undefined {
  const error = file?.result?.errors?.[0];
  return error && locateSuiteError(error.stack ?? error.message, folder);
}

// The harness reports stray errors from the code under test. They must not end the thread.
for (const event of ['unhandledRejection', 'uncaughtException']) process.on(event, () => undefined);
const exit = process.exit.bind(process);
process.exit = (code) => {
  throw new Error(`process.exit(${code ?? ''}) was called; code under test may not end the process that it runs in`);
};
// Parsing the harness's own source maps takes about 3 % of a grading's CPU time, and only maintainers need them.
if (process.env['GRADE_DEBUG']) process.setSourceMapsEnabled(true);
// Keep the thread alive, so that a test whose promise never settles times out.
setInterval(() => undefined, 2 ** 30);

// A top-level await would deadlock, because the suites indirectly import this module.
void runSuites().then((finalMessage) => {
  writeLine(finalMessage);
  exit(0);
});
