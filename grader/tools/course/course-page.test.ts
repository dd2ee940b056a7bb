import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';
import { withoutElectives } from '../../grading/workbook/task-names.ts';
import { COURSE_PAGE, refreshCoursePage, weeksOf } from './course-page.ts';

const root = join(import.meta.dirname, '../../..');
const page = readFileSync(join(root, COURSE_PAGE), 'utf8');
const { tasks } = await discover(root);
const weeks = weeksOf(page, tasks, root);
const planned = weeks.flatMap((week) => week.tasks);

test("the page has the tasks' current hours and prerequisites", async () => {
  await expect(refreshCoursePage(page, weeks)).toMatchFileSnapshot(join(root, COURSE_PAGE));
});

test('no task is planned before one that it builds on', () => {
  const early = planned.filter(({ manifest }, i) =>
    manifest.needs.some((need) => !planned.slice(0, i).some(({ id }) => id === need)),
  );
  expect(early.map(({ id }) => id)).toEqual([]);
});

test('the term has each of the twenty tasks once', () => {
  const idsOf = (list: typeof tasks) => withoutElectives(list).map(({ id }) => id);
  expect(idsOf(planned).sort()).toEqual(idsOf(tasks).slice(0, 20));
});
