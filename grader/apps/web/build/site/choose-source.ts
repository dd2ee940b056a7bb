import * as harness from '../../../../api/harness.ts';
import * as suite from '../../../../api/suite.ts';
import { parse } from 'acorn';
import { messageOf } from '../../../../base/text/message-of.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import { CatalogueError, loadCatalogue } from '../../../../grading/diagnosis/load-mistakes.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { maxPointsOf } from '../../../../grading/results/points.ts';
import type { WorkbookArchive } from '../../../../grading/workbook/archive.ts';
import { withPublicTests, type HandoutOptions } from '../../../../teaching/handout/hand-out.ts';
import { createStatementAdapter } from '../../../../teaching/handout/learners-pages.ts';
import { loadHandout } from '../../../../teaching/handout/load-hand-out.ts';
import type { SiteSource } from './site-source.ts';

/** The site of a full workbook, with the tests, solutions and walkthroughs that a hand-out with these options would have. */
export function sourceOfWorkbook(
  root: string,
  allTasks: readonly Task[],
  { publicOnly, solutions, walkthroughs = true, adaptedMistakes = [] }: HandoutOptions,
): SiteSource {
  const tasks = publicOnly ? allTasks.map(withPublicTests) : allTasks;
  const editLesson = (taskId: string, text: string): string => {
    const pointsIn = (list: readonly Task[]): number => maxPointsOf(list.filter(({ id }) => id === taskId));
    return createStatementAdapter({ points: pointsIn(tasks), allPoints: pointsIn(allTasks) })(text);
  };
  // A course that withholds tests or walkthroughs would not want to give the answers away.
  const allowsReveal = solutions && walkthroughs && !publicOnly;
  return {
    root,
    workbook: root,
    tasks,
    hasSolutions: solutions,
    allowsReveal,
    omitsWalkthroughs: !walkthroughs,
    omitsFuzzTargets: publicOnly,
    adaptedMistakes,
    editLesson,
  };
}

/** The site of the hand-out in `folder`. Throws a `UsageError` if there is none, or if it can't be used. */
export async function sourceOfHandout(root: string, folder: string): Promise<SiteSource> {
  const { archive, tasks } = await loadHandout(folder);
  await requireCurrentCode(folder, archive);
  const { designs = {}, omitsWalkthroughs = false } = archive;
  return { root, workbook: folder, tasks, hasSolutions: Object.keys(designs).length > 0, omitsWalkthroughs };
}

const ENTRY_POINTS: Readonly<Record<string, object>> = { '#harness': harness, '#harness/suite': suite };

/**
 * A site runs a hand-out's suites and mistakes with this grader, not with the hand-out's own. Throws a `UsageError` if
 * they need something that it lacks, which would otherwise show only when a learner grades.
 */
export async function requireCurrentCode(folder: string, { code }: Pick<WorkbookArchive, 'code'>): Promise<void> {
  const [missing] = Object.entries(code).flatMap(([path, text]) =>
    missingImports(text).map((name) => `${path} imports ${name}`),
  );
  const problem = missing ?? (await loadCatalogue(folder).then(() => undefined, firstProblemOf));
  if (problem === undefined) return;
  throw new UsageError(
    `This version can't run the tests or mistakes of the hand-out in ${folder}: ${problem}. Build the hand-out again with \`npx grade handout\`, or leave out --from.`,
  );
}

function missingImports(code: string): readonly string[] {
  return parse(code, { ecmaVersion: 'latest', sourceType: 'module' }).body.flatMap((node) => {
    if (node.type !== 'ImportDeclaration') return [];
    const source = String(node.source.value);
    if (!source.startsWith('#harness')) return [];
    const names = node.specifiers.flatMap((one) =>
      one.type === 'ImportSpecifier' && one.imported.type === 'Identifier' ? one.imported.name : [],
    );
    return names.filter((name) => !(name in (ENTRY_POINTS[source] ?? {}))).map((name) => `\`${name}\` from ${source}`);
  });
}

function firstProblemOf(error: unknown): string {
  const [first = messageOf(error)] = error instanceof CatalogueError ? error.problems : [];
  return first.replace(/\.$/, '');
}
