import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, test, vi } from 'vitest';
import { wrapModuleFunctions, type Callable, type Module } from '../../../harness/cluster/wrap-functions.ts';
import type { LoadProblem, TaskManifest } from '../../results/model.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import type { CompiledForm, CompiledScript } from './compile-script.ts';
import type { CompileResult } from './compile-source.ts';
import { compileSubmission } from './compile-submission.ts';

const root = scratchFolder();
mkdirSync(join(root, 'tasks'));
const manifest: TaskManifest = {
  title: 'Commitment',
  subtrack: 'Log Replication',
  difficulty: 'advanced',
  concepts: [],
  needs: [],
  file: 'part.ts',
  part: 'commitment',
  exports: ['nextCommitIndex'],
  tests: [],
};

async function findProblem(source: string | null, exports = manifest.exports): Promise<LoadProblem | null> {
  return (await compileSource(source, exports)).problem;
}

function compileSource(
  source: string | null,
  exports = manifest.exports,
  form: CompiledForm = 'module',
): Promise<CompileResult> {
  const submission = join(root, 'tasks', source === null ? 'absent.ts' : 'part.ts');
  if (source !== null) writeFileSync(submission, source);
  return compileSubmission({
    root,
    task: { id: 'task-03-commitment', folder: join(root, 'tasks'), manifest: { ...manifest, exports }, submission },
    outfile: join(root, 'out.mjs'),
    form,
    harness: { file: join(root, 'harness.js'), names: ['lastIndex', 'termAt', '$countIteration'] },
  });
}

const good = 'export function nextCommitIndex(): number { return 0; }\n';

test('compiles allowed imports and erases imported types', async () => {
  const source = `import type { A } from './contract.ts'; import { B } from '#tasks/task-01-x'; import { lastIndex } from '#harness';
    import { deepEqual } from 'node:assert'; ${good} export const used = (a: A, b: B): unknown => [lastIndex, deepEqual, a, b];`;
  expect(await findProblem(source)).toBeNull();
});

test('ignores a shebang and a source map comment', async () => {
  const map = join(root, 'no-map.json');
  writeFileSync(map, '{ "version": 3, "sources": ["elsewhere.ts"], "mappings": "AAAA" }');
  const source = `#!/usr/bin/env node\n${good}export const text = String.raw\`//# sourceMappingURL=x\`;\n//# sourceMappingURL=${map}\n`;
  expect(await findProblem(source)).toBeNull();
  const compiled = readFileSync(join(root, 'out.mjs'), 'utf8');
  const encoded = /base64,(\S+)\s*$/.exec(compiled)?.[1] ?? '';
  expect(Buffer.from(encoded, 'base64').toString()).not.toContain('elsewhere');
  const { text } = (await import(/* @vite-ignore */ `data:text/javascript,${encodeURIComponent(compiled)}`)) as {
    readonly text: string;
  };
  expect(text).toBe('//# sourceMappingURL=x');
});

test("the names that the grader adds to a script never collide with the learner's", async () => {
  const source = `const $harness = 1, $exchange = 2, $by = 3; export const by = () => 4, größe = () => 5;
    export function nextCommitIndex() { for (;;) return [$harness, $exchange, $by, by(), größe()]; } /*! licence */`;
  expect(await compileSource(source, manifest.exports, 'script')).toEqual({ problem: null });
  const { code } = JSON.parse(readFileSync(join(root, 'out.mjs'), 'utf8')) as CompiledScript;
  const $countIteration = vi.fn();
  const module = runInNewContext(`${code} $exports`, { $harness: { $countIteration } }) as Module;
  wrapModuleFunctions(module, (original, name) => (name === 'größe' ? () => 6 : original));
  expect((module['nextCommitIndex'] as Callable)()).toEqual([1, 2, 3, 4, 6]);
  expect($countIteration).toHaveBeenCalledOnce();
});

test.each([
  ['const first = 1;', 'first', true],
  ['let calls = 0;', 'calls++', false],
])('a script with %s records whether it is stateless', async (declaration, value, isStateless) => {
  const source = `import { lastIndex } from '#harness'; ${declaration}
    export function nextCommitIndex() { for (;;) return lastIndex(${value}); }`;
  await compileSource(source, manifest.exports, 'script');
  expect(JSON.parse(readFileSync(join(root, 'out.mjs'), 'utf8'))).toMatchObject({ isStateless });
});

