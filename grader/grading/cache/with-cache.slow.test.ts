import { mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { RunResult, Task, TaskResult, Verdict } from '../results/model.ts';
import { taskResult } from '../runner/parent/task-result.ts';
import { toolkitIn } from '../runner/toolkit.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { ARCHIVE_PATH, packArchive } from '../workbook/archive.ts';
import { ENTRIES_PER_TASK_MAX, LEARNER_CACHE, TEST_VERSIONS_MAX, VARIANT_CACHE } from './cache-kinds.ts';
import { ENTRY_BYTES_MAX } from './entries.ts';
import { withCache, type CacheRequest, type Grade } from './with-cache.ts';

const ALL = ['task-first', 'task-second', 'task-capstone'];
const listed = { name: 'works', suite: 'unit', points: 1, source: '' };
let root: string;

function write(path: string, contents: string | Buffer): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), contents);
}

function taskOf(id: string, points = 1): Task {
  return {
    ...fakeTask(id, { tests: [{ ...listed, points }] }),
    folder: join(root, 'tasks', id),
    submission: join(root, 'tasks', id, 'part.ts'),
    ...(id === 'task-capstone' && { own: [taskOf('task-first')] }),
  };
}

function runOf(tasks: readonly Task[], fields: Partial<TaskResult> = {}): RunResult {
  return {
    firstSeed: 1,
    seeds: null,
    tasks: tasks.map((task) => ({ ...taskResult(root, task, testsWith('pass'), undefined), ...fields })),
  };
}

function testsWith(verdict: Verdict): TaskResult['tests'] {
  return [
    {
      ...listed,
      verdict,
      runs: 1,
      events: 0,
      ...(verdict !== 'pass' && { failure: fakeFailure({ summary: 'Wrong.' }) }),
    },
  ];
}

/** Grades through the cache, and returns the ids of the tasks that had to run. */
async function regraded(
  changes: Partial<CacheRequest> = {},
  grade: Grade = async (tasks) => runOf(tasks),
  kind = LEARNER_CACHE,
): Promise<readonly string[]> {
  const request = {
    root,
    toolkit: toolkitIn(join(root, 'bundle')),
    tasks: ALL.map((id) => taskOf(id)),
    options: { seeds: null, firstSeed: 1 },
    ...changes,
  };
  let ran: readonly string[] = [];
  const result = await withCache(kind, request, (tasks, listener) => {
    ran = tasks.map(({ id }) => id);
    return grade(tasks, listener);
  });
  expect(result.tasks.map(({ task, cached }) => [task, !cached])).toEqual(
    request.tasks.map(({ id }) => [id, ran.includes(id)]),
  );
  return ran;
}

async function fillCache(): Promise<void> {
  await regraded();
  expect(await regraded()).toEqual([]);
}

beforeEach(() => {
  root = scratchFolder('cache (1) ');
  for (const id of ALL) {
    write(`tasks/${id}/part.ts`, 'export const part = 1;');
    write(
      `tasks/${id}/hidden/unit.test.ts`,
      "import '#harness/suite'; import '../../task-first/hidden/lib/helper.ts';",
    );
  }
  write('tasks/task-first/hidden/lib/helper.ts', '');
});

test.each([
  ['tasks/task-second/part.ts', ['task-second']],
  ['tasks/task-first/part.ts', ['task-first', 'task-capstone']],
  ['tasks/task-second/my-types.ts', ['task-second']],
  ['tasks/task-first/README.md', []],
  ['tasks/task-first/contract.ts', ['task-first']],
  ['tasks/task-first/hidden/unit.test.ts', ['task-first']],
  ['tasks/task-first/mistakes/a.ts', ['task-first']],
  ...[
    'solutions/task-first/part.ts',
    'tasks/task-first/hidden/lib/helper.ts',
    'tasks/shared-mistakes/a.ts',
    'bundle/chunk.js',
    'grader/api/harness.ts',
    'package.json',
    'tsconfig.json',
    'package-lock.json',
    'node_modules/.package-lock.json',
    'node_modules/esbuild/package.json',
  ].map((path): [string, string[]] => [path, ALL]),
])('an edit of %s that keeps its size and time regrades %j', async (path, expected) => {
  const save = (text: string): void => {
    write(path, text);
    utimesSync(join(root, path), 1, 1);
  };
  save('{} ');
  await fillCache();
  save(' {}');
  expect(await regraded()).toEqual(expected);
});

