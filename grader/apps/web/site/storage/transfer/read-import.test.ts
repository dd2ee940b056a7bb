import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { zipOf, type ZipEntry } from '../../../../../testing/class/zip.ts';
import { fakeTask } from '../../../../../testing/fake-task.ts';
import { firstStarterOf } from '../../../../../testing/released-starters.ts';
import { mergeRecords } from '../../../../../learning/study/records.ts';
import type { Work } from '../work.ts';
import { readImport } from './read-import.ts';
import { writeDownload } from './write-download.ts';

const tasks = [
  ['task-01-one', 'one.ts'],
  ['task-02-two', 'two.ts'],
  ['task-03-three', 'same.ts'],
  ['extra', 'same.ts'],
].map(([id = '', file = '']) => ({ id, manifest: { ...fakeTask(id).manifest, file }, starter: `// ${id}\n` }));
const one = { task: 'task-01-one', file: 'one.ts' };
const ONE = 'tasks/task-01-one/one.ts';
const review = {
  asked: '2026-01-02T00:00:00.000Z',
  due: '2026-01-05T00:00:00.000Z',
  phase: 'review',
  step: 0,
  stability: 3,
  difficulty: 5,
  times: 1,
  lapses: 0,
} as const;
const work: Work = {
  files: [
    { ...one, text: 'const ä = "🙂";\n' },
    { task: 'extra', file: 'same.ts', text: 'elective\n' },
    { task: 'task-09-removed', file: 'removed.ts', text: 'removed\n' },
  ],
  versions: [
    { ...one, text: 'newer\n', reason: 'reset', savedAt: '2026-01-02T00:00:00.000Z' },
    {
      ...one,
      text: 'older\n',
      reason: 'graded',
      savedAt: '2026-01-01T00:00:00.000Z',
      score: { points: 1, maxPoints: 2 },
    },
  ],
  records: {
    progress: { [one.task]: { best: 2, last: 1 } },
    hints: { [one.task]: { mistake: 'M', step: 2 } },
    interview: { [one.task]: { why: review } },
    puzzles: { [one.task]: { split: 9 } },
    practice: {
      production: { answers: [{ card: 'why', isCorrect: false, at: review.asked }], mistakes: {}, forgotten: {} },
    },
  },
};

const fileOf = (name: string, contents: string | Uint8Array) => new File([contents as BlobPart], name);
const importZip = (zip: Uint8Array | readonly ZipEntry[], sources = {}) =>
  readImport([fileOf('work.zip', zip instanceof Uint8Array ? zip : zipOf(zip))], tasks, sources);

test('a download is laid out like a workbook, and imports as the same work', async () => {
  const zip = writeDownload({ ...work, damaged: ['{"cut'] });
  const entries = unzipSync(zip);
  expect(Object.keys(entries).sort()).toEqual([
    '.grade/backup/task-01-one/1-one.ts',
    '.grade/backup/task-01-one/2-one.ts',
    '.grade/damaged/1.txt',
    '.grade/hints.json',
    '.grade/interview.json',
    '.grade/practice.json',
    '.grade/progress.json',
    '.grade/puzzles.json',
    '.grade/site.json',
    'README.md',
    'tasks/electives/extra/same.ts',
    ONE,
    'tasks/task-09-removed/removed.ts',
  ]);
  expect(strFromU8(entries['.grade/backup/task-01-one/1-one.ts'] ?? new Uint8Array())).toBe('older\n');
  expect(await importZip(zip)).toEqual({ work: { ...work, versions: work.versions.toReversed() }, skipped: [] });
});

test('skips the starter of an earlier release', async () => {
  const { work: found, skipped } = await importZip([{ name: ONE, text: firstStarterOf('task-01-log-replication') }]);
  expect([found.files, skipped]).toEqual([[], [{ path: ONE, reason: 'the unedited starter' }]]);
});

test('imports only the edited files, records and backups of a workbook in a top folder', async () => {
  const huge = 'x'.repeat(2_000_000);
  const entries = {
    [ONE]: 'mine\r\n',
    'tasks/task-01-one/contract.ts': 'contract',
    'tasks/task-01-one copy/one.ts': 'copy',
    'tasks/task-02-two/two.ts': '// task-02-two\r\n',
    'tasks/task-03-three/same.ts': 'known\n',
    'tasks/task-08-other/other.ts': 'other',
    'solutions/task-02-two/two.ts': 'reference',
    'node_modules/x/tasks/task-01-one/one.ts': huge,
    '.grade/last/task-01-one.json': huge,
    '.grade/backup/task-01-one/1-one.ts': 'backup',
    '.grade/backup/task-01-one/2-one.ts': huge,
    '.grade/progress.json': '{"version":1,"tasks":{"task-01-one":{"best":1e999,"last":1}}}',
    '.grade/interview.json': '{"version":1,"tasks":{"task-01-one":{"why":{"due":"never"}}}}',
    '.grade/puzzles.json': '{"version":1,"tasks":{"task-01-one":{"split":4}}}',
  };
  const zip = Object.entries(entries).map(([path, text]) => ({ name: `my work/${path}`, text }));
  const found = await importZip([...zip, { name: `__MACOSX/${ONE}` }], { 'task-03-three': 'known\n' });
  expect(found.work).toEqual({
    files: [{ ...one, text: 'mine\n' }],
    versions: [{ ...one, text: 'backup', reason: 'backup', savedAt: expect.any(String) as string }],
    records: { progress: {}, hints: {}, interview: {}, puzzles: { [one.task]: { split: 4 } }, practice: {} },
  });
  expect(Object.fromEntries(found.skipped.map(({ path, reason }) => [path, reason]))).toEqual({
    'tasks/task-01-one copy/one.ts': "not the name or folder of the task's file",
    'tasks/task-02-two/two.ts': 'the unedited starter',
    'tasks/task-03-three/same.ts': 'this browser has the same text',
    'tasks/task-08-other/other.ts': 'this site has no such task',
    '.grade/backup/task-01-one/2-one.ts': 'larger than 1 MiB',
    '.grade/progress.json': 'damaged',
    '.grade/interview.json': 'damaged',
  });
});

