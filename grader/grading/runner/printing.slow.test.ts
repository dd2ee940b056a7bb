import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { gradeVariants } from '../../tools/measurements/grade-variants.ts';
import { linesOf } from '../../learning/report/terminal/layout/blocks.ts';
import { counterexampleBlocks } from '../../learning/report/terminal/counterexample-lines.ts';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import { counterexampleView } from '../../learning/report/views/failure/counterexample-view.ts';
import type { TaskResult } from '../results/model.ts';
import { SHORT_TESTS } from '../../testing/copy-task.ts';
import { gradeCode, root, sandbox } from '../../testing/grade-code.ts';
import { sample, WIDE_STRIDE } from '../../testing/sample.ts';
import { withPrints } from '../../testing/with-prints.ts';
import { discover } from '../workbook/discover.ts';
import { solutionFolder } from '../workbook/task-folders.ts';
import { keyEventsIn } from '../../explain/transcript/event-log.ts';

const { tasks } = await discover(root);
const shortTests = { wanted: (name: string) => SHORT_TESTS.test(name) };

function referenceOf(id: string) {
  const file = tasks.find((task) => task.id === id)?.manifest.file ?? '';
  return readFileSync(join(root, solutionFolder(id), file), 'utf8');
}

const outcomesOf = ({ tests }: TaskResult) => tests.map(({ name, verdict, hash }) => ({ name, verdict, hash }));

/** The grading of task 5's reference without prints, which both modes are compared with. */
let quietGrading: ReturnType<typeof gradeCode> | undefined;

const unpassedTestsOf = ({ tests }: TaskResult) => tests.filter(({ verdict }) => verdict !== 'pass');

test('each reference passes if every function prints its arguments', { timeout: 900_000 }, async () => {
  const variants = sample(tasks, 3, WIDE_STRIDE).map(({ id }) => ({
    name: id,
    task: id,
    code: withPrints(referenceOf(id)),
  }));
  // In one process, the JIT compiles the harness only once.
  const results = await gradeVariants(root, variants, { seeds: 1, children: 1 });
  expect(results.map((result) => [result.task, unpassedTestsOf(result)])).toEqual(
    variants.map(({ task }) => [task, []]),
  );
});

// Both modes use the same console, so one task covers the way that prints leave the sandbox.
test.runIf(sandbox)('an isolated reference passes if every function prints its arguments', async () => {
  const id = 'task-03-commitment';
  const { result } = await gradeCode(id, withPrints(referenceOf(id)), {
    wanted: () => true,
    ...(sandbox && { host: sandbox }),
  });
  expect(unpassedTestsOf(result)).toEqual([]);
});

const modes = [
  { mode: 'a local run', request: {} },
  ...(sandbox ? [{ mode: 'an isolated run', request: { host: sandbox } }] : []),
];

describe.each(modes)('in $mode', ({ request }) => {
  test('prints that differ between runs change no verdict and no hash', async () => {
    const id = 'task-05-election-restriction';
    const prints = "console.log(++elections); console.count(); console.time(); process.stderr.write('x');";
    const printing = `let elections = 0;\n${referenceOf(id).replace('state.votesGranted = [ctx.id];', `$& ${prints}`)}`;
    const quiet = await (quietGrading ??= gradeCode(id, referenceOf(id), shortTests));
    const { result } = await gradeCode(id, printing, { ...shortTests, ...request });
    expect(result.tests.flatMap(({ output = [] }) => output)).toContain('default: 1');
    expect(outcomesOf(result)).toEqual(outcomesOf(quiet.result));
  });

  test('a failing row shows its own prints, however much the other rows printed', async () => {
    const code = `
      export function quorumMatch({ voters }) {
        console.log(new Map([['voters', new Set(voters).size]]), new Error('oops'), Promise.resolve(1));
        console.log(('x'.repeat(999) + '\\n').repeat(150));
        return voters.length === 5 ? 0 : -1;
      }
      export const nextCommitIndex = quorumMatch;`;
    const { failure } = await gradeCode('task-03-commitment', code, request);
    expect(failure?.output?.slice(0, 2)).toEqual([
      expect.stringMatching(/^Map\(1\) \{ 'voters' => \d \} Error: oops$/),
      '    at quorumMatch Promise { 1 }',
    ]);
  });

  test('a failing run shows its own prints, however much the other runs printed', async () => {
    const id = 'task-05-election-restriction';
    const faulty = referenceOf(id).replace(/const canVote = .*;/, 'const canVote = true;');
    const { tests } = tasks.find((task) => task.id === id)?.manifest ?? { tests: [] };
    const { result } = await gradeCode(id, withPrints(faulty), {
      options: { seeds: null, firstSeed: 1 },
      wanted: (name) => tests.some((one) => one.name === name && one.suite !== 'unit') && SHORT_TESTS.test(name),
      ...request,
    });
    const failures = result.tests.flatMap(({ failure }) => failure ?? []);
    const shown = JSON.stringify(failures.map(({ eventLog }) => eventLog));
    expect(shown).toContain('prints: onRequestVote {');
    expect(shown).not.toContain('output omitted: this test');
  });

  test("prints don't change which events explain a failure", async () => {
    const id = 'task-05-election-restriction';
    const faulty = referenceOf(id).replace(/const canVote = .*;/, 'const canVote = true;');
    const keyEventsOf = async (code: string) => {
      const { result } = await gradeCode(id, code, { ...shortTests, ...request });
      return result.tests.flatMap(({ failure }) => keyEventsIn(failure?.eventLog).map(({ number }) => number));
    };
    const quiet = await keyEventsOf(faulty);
    expect(quiet).not.toEqual([]);
    expect(await keyEventsOf(withPrints(faulty))).toEqual(quiet);
  });

  test.each([
    ['text', "return 'x'.repeat(1e5);"],
    ['text of many lines', "return 'x\\n'.repeat(1e5);"],
    ['array', 'return Array.from({ length: 2000 }, (_, i) => ({ i }));'],
    ['error', "throw new Error('x'.repeat(1e5));"],
  ])('a huge %s is summarized on the screen', async (_, body) => {
    const code = `export function quorumMatch() { ${body} }\nexport const nextCommitIndex = quorumMatch;`;
    const wanted = (name: string) => name.startsWith('finds the highest');
    const { result } = await gradeCode('task-03-commitment', code, { wanted, ...request });
    const view = counterexampleView(result, root);
    expect(view && linesOf(counterexampleBlocks(view, { width: 80, paint: plain })).length).toBeLessThan(45);
  });
});
