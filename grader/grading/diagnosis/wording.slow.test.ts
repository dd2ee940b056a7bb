import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { ts } from 'ts-morph';
import { expect, test } from 'vitest';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import { readMutants } from '../../teaching/authoring/mutant-files.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { RunResult } from '../results/model.ts';
import { runVariants, type Variant } from '../../testing/harness/variants.ts';
import { discover } from '../workbook/discover.ts';
import { referenceIn } from '../workbook/solutions.ts';
import { diagnose } from './diagnose.ts';
import { loadMistakes } from './load-mistakes.ts';
import { taskFolder } from '../workbook/task-folders.ts';

const root = join(import.meta.dirname, '../../..');
const mistakes = await loadMistakes(root);
/** Instructors' own mistakes have other ids, and may use text filters. */
const shipped = mistakes.filter(({ id }) => /^(L\d+|G)-/.test(id));
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

function nodesOf(source: string): readonly ts.Node[] {
  const nodes: ts.Node[] = [ts.createSourceFile('mistake.ts', source, ts.ScriptTarget.Latest, true)];
  for (const node of nodes)
    ts.forEachChild(node, (child) => {
      nodes.push(child);
    });
  return nodes;
}

function readsText(node: ts.Node): boolean {
  // Only property names count: local variables may have any name.
  const { parent } = node;
  if (!ts.isIdentifier(node)) return false;
  const isProperty = ts.isPropertyAccessExpression(parent)
    ? parent.name === node
    : ts.isObjectLiteralElement(parent) || ts.isObjectBindingPattern(parent.parent);
  if (!isProperty) return false;
  // A row's `should` and an error's `name` are data; a cause's `should` and a row's `name` are text.
  if (node.text === 'should') return node.parent.getText().includes('cause');
  if (node.text === 'name')
    return !ts.findAncestor(node, (outer) => /^(details:|(evidence\.)?errors\.)/.test(outer.getText()));
  return ['got', 'about', 'did', 'event', 'threw'].includes(node.text);
}

test.each(["rows({ name: 'a' })", 'rows().some(({ got }) => got)', 'cause?.should', 'evidence.threw(/a/)'])(
  'the text guard detects %s',
  (source) => {
    expect(nodesOf(source).some(readsText)).toBe(true);
  },
);

test('no shipped mistake reads display text', () => {
  expect(shipped.length).toBeGreaterThan(150);
  expect(shipped.map(({ file }) => file).filter((file) => nodesOf(read(file)).some(readsText))).toEqual([]);
});

test('every kind that a shipped mistake selects occurs in its suites or in the grader', () => {
  const readAll = (pattern: string): string => glob.sync(pattern, { cwd: root }).map(read).join('\n');
  const grader = readAll('grader/{harness,explain,protocols}/**/!(*.test).ts');
  const unknown = shipped.flatMap(({ task, file }) => {
    const suites = task === null ? '' : readAll(`${taskFolder(task)}/hidden/*.ts`);
    const kinds = [...read(file).matchAll(/[kK]inds?(?::| [=!]==| =) ('[^']*'|\[[^\]]*\])/g)].flatMap(
      ([selection]) => selection.match(/'(?!test'|rule'|trace'|code')[\w-]+'/g) ?? [],
    );
    return kinds.filter((kind) => !suites.includes(kind) && !grader.includes(kind)).map((kind) => `${file}: ${kind}`);
  });
  expect(unknown).toEqual([]);
});

function reword(run: RunResult): RunResult {
  const text = { got: 'reworded', expected: 'reworded' };
  const tasks = run.tasks.map((task) => ({
    ...task,
    tests: task.tests.map(({ failure, ...result }) => {
      if (!failure) return result;
      const rows = failure.rows?.map((row) => ({ ...row, ...text }));
      return { ...result, failure: fakeFailure({ ...failure, ...text, summary: 'reworded', ...(rows && { rows }) }) };
    }),
  }));
  return { ...run, tasks };
}

async function firstMutantOf(id: string): Promise<Variant> {
  const task = mistakes.find((mistake) => mistake.id === id)?.task ?? '';
  const mutant = (await readMutants(root, task)).find(({ mistake, design }) => mistake === id && design === undefined);
  const mutated = mutant && (await applyMutant(readFileSync(referenceIn(root, task) ?? '', 'utf8'), mutant));
  if (!mutated || 'problem' in mutated) throw new Error(`${id} has no mutant of the reference.`);
  return { name: id, task, code: mutated.code };
}

test('a mistake is still named if its rows get other messages', { timeout: 240_000 }, async () => {
  const ids = ['L1-MATCH-AT-REPLY', 'L3-HALF', 'L4-THROW', 'L5-LONGER-WINS', 'L19-ROUNDING', 'L20-TRUST-VR'];
  const tests = (await discover(root)).tasks.flatMap(({ manifest }) => manifest.tests);
  const { result, cleanUp } = await runVariants(root, await Promise.all(ids.map(firstMutantOf)), {
    wanted: (wanted) => tests.some(({ name, suite }) => name === wanted && suite === 'unit'),
    withoutCauses: true,
  });
  cleanUp();
  const options = { root, mistakes: shipped, withCode: false };
  const original = (await diagnose(result, options)).tasks.map(({ diagnoses }) => diagnoses);
  const reworded = (await diagnose(reword(result), options)).tasks.map(({ diagnoses }) => diagnoses);
  expect(original.map((diagnoses) => diagnoses?.map(({ mistake }) => mistake))).toEqual(
    ids.map((id) => expect.arrayContaining([id]) as unknown),
  );
  expect(reworded).toEqual(original);
});
