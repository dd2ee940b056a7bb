import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { withReplacedResults } from '../storage/merge.ts';
import { readAllStored, type StoredSubmission } from '../storage/stored.ts';
import { codeFor } from '../../../testing/class/fake-class.ts';
import { runClass, type Files } from '../../../testing/class/run-class.ts';

type Options = NonNullable<Parameters<typeof runClass>[1]>;
/** The contents of one.ts and two.ts. */
type Work = readonly (number | string)[];
/** Returns a download that has only this attempt, from noon of a day in December. */
type Layout = (day: number, work: Work) => { readonly files: Files; readonly people?: string };

const rules = { due: '2026-12-20 18:00 Europe/Berlin', latePenalty: '10%', bothTasks: true };
const noPenalty = { latePenalty: 'none' };
const filesIn = (prefix: string, work: Work): Files =>
  Object.fromEntries(work.map((code, i) => [`${prefix}${i === 0 ? 'one' : 'two'}.ts`, code]));

const moodle: Layout = (day, work) => ({
  files: filesIn('Ada King_1_assignsubmission_file/', work),
  people: `Identifier,Full name,Last modified (submission)\nParticipant 1,Ada King,"${day} December 2026, 12:00 PM"`,
});
const byHand: Layout = (day, work) => ({
  files: filesIn('ada/', work),
  people: `Login,Submission Time\nada,2026-12-${day} 12:00`,
});
const layouts: Readonly<Record<string, Layout>> = {
  moodle,
  'a roster with times': byHand,
  blackboard: (day, work) => ({ files: filesIn(`W1_ada_attempt_2026-12-${day}-12-00-00_`, work) }),
  canvas: (day, work) => ({
    files: filesIn(`ada_${day > 20 ? 'LATE_' : ''}1_${day}_`, work),
    people: `Login,ID,Submission Time\nada,1,${day > 20 ? `2026-12-${day} 12:00` : ''}`,
  }),
  nbgrader: (day, work) => ({
    files: {
      ...filesIn('submitted/ada/w1/', work),
      'submitted/ada/w1/timestamp.txt': Buffer.from(`2026-12-${day} 11:00:00 UTC`),
    },
  }),
};

/** Returns a function that grades into one folder. */
function createRerun(layout: Layout = moodle, out = scratchFolder()) {
  return async (day: number, work: Work, options: Options = {}) => {
    const { files, ...roster } = layout(day, work);
    const { scores, warnings, held } = await runClass(files, { ...rules, ...roster, ...options, out });
    const [row = {}] = scores;
    return { out, mark: row['points'] || row['decision'], remark: row['remark'], warnings, held };
  };
}

test.each(Object.entries(layouts))('an unchanged file stays punctual in every rerun: %s', async (_name, layout) => {
  const grade = createRerun(layout);
  await grade(20, [20, 13]);
  const expected = { mark: '34', warnings: '', remark: expect.stringContaining('task-01: the same file') as string };
  expect(await grade(23, [20, 20])).toMatchObject(expected);
  expect(await grade(23, [20, 20])).toMatchObject(expected);
  expect(await grade(25, [20, 19])).toMatchObject({ mark: '29.5', warnings: '' });
});

test('an unchanged late file keeps its smaller lateness, under the current deadline', async () => {
  const grade = createRerun();
  await grade(21, [20, 13]);
  expect((await grade(23, [20, 20])).mark).toBe('32');
  expect((await grade(23, [20, 20], { due: '2026-12-21 18:00 Europe/Berlin' })).mark).toBe('36');
  expect((await grade(23, [20, 20], { due: '2026-12-19 18:00 Europe/Berlin' })).mark).toBe('28');
  const people = `Identifier,Full name,Last modified (submission),Extension\nParticipant 1,Ada King,2026-12-23 12:00,1 day`;
  expect((await grade(23, [20, 20], { people })).mark).toBe('36');
});

test('a corrected zone also applies to the earlier time', async () => {
  const grade = createRerun();
  await grade(20, [20, 13]);
  await grade(23, [20, 20]);
  expect((await grade(23, [20, 20], { zone: 'America/Los_Angeles' })).mark).toBe('30');
});

test('comments are no change, but imports are', async () => {
  const grade = createRerun();
  await grade(20, [20, 13]);
  expect((await grade(23, [`// Done.\n${codeFor(20)}`, 20])).mark).toBe('34');
  expect((await grade(24, [`import 'x';\n${codeFor(20)}`, 20])).mark).toBe('26');
});

test("code that was graded with an old worksheet doesn't get that time", async () => {
  const grade = createRerun();
  for (const day of [20, 23]) {
    await grade(20, [20, day === 20 ? 13 : 20]);
    await grade(20, [20, 20]);
    expect((await grade(23, [20, 20])).mark).toBe('34');
  }
});

