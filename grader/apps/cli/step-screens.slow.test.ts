import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildArchive } from '../../teaching/handout/build-archive.ts';
import { checkpointSources } from '../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { loadKnownSolutions } from '../../teaching/class/uploads/known-solutions.ts';
import { readLastRun } from '../../learning/progress/last-run.ts';
import { readPractice } from '../../learning/progress/practice-store.ts';
import { plannedView } from '../../learning/report/views/planned-view.ts';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import type { Task } from '../../grading/results/model.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { solutionAssets } from '../web/build/site/study-assets.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

const TASK = 'task-07-apply-channel';
const book = emptyWorkbook();
const { root } = book;
const { grade } = gradeIn(book);
copyTask(book, TASK, /^applies (each committed|slow)|waiting client|^executes a request|^detects a retry/);
const task = (await discover(root)).tasks[0] as Task;
const [, step1 = '', step2 = ''] = await checkpointSources(root, task);

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const output = async (...args: string[]) => (await grade(...args)).out.replaceAll(/\s+/g, ' ');
const lineOf = (text: string, part: string): number => text.split('\n').findIndex((line) => line.includes(part)) + 1;

function gradeSource(source: string, ...flags: string[]): Promise<string> {
  book.write(`tasks/${TASK}/apply-channel.ts`, source);
  return output('7', '--seeds', '1', ...flags);
}

/** Returns the notice of the last grading, whose failure must be planned. */
async function plannedNotice(): Promise<string> {
  const { result } = await readLastRun(root, TASK);
  return (result && plannedView(result))?.notice ?? expect.fail('The failure is not planned.');
}

test('a finished step is good news until the next is begun, and a trap is a question', async () => {
  const finished = await gradeSource(step1);
  expect(finished).toMatch(/Step 2 of 3.*Step 1 passes.*[Rr]equest 101 got no reply/);
  expect(finished).toContain(await plannedNotice());
  expect(finished).toContain(`README.md:${lineOf(read(`tasks/${TASK}/README.md`), '# Step 2')} `);
  expect(finished).not.toContain('✗');
  expect(await gradeSource(step1.replace('ctx.apply(', 'state.waiting = []; $&'))).toMatch(/Step 2 of 3.*✗/);

  const answer = 'duplicate requests are not detected';
  const trap = await gradeSource(step2, '--markdown', '--html');
  const notice = await plannedNotice();
  // The first hint names the mistake, and is closed.
  const [page = ''] = read('.grade/report.html')
    .replaceAll(/<details class="hint">[^]*?<\/details>/g, '')
    .split('id="mistakes"');
  for (const text of [trap, read('.grade/report.md'), page]) {
    expect(text.split(notice)[1]).toContain('What must a server remember');
    expect(text).not.toContain(answer);
  }
  expect(trap).toMatch(/What must a server remember.*#\d+, \w+ on S\d/);
  expect(trap).not.toMatch(/✗|> \d+ \|/);
  expect(await gradeSource(step2.replace('ctx.apply(', 'console.log(1); $&'))).toContain(notice);
  expect(await output('hint', '7')).not.toContain(answer);
  expect(await output('hint', '7')).toContain(answer);
  const [, command = ''] = /npx grade (solution .*) $/.exec(await output('hint', '7')) ?? [];
  expect(await output(...command.split(' '))).toMatch(/\+ .*session/i);
  expect(await gradeSource(step2, '--details')).toContain(answer);
  const json = await gradeSource(step2, '--json');
  expect(json).toContain(answer);
  expect(json).not.toContain('isPlannedFailure');
  expect(await readPractice(root)).toEqual({});
});

test.each([
  ['ctx.execute', step1.replace('{ index, command', '{ index: index + 1, command'), '(in ctx.execute)'],
  ['ctx.rpc', step1.replace('ctx.apply(', "void ctx.rpc(ctx.peers[0], { type: 'Ping' }, 0);\n$&"), 'An RPC timed out'],
  ['ctx.log', step1.replace('entriesFrom(state, ', 'entriesFrom('), 'ctx.log.entriesFrom needs the state'],
])("an error of %s in background work has the learner's line", async (call, source, message) => {
  const screen = await gradeSource(source);
  const { result } = await readLastRun(root, TASK);
  const failure = result && counterexampleOf(result)?.failure;
  expect(failure?.summary).toContain(message);
  expect(failure?.location?.line).toBe(lineOf(source, call));
  expect(screen).toMatch(new RegExp(`\\b${lineOf(source, call)} \\|`));
});

test('a name of #harness that is not imported is reported as that', async () => {
  const screen = await gradeSource(step1.replace('void applyLoop', 'resetElectionTimer(ctx);\n$&'));
  expect(screen).toContain("resetElectionTimer is not imported. Add `import { resetElectionTimer } from '#harness';`");
  expect(screen).not.toContain('Cannot find name');
  expect((await grade('hint', '7')).out.split('\n\n')[1]?.replace(/line \d+/, 'line N')).toMatchInlineSnapshot(`
    "  Correct line N first. The helpers of \`#harness\` are not global. Import each
      one that your file uses."
  `);
});

test("a step's solution shows only that step, after a warning", async () => {
  expect(await output('solution', '7', '--step', '2')).toMatch(/not solved yet.*--step 2 --reveal $/);
  const shown = await output('solution', '7', '--step', '2', '--reveal');
  expect(shown).toContain('+ function replyToWaiters');
  expect(shown).not.toMatch(/session|ctx\.execute/i);
  expect(JSON.parse(await output('solution', '7', '--step', '2', '--reveal', '--json'))).toMatchObject({ step: 2 });
  for (const step of ['0', '4', 'two'])
    expect((await grade('solution', '7', '--step', step)).err).toContain('from 1 to 3');
  expect((await grade('solution', '7', '--step', '1', '--design', 'at-once')).code).toBe(2);
});

test.each([
  [true, true],
  [true, false],
  [false, true],
])('an edition has checkpoints only with solutions (%s) and walkthroughs (%s)', async (solutions, walkthroughs) => {
  const archive = await buildArchive(root, [task], { solutions, walkthroughs, publicOnly: false });
  const site = await solutionAssets({
    root,
    workbook: root,
    tasks: [task],
    hasSolutions: solutions,
    omitsWalkthroughs: !walkthroughs,
  });
  for (const text of [JSON.stringify(archive), Object.values(site).join()])
    expect(text.includes(JSON.stringify(step1))).toBe(solutions && walkthroughs);
});

test('class grading knows the checkpoints', async () => {
  expect((await loadKnownSolutions(root, task)).find(({ source }) => source === step1)?.name).toBe(
    'reference, up to step 1',
  );
});
