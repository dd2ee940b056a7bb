import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import MagicString from 'magic-string';
import { Node, Project } from 'ts-morph';
import { expect, test } from 'vitest';
import { spansLine } from '../../explain/recorder/statements.ts';
import { UNOBSERVED_NAME } from '../runner/compile/outline-expression.ts';
import { gradeCode, listedLines, root } from '../../testing/grade-code.ts';
import { discover } from '../workbook/discover.ts';
import { loadMistakes } from './load-mistakes.ts';

// A diagnosis rests on what the code does. The names that a learner gives to variables are no evidence.

/** Drafts of the gallery, each with its kind of failure and the step that fails. */
const DRAFTS = [
  ['task-01-log-replication/prev-term-is-current-term', 'an example with one call', 2],
  ['task-02-log-matching/reads-term-of-missing-entry', 'a throw', 1],
  ['task-03-commitment/indices-sorted-as-strings', 'a slip', 1],
  ['task-05-election-restriction/candidate-never-tries-again', 'an example with several calls', 3],
  ['task-12-paxos-accept/falsy-value-is-overlooked', 'a slip that is often right', 1],
  ['task-02-log-matching/term-not-rechecked-after-write', 'a run with a wait', 3],
  ['task-11-paxos-prepare/retry-cancelled-after-promises', 'a run that stalls', 5],
  ['whole-raft/election-timer-not-restarted', 'a whole node', 1],
] as const;

const { tasks } = await discover(root);

/** Returns the new name of each of a file's names. No two may get the same one. */
type Naming = (names: readonly string[]) => readonly string[];

const meaningless: Naming = (names) => names.map((_, i) => `v${i}`);
/**
 * Every variable gets the name of another, so that a term may be called `index`.
 * None gets a name such as `state` or `ctx`, whose value the recorder doesn't observe.
 */
const misleading: Naming = (names) =>
  [...names.slice(1), ...names.slice(0, 1)].map((name) => (UNOBSERVED_NAME.test(name) ? `${name}2` : name));

/** Renames all parameters and all variables in functions. Fields keep their names, and lines their numbers. */
function renameLocals(source: string, naming: Naming): string {
  const project = new Project({ useInMemoryFileSystem: true, skipLoadingLibFiles: true });
  const file = project.createSourceFile('draft.ts', source);
  const isLocal = (node: Node): boolean =>
    Node.isParameterDeclaration(node) ||
    ((Node.isVariableDeclaration(node) || Node.isBindingElement(node)) && node.getAncestors().some(Node.isBlock)) ||
    (Node.isBindingElement(node) && node.getAncestors().some((one) => Node.isParameterDeclaration(one)));
  const uses = file
    .getDescendants()
    .filter(Node.isIdentifier)
    .flatMap((identifier) => {
      const parent = identifier.getParent();
      const isShorthand = Node.isShorthandPropertyAssignment(parent);
      const isKey = Node.isBindingElement(parent) && parent.getPropertyNameNode() === identifier;
      const symbol = isShorthand ? parent.getValueSymbol() : identifier.getSymbol();
      if (isKey || !symbol?.getDeclarations().some(isLocal)) return [];
      const isAlsoKey =
        isShorthand ||
        (Node.isBindingElement(parent) &&
          Node.isObjectBindingPattern(parent.getParent()) &&
          parent.getNameNode() === identifier &&
          !parent.getPropertyNameNode() &&
          !parent.getDotDotDotToken());
      return { name: identifier.getText(), start: identifier.getStart(), isAlsoKey };
    });
  // A local that took the name of a function would hide it.
  const names = [...new Set(uses.map(({ name }) => name))].filter((name) => !file.getLocal(name));
  const renamed = naming(names);
  const text = new MagicString(source);
  for (const { name, start, isAlsoKey } of uses)
    text.update(start, start + name.length, `${isAlsoKey ? `${name}: ` : ''}${renamed[names.indexOf(name)] ?? name}`);
  return text.toString();
}

async function diagnosisOf(task: string, step: number, code: string) {
  const { tests } = tasks.find(({ id }) => id === task)?.manifest ?? expect.fail();
  const wanted = (name: string) => tests.some((one) => one.name === name && one.step === step);
  const { result, failure } = await gradeCode(
    task,
    code,
    { wanted, options: { seeds: null, firstSeed: 1, explainsOneStep: true } },
    { mistakes: await loadMistakes(root, [task]), withCode: true },
  );
  const { slip } = failure?.path ?? {};
  const marked = failure?.place?.line;
  return {
    counterexample: result.counterexample,
    place: failure?.place,
    cause: result.cause,
    mistakes: result.diagnoses?.map(({ mistake }) => mistake),
    slip: slip && [slip.kind, slip.line],
    // Longer names may leave room for only the marked line of a statement that spans several.
    lines: listedLines(failure).map((one) => (spansLine(one, marked) ? marked : one.line)),
    linesRun: failure?.linesRun,
  };
}

test('renames variables and parameters, but no field or function', () => {
  const source = 'function f({ a, b: c }, d) { const e = { a, c: d.a }; return f(e); }';
  expect(renameLocals(source, meaningless)).toBe(
    'function f({ a: v0, b: v1 }, v2) { const v3 = { a: v0, c: v2.a }; return f(v3); }',
  );
});

test.for(DRAFTS)('other names change no diagnosis of %s, %s', async ([draft, , step]) => {
  const source = readFileSync(join(root, 'grader/tools/gallery/drafts', `${draft}.ts.txt`), 'utf8');
  const task = draft.slice(0, draft.indexOf('/'));
  const original = await diagnosisOf(task, step, source);
  // A run without a place lists no code.
  expect(original.place ? original.lines : original.linesRun).toContainEqual(expect.any(Number));
  for (const naming of [meaningless, misleading]) {
    const renamed = renameLocals(source, naming);
    expect(renamed).not.toBe(source);
    expect.soft(await diagnosisOf(task, step, renamed), naming.name).toEqual(original);
  }
});
