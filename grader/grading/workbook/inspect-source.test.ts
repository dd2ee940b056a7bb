import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { loadStarter } from '../../teaching/authoring/starter-of.ts';
import { discover } from './discover.ts';
import { inspectSource } from './inspect-source.ts';
import { referencesIn } from './solutions.ts';

const stub = "export function a() { return notWritten('a'); }";

test.each([
  ['a starter', stub, true, true],
  ['a starter with a comment', "export function a() { /* later */ return notWritten ('a') }", true, true],
  ['a renamed import', "import { notWritten as todo } from '#harness'; const a = () => todo('a');", true, true],
  ['a namespace import', "const log = { a() { harness.notWritten('a'); } };", true, true],
  ['one of two functions written', `${stub} export const b = () => 1;`, true, false],
  ['half a function', "function a(x) { if (x) return 1; return notWritten('a'); }", true, false],
  ['comments', `// ${stub}\n/* ${stub} */ function a() { return 1; }`, false, false],
  ['literals', 'const a = () => ["notWritten()", `notWritten()`, /notWritten()/];', false, false],
  ['a stub left after the return', "function a() { return 1; return notWritten('a'); }", false, false],
])('finds stubs by syntax: %s', (_, source, hasStubs, isStarter) => {
  expect(inspectSource(source)).toMatchObject({ hasStubs, isStarter });
});

test("every task's starter is recognised, and no reference has a stub", async () => {
  const root = fileURLToPath(new URL('../../..', import.meta.url));
  const references = [...referencesIn(root)];
  expect(references.length).toBeGreaterThanOrEqual(20);
  for (const [task, file] of references) expect(inspectSource(readFileSync(file, 'utf8')).hasStubs, task).toBe(false);
  for (const task of (await discover(root)).tasks)
    expect(inspectSource((await loadStarter(root, task)) ?? '').isStarter, task.id).toBe(true);
});

test('the code hash ignores comments and layout, but no change of the code', () => {
  const hash = (source: string) => inspectSource(source).codeHash;
  const code = "const f = (x) => [(x + 1) * -2, 'a b'];";
  expect(hash('/** Mine. */\r\nconst f = x => ([\r\n\t(x+1) * -2, // two\r\n"a b",\r\n])')).toBe(hash(code));
  const edits = { const: 'let', '(x + 1)': 'x + 1', '-2': '+2', 'a b': 'ab', '*': '/', 'f ': 'g ' };
  for (const [from, to] of Object.entries(edits)) expect(hash(code.replace(from, to)), to).not.toBe(hash(code));
});

test('a file that defeats the parser counts as written and does not affect the next', () => {
  for (const hostile of ['['.repeat(100_000), 'a;'.repeat(500_000)]) {
    expect(inspectSource(stub + hostile, 1).hasStubs).toBe(false);
    expect(inspectSource(stub).isStarter).toBe(true);
  }
});
