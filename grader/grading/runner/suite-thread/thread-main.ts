import { pathToFileURL } from 'node:url';
import { suiteFile, type ChildLine } from '../job.ts';
import { locateSuiteError } from './suite-error.ts';
import { type CollectedTest, inRunningOrder } from './test-order.ts';
import { receiveJob } from './thread-job.ts';
import { writeLine } from '../child/write-line.ts';

/**
 * Entry point of the worker thread that runs the suites in sequence. If a submission blocks it, the main thread can
 * still report where. The suites are already compiled, and most run in less time than Vitest needs to start, so this
 * thread calls their tests itself.
 */

type FinalMessage = Extract<ChildLine, { kind: 'final' }>;

/** Loads the modules that every suite imports. */
async function preloadHarness(): Promise<void> {
  await import('../../../api/suite-runtime.ts');
  await import('./binding-entry.ts');
}

async function runSuites(): Promise<FinalMessage> {
  // If the harness fails to load, each suite reports the error.
  await preloadHarness().catch(() => undefined);
  process.setSourceMapsEnabled(true);
  const job = await receiveJob();
  const suiteLoadErrors: FinalMessage['suiteLoadErrors'][number][] = [];
  for (const [index, unit] of job.units.entries()) {
    // A unit is one submission with its suites. They all load before its first test, so a process that waits at that
    // test has preloaded them all.
    const tests: CollectedTest[] = [];
    for (const { name } of unit.suites) {
      try {
        tests.push(...(await collectTests(suiteFile(job.folder, index, name))));
      } catch (error) {
        const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
        suiteLoadErrors.push({ unit: index, suite: name, message: locateSuiteError(text, job.folder) });
      }
    }
    // A test sends its own result. The parent process reports a test that sent none.
    for (const { body } of inRunningOrder(tests, unit, job)) await body().catch(() => undefined);
  }
  return { kind: 'final', suiteLoadErrors };
}

async function collectTests(file: string): Promise<readonly CollectedTest[]> {
  const { takeCollectedTests } = await import('./binding-entry.ts');
  // Discard the tests of a suite that failed to load.
  takeCollectedTests();
  await import(pathToFileURL(file).href);
  return takeCollectedTests();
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
