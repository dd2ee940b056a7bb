import { pathToFileURL } from 'node:url';
import { workerData } from 'node:worker_threads';
import { startTests, type File, type VitestRunner } from '@vitest/runner';
import { suiteFile, type ChildLine, type Job } from './job.ts';
import { writeLine } from './write-line.ts';

/** Entry of the thread in which the suites run, one after the other: the submissions' code may keep it busy for ever, and its main thread still hears. */

type Over = Extract<ChildLine, { kind: 'over' }>;

const job = workerData as Job;

/** vitest's own runner without vitest's server: the suites are compiled already, and starting the rest of it takes longer than most of them. */
const runner: VitestRunner = {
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
    // The watchdog is outside: no time limit.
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

async function runSuites(): Promise<Over> {
  const broken: Over['broken'][number][] = [];
  for (const [unit, { suites }] of job.units.entries()) {
    // All are collected before the first test runs: whoever waits for that one has them ready.
    const files = await startTests(
      suites.map(({ name }) => suiteFile(job.folder, unit, name)),
      runner,
    );
    for (const [i, { name }] of suites.entries()) {
      const message = collectingError(files[i]);
      if (message !== undefined) broken.push({ unit, suite: name, message });
    }
  }
  return { kind: 'over', broken };
}

function collectingError(file: File | undefined): string | undefined {
  return file?.result?.errors?.[0]?.message;
}

// What code under test leaves behind and nobody awaits is noticed where it is judged; it must not end the thread.
for (const event of ['unhandledRejection', 'uncaughtException']) process.on(event, () => undefined);
const exit = process.exit.bind(process);
process.exit = (code) => {
  throw new Error(`process.exit(${code ?? ''}) was called; code under test may not end the process that it runs in`);
};
process.setSourceMapsEnabled(true);
// A test that waits for what never comes is still running.
setInterval(() => undefined, 2 ** 30);

// Not awaited: the suites import modules that import this one's.
void runSuites().then((over) => {
  writeLine(over);
  exit(0);
});
