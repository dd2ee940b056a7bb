import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { sampleMistakes } from '../../../tools/measurements/diagnoses.ts';
import { gradeCode, listedLines, root } from '../../../testing/grade-code.ts';
import { discover } from '../../workbook/discover.ts';
import { sample } from '../../../testing/sample.ts';

const { tasks } = await discover(root);

test.for(sample(tasks, 3))('a mistake in $id gets ascending listings of its own lines', async (task) => {
  const [{ code } = expect.fail()] = await sampleMistakes({ root, task }, 1);
  const options = { seeds: null, firstSeed: 1, explainsOneStep: true } as const;
  const { failure } = await gradeCode(task.id, code, { options, wanted: () => true });
  const { excerpt = [] } = failure?.path ?? {};
  const lines = listedLines(failure);
  // The example of task 16 is a script that the learner wrote, so no code is listed.
  if (failure?.isScript || (!failure?.place && !failure?.rows)) return expect(lines).toEqual([]);
  expect(excerpt.filter(({ isDeciding }) => isDeciding)).toHaveLength(1);
  for (const listing of excerpt) expect(listing.lines).toEqual(listing.lines.toSorted((a, b) => a.line - b.line));
  // A function that only returns a constant has no value to note.
  if (lines.length > 1) expect(lines.flatMap(({ notes }) => notes)).not.toEqual([]);
  for (const { line, text } of lines) expect(code.split('\n')[line - 1]).toContain(text.split(/[ (.[]/)[0]);
});

function referenceOf(id: string): string {
  const { folder, submission } = tasks.find((task) => task.id === id) ?? expect.fail();
  return readFileSync(join(root, 'solutions', basename(folder), basename(submission)), 'utf8');
}

test.for([
  ['let highest = 0;', 'highest'],
  ['const memory = { highest: 0 };', 'memory.highest'],
])('hidden state in `%s` is shown in two calls that use it', async ([declaration, name]) => {
  const lines = [`${name} = Math.max(${name}, indices[majority - 1] ?? 0);`, `return ${name};`];
  const code = referenceOf('task-03-commitment').replace('return indices[majority - 1] ?? 0;', lines.join('\n'));
  const { failure } = await gradeCode('task-03-commitment', `${declaration}\n${code}`);
  expect(failure?.finding).toBe('G-HIDDEN-STATE');
  const call = { isFromAnotherRun: true, lines: lines.map((text) => ({ text })) };
  expect(failure?.path?.excerpt).toMatchObject([call, { ...call, isDeciding: true, isLaterCall: true }]);
});

test('a function with `using` is listed like one with `const`', async () => {
  const faulty = referenceOf('task-03-commitment').replace('termAt(quorumIndex) !== currentTerm', 'false');
  const notesWith = async (keyword: string) => {
    const code = faulty.replace('const quorumIndex', `${keyword} stack = new DisposableStack();\n$&`);
    const { failure } = await gradeCode('task-03-commitment', code, { wanted: () => true });
    return listedLines(failure).map(({ line, notes }) => ({ line, notes }));
  };
  const expected = await notesWith('const');
  expect(expected).not.toEqual([]);
  expect(await notesWith('using')).toEqual(expected);
});

test('an event that never ends in the model checker gets a path', async () => {
  const loop = 'for (;;) await ctx.persist();';
  const code = referenceOf('task-11-paxos-prepare').replace(
    /export function onPrepare\([^]*?\{\n/,
    `export async function onPrepare(state, message, ctx) {\n${loop}\n`,
  );
  const { tests } = tasks.find(({ id }) => id === 'task-11-paxos-prepare')?.manifest ?? expect.fail();
  const { failure } = await gradeCode('task-11-paxos-prepare', code, {
    wanted: (name) => name === tests.find(({ suite }) => suite === 'exhaustive')?.name,
  });
  expect(failure?.finding).toBe('LIVELOCK');
  expect(listedLines(failure).map(({ text }) => text)).toContain(loop);
});

test('a timeout shows the line that was running', async () => {
  const slow = "if (/^(a+)+$/.test('a'.repeat(80) + view.self)) return 0;";
  const code = referenceOf('task-03-commitment').replace('indices.sort((a, b) => b - a);', slow);
  const { failure } = await gradeCode('task-03-commitment', code, {
    limits: { heartbeatTimeoutMs: 2000, abnormalExitsMax: 1 },
  });
  expect(failure?.place).toMatchObject({ kind: 'line', proof: 'timeout' });
  expect(failure?.stoppingLine).toMatchObject({ text: slow, notes: ['was running when the time ran out'] });
});

test('the path of a storm has the line that sends most of its messages', async () => {
  const forward = 'for (const _ of ctx.peers) ctx.send(arguments[1].from, arguments[1].request);';
  const id = 'task-05-election-restriction';
  const code = referenceOf(id).replace(/export function onVoteReply\([^]*?\{\n/, `$&${forward}\n`);
  const { tests } = tasks.find((task) => task.id === id)?.manifest ?? expect.fail();
  const { failure } = await gradeCode(id, code, {
    wanted: (name) => name === tests.findLast(({ suite }) => suite === 'cluster')?.name,
  });
  expect(failure?.finding).toBe('MESSAGE-STORM');
  expect(listedLines(failure).map(({ text }) => text)).toContain(forward);
});
