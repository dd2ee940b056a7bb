import { ts } from 'ts-morph';
import { OVERLAP_TAG } from '../../harness/suite/row.ts';
import { suggestion } from '../../base/text/typos.ts';
import type { TestResult } from '../../grading/results/model.ts';
import { hasNameOrTitle, titleOf } from '../../grading/results/test-title.ts';

/**
 * A name that the definition of a learner mistake uses to select test results, and that the hidden suites must
 * therefore define. A row is one case of a table test.
 */
export interface Reference {
  readonly kind: 'test' | 'row title' | 'row tag' | 'scenario tag';
  readonly name: string;
  readonly line: number;
  /** The tests named by the same `rows({ test, … })` filter; empty if any test may define the name. */
  readonly within: readonly string[];
  /** Set if it is compared with the `test` of a row or an observation, which is never a title. */
  readonly isCompared?: true;
}

/** `cases` is absent if the test's rows and scenarios are unknown. Any title or tag is then accepted. */
export type KnownTest = Pick<TestResult, 'name' | 'title' | 'cases'>;

const FILTER_KEYS = new Map<string, Reference['kind']>([
  ['test', 'test'],
  ['name', 'row title'],
  ['tag', 'row tag'],
  ['withoutTag', 'row tag'],
]);
const FUNCTIONS = new Map<string, Reference['kind']>([
  ['failed', 'test'],
  ['passed', 'test'],
  ['inTest', 'test'],
  ['failedScenario', 'scenario tag'],
]);

/**
 * Lists the references in a mistake's source. Reading the source, unlike running its predicates, also covers branches
 * that no test reaches. Constants, arrays and helpers' parameters are followed; computed names are skipped.
 */
export function findReferences(source: string): readonly Reference[] {
  const file = ts.createSourceFile('mistake.ts', source, ts.ScriptTarget.Latest, true);
  const found: Reference[] = [];
  const add = (
    kind: Reference['kind'] | undefined,
    node: ts.Node | undefined,
    { test, isCompared }: { readonly test?: ts.Node | undefined; readonly isCompared?: true } = {},
  ): void => {
    if (!kind) return;
    const within = resolve(test)
      .filter(ts.isStringLiteralLike)
      .map(({ text }) => text);
    for (const literal of resolve(node).filter(ts.isStringLiteralLike)) {
      const { line } = file.getLineAndCharacterOfPosition(literal.getStart());
      found.push({ kind, name: literal.text, line: line + 1, within, ...(isCompared && { isCompared }) });
    }
  };
  const nodes = descendantsOf(file);
  for (const {
    expression: callee,
    arguments: [argument],
  } of nodes.filter(ts.isCallExpression)) {
    add(FUNCTIONS.get(nameOf(callee)), argument);
    if (nameOf(callee) === 'rows') {
      for (const filter of resolve(argument).filter(ts.isObjectLiteralExpression))
        for (const [key, kind] of FILTER_KEYS) add(kind, propertyOf(filter, key), { test: propertyOf(filter, 'test') });
    }
    if (!argument || !ts.isPropertyAccessExpression(callee)) continue;
    // `names.some(failed)`, `names.includes(row.test)` and `row.tags.includes(tag)`
    add(FUNCTIONS.get(nameOf(argument)), callee.expression);
    if (nameOf(callee) !== 'includes') continue;
    if (nameOf(argument) === 'test') add('test', callee.expression, { isCompared: true });
    if (nameOf(callee.expression) === 'tags') add('row tag', argument);
  }
  for (const { left, operatorToken, right } of nodes.filter(ts.isBinaryExpression))
    if (nameOf(left) === 'test' && ['===', '!=='].includes(operatorToken.getText()))
      add('test', right, { isCompared: true });
  return found;
}

/** Returns a message for each reference that none of the tests defines. */
export function checkReferences(
  file: string,
  references: readonly Reference[],
  tests: readonly KnownTest[],
): readonly string[] {
  const problems = references.flatMap((reference) => {
    const { kind, name, line } = reference;
    const known = knownNames(reference, tests);
    if (!known || known.some((one) => (kind === 'row title' ? one.includes(name) : one === name))) return [];
    return [`${file}:${line}: unknown ${kind} “${name}”. ${adviceFor(reference, known, tests)}`];
  });
  return [...new Set(problems)];
}

