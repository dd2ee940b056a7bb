import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { findTypeErrors } from './type-errors.ts';

// The file must be inside a workbook for `#harness` to resolve.
const file = join(emptyWorkbook().root, 'tasks', 'part.ts');

const head = `import type { CommitView, RaftState } from '#harness';
declare const ctx: { persist(): Promise<void>; ask(of: string): Promise<{ term: number }> };
export async function f(view: CommitView, state: RaftState): Promise<unknown> {
`;
function typeErrorsOf(body: string): readonly string[] {
  writeFileSync(file, `${head}${body}\n}\n`);
  return findTypeErrors(file).map(({ line, message }) => `${line - head.split('\n').length + 1}: ${message}`);
}

test.each([
  [
    'return view.matchindex;',
    "1: Property 'matchindex' does not exist on type 'CommitView'. Did you mean 'matchIndex'?",
  ],
  [
    '\nconst { matchindex } = view; return matchindex;',
    "2: Property 'matchindex' does not exist on type 'CommitView'. Did you mean 'matchIndex'?",
  ],
  ['return vieww;', "1: Cannot find name 'vieww'. Did you mean 'view'?"],
  ["return view.voters.push('S1');", "1: Property 'push' does not exist on type 'readonly string[]'."],
  ['return view.termAt();', '1: Expected 1 arguments, but got 0.'],
  [
    "const reply = ctx.ask('S1'); return reply.term;",
    "1: Property 'term' does not exist on type 'Promise<{ term: number; }>'. Did you forget to use 'await'?",
  ],
  [
    'if (ctx.persist()) return 1; return 2;',
    "1: This condition will always return true since this 'Promise<void>' is always defined. Did you forget to use 'await'?",
  ],
  [
    'return new Uint8Array(2).lenght;',
    "1: Property 'lenght' does not exist on type 'Uint8Array<ArrayBuffer>'. Did you mean 'length'?",
  ],
  [
    "return state.role === 'folower';",
    `1: This comparison appears to be unintentional because the types 'Role' and '"folower"' have no overlap.`,
  ],
  [
    'const add = (...entries: RaftState["log"]) => entries; return add(state.log);',
    "1: Argument of type 'LogEntry[]' is not assignable to parameter of type 'LogEntry'. To pass each element, write `...` before the array.",
  ],
  ['return view.voters.union(new Set());', "1: Property 'union' does not exist on type 'readonly string[]'."],
  [
    'return new Set(view.voters).union(view.voters);',
    "1: Argument of type 'readonly string[]' is not assignable to parameter of type 'ReadonlySetLike<unknown>'. Convert the array with `new Set(…)`.",
  ],
  ['return Math.sumPrecise([1]);', "1: Property 'sumPrecise' does not exist on type 'Math'."],
  [
    'return Temporal.Duration.from({ seconds: 1 }).secnds;',
    "1: Property 'secnds' does not exist on type 'Duration'. Did you mean 'seconds'?",
  ],
  ['return view.termAt(state);', "1: Argument of type 'RaftState' is not assignable to parameter of type 'number'."],
])('reports the error in %s', (body, expected) => {
  expect(typeErrorsOf(body)).toEqual([expected]);
});

test.each([
  ['a field of its own', 'Object.assign(state, {}); state.seen = 1; return state.seen;'],
  [
    'what is looked at again after a wait',
    "if (state.role !== 'leader') return; await ctx.persist(); return state.role === 'follower';",
  ],
  ['what Node.js has', 'console.log(structuredClone(view)); return setTimeout(() => 1, 1);'],
  [
    'what the language has and hardly a part needs',
    "return [new Uint8Array(2).length, new Intl.NumberFormat('en').format(1), (1).toLocaleString('en', { style: 'percent' })];",
  ],
  [
    'grouping, and the methods of Sets, Maps and iterators',
    `const { true: own } = Object.groupBy(view.voters, (id) => id === view.self);
    const terms = Map.groupBy(state.log, ({ term }) => term);
    terms.getOrInsert(1, []).push(...terms.getOrInsertComputed(2, () => []));
    return [own, new Set(view.voters).union(new Set(['S1'])).size, terms.keys().drop(1).toArray()];`,
  ],
  [
    'disposal and Temporal',
    'using stack = new DisposableStack(); stack.defer(() => 1); return new Date(0).toTemporalInstant().epochMilliseconds;',
  ],
  [
    "what TypeScript's library lacks",
    "return [Iterator.concat([1], new Set(['a'])).toArray(), JSON.rawJSON('1'), Error.captureStackTrace({})];",
  ],
  ['what is only untidy', 'const unused = 1; return (x) => x; // @ts-nothing'],
])('ignores code that works at run time: %s', (_what, body) => {
  expect(typeErrorsOf(body)).toEqual([]);
});

test('resolves types that only the contract imports', () => {
  writeFileSync(
    join(dirname(file), 'contract.ts'),
    "import type { CommitmentPart } from '#harness';\nexport type Exports = CommitmentPart;\n",
  );
  writeFileSync(
    file,
    "import type { Exports } from './contract.ts';\nexport const nextCommitIndex: Exports['nextCommitIndex'] = (view) => view.comitIndex;\n",
  );
  expect(findTypeErrors(file)).toEqual([
    {
      line: 2,
      message: "Property 'comitIndex' does not exist on type 'CommitView'. Did you mean 'commitIndex'?",
      functions: ['nextCommitIndex'],
      runsOn: [2],
    },
  ]);
});

test('checks a file outside any workbook', () => {
  const standaloneFile = join(scratchFolder(), 'alone.ts');
  writeFileSync(
    standaloneFile,
    "import { notWritten } from '#harness';\nexport const f = (list: number[]) => notWritten(list.lenght);\n",
  );
  expect(findTypeErrors(standaloneFile)).toEqual([
    { line: 2, message: "Property 'lenght' does not exist on type 'number[]'. Did you mean 'length'?", runsOn: [2] },
  ]);
});

test.each([
  'return view.termAt(view.matchIndex.S1 as number | undefined);',
  'return view.termAt(state.own.index ?? 0);',
  'return view.termAt(state.own.index as number | { index: number });',
  'const last = (entries: RaftState["log"]) => entries; return last(state.log as readonly RaftState["log"][number][]);',
])('ignores the argument in %s, which may be right', (body) => {
  expect(typeErrorsOf(body)).toEqual([]);
});
