import { execFileSync } from 'node:child_process';
import { copyFileSync, cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL, fileURLToPath } from 'node:url';
import type { ManifestTest } from '../grading/results/model.ts';
import { toolkitIn, type Toolkit } from '../grading/runner/toolkit.ts';
import { scratchFolder } from './scratch.ts';
import { taskFolder } from '../grading/workbook/task-folders.ts';

const repository = fileURLToPath(new URL('../..', import.meta.url));

/** A workbook in a temporary folder. */
export interface FixtureWorkbook {
  readonly root: string;
  readonly bundle: string;
  readonly toolkit: Toolkit;
  /** The path of the compiled CLI. */
  readonly cli: string;
  readonly write: (path: string, text: string) => void;
}

export interface FixtureTask {
  readonly id: string;
  /** Names of the tests that task.json lists; all are of the suite `unit` and worth a point. */
  readonly testNames: readonly string[];
  /**
   * Source code of the hidden suite. It can use `test`, `silent` (registers a test that reports no result) and
   * `submission` (loads the graded module).
   */
  readonly suite: string;
  readonly submission: string;
  readonly exports?: readonly string[];
}

/**
 * Creates a workbook with a minimal fake harness. Its folder name contains awkward characters to test path handling.
 */
export function fixtureWorkbook(tasks: readonly FixtureTask[]): FixtureWorkbook {
  const root = scratchFolder(`work book #1 50% ä${process.platform === 'win32' ? '' : '?'} `);
  const write = writerIn(root);
  for (const task of tasks) writeTask(task, write);
  const real = realBundle();
  const link = (file: string): string => JSON.stringify(pathToFileURL(join(real, file)).href);
  write('bundle/child.js', `import ${link('child.js')};\n`);
  write('bundle/binding.js', `export * from ${link('binding.js')};\n`);
  write('bundle/harness.js', 'export const lastIndex = (log) => log.length;\n');
  write('bundle/suite.js', FAKE_SUITE);
  write('package.json', '{ "type": "module" }\n');
  const bundle = join(root, 'bundle');
  return { root, bundle, toolkit: toolkitIn(bundle), cli: join(real, 'cli.js'), write };
}

/** Creates a workbook with the real grader and solutions, but no tasks. */
export function emptyWorkbook(): FixtureWorkbook {
  const root = scratchFolder('work book ');
  const write = writerIn(root);
  for (const folder of ['grader', 'templates', 'node_modules'])
    symlinkSync(join(repository, folder), join(root, folder), 'junction');
  for (const file of ['package.json', 'tsconfig.json']) copyFileSync(join(repository, file), join(root, file));
  cpSync(join(repository, 'solutions'), join(root, 'solutions'), { recursive: true });
  mkdirSync(join(root, 'tasks'));
  const bundle = realBundle();
  return { root, bundle, toolkit: toolkitIn(bundle), cli: join(bundle, 'cli.js'), write };
}

function writerIn(root: string): FixtureWorkbook['write'] {
  return (path, text) => {
    const file = join(root, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  };
}

function writeTask(task: FixtureTask, write: FixtureWorkbook['write']): void {
  const tests: ManifestTest[] = task.testNames.map((name) => ({ name, suite: 'unit', points: 1, source: 'Raft §5' }));
  const manifest = {
    title: 'A fixture',
    subtrack: 'Fixtures',
    difficulty: 'intermediate',
    concepts: [],
    needs: [],
    file: 'part.ts',
    part: 'commitment',
    exports: task.exports ?? ['part'],
    tests,
  };
  write(`${taskFolder(task.id)}/task.json`, JSON.stringify(manifest));
  write(`${taskFolder(task.id)}/part.ts`, task.submission);
  write(
    `${taskFolder(task.id)}/hidden/unit.test.ts`,
    `import { test, silent, submission } from '#harness/suite';\n${task.suite}`,
  );
}

let builtBundle: string | undefined;

/** Returns the folder of the compiled grader. It is built in a subprocess to bypass vitest's module loader. */
export function realBundle(): string {
  const builder = pathToFileURL(join(repository, 'grader/bin/bundle.js')).href;
  const script = `const { findBundle } = await import(${JSON.stringify(builder)}); process.stdout.write(await findBundle(${JSON.stringify(repository)}));`;
  builtBundle ??= execFileSync(process.execPath, ['--input-type=module', '--eval', script], { encoding: 'utf8' });
  return builtBundle;
}

const FAKE_SUITE = `
export function bindSuite(binding) {
  const { register, emit } = binding;
  const end = (test, verdict, failure) => emit({ kind: 'end', test, verdict, failure, runs: 1, events: 0 });
  return {
    submission: () => binding.submission(0),
    silent: (name, body) => register(name, body, async () => undefined),
    test: (name, body, practise = async () => undefined) =>
      register(name, async () => {
        emit({ kind: 'start', test: name });
        try {
          await body();
          end(name, 'pass');
        } catch (error) {
          end(name, 'learner-error', { summary: 'The code threw ' + String(error), finding: error?.stack });
        }
      }, practise),
  };
}
export let test, silent, submission;
`;
