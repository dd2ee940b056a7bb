import { parse, type AnyNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import MagicString from 'magic-string';
import type { Task } from '../../grading/results/model.ts';
import { createTestRenamer, type MutantOutcome } from '../../grading/results/mutant-outcome.ts';
import { titleOf } from '../../grading/results/test-title.ts';
import { publicSuitesOf } from '../../grading/workbook/manifest.ts';

/*
 * Mistakes and checklists select tests by name. A withheld test never runs in its edition, so a name that no test has
 * selects the same: nothing. All withheld tests get this one name, because a digest would confirm a guess.
 */
const PLACEHOLDER = '(withheld)';

/** A value of these fields identifies a row or a mismatch, even if a test has the same name. */
const ROW_FIELDS: ReadonlySet<string> = new Set(['tag', 'tags', 'withoutTag', 'kind', 'field']);

/** A shorter name, such as `restart` or `slow disks`, is also a term of the lessons and the simulator. */
const DISTINCTIVE_WORDS_MIN = 3;

/** Returns the names and titles of the workbook's non-public tests, except those that a published test has too. */
export function withheldNamesOf(workbookTasks: readonly Task[], publishedTasks: readonly Task[]): ReadonlySet<string> {
  const nonPublic = workbookTasks.flatMap(({ manifest }) =>
    manifest.tests.filter(({ suite }) => !publicSuitesOf(manifest).includes(suite)),
  );
  const namesOf = (tests: typeof nonPublic): Set<string> =>
    new Set(tests.flatMap((test) => [test.name, titleOf(test)]));
  return namesOf(nonPublic).difference(namesOf(publishedTasks.flatMap(({ manifest }) => manifest.tests)));
}

/** Returns the names that can mean only a test, and so may be replaced outside the mistakes too. */
export function distinctiveNames(names: ReadonlySet<string> = new Set()): ReadonlySet<string> {
  return new Set([...names].filter((name) => name.split(/[\s_-]+/).length >= DISTINCTIVE_WORDS_MIN));
}

/**
 * Replaces the names in a module's strings. Pass minified code: it has no comments, and its constant strings are
 * joined.
 */
export function withoutNamesInCode(code: string, names: ReadonlySet<string> = new Set()): string {
  if (names.size === 0) return code;
  const withoutCitations = createCitationFilter(names);
  const edited = new MagicString(code);
  fullAncestor(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }), (node, _state, ancestors) => {
    const key = node.type === 'Property' && !node.computed ? node.key : undefined;
    const literal = key ?? node;
    const text = textOf(literal);
    if (text === undefined || identifiesRow(ancestors)) return;
    const replaced = names.has(text) ? PLACEHOLDER : withoutCitations(text);
    if (replaced !== text) edited.update(literal.start, literal.end, JSON.stringify(replaced));
  });
  return edited.toString();
}

/**
 * Returns a function that replaces the names which a text cites in quotation marks. The same words without them are
 * ordinary prose.
 */
export function createCitationFilter(names?: ReadonlySet<string>): (text: string) => string {
  // A page may break a name across lines.
  const alternatives = [...distinctiveNames(names)].map((name) =>
    name
      .split(' ')
      .map((word) => RegExp.escape(word))
      .join('\\s+'),
  );
  if (alternatives.length === 0) return (text) => text;
  const citation = new RegExp(`(["'\`“‘])(?:${alternatives.join('|')})(?=[.,]?["'\`”’])`, 'g');
  return (text) => text.replaceAll(citation, `$1${PLACEHOLDER}`);
}

/** Returns a function that removes the digests of the names from a mistake's signature. The tests stay distinct. */
export function createOutcomeFilter(names: ReadonlySet<string> = new Set()): (outcome: MutantOutcome) => MutantOutcome {
  return createTestRenamer(Object.fromEntries([...names].map((name, i) => [name, `${PLACEHOLDER} ${i}`])));
}

function textOf(node: AnyNode): string | undefined {
  if (node.type === 'Literal') return typeof node.value === 'string' ? node.value : undefined;
  const isConstant = node.type === 'TemplateLiteral' && node.expressions.length === 0;
  return isConstant ? (node.quasis[0]?.value.cooked ?? undefined) : undefined;
}

function identifiesRow(ancestors: readonly AnyNode[]): boolean {
  const owner = ancestors.slice(0, -1).findLast(({ type }) => type !== 'ArrayExpression');
  return owner?.type === 'Property' && owner.key.type === 'Identifier' && ROW_FIELDS.has(owner.key.name);
}
