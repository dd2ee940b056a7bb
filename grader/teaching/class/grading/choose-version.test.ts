import { expect, test } from 'vitest';
import { runClass, type Files } from '../../../testing/class/run-class.ts';

const deadline = { due: '2026-12-20 18:00 UTC', latePenalty: '10' };
const attempt = (day: number, name: string): string => `W_ada_attempt_2026-12-${day}-10-00-00_${name}`;
/** Plain folders have no times, so a deadline would hold their marks. */
const grade = (files: Files) => runClass(files, Object.keys(files)[0]?.startsWith('ada/') ? {} : deadline);

test.each<[string, Files]>([
  ['an archive', { 'ada/one.ts': 20, 'ada/w.tar.gz': 1 }],
  ['the archive that it was unpacked from', { 'ada/w/one.ts': 20, 'ada/w.7z': 1 }],
  ['a damaged zip', { 'ada/one.ts': 20, 'ada/w.zip': 1 }],
  ['an archive with the same time', { [attempt(19, 'one.ts')]: 20, [attempt(19, 'w.rar')]: 1 }],
  ['backups', { 'ada/one.ts': 20, 'ada/one_old.ts': 5, 'ada/old/one.ts': 6 }],
  ['a backup in Canvas', { 'ada_1_8_one.ts': 20, 'ada_1_9_one_old.ts': 5 }],
])('a correct file counts beside %s, and is listed for checking', async (_, files) => {
  const { scores, warnings } = await grade(files);
  expect(scores).toMatchObject([{ points: '20' }]);
  expect(warnings).toContain('full points, so');
});

test.each<[string, Files]>([
  ['a point is missing', { 'ada/one.ts': 19, 'ada/w.rar': 1 }],
  ['the archive is later', { [attempt(18, 'one.ts')]: 20, [attempt(19, 'w.rar')]: 1 }],
  ['only the archive is marked as late', { 'ada_1_8_one.ts': 20, 'ada_LATE_1_9_w.rar': 1 }],
  ['there is a penalty', { [attempt(21, 'one.ts')]: 20, [attempt(21, 'w.rar')]: 1 }],
  ['the correct file has another name', { 'ada/sample.ts': 20, 'ada/w.rar': 1 }],
  ['the correct file is the backup', { 'ada/old/one.ts': 20, 'ada/final.ts': 5 }],
  ["the task's own place has a worse file", { 'ada/one.ts': 20, 'ada/tasks/task-01-one/one.ts': 5 }],
  ['Canvas has numbered a worse upload', { 'ada_1_8_one.ts': 20, 'ada_1_9_one-1.ts': 5 }],
])('the mark is held if %s', async (_, files) => {
  expect((await grade(files)).scores).toMatchObject([{ decision: 'held' }]);
});

test('an archive may contain a missing task', async () => {
  expect((await runClass({ 'ada/one.ts': 20, 'ada/w.rar': 1 }, { bothTasks: true })).held).toContain('w.rar');
});
