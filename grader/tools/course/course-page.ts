import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sum } from '../../base/arithmetic.ts';
import { capitalize, formatList, plural } from '../../base/text/grammar.ts';
import type { Task } from '../../grading/results/model.ts';
import { selectTasks } from '../../grading/workbook/select.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { isElective, taskWord } from '../../grading/workbook/task-names.ts';

/* In COURSE.md, a week's `grade class` command says which tasks it has. Everything else about them is derived here. */

export const COURSE_PAGE = 'grader/docs/COURSE.md';

export interface Week {
  readonly number: number;
  /** The week's section of the page. */
  readonly text: string;
  readonly tasks: readonly Task[];
}

const WEEK_START = /^(?=### Week )/m;

export function weeksOf(page: string, tasks: readonly Task[], root: string): readonly Week[] {
  const allIds = tasks.map(({ id }) => id);
  const [, ...sections] = page.split(WEEK_START);
  return sections.map((text, i) => {
    const names = /^npx grade class .* --tasks (\S+)/m.exec(text)?.[1] ?? '';
    const { ids, unknown } = selectTasks(names.split(','), allIds, { root, cwd: root });
    if (unknown.length > 0) throw new Error(`Week ${i + 1} of ${COURSE_PAGE} has the unknown task ${unknown[0]}.`);
    return { number: i + 1, text, tasks: tasks.filter(({ id }) => ids.includes(id)) };
  });
}

/** Rewrites the page's hours, lists of tasks, prerequisites and hand-out commands. */
export function refreshCoursePage(page: string, weeks: readonly Week[]): string {
  const tasksThrough = (last: number): readonly Task[] => weeks.slice(0, last).flatMap(({ tasks }) => tasks);
  const [opening = ''] = page.split(WEEK_START);
  const plans = opening.replaceAll(
    /(\| 1 to (\d+) \|.*\| )[\d.]+ \|$/gm,
    (_, start: string, last: string) => `${start}${hoursOf(tasksThrough(Number(last)))} |`,
  );
  const sections = weeks.map((week) =>
    week.text
      .replace(/(?<=^- \*\*Tasks:\*\* ).*/m, () => describeTasks(week, weeks))
      .replace(
        /(?<=^npx grade handout .* --tasks )\S+/m,
        tasksThrough(week.number)
          .map(({ id }) => taskWord(id))
          .join(','),
      ),
  );
  return [plans, ...sections].join('');
}

function describeTasks(week: Week, weeks: readonly Week[]): string {
  const links = week.tasks.map((task) => {
    const label = isElective(task.id) ? task.manifest.title : `${taskWord(task.id)}. ${task.manifest.title}`;
    return `[${label}](../../${taskFolder(task.id)}/README.md)`;
  });
  const needs = week.tasks.flatMap(({ manifest }) => manifest.needs);
  const earlier = weeks
    .filter((other) => other !== week)
    .flatMap(({ tasks }) => tasks.filter(({ id }) => needs.includes(id)).map(({ id }) => taskWord(id)));
  const basis =
    earlier.length === 0
      ? 'needs no earlier week'
      : `builds on task${earlier.length > 1 ? 's' : ''} ${formatList(earlier)}`;
  return `${links.join(', ')}. About ${plural(hoursOf(week.tasks), 'hour')}. ${capitalize(basis)}.`;
}

/** Adds the lessons' estimates, and rounds up to half an hour. */
function hoursOf(tasks: readonly Task[]): number {
  const minutes = tasks.map(({ id, folder }) => {
    const lesson = readFileSync(join(folder, 'README.md'), 'utf8');
    const [, count, unit] = /^\*\*Estimated time:\*\* (\d+) (minute|hour)s?\./m.exec(lesson) ?? [];
    if (count === undefined) throw new Error(`The lesson of ${id} has no estimated time in minutes or hours.`);
    return Number(count) * (unit === 'hour' ? 60 : 1);
  });
  return Math.ceil(sum(minutes) / 30) / 2;
}