test('locates a syntax error despite CRLF, tabs, non-ASCII text and a byte order mark', async () => {
  const problem = await findProblem('\uFEFFconst ä = 1;\r\n\tconst ö = "ü", add = (=>;\r\nexport {};\r\n');
  expect(problem?.kind).toBe('syntax');
  expect(problem?.message).toMatch(/^tasks\/part\.ts:2:24 does not compile: /);
  expect(problem?.frame).toBe(
    ['1 | const ä = 1;', '2 |   const ö = "ü", add = (=>;', `  | ${' '.repeat(24)}^`, '3 | export {};'].join('\n'),
  );
});

test('points at a missing brace, unless another error comes first', async () => {
  const source = `function f(a) {\n  if (a) {\n    a();\n  return 1;\n}\n\n${good}`;
  expect(await findProblem(source)).toMatchObject({
    line: 3,
    message: expect.stringMatching(/^tasks\/part\.ts:3 does not compile: a `}` is missing/) as string,
    frame: expect.stringContaining('2 |   if (a) {\n3 |     a();\n4 |') as string,
  });
  expect((await findProblem(`const = 1;\n${source}`))?.message).toMatch(/:1:7 does not compile: Expected/);
});

test('warns, with a location, only about features that a course may lack', async () => {
  const rows: readonly [string, string | undefined][] = [
    ["import assert from 'node:assert'; assert(true);", '1:20: node:assert is not available'],
    ["\nconst size = Buffer.from('a').length;", '2:14: `Buffer` is not available'],
    ['Array.prototype.last = function () { return 1; };', "1:1: `Array.prototype` can't be changed"],
    ["Object.defineProperty(Map.prototype, 'first', {});", "`Map.prototype` can't be changed"],
    ["/(a)/.test('a'); RegExp.$1;", '`RegExp.$1` is not available'],
    ['\n  Map.groupBy([], String);', undefined],
    ['\n\nawait 0;', '3:1: top-level `await` is not supported'],
    ['class Buffer {} new Buffer(); const a: URL | null = null; if (Array.prototype.slice === a) {}', undefined],
    ['new Float64Array(2); process.argv[1]; setTimeout; const Event = 1; Event; // Buffer', undefined],
  ];
  for (const [text, expected] of rows) {
    const { problem, remark } = await compileSource(`${text}\n${good}`);
    expect([text, problem, remark]).toEqual([text, null, expected && expect.stringContaining(expected)]);
  }
});

test('reports a missing export and suggests a similar name', async () => {
  const near = await findProblem('export function nextComitIndex() {}');
  expect(near).toMatchObject({ kind: 'exports' });
  expect(near?.message).toContain('`nextComitIndex` is exported; did you mean `nextCommitIndex`?');
  expect((await findProblem('export const other = 1;'))?.message).toContain('does not export `nextCommitIndex`');
});

test('requires the object of a required method to be exported', async () => {
  const compileLog = (source: string): Promise<LoadProblem | null> =>
    findProblem(source, ['log.lastIndex', 'log.termAt']);
  expect(await compileLog('export const log = {};')).toBeNull();
  expect((await compileLog('const log = {};'))?.message).toBe(
    'tasks/part.ts does not export `log`. Write `export const log = { … }`, as contract.ts specifies.',
  );
});

test('rejects other imports and names them', async () => {
  const problem = await findProblem(`import lodash from 'lodash';\n${good}console.log(lodash);`);
  expect(problem).toMatchObject({ kind: 'import' });
  expect(problem?.message).toBe(
    'tasks/part.ts:1:20: lodash is not available in this workbook; a part imports only its contract and #harness.',
  );
  const value = await findProblem(`import { value } from './contract.ts';\n${good}console.log(value);`);
  expect(value?.message).toContain('only types');
  const helper = await findProblem(`import { lastIndx } from '#harness';\n${good}console.log(lastIndx);`);
  expect(helper?.message).toContain('#harness exports no `lastIndx`. Did you mean `lastIndex`?');
});

test('distinguishes a missing, empty or oversized file and a folder', async () => {
  expect((await findProblem(null))?.message).toContain('tasks/absent.ts does not exist');
  expect((await findProblem(' \n'))?.message).toContain('is empty');
  expect(await findProblem('x'.repeat(1024 * 1024 + 1))).toMatchObject({ kind: 'too-large' });
  mkdirSync(join(root, 'tasks/folder.ts'), { recursive: true });
  const task = { id: 'task-03-commitment', folder: root, manifest, submission: join(root, 'tasks/folder.ts') };
  const { problem } = await compileSubmission({
    root,
    task,
    outfile: '',
    form: 'module',
    harness: { file: '', names: [] },
  });
  expect(problem?.message).toContain('is a folder');
});
