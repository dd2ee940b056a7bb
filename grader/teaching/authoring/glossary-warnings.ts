import { readFile } from 'node:fs/promises';
import glob from 'fast-glob';
import { ts } from 'ts-morph';
import { fieldsOf, lineOf, nodesIn } from '../../grading/diagnosis/syntax/value-sources.ts';
import type { Task } from '../../grading/results/model.ts';
import { entryNames, type GlossaryEntry } from '../../learning/study/glossary.ts';
import { allRules } from '../../learning/study/rules.ts';
import { formatList } from '../../base/text/grammar.ts';
import { pathIn } from '../../base/system/relative-paths.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import type { GradedVariant } from './variant.ts';

const GLOSSARY = 'tasks/glossary.md';
const SENTENCES_MIN = 2;
const SENTENCES_MAX = 6;

/** A rule that a report can name. */
export interface CitedRule {
  readonly id: string;
  /** The file, relative to the workbook, with a line if it is known. */
  readonly location: string;
}

/** Warns of each concept in task.json whose glossary entry is missing or incomplete. */
export function conceptWarnings({ id, manifest }: Task, glossary: readonly GlossaryEntry[]): readonly string[] {
  return manifest.concepts.flatMap((concept) => {
    const subject = `${taskFolder(id)}/task.json lists the concept “${concept}”`;
    const entries = glossary.filter((one) =>
      entryNames(one).some((name) => name.toLowerCase() === concept.toLowerCase()),
    );
    const entry = entries.find(({ tasks }) => tasks.includes(id)) ?? entries[0];
    if (!entry) return `${subject}, which has no entry in ${GLOSSARY}. Add one, or correct the name.`;
    const sentences = entry.text.match(/[.?!](?=\s|$)/g)?.length ?? 0;
    const missing = [
      ...(sentences >= SENTENCES_MIN && sentences <= SENTENCES_MAX ? [] : ['a definition of two to six sentences']),
      ...(entry.source === '' ? ['a line `- Source: …`'] : []),
      ...(entry.tasks.includes(id) ? [] : ['a link to this task in its line `- Tasks: …`']),
    ];
    return missing.length === 0 ? [] : `${subject}. Give “${entry.term}” in ${GLOSSARY} ${formatList(missing)}.`;
  });
}

/** Warns once of each rule that `grade concepts` can't explain. */
export function ruleWarnings(cited: readonly CitedRule[], glossary: readonly GlossaryEntry[]): readonly string[] {
  const registered = new Set(allRules().map(({ id }) => id));
  const explained = new Set(glossary.flatMap(({ ruleIds }) => ruleIds));
  return cited
    .filter(({ id }, i) => cited.findIndex((other) => other.id === id) === i)
    .flatMap(({ id, location }) => {
      const fixes = [
        ...(explained.has(id) ? [] : [`\`- Rules: ${id}\` to an entry in ${GLOSSARY}`]),
        ...(registered.has(id) ? [] : ['the rule to grader/learning/study/rules.ts']),
      ];
      return fixes.length === 0
        ? []
        : `${location} cites the rule ${id}, which \`grade concepts\` can't explain. Add ${fixes.join(', and ')}.`;
    });
}

/** Lists the rules that the tasks' suites write out as `{ id, name, source }`, and those that a variant broke. */
export async function findCitedRules(
  root: string,
  tasks: readonly Task[],
  graded: readonly GradedVariant[],
): Promise<readonly CitedRule[]> {
  const files = tasks.flatMap(({ folder }) => glob.sync('hidden/**/*.ts', { cwd: folder, absolute: true }).sort());
  const written = await Promise.all(
    files.map(async (file) => ruleLiteralsIn(pathIn(root, file), await readFile(file, 'utf8'))),
  );
  const broken = graded.flatMap(({ variant, result }) =>
    result.tests.flatMap(({ suite, failure }) =>
      failure?.rule ? { id: failure.rule.id, location: `${taskFolder(variant.task.id)}/hidden/${suite}.test.ts` } : [],
    ),
  );
  return [...written.flat(), ...broken];
}

function ruleLiteralsIn(path: string, source: string): readonly CitedRule[] {
  const file = ts.createSourceFile(path, source, ts.ScriptTarget.Latest, true);
  return nodesIn(file)
    .filter(ts.isObjectLiteralExpression)
    .map(fieldsOf)
    .flatMap((fields) => {
      const id = fields.has('name') && fields.has('source') ? fields.get('id') : undefined;
      return id && ts.isStringLiteralLike(id) ? { id: id.text, location: `${path}:${lineOf(id.parent)}` } : [];
    });
}
