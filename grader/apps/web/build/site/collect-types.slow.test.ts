import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadStarter } from '../../../../teaching/authoring/starter-of.ts';
import { findTypeErrors } from '../../../../grading/diagnosis/syntax/type-errors.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { WORKBOOK_ROOT } from '../../site/book.ts';
import { createEditorService } from '../../site/language/editor-service.ts';
import { typeCheck } from '../../site/language/type-check.ts';
import type { WorkbookTypes } from '../../site/language/language-data.ts';
import { discover } from '../../../../grading/workbook/discover.ts';
import { referenceIn } from '../../../../grading/workbook/solutions.ts';
import { taskFolder } from '../../../../grading/workbook/task-folders.ts';
import { collectTypes } from './collect-types.ts';

const root = join(import.meta.dirname, '../../../../..');
const { tasks } = await discover(root);
const types = JSON.parse(
  JSON.stringify(collectTypes({ root, workbook: root, tasks, hasSolutions: true })),
) as WorkbookTypes;
const service = createEditorService(types);

const ELECTION = 'tasks/task-05-election-restriction';

/** A file with a handler. `|` in its body marks a position. */
function inHandler(body: string) {
  const text = `import type { RaftContext, RaftState } from '#harness';
export async function onRequestVote(state: RaftState, message: unknown, ctx: RaftContext) { ${body} }`;
  return [{ path: `${WORKBOOK_ROOT}/${ELECTION}/part.ts`, source: text.replace('|', '') }, text.indexOf('|')] as const;
}

test('the types include no solution, suite or mistake', () => {
  const outsideGrader = Object.keys(types.files).filter((path) => !/^\/(node_modules|workbook\/grader)\//.test(path));
  expect(outsideGrader.filter((path) => !path.endsWith('/contract.ts'))).toEqual(['/workbook/package.json']);
});

describe('the editor', () => {
  test('finds no error in any starter or reference', async () => {
    expect(tasks.length).toBeGreaterThanOrEqual(25);
    for (const task of tasks) {
      const path = `${WORKBOOK_ROOT}/${taskFolder(task.id)}/${task.manifest.file}`;
      const reference = readFileSync(referenceIn(root, task.id) ?? '', 'utf8');
      for (const source of [(await loadStarter(root, task)) ?? 'no starter', reference])
        expect(service.errors({ path, source }), task.id).toEqual([]);
    }
  });

  test.each([
    ['console.table(structuredClone(state)); return state.log[0].term;', []],
    ["return Iterator.concat([1], ['a']).toArray().concat(new Map<number, string>().getOrInsert(1, 'a'));", []],
    ["using stack = new DisposableStack(); return [stack, Temporal.Duration.from('PT1S'), JSON.rawJSON('1')];", []],
    ["return [JSON.parse('1', (_key, _value, { source }) => source), /(?i:a)/v];", []],
    ['return state.currentterm;', ['currentterm']],
    ['return [name, document];', ['name', 'document']],
    ['return (x) => x;', ['x']],
    ['return 1 +;', [';']],
    ['for (const peer in ctx.peers) state.nextIndex[peer] = 1;', ['ctx.peers']],
    ['const reply = { term: 1, voteGranted: true };', ['reply']],
  ])("checks %s with the learners' options", (body, expected) => {
    const [file] = inHandler(body);
    expect(service.errors(file).map(({ from, to }) => file.source.slice(from, to))).toEqual(expected);
  });

  test.each([
    ['state.cur|', 'currentTerm', 'cur'],
    ['Iterator.|', 'concat', ''],
    ['ctx.|', 'persist', ''],
    ["state.role === 'le|'", 'leader', 'le'],
  ])('completes %s', (body, name, replaced) => {
    const [file, position] = inHandler(body);
    const found = service.completions(file, position);
    expect(found?.entries.map((entry) => entry.name)).toContain(name);
    expect(file.source.slice(found?.from, position)).toBe(replaced);
  });

  test('lists the fields of a type', () => {
    expect(service.hover(...inHandler('let other: Raft|State;'))?.signature).toMatch(/^interface RaftState.*votedFor/s);
  });

  test('emphasizes the parameter at the cursor', () => {
    const help = service.callHelp(...inHandler("ctx.send('S1', |)"));
    expect(help?.signature.slice(help.parameter?.from, help.parameter?.to)).toMatch(/^message: \w+$/);
  });
});

test('the diagnosis finds the same type errors as on disk', () => {
  const [file] = inHandler(`
    if (state.role === 'folower' || ctx.persist()) console.log(nmae, state.votedfor, setImmediate, toString, URL);
    console.log(Iterator.concat([1]).toAray(), Object.groupBy([1], String));
    return { term: 1 };`);
  const folder = join(emptyWorkbook().root, ELECTION);
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(root, ELECTION, 'contract.ts'), join(folder, 'contract.ts'));
  writeFileSync(join(folder, 'part.ts'), file.source);
  const onDisk = findTypeErrors(join(folder, 'part.ts'));
  expect(onDisk.length).toBeGreaterThanOrEqual(4);
  expect(typeCheck(types, file)).toEqual(onDisk);
});
