import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { prepareMistakeCheck } from './prepare-check.ts';

const task = 'tasks/task-03-commitment';
const book = emptyWorkbook();
cpSync(join(import.meta.dirname, '../../..', task), join(book.root, task), { recursive: true });
book.write(
  `${task}/mistakes/ours.ts`,
  `export const mistake = {
    id: 'OURS', title: 't', symptom: 's', why: 'w', fix: 'f', hints: ['a?', 'Raft §5', 'c'], source: 'Raft §5', step: 1,
    signals: [{ kind: 'test', weight: 4, says: 'x', seen: () => true }],
  };`,
);

const edits = [{ find: 'Math.floor(voters.length / 2) + 1', replace: 'voters.length' }];
const laterEdits = [{ find: 'quorumIndex <= commitIndex', replace: 'false' }];
const second = { design: 'descending-scan', second: true, edits: [{ find: '2 * count >', replace: 'count ===' }] };

/** Prepares `--mistake` with a course's file of these mutants. Lists each variant of a mutant with its step. */
async function prepare(
  mistake: string,
  ...mutants: readonly object[]
): Promise<Record<'problems' | 'steps', readonly string[]>> {
  book.write(
    'solutions/task-03-commitment/ours.mutants.ts',
    `export const mutants = ${JSON.stringify(mutants.map((mutant) => ({ mistake, ...mutant })))};`,
  );
  const { tasks } = await discover(book.root);
  const { problems, tasks: prepared } = await prepareMistakeCheck(book.root, tasks, scratchFolder(), mistake);
  const variants = prepared.flatMap((one) => one.variants).filter(({ planted }) => planted);
  return { problems, steps: variants.map(({ design, step }) => `${design}: ${step ?? 'any'}`) };
}

test("a course's mutants take the step of its own mistake", async () => {
  expect(await prepare('OURS', { edits }, second)).toEqual({
    problems: [],
    steps: ['reference: 1', 'checkpoint 1: 1', 'descending-scan: 1'],
  });
});

test("a course's further mutants may fail in any step", async () => {
  expect(await prepare('OURS', { edits, step: 1 }, second)).toEqual({
    problems: [],
    steps: ['reference: 1', 'checkpoint 1: 1', 'descending-scan: any'],
  });
  const { problems, steps } = await prepare('L3-HALF', { edits });
  expect([problems, steps.at(-1)]).toEqual([[], 'reference: any']);
});

test('--mistake requires a mutant in the checkpoint, and its advice works', async () => {
  expect((await prepare('OURS', { edits: laterEdits }, second)).problems).toEqual([
    expect.stringMatching(/ours\.ts: none of its mutants fits checkpoint 1\..*`step: 1`.*`checkpointEdits`/),
  ]);
  expect((await prepare('OURS', { edits: laterEdits, step: 1, checkpointEdits: edits }, second)).problems).toEqual([]);
});

test('says where to correct a step that the task lacks', async () => {
  expect((await prepare('OURS', { edits, step: 7 }, second)).problems).toEqual([
    expect.stringContaining('there is no step 7. Correct the `step` of the mutant or its mistake.'),
  ]);
});
