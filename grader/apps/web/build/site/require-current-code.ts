import { parse } from 'acorn';
import * as harness from '../../../../api/harness.ts';
import * as suite from '../../../../api/suite.ts';
import { loadCatalogue } from '../../../../grading/diagnosis/load-mistakes.ts';
import { messageOf } from '../../../../base/text/message-of.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import type { WorkbookArchive } from '../../../../grading/workbook/archive.ts';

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

/** The catalogue's error has a heading, and then a line for each problem. */
function firstProblemOf(error: unknown): string {
  const [heading = '', first = heading] = messageOf(error).split('\n');
  return first.replace(/\.$/, '');
}