test.each<[string, Options, readonly Work[], string, string]>([
  [
    'a file that changes back',
    {},
    [
      [20, 13],
      [5, 20],
      [20, 20],
    ],
    '38',
    'changed back',
  ],
  [
    'a later time for the same files',
    {},
    [
      [20, 13],
      [20, 13],
    ],
    '33',
    'no code has changed',
  ],
])('%s keeps its time, and gets a warning', async (_name, options, works, mark, warning) => {
  const grade = createRerun();
  const results = [];
  for (const [i, work] of works.entries()) results.push(await grade(20 + i, work, options));
  expect(results.at(-1)).toMatchObject({ mark, warnings: expect.stringContaining(warning) as string });
});

test('a punctual task that runs late code is held', async () => {
  const grade = createRerun();
  await grade(20, [13, 20], { isCapstone: true });
  expect((await grade(21, [20, 20], { isCapstone: true })).held).toContain('runs code that came late');
});

test('two files that have both changed since an earlier run are held', async () => {
  const grade = createRerun();
  await grade(20, [12, 13]);
  expect((await grade(23, [20, 20])).held).toContain('only the time of the last change');
});

test('a time that the instructor enters for the same files is a correction', async () => {
  const grade = createRerun(byHand);
  await grade(20, [20, 20]);
  const expected = { mark: '28', warnings: expect.stringContaining('counts as a correction') as string };
  expect([await grade(23, [20, 20]), await grade(23, [20, 20])]).toMatchObject([expected, expected]);
  expect(await grade(20, [20, 20])).toMatchObject({ mark: '40', warnings: '' });
});

test.each([noPenalty, { latePenalty: '50%' }])(
  'a replaced file is asked for if late work earns nothing: %o',
  async (options) => {
    const grade = createRerun();
    await grade(20, [20, 13], options);
    expect((await grade(23, [20, 20], options)).held).toMatch(
      /^Ada King: The file for task-02 .* 2026-12-20 12:00:00 is no/,
    );
    expect((await grade(23, [20, 13], options)).mark).toBe('33');
  },
);

test("a late file that is left out doesn't take a punctual one with it", async () => {
  const grade = createRerun();
  await grade(20, [20], noPenalty);
  expect(await grade(23, [20, 20], noPenalty)).toMatchObject({ mark: '20', warnings: '' });
});

test('a late attempt that lacks an earlier file is held', async () => {
  const grade = createRerun();
  await grade(20, [13, 20]);
  expect((await grade(23, [20])).held).toContain('The file for task-02');
});

test('the earlier time survives a grader error', async () => {
  const grade = createRerun();
  await grade(20, [20, 13]);
  expect((await grade(22, [20, 'spoils the judge'])).mark).toBe('held');
  expect((await grade(23, [20, 20])).mark).toBe('34');
});

const asReleased: Readonly<Record<string, (stored: StoredSubmission) => object>> = {
  '1.2.0': (stored) => ({ ...stored, timedCode: undefined }),
  '1.3.0': (stored) => ({ ...stored, timedCode: stored.timedCode?.map((code) => ({ ...code, files: undefined })) }),
};

/** Grades punctual work, and rewrites its result as an earlier release stored it. */
async function createRerunOfRelease(release: string) {
  const grade = createRerun();
  const file = join((await grade(20, [15, 13])).out, 'results/Ada King_1.json');
  writeFileSync(
    file,
    JSON.stringify(asReleased[release]?.(JSON.parse(readFileSync(file, 'utf8')) as StoredSubmission)),
  );
  return grade;
}

test.each(Object.keys(asReleased))('a result of %s gives the earlier time, unless it is uncertain', async (release) => {
  const grade = await createRerunOfRelease(release);
  const expected = { mark: '29', warnings: '' };
  expect([await grade(23, [15, 20]), await grade(23, [15, 20])]).toMatchObject([expected, expected]);
  expect(await (await createRerunOfRelease(release))(23, [`import 'x';\n${codeFor(15)}`, 20])).toMatchObject({
    mark: 'held',
    held: expect.stringContaining('may differ only in comments') as string,
  });
});

test("merging holds a late mark whose shard didn't know the earlier time", async () => {
  const resultsOf = async (run: Promise<{ readonly out: string }>) => readAllStored((await run).out, ['Ada King_1']);
  const grade = createRerun();
  const earlier = await resultsOf(grade(20, [20, 13]));
  const shards = [
    ...(await resultsOf(createRerun()(23, [20, 20]))),
    ...(await resultsOf(createRerun()(23, [19, 20]))),
    ...(await resultsOf(grade(23, [20, 20]))),
  ];
  const merged = shards.map((stored) => withReplacedResults(stored, earlier));
  expect(merged.map(({ holds = [] }) => holds.length)).toEqual([1, 0, 0]);
  expect(merged.map(({ timedCode }) => timedCode?.length)).toEqual([4, 4, 4]);
});