function adviceFor({ kind, name }: Reference, known: readonly string[], tests: readonly KnownTest[]): string {
  if (kind === 'test')
    return tests.some(({ title }) => title === name)
      ? 'Use `inTest` instead of comparing `test`, which may hold an earlier name.'
      : suggestion(name, [...new Set(tests.map(titleOf))]);
  return kind === 'row title' || known.length === 0
    ? 'Add a tag in the suite and select by that.'
    : suggestion(name, [...new Set(known)]);
}

/** Returns the valid names for a reference, or undefined if they can't be determined. */
function knownNames(
  { kind, within, isCompared }: Reference,
  tests: readonly KnownTest[],
): readonly string[] | undefined {
  if (kind === 'test') return tests.flatMap(({ name, title = name }) => (isCompared ? [name] : [title, name]));
  const selected = tests.filter((test) => within.length === 0 || within.some((key) => hasNameOrTitle(test, key)));
  if (selected.length === 0 || selected.some(({ cases }) => !cases)) return undefined;
  const declared = selected
    .flatMap(({ cases = [] }) => cases)
    .filter((one) => one.kind === (kind === 'scenario tag' ? 'scenario' : 'row'));
  if (kind !== 'row title')
    return [...declared.flatMap(({ tags = [] }) => tags), ...(kind === 'row tag' ? [OVERLAP_TAG] : [])];
  const titles = declared.map(({ name }) => name);
  return titles.every((title) => title !== undefined) ? titles : undefined;
}

function descendantsOf(node: ts.Node): readonly ts.Node[] {
  const nodes: ts.Node[] = [node];
  for (const parent of nodes)
    ts.forEachChild(parent, (child) => {
      nodes.push(child);
    });
  return nodes;
}

/** Returns `rows` for both `rows` and `evidence.rows`. */
function nameOf(node: ts.Node): string {
  if (ts.isPropertyAccessExpression(node)) return node.name.text;
  return ts.isIdentifier(node) ? node.text : '';
}

function propertyOf({ properties }: ts.ObjectLiteralExpression, key: string): ts.Node | undefined {
  const property = properties.find(({ name }) => name && nameOf(name) === key);
  return property && ts.isPropertyAssignment(property) ? property.initializer : property?.name;
}

/** Returns the expressions that a node may evaluate to, with arrays flattened. */
function resolve(node: ts.Node | undefined, seen = new Set<ts.Node>()): readonly ts.Node[] {
  if (!node || seen.has(node)) return [];
  seen.add(node);
  if (ts.isAsExpression(node) || ts.isSatisfiesExpression(node) || ts.isSpreadElement(node))
    return resolve(node.expression, seen);
  if (ts.isArrayLiteralExpression(node)) return node.elements.flatMap((element) => resolve(element, seen));
  return ts.isIdentifier(node)
    ? valuesBoundTo(node.text, node.parent).flatMap((value) => resolve(value, seen))
    : [node];
}

/** Finds the innermost variable or parameter with this name, and returns its initializer or its arguments. */
function valuesBoundTo(name: string, scope: ts.Node): readonly (ts.Node | undefined)[] {
  const binds = (declaration: { readonly name: ts.Node }): boolean =>
    descendantsOf(declaration.name).some((node) => nameOf(node) === name);
  if (ts.isBlock(scope) || ts.isSourceFile(scope)) {
    const variable = scope.statements
      .filter(ts.isVariableStatement)
      .flatMap(({ declarationList }) => declarationList.declarations)
      .find(binds);
    if (variable) return ts.isIdentifier(variable.name) ? [variable.initializer] : [];
  } else if (ts.isFunctionLike(scope)) {
    const parameter = scope.parameters.find(binds);
    if (parameter)
      return ts.isIdentifier(parameter.name) ? argumentsOf(scope, scope.parameters.indexOf(parameter)) : [];
  }
  return ts.isSourceFile(scope) ? [] : valuesBoundTo(name, scope.parent);
}

function argumentsOf({ name, parent }: ts.SignatureDeclaration, index: number): readonly (ts.Node | undefined)[] {
  // A callback, as in `names.every((name) => …)`, receives the array's elements.
  if (ts.isCallExpression(parent) && ts.isPropertyAccessExpression(parent.expression))
    return index === 0 ? [parent.expression.expression] : [];
  const helper = ts.isVariableDeclaration(parent) ? parent.name : name;
  const scope = ts.findAncestor(parent, ts.isBlock) ?? parent.getSourceFile();
  return descendantsOf(scope)
    .filter(ts.isCallExpression)
    .filter(({ expression }) => expression.getText() === helper?.getText())
    .map((call) => call.arguments[index]);
}