test.each([['solutions/task-first/part.ts', "import '../../course/values.ts';", ALL]])(
  'regrades after a change to a file that %s imports',
  async (path, code, expected) => {
    write('course/values.ts', 'export const wanted = 6;');
    write(path, code);
    await fillCache();
    write('course/values.ts', 'export const wanted = 5;');
    expect(await regraded()).toEqual(expected);
  },
);

test('regrades for other seeds, another manifest or another archive', async () => {
  await fillCache();
  expect(await regraded({ options: { seeds: 2, firstSeed: 1 } })).toEqual(ALL);
  expect(await regraded({ options: { seeds: null, firstSeed: 2 } })).toEqual(ALL);
  expect(await regraded({ tasks: [taskOf('task-first'), taskOf('task-second', 5)] })).toEqual(['task-second']);
  write(ARCHIVE_PATH, packArchive({ code: { 'tasks/task-first/hidden/unit.test.ts': '' }, starters: {}, open: [] }));
  expect(await regraded()).toEqual(ALL);
  expect(await regraded()).toEqual([]);
});

test('regrades with another version of Node.js', async () => {
  await fillCache();
  const { version } = process;
  onTestFinished(() => void Object.defineProperty(process, 'version', { value: version }));
  Object.defineProperty(process, 'version', { value: 'v99.0.0' });
  expect(await regraded()).toEqual(ALL);
});

test.each(['tasks/task-first/part.ts', 'tasks/task-first/hidden/unit.test.ts'])(
  'stores nothing if %s is edited and restored during the run',
  async (path) => {
    utimesSync(join(root, path), 1, 1);
    await regraded({}, async (tasks) => {
      const original = readFileSync(join(root, path));
      write(path, 'edited');
      write(path, original);
      return runOf(tasks);
    });
    expect(await regraded()).toEqual(ALL);
  },
);

test.each<[string, Grade]>([
  ['an interruption', async (tasks) => ({ ...runOf(tasks), interrupted: true })],
  ['a grader error', async (tasks) => ({ ...runOf(tasks), graderError: 'Broken.' })],
  ['a failed diagnosis', async (tasks) => runOf(tasks, { tests: testsWith('fail') })],
  ['a change to a built-in', async (tasks) => runOf(tasks, { remark: 'Array.prototype' })],
  ['a huge result', async (tasks) => runOf(tasks, { title: randomBytes(ENTRY_BYTES_MAX).toString('base64') })],
  ...(['timeout', 'memory', 'output-limit', 'crashed', 'not-run', 'grader-error'] as const).map(
    (verdict): [string, Grade] => [
      `the verdict ${verdict}`,
      async (tasks) => runOf(tasks, { tests: testsWith(verdict), diagnoses: [] }),
    ],
  ),
])('stores nothing after %s', async (_, grade) => {
  await regraded({}, grade);
  expect(await regraded()).toEqual(ALL);
});

test('does not store a passing task whose process was killed', async () => {
  await regraded({}, async (tasks, listener) => {
    listener?.onAbnormalExit?.(tasks.find(({ id }) => id === 'task-capstone') as Task);
    return runOf(tasks);
  });
  expect(await regraded()).toEqual(['task-capstone']);
});

