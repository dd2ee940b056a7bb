import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { readDownload } from '../uploads/download.ts';
import { parseSystemNames } from './system-names.ts';

test("parses the author, file name and time from each course system's names", () => {
  const rows: readonly [string, object | null][] = [
    ['Zoë Ångström_10001_assignsubmission_file', { id: 'Zoë Ångström_10001', name: 'Zoë Ångström', file: null }],
    ['Ada Lovelace_10001_assignsubmission_file_one.ts', { id: 'Ada Lovelace_10001', file: 'one.ts' }],
    [
      'Homework_3_ada_attempt_2026-12-20-23-59-01_one.ts',
      { id: 'Homework_3_ada', name: 'ada', file: 'one.ts', time: '2026-12-20-23-59-01' },
    ],
    ['ada+hw3+2026-12-20 23:59:01.123456 UTC+x1', { id: 'ada', file: null, time: '2026-12-20 23:59:01.123456 UTC' }],
    [
      '10001-20001 - Ada Lovelace - Dec 20, 2026 1159 PM - one.ts',
      { id: 'Ada Lovelace_10001', file: 'one.ts', time: 'Dec 20, 2026 1159 PM' },
    ],
    [
      'lovelaceada_LATE_10001_20001_one-1.ts',
      { id: 'lovelaceada_10001', file: 'one-1.ts', order: 20001, isLate: true },
    ],
    ['LATE_anon_x1Y2z_20001_one.ts', { id: 'anon_x1Y2z', file: 'one.ts', isLate: true }],
    ['lovelaceada_10001_text.html', { id: 'lovelaceada_10001', file: 'text.html' }],
    ['ada', null],
    ['task_3', null],
  ];
  for (const [name, expected] of rows)
    expect([name, parseSystemNames([name]).get(name) ?? null]).toEqual([
      name,
      expected && expect.objectContaining(expected),
    ]);
});

const folder = scratchFolder();
const put = (name: string, text = ''): void => writeFileSync(join(folder, name), text);
for (const [i, day] of [18, 20, 22].entries()) put(`Homework_ada_attempt_2026-12-${day}-10-00-00_one.ts`, `${i}`);
put('Homework_eve_attempt_2026-12-22-10-00-00_one.ts');
put('lovelaceada_10001_20001_one.ts');
put('bob-one.ts.txt');
put('one.ts');
put('index.html');
mkdirSync(join(folder, 'submission_7'));
put(
  'submission_metadata.yml',
  "---\nsubmission_7:\n  :submitters:\n  - :name: Cem Öz\n    :sid: '7'\n  :created_at: 2026-12-19 08:00:00.123 Z\n",
);

test('groups attempts by person', async () => {
  const download = await readDownload(folder, ['one.ts', 'two.ts']);
  expect(download.entrants.map(({ id, attempts }) => [id, attempts.length])).toEqual([
    ['Homework_ada', 3],
    ['Homework_eve', 1],
    ['bob', 1],
    ['lovelaceada_10001', 1],
    ['submission_7', 1],
  ]);
  expect(download.entrants.at(-1)).toMatchObject({
    name: 'Cem Öz',
    attempts: [{ time: '2026-12-19 08:00:00.123 Z' }],
  });
  expect(download.refused).toEqual([
    { name: 'one.ts', why: "doesn't say whose it is: put it into a folder with their name" },
  ]);
});

test('skips a wrapper folder around all submissions', async () => {
  const wrapper = scratchFolder();
  for (const name of ['Ada Lovelace_10001', 'Zoë Ångström_10002'])
    mkdirSync(join(wrapper, 'CS 1-Homework 3-77', `${name}_assignsubmission_file`), { recursive: true });
  expect((await readDownload(wrapper)).entrants.map(({ id }) => id)).toEqual([
    'Ada Lovelace_10001',
    'Zoë Ångström_10002',
  ]);
});

test("a student's own file name can't change the time or the author", () => {
  const read = (...names: string[]) => [...parseSystemNames(names).values()][0];
  expect(read('W3_ada_attempt_2026-12-22-10-00-00_x_attempt_2026-12-01-10-00-00_one.ts')).toMatchObject({
    id: 'W3_ada',
    time: '2026-12-22-10-00-00',
  });
  for (const file of ['x_attempt_2026-12-01-10-00-00_one.ts', 'Ben_2_assignsubmission_file_one.ts'])
    expect(read(`ada_LATE_1_91_${file}`, 'ben_2_92_one.ts')).toMatchObject({ id: 'ada_1', time: null, isLate: true });
});
