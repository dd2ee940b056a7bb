import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { readOutputFiles } from '../../../testing/class/fake-class.ts';
import { runClass } from '../../../testing/class/run-class.ts';

const NOTE = 'task-01: no file was handed in.';

test('every kind of feedback names a missing task, and counts its points', async () => {
  const { out, scores } = await runClass(
    { 'ada_1_8_two.ts': 20, 'ben_2_9_one.ts': 20, 'ben_2_10_two.ts': 20 },
    { bothTasks: true, format: 'markdown,prairielearn' },
  );
  expect(scores.map(({ remark }) => remark)).toEqual([NOTE, '']);
  const files = readOutputFiles(join(out, 'students/ada_1'));
  for (const name of ['report.html', 'markdown.md']) {
    expect(files[name]).toContain(NOTE);
    expect(files[name]).toContain('20 of 40 points');
  }
  expect(JSON.parse(files['prairielearn.json'] ?? '')).toMatchObject({ score: 0.5 });
  const [upload = new Uint8Array()] = Object.values(unzipSync(readFileSync(join(out, 'upload/feedback.zip'))));
  expect(strFromU8(upload)).toContain(NOTE);
});

test('without --tasks, a task that nobody has handed in is not missing', async () => {
  expect((await runClass({ 'ada/two.ts': 20 }, { bothTasks: true })).scores).toMatchObject([{ remark: '' }]);
});

test('a file that is late or unreadable is not said to be absent', async () => {
  const at = (login: string, day: number): string => `W1_${login}_attempt_2026-12-${day}-12-00-00_`;
  const files = {
    [`${at('ada', 20)}two.ts`]: 20,
    [`${at('ada', 22)}one.ts`]: 20,
    [`${at('ben', 20)}one.ts`]: '',
    [`${at('ben', 20)}two.ts`]: 20,
    [`${at('cem', 20)}one.ts`]: 20,
  };
  const reports = readOutputFiles(
    join((await runClass(files, { bothTasks: true, due: '2026-12-20' })).out, 'students'),
  );
  expect(reports['W1_ada/report.html']).toContain('task-01: the file came too late');
  expect(reports['W1_ben/report.html']).toContain('task-01: no file was graded');
});
