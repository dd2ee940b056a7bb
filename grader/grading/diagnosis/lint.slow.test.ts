import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import { screenLines } from '../../learning/report/terminal/screen-lines.ts';
import { taskViewLines } from '../../learning/report/terminal/task-lines.ts';
import { taskView } from '../../learning/report/views/view.ts';
import type { FoundTypeError } from '../results/model.ts';
import { placeOf, withPlace, withStoppingLine } from '../results/place.ts';
import type { RunnerRequest } from '../runner/node-runner.ts';
import { gradeCode, root } from '../../testing/grade-code.ts';
import { designsIn } from '../workbook/solutions.ts';
import { discover } from '../workbook/discover.ts';
import { withTypeErrors } from './rank-type-errors.ts';
import { diskEnvironment, findTypeErrors } from './syntax/type-errors.ts';
import { sample } from '../../testing/sample.ts';

const { tasks } = await discover(root);
const disk = diskEnvironment();

/** Type-checks `source` as if it were the task's file. */
function check(id: string, source: string): readonly FoundTypeError[] {
  const path = tasks.find((task) => task.id === id)?.submission ?? '';
  const readFile = (file: string): string | undefined => (file === path ? source : disk.host.readFile(file));
  return findTypeErrors(path, { ...disk, host: { ...disk.host, readFile } });
}

/** Grades `source`, and returns the short and the detailed report. */
async function reportsOn(id: string, source: string, request?: Partial<RunnerRequest>) {
  const result = withStoppingLine(
    withPlace(withTypeErrors((await gradeCode(id, source, request)).result, check(id, source))),
    source,
  );
  const [view, options] = [taskView(result, root), { root, width: 400, paint: plain }];
  return { result, screen: screenLines(view, options).join('\n'), details: taskViewLines(view, options).join('\n') };
}

test.each(sample(tasks, 4).map(({ id }) => id))('no design of %s has a lint warning', (id) => {
  const designs = [...(designsIn(root, id) ?? [])];
  expect(designs).not.toEqual([]);
  for (const [name, file] of designs) {
    // The added mistake shows that the check has not given up.
    const errors = check(id, `const canary = Object.keys(new Set());\n${readFileSync(file, 'utf8')}`);
    expect(
      errors.filter(({ kind }) => kind === 'lint').map(({ line }) => line),
      name,
    ).toEqual([1]);
  }
});

const COMMITMENT = 'task-03-commitment';
const commitment = (quorum: string, helpers = '') => `import type { CommitView } from '#harness';
export function quorumMatch(view: CommitView): number {
  const held = view.voters.map((id) => (id === view.self ? view.lastDurableSelf : (view.matchIndex[id] ?? 0)));
  ${quorum}
}
export function nextCommitIndex(view: CommitView): number {
  const index = quorumMatch(view);
  return index > view.commitIndex && view.termAt(index) === view.currentTerm ? index : view.commitIndex;
}
${helpers}`;

test('errors whose code did not run appear only in the details', async () => {
  const { screen, details } = await reportsOn(
    COMMITMENT,
    commitment(`if (held.length > 1000) {
    for (const id in view.voters) held.push(view.matchindex[id]);
  }
  if (held.length > 0) return Math.max(...held);`),
  );
  for (const message of ['`for…in`', 'matchindex', 'can reach its end']) {
    expect(details).toContain(message);
    expect(screen).not.toContain(message);
  }
});

test('a function that ends without a result in the failure is its cause', async () => {
  const { result, screen } = await reportsOn(
    COMMITMENT,
    commitment(
      'return median(held);',
      `function median(held: number[]): number {
  if (held.length % 2 === 1) return held.sort((a, b) => a - b)[held.length >> 1];
}`,
    ),
  );
  expect(screen).toContain(':10: median can reach its end');
  expect(result.cause).toMatchObject({ function: 'quorumMatch' });
  expect(placeOf(result)).toMatchObject({ kind: 'line', proof: 'type-error', line: 10 });
});

test("a whole node's reply that reaches nobody is named, with its line", async () => {
  const reference = readFileSync(join(root, 'solutions/electives/whole-raft/whole-raft.ts'), 'utf8');
  const source = reference.replace('ctx.reply(reply, caller);', 'ctx.reply(reply); // lost');
  const line = source.split('\n').findIndex((text) => text.endsWith('// lost')) + 1;
  const { screen } = await reportsOn('whole-raft', source, {
    wanted: (name) => name === 'executes requests and applies them on every server',
  });
  expect(screen).toContain(`:${line}: \`ctx.reply\` reached nobody`);
});
