import { readFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { ts } from 'ts-morph';
import type { Task } from '../../grading/results/model.ts';
import { readGlossary } from '../../learning/study/glossary.ts';
import { pathIn } from '../../base/system/relative-paths.ts';
import { globWorkbook } from '../../grading/workbook/archive.ts';
import { designsIn } from '../../grading/workbook/solutions.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { isElective } from '../../grading/workbook/task-names.ts';
import { findFileLinks } from './content-problems.ts';
import { conceptWarnings, findCitedRules, ruleWarnings } from './glossary-warnings.ts';
import { describeLeftover, findLeftovers } from './leftover-examples.ts';
import type { GradedVariant } from './variant.ts';

/** Lists the rules of the authors' reference that the tasks break without affecting a grade. */
export async function contentWarnings(
  root: string,
  tasks: readonly Task[],
  graded: readonly GradedVariant[],
): Promise<readonly string[]> {
  const glossary = await readGlossary(root);
  const { tasks: all, broken } = await discover(root);
  const numberedIds = [...all, ...broken].map(({ id }) => id).filter((id) => !isElective(id));
  const byTask = await Promise.all(
    tasks.map(async (task) => [
      ...conceptWarnings(task, glossary),
      ...prerequisiteWarnings(task, numberedIds),
      ...(await contextLinkWarnings(task)),
      ...(await importWarnings(root, task)),
    ]),
  );
  return [
    ...(await findLeftovers(root, tasks)).map(describeLeftover),
    ...byTask.flat(),
    ...ruleWarnings(await findCitedRules(root, tasks, graded), glossary),
  ];
}

function prerequisiteWarnings({ id, manifest }: Task, numberedIds: readonly string[]): readonly string[] {
  return manifest.needs
    .filter((needed) => !numberedIds.includes(needed))
    .map(
      (needed) =>
        `${taskFolder(id)}/task.json: \`needs\` lists ${needed}, which is not a numbered task. Use the name of a task's folder, such as task-03-commitment.`,
    );
}

async function contextLinkWarnings({ id, folder }: Task): Promise<readonly string[]> {
  const read = (name: string): Promise<string> => readFile(join(folder, name), 'utf8').catch(() => '');
  const takesContext = /[(,]\s*ctx\??:/.test(await read('contract.ts'));
  const hasLink = findFileLinks(await read('README.md')).some((link) => link.endsWith('/ctx.md'));
  return takesContext && !hasLink
    ? [`${taskFolder(id)}/README.md doesn't link to tasks/ctx.md, although the functions take a \`ctx\`. Add a link.`]
    : [];
}

/** No grading notices these imports: Node.js's own modules load in an author's terminal, and types are erased. */
async function importWarnings(root: string, { id }: Task): Promise<readonly string[]> {
  const designs = [...(designsIn(root, id)?.values() ?? [])].map((file) => pathIn(root, file));
  const files = [...designs, ...globWorkbook(root, `${taskFolder(id)}/mistakes/*.ts`)];
  const warnings = await Promise.all(
    files.map(async (file) => {
      const text = await readFile(join(root, file), 'utf8');
      return ts.preProcessFile(text).importedFiles.flatMap(({ fileName, pos }) => {
        const place = `${file}:${text.slice(0, pos).split('\n').length} imports ${fileName}`;
        if (isBuiltin(fileName)) return `${place}, which is not available on the site. Remove the import.`;
        if (!isMissingFile(join(root, file), fileName)) return [];
        return `${place}, which doesn't exist. The contract's types are in #${taskFolder(id)}.`;
      });
    }),
  );
  return warnings.flat();
}

function isMissingFile(importer: string, specifier: string): boolean {
  const options = { moduleResolution: ts.ModuleResolutionKind.Bundler };
  return specifier.startsWith('.') && !ts.resolveModuleName(specifier, importer, options, ts.sys).resolvedModule;
}