test('imports single files by name, in UTF-16 or with a byte order mark', async () => {
  const files = [
    fileOf('one (1).ts', Buffer.from('\ufeffwide ä\r\n', 'utf16le')),
    fileOf('Two.ts', '\ufeffmarked\n'),
    fileOf('same.ts', 'whose?'),
    fileOf('notes.ts', 'notes'),
  ];
  const found = await readImport(files, tasks, {});
  expect(found.work.files.map(({ task, text }) => [task, text])).toEqual([
    ['task-01-one', 'wide ä\n'],
    ['task-02-two', 'marked\n'],
  ]);
  expect(found.skipped).toEqual([
    { path: 'same.ts', reason: expect.stringContaining('task-03-three and extra use this name') as string },
    { path: 'notes.ts', reason: 'no task has a file of this name' },
  ]);
});

test.each([
  ['several files for this task', [fileOf('one.ts', 'a'), fileOf('one (1).ts', 'b')]],
  ['empty', [fileOf('one.ts', '\n')]],
  ['not plain text', [fileOf('one.ts', zipOf([{ name: 'a' }]))]],
])('skips a file that is %s', async (reason, files) => {
  const found = await readImport(files, tasks, {});
  expect(found.work.files).toEqual([]);
  expect(found.skipped[0]?.reason).toContain(reason);
});

test('reads uncompressed entries, and notices a changed byte', async () => {
  const zip = Buffer.from(zipSync({ 'code/one.ts': strToU8('return true;') }, { level: 0 }));
  expect((await importZip(zip)).work.files).toEqual([{ ...one, text: 'return true;' }]);
  zip.write('T', zip.indexOf('true'));
  await expect(importZip(zip)).rejects.toThrow('code/one.ts is damaged in the zip');
});

const varied = Array.from({ length: 130_000 }, (_, i) => i).join(' ');

test.each<[string, Uint8Array | readonly ZipEntry[], string]>([
  ['an empty file', new Uint8Array(), 'truncated, damaged or not a zip'],
  ['a text', strToU8('not a zip at all, although it is long enough'), 'truncated, damaged or not a zip'],
  ['a truncated zip', writeDownload(work).subarray(0, -30), 'truncated, damaged or not a zip'],
  ['unrelated files', [{ name: 'photo.png' }], 'no folder “tasks”'],
  ['another project', [{ name: 'tasks/build/run.sh' }], "no file of this site's tasks"],
  ['two workbooks', [{ name: `a/${ONE}` }, { name: `b/${ONE}` }], 'several workbooks'],
  ['an oversized file', [{ name: ONE, text: varied + varied }], 'larger than 1 MiB'],
  ['a highly compressed file', [{ name: ONE, text: 'x'.repeat(900_000) }], 'compressed too highly'],
  ['an understated size', [{ name: ONE, text: 'x'.repeat(20_000_000), declaredSize: 10 }], 'is damaged in the zip'],
  ['an encrypted file', [{ name: ONE, text: 'x', flags: 1 }], 'encrypted'],
  ['a newer format', [{ name: '.grade/site.json', text: '{"version":2}' }], 'newer version'],
  [
    'too much work',
    Array.from({ length: 700 }, (_, i) => ({ name: `.grade/backup/extra/${i}-same.ts`, declaredSize: 99_000 })),
    '64 MiB',
  ],
])('refuses %s', async (_, zip, message) => {
  await expect(importZip(zip)).rejects.toThrow(message);
});

test('merging records keeps the best scores and the latest reviews', () => {
  const later = { ...review, asked: '2026-02-01T00:00:00.000Z' };
  const merged = mergeRecords(work.records, {
    progress: { [one.task]: { best: 5, last: 5 } },
    hints: { [one.task]: { mistake: 'OTHER', step: 1 } },
    interview: { [one.task]: { why: later, how: review } },
    puzzles: { [one.task]: { split: 12, other: 3 } },
    practice: {},
  });
  expect(merged).toEqual({
    progress: { [one.task]: { best: 5, last: 1 } },
    hints: work.records.hints,
    interview: { [one.task]: { why: later, how: review } },
    puzzles: { [one.task]: { split: 9, other: 3 } },
    practice: work.records.practice,
  });
  expect(mergeRecords(merged, work.records)).toEqual(merged);
});

test("a workbook's graded and overwritten backups become versions", async () => {
  const names = ['1-one.ts', '2.graded-7-one.ts', '3.overwritten-one.ts', '4.ungraded-one.ts'];
  const imported = await importZip(names.map((name) => ({ name: `.grade/backup/${one.task}/${name}`, text: name })));
  expect(imported.work.versions).toMatchObject(names.map((text) => ({ ...one, text })));
});
