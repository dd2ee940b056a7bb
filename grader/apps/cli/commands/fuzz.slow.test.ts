import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { searchForFailure } from '../../../grading/runner/fuzz.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { FAULT_LEAD } from '../../../learning/report/views/shared-texts.ts';
import { discover } from '../../../grading/workbook/discover.ts';
import { withFuzzTest } from '../../../grading/workbook/fuzz-targets.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const folder = 'tasks/task-03-commitment';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, 'task-03-commitment', /highest index/);
const starter = readFileSync(join(book.root, folder, 'commitment.ts'), 'utf8');
book.write(
  `${folder}/hidden/unit.test.ts`,
  `import { sample, test } from '#harness/suite';
   import { targets } from './fuzz.ts';
   test('finds the highest index that a majority holds', () => sample(targets[0], 1));`,
);

beforeEach(() => {
  rmSync(join(book.root, '.grade'), { recursive: true, force: true });
  book.write(
    `${folder}/hidden/fuzz.ts`,
    `import { property, raftRules } from '#harness/suite';
     export const targets = [property({ rule: raftRules.commitment, row: (random) => {
       const index = random.between(0, 1000);
       const view = { self: 'S1', voters: ['S1'], matchIndex: {}, lastDurableSelf: index };
       return { name: 'index ' + index, calls: [{ call: 'quorumMatch', with: view }], returns: index, because: 'It is alone.' };
     } })];`,
  );
});

function writeWithLine3(line: string): void {
  book.write(
    `${folder}/commitment.ts`,
    `let calls = initial();
export function quorumMatch({ lastDurableSelf: index }: any): number {
  ${line}
  return index;
}
export function nextCommitIndex(): number {
  return calls;
}
function initial(): number {
  return 0;
}
`,
  );
}

test('finds, explains and replays a failure, and retries it until it is fixed', async () => {
  writeWithLine3('if (index > 990) return 0;');
  const found = await grade('fuzz', '3', '--seed', '1', '--jobs', '2');
  expect(found).toMatchObject({ code: 1, err: '' });
  expect(found.out).toMatch(/Example: index 991\n[^]* in quorumMatch \(.*commitment\.ts:\d+\)/);
  expect(found.out).toContain(`${FAULT_LEAD} in quorumMatch`);
  const [, replay = '', seed] = /npx grade (replay .* --seed (\d+))/.exec(found.out) ?? [];
  expect((await grade(...replay.split(' '))).out).toContain('index 991');
  book.write(`${folder}/mistakes/ours.ts`, `export const checklist = [{ title: 'a high index is lost' }];`);
  expect((await grade('hint', '3', '--fuzz')).out).toMatch(/A high index is lost[^]*npx grade fuzz task-03/);
  expect((await grade('fuzz', '3', '--seeds', '1', '--jobs', '1')).out).toContain(`seed ${seed} fails again`);
  expect(['progress.json', 'last'].filter((name) => existsSync(join(book.root, '.grade', name)))).toEqual([]);

  expect((await grade('hint', '3', '--fuzz')).err).toBe('');
  writeWithLine3('');
  expect((await grade('hint', '3', '--fuzz')).err).toContain('Your file was saved after this failure');
  const fixed = await grade('fuzz', '3', '--time', '1', '--jobs', '1');
  expect(fixed.code).toBe(0);
  expect(fixed.out).toContain('1 earlier failure fixed');
  expect((await grade('hint', '3', '--fuzz')).err).toContain('no failure from fuzzing');
});

test('shares the cases among processes and lists the code that never ran, despite a damaged store', async () => {
  book.write('.grade/fuzz.json', '{"version":1,"tasks":{"task-03-commitment":["x"]}}');
  writeWithLine3("console.log('x'.repeat(50_000)); if (index < 0) return 0;");
  const { code, out } = await grade('fuzz', '3', '--seeds', '101', '--jobs', '2');
  expect(code).toBe(0);
  expect(out).toContain('101 generated cases passed');
  expect(out.match(/\d+(?= \| )/g)).toEqual(['3', '7']);
});

test('offers no replay of a failure that depends on earlier cases', async () => {
  writeWithLine3('if (++calls > 5) return -1;');
  const { code, out } = await grade('fuzz', '3', '--jobs', '1');
  expect(code).toBe(1);
  expect(out).toContain('This case passes on its own.');
  expect(out).not.toContain('replay');
});

test('reports the seed of a case that hangs, even after the time is up', async () => {
  writeWithLine3("/(a+)+b/.test('a'.repeat(60));");
  const [task] = (await discover(book.root)).tasks.map(withFuzzTest);
  if (!task) throw new Error('The task is missing.');
  const search = { workers: 1, firstSeed: 7, seeds: null, savedSeeds: [], isTimeUp: () => true };
  const { failingSeed, result } = await searchForFailure({
    ...book,
    ...search,
    task,
    limits: { heartbeatTimeoutMs: 1500 },
  });
  expect(failingSeed).toBe(7);
  expect(result.tasks[0]?.tests.at(-1)?.verdict).toBe('timeout');
});

test.each([
  ['a starter', starter, 1, 'not fully written yet'],
  ['a syntax error', 'export function (', 4, 'commitment.ts'],
])('says what is wrong with %s, and saves nothing', async (_, source, expected, message) => {
  book.write(`${folder}/commitment.ts`, source);
  const { code, out } = await grade('fuzz', '3', '--jobs', '1');
  expect(code).toBe(expected);
  expect(out).toContain(message);
  expect(existsSync(join(book.root, '.grade/fuzz.json'))).toBe(false);
});

test('rejects a bad option, and a task without targets', async () => {
  expect((await grade('fuzz', '3', '--time', 'soon')).err).toContain('--time needs a whole number');
  rmSync(join(book.root, folder, 'hidden/fuzz.ts'));
  const { code, err } = await grade('fuzz', '3');
  expect(code).toBe(2);
  expect(err).toContain('no fuzz targets for task-03');
});

test('does not count a case that the reference fails too', async () => {
  const targets = readFileSync(join(book.root, folder, 'hidden/fuzz.ts'), 'utf8');
  book.write(`${folder}/hidden/fuzz.ts`, targets.replace('returns: index', 'returns: index > 500 ? -1 : index'));
  writeWithLine3('');
  const { code, out } = await grade('fuzz', '3', '--seed', '1', '--seeds', '20', '--jobs', '2');
  const [passed = 0, discarded = 0] = [/(\d+) generated cases passed/, /(\d+) cases not counted/].map((pattern) =>
    Number(pattern.exec(out)?.[1]),
  );
  expect({ code, total: passed + discarded }).toEqual({ code: 0, total: 20 });
});
