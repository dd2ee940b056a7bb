import { readFile } from 'node:fs/promises';
import type { Task } from '../../grading/results/model.ts';
import { isWalkthrough, withoutFolds } from '../../learning/study/folds.ts';
import { formatList } from '../../base/text/grammar.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import { version } from '../../../package.json';

export interface HandoutPoints {
  /** Maximum points from the tests included in the hand-out, the learners' edition of the workbook. */
  readonly points: number;
  /** Maximum points from all tests in the workbook. */
  readonly allPoints: number;
}

interface EditionSummary extends HandoutPoints {
  readonly walkthroughs: boolean;
  /** The short ids of the included tasks. */
  readonly tasks: readonly string[];
  readonly hasAllTasks: boolean;
}

/**
 * Returns a function that adapts a documentation page for learners: it removes instructor-only passages and commands,
 * and inserts the section about this edition at its marker. A block `with walkthroughs` stays only if they do; it may
 * lie inside a block `with sources`.
 */
export async function createPageAdapter(
  root: string,
  { points, allPoints, walkthroughs, tasks, hasAllTasks }: EditionSummary,
): Promise<(text: string) => string> {
  const { default: handlebars } = await import('handlebars');
  const template = await readFile(`${root}/templates/hand-out/edition.md.hbs`, 'utf8');
  const edition = handlebars.compile(template, { noEscape: true, strict: true })({
    version,
    points,
    allPoints,
    isPart: points < allPoints,
    chosenTasks: hasAllTasks ? '' : formatList(tasks),
  });
  return (text) =>
    text
      .replace(/^<!-- with walkthroughs -->\n([^]*?)^<!-- end -->\n(\n?)/gm, walkthroughs ? '$1$2' : '')
      .replace(/^<!-- with sources -->\n[^]*?^<!-- end -->\n\n?/gm, '')
      .replace('<!-- edition -->\n', edition)
      .replaceAll(/(?<=\bgrade (?:-- )?)task-01\b/g, tasks[0] ?? '');
}

/** Replaces the README's tables of all tasks by a list of the given ones. */
export function withTaskList(readme: string, tasks: readonly Task[]): string {
  const items = tasks.map(
    ({ id, manifest }) => `- [${manifest.title}](${taskFolder(id)}/README.md): \`npx grade ${shortId(id)}\`\n`,
  );
  return readme.replace(/(?<=^## The tasks\n)[^]*?(?=^## )/m, () => `\n${items.join('')}\n`);
}

/** Removes a page's walkthroughs, and the paragraph that introduces them. */
export function withoutWalkthroughs(markdown: string): string {
  return withoutFolds(markdown, isWalkthrough).replace(/^\*\*Walkthroughs\.\*\*(?:.+\n?)*\n?/gm, '');
}

/** Returns a function that rewrites a task statement to show the points available in the handout. */
export function createStatementAdapter({ points, allPoints }: HandoutPoints): (text: string) => string {
  const available =
    points === allPoints
      ? `${points} of ${points}`
      : `${points} of ${points} here, and ${allPoints} of ${allPoints} with all tests of your course`;
  return (text) => text.replace(`gives ${allPoints} of ${allPoints}`, `gives ${available}`);
}
