import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { fakeTask } from '../../../testing/fake-task.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { ARCHIVE_PATH, packArchive } from '../../../grading/workbook/archive.ts';
import { fingerprintSuites } from './fingerprint.ts';

const ALL = ['task-first', 'task-second'];
const SUITE = 'tasks/task-first/hidden/unit.test.ts';
const tasks = ALL.map((id) => fakeTask(id));
let root: string;

function write(path: string, contents: string | Buffer): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), contents);
}

/** Returns the ids of the tasks whose fingerprints a change alters. */
async function regradedAfter(change: () => void): Promise<readonly string[]> {
  const before = await fingerprintSuites(root, tasks);
  change();
  const after = await fingerprintSuites(root, tasks);
  return ALL.filter((id) => before.get(id) !== after.get(id));
}

beforeEach(() => {
  root = scratchFolder();
  write('grader/harness/a.ts', '');
  write('package.json', JSON.stringify({ imports: { '#course/*': './course/*.ts' } }));
  write('course/values.ts', 'export const wanted = 6;');
  write('course/index.ts', "export * from './values.ts'; import './index.ts';");
});

test.each([
  "import { wanted } from '../../../course/values.ts';",
  'import {\n  wanted,\n} from "../../../course/values";',
  "import '../../../course/values.js';",
  "export * from '../../../course';",
  "await import(/* lazily */ '../../../course/values.ts');",
  "import { wanted } from '#course/values';",
  "import '../../../course/values.ts'; import './unit.test.ts/missing.ts'; does not compile (",
])('a changed helper regrades only the task whose suite has %j', async (code) => {
  write(SUITE, code);
  expect(await regradedAfter(() => write('course/values.ts', 'export const wanted = 5;'))).toEqual(['task-first']);
});

test.each([
  [SUITE, ['task-first']],
  ['tasks/task-first/task.json', ['task-first']],
  ['tasks/task-first/contract.ts', ['task-first']],
  ['tasks/task-first/mistakes/a.ts', ['task-first']],
  ['tasks/task-second/hidden/unit.test.ts', ['task-second']],
  ['tasks/task-second/hidden/helper.ts', ALL],
  ['solutions/task-first/part.ts', ALL],
  ['course/values.ts', ALL],
  ['package-lock.json', ALL],
  ['grader/harness/a.ts', ALL],
  ['grader/a-new-folder/a.ts', ALL],
  ['grader/learning/report/views/a.ts', ALL],
  ['grader/learning/report/terminal/a.ts', []],
  ['grader/grading/pipeline/a.ts', ALL],
  ['grader/grading/cache/a.ts', []],
  ['grader/apps/cli/a.ts', []],
  ['tasks/task-first/part.ts', []],
  ['solutions/task-first/mutants.ts', []],
])('a change of %s regrades %j', async (path, expected) => {
  write(SUITE, "import '../../task-second/hidden/helper.ts';");
  write(
    'solutions/task-first/part.ts',
    "import type { Part } from '../../tasks/task-first/contract.ts';\nimport '../../course/values.ts';",
  );
  expect(await regradedAfter(() => write(path, '// Changed.'))).toEqual(expected);
});

test('another major version of Node.js regrades every task, and a minor one none', async () => {
  const { version } = process;
  const setVersion = (value: string): void => void Object.defineProperty(process, 'version', { value });
  onTestFinished(() => setVersion(version));
  setVersion('v20.19.0');
  expect(await regradedAfter(() => setVersion('v20.20.2'))).toEqual([]);
  expect(await regradedAfter(() => setVersion('v22.12.0'))).toEqual(ALL);
});

test('the archive of a hand-out is an input', async () => {
  const archive = packArchive({ code: { [SUITE]: '' }, starters: {}, open: [] });
  expect(await regradedAfter(() => write(ARCHIVE_PATH, archive))).toEqual(ALL);
});

test('copies of a workbook agree', async () => {
  write(SUITE, "import '#course/index';");
  write('solutions/task-first/part.ts', '');
  const copy = scratchFolder();
  cpSync(root, copy, { recursive: true });
  expect(await fingerprintSuites(copy, tasks)).toEqual(await fingerprintSuites(root, tasks));
});
