import type { Task } from '../../../../grading/results/model.ts';
import { plural } from '../../../../base/text/grammar.ts';
import type { SiteSource } from './site-source.ts';

/** Names what the workbook has and the site leaves out, such as `3 tests`. */
export function findWithheld(
  { tasks, hasSolutions, omitsWalkthroughs }: Pick<SiteSource, 'tasks' | 'hasSolutions' | 'omitsWalkthroughs'>,
  workbookTasks: readonly Task[],
): readonly string[] {
  const published = new Map(tasks.map(({ id, manifest }) => [id, manifest.tests]));
  const absentTasks = workbookTasks.filter(({ id }) => !published.has(id));
  const absentTests = workbookTasks.flatMap(({ id, manifest }) =>
    manifest.tests.filter(({ suite, name }) =>
      published.get(id)?.every((test) => test.suite !== suite || test.name !== name),
    ),
  );
  return [
    ...(absentTasks.length > 0 ? [plural(absentTasks.length, 'task')] : []),
    ...(absentTests.length > 0 ? [plural(absentTests.length, 'test')] : []),
    ...(hasSolutions ? [] : ['the solutions']),
    ...(omitsWalkthroughs ? ['the walkthroughs'] : []),
  ];
}