test.each([
  ['tasks/task-first/part.ts', "export { readFileSync } from 'node:fs';"],
  ['tasks/task-first/part.ts', 'export const part = process.env.DEBUG;'],
  ['tasks/task-first/part.ts', 'globalThis.shared = 1;'],
  ['tasks/task-first/part.ts', "import '../../elsewhere.ts';"],
  ['tasks/task-first/hidden/lib/helper.ts', "import { readFileSync } from 'node:fs'; readFileSync('data');"],
])('stores nothing if %s has an input outside the key: %s', async (path, code) => {
  write('elsewhere.ts', '');
  write(path, code);
  await regraded();
  expect(await regraded()).toEqual(ALL);
});

test.each<[string, (bytes: Buffer) => string | Buffer]>([
  ['is empty', () => ''],
  ['is truncated', (bytes) => bytes.subarray(0, -5)],
  ['has a flipped bit', (bytes) => Buffer.from(bytes.map((byte, i) => (i === 100 ? byte ^ 1 : byte)))],
  ['has another key', () => gzipSync(JSON.stringify({ key: 'other', result: {} }))],
])('replaces an entry that %s', async (_, damage) => {
  await fillCache();
  const path = `.grade/cache/task-second/${readdirSync(join(root, '.grade/cache/task-second')).join()}`;
  write(path, damage(readFileSync(join(root, path))));
  expect(await regraded()).toEqual(['task-second']);
  expect(await regraded()).toEqual([]);
});

test('grades if the cache cannot be written', async () => {
  await fillCache();
  rmSync(join(root, '.grade/cache'), { recursive: true });
  write('.grade/cache', 'not a folder');
  expect(await regraded()).toEqual(ALL);
});

test('keeps only a few entries of each task', async () => {
  for (let edit = 0; edit < ENTRIES_PER_TASK_MAX + 2; edit++) {
    write('tasks/task-second/part.ts', `// ${edit}`);
    await fillCache();
  }
  expect(readdirSync(join(root, '.grade/cache/task-second'))).toHaveLength(ENTRIES_PER_TASK_MAX);
});

test.each([
  ['tasks/task-first/mistakes/a.ts', []],
  ['tasks/shared-mistakes/a.ts', []],
  ['solutions/task-first/mutant-outcomes.json', []],
  ['tasks/task-first/part.ts', ['task-first', 'task-capstone']],
  ['tasks/task-first/hidden/unit.test.ts', ['task-first']],
  ['solutions/task-first/part.ts', ALL],
  ['bundle/chunk.js', ALL],
])('among variants, an edit of %s regrades %j', async (path, expected) => {
  write(path, '{} ');
  expect(await regraded({}, undefined, VARIANT_CACHE)).toEqual(ALL);
  write(path, ' {}');
  expect(await regraded({}, undefined, VARIANT_CACHE)).toEqual(expected);
});

test("a variant's result follows its file to another folder, but not to other tests or options", async () => {
  const variantIn = (folder: string, fields: Partial<Task> = {}) => {
    write(`${folder}/mutant.ts`, 'export const part = 2;');
    return { tasks: [{ ...taskOf('task-first'), submission: join(root, folder, 'mutant.ts'), ...fields }] };
  };
  expect(await regraded(variantIn('one'), undefined, VARIANT_CACHE)).toEqual(['task-first']);
  expect(await regraded(variantIn('two'), undefined, VARIANT_CACHE)).toEqual([]);
  for (const fields of [{ selectedTests: ['works'] }, { options: { withoutCauses: true } } as const])
    expect(await regraded(variantIn('two', fields), undefined, VARIANT_CACHE)).toEqual(['task-first']);
});

test("keeps the variants' results of only the latest versions of the tests", async () => {
  for (let version = 0; version <= TEST_VERSIONS_MAX; version++) {
    write('tasks/task-first/hidden/lib/helper.ts', `// ${version}`);
    await regraded({}, undefined, VARIANT_CACHE);
  }
  expect(readdirSync(join(root, '.grade/cache/task-second'))).toHaveLength(TEST_VERSIONS_MAX);
});
