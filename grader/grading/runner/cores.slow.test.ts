import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RunResult, Task } from '../results/model.ts';
import { root, sandbox, toolkit } from '../../testing/grade-code.ts';
import { isFullRun } from '../../testing/sample.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { withPrints } from '../../testing/with-prints.ts';
import { discover } from '../workbook/discover.ts';
import { referenceIn } from '../workbook/solutions.ts';
import type { Backend } from './backend.ts';
import { processBackend, type RunnerRequest } from './node-runner.ts';
import { createRunner } from './runner.ts';

const { tasks } = await discover(root);

type Edit = (reference: string) => string;

function replacing(...pairs: readonly (readonly [string, string])[]): Edit {
  return (reference) =>
    pairs.reduce((code, [find, replacement]) => {
      expect(code).toContain(find);
      return code.replace(find, replacement);
    }, reference);
}

/** Returns the task with a learner's files, which are the references with these edits, by task id. */
function submitted(id: string, edits: Readonly<Record<string, Edit>> = {}): Task {
  const folder = scratchFolder();
  const write = (task: Task): Task => {
    const reference = readFileSync(referenceIn(root, task.id) ?? '', 'utf8');
    const submission = join(folder, `${task.id}.ts`);
    writeFileSync(submission, edits[task.id]?.(reference) ?? reference);
    return { ...task, submission, ...(task.own && { own: task.own.map(write) }) };
  };
  return write(tasks.find((task) => task.id === id) ?? expect.fail(`There is no ${id}.`));
}

interface Machine {
  readonly cores: number;
  /** Holds back the primary process until the others have exited, so that it takes every result that it may. */
  readonly isPrimaryLate?: boolean;
}

interface Grading {
  readonly result: RunResult;
  /** The number of tests that a primary process didn't run itself. */
  readonly adopted: number;
  /** The number of runs that a primary process took from another one. */
  readonly adoptedRuns: number;
}

async function grade(request: RunnerRequest, { cores, isPrimaryLate }: Machine): Promise<Grading> {
  const backend = processBackend(request);
  const exits: Promise<unknown>[] = [];
  let adopted = 0;
  let adoptedRuns = 0;
  const launch: Backend['launch'] = (limits, onLine) => {
    const child = backend.launch(limits, onLine);
    exits.push(child.ended);
    const position = exits.length;
    let isPrimary = false;
    return {
      ...child,
      run: (job) => {
        isPrimary = job.role === 'primary';
        const others = isPrimaryLate && isPrimary ? exits.slice(position) : [];
        void Promise.all(others).then(() => child.run(job));
      },
      reply: (reply) => {
        if (reply.result) adopted++;
        if (reply.passed && isPrimary) adoptedRuns++;
        child.reply(reply);
      },
    };
  };
  const runner = createRunner({ ...request, isIsolated: request.host !== undefined }, { ...backend, cores, launch });
  try {
    return { result: await runner.grade(), adopted, adoptedRuns };
  } finally {
    await runner.close();
  }
}

/** Returns the grading in which the primary process was late. */
async function expectSameResults(task: Task, settings: Partial<RunnerRequest> = {}): Promise<Grading> {
  const options = { seeds: 2, firstSeed: 1, explainsOneStep: true } as const;
  const request = { root, toolkit, tasks: [task], options, ...settings };
  const { result } = await grade(request, { cores: 1 });
  expect(result.graderError).toBeUndefined();
  if (isFullRun) expect((await grade(request, { cores: 2 })).result).toEqual(result);
  const late = await grade(request, { cores: 8, isPrimaryLate: true });
  expect(late.result).toEqual(result);
  return late;
}

const findingsOf = ({ result }: Grading): readonly string[] =>
  result.tasks.flatMap(({ tests }) =>
    tests.flatMap(({ verdict, failure }) => (failure ? (failure.finding ?? verdict) : [])),
  );

const COMMITMENT = 'task-03-commitment';
const severalBugs = replacing(
  ['termAt(quorumIndex) !== currentTerm', 'false'],
  ['if (quorumIndex <= commitIndex) return commitIndex;', ''],
  ['voter === self ? lastDurableSelf', 'voter === self ? lastDurableSelf + Number(lastDurableSelf > 12)'],
);

test('a passing file that prints has the same result on any number of cores', async () => {
  const task = submitted(COMMITMENT, { [COMMITMENT]: withPrints });
  const late = await expectSameResults(task);
  expect(findingsOf(late)).toEqual([]);
  expect(late.adopted).toBe(task.manifest.tests.length);
});

test.for([
  ['one step is explained', {}],
  ['all steps are explained', { options: { seeds: 2, firstSeed: 1 } }],
  ...(sandbox ? [['it is isolated', { host: sandbox }] as const] : []),
] as const)('so does a file with several bugs, if %s', async ([, settings]) => {
  const late = await expectSameResults(submitted(COMMITMENT, { [COMMITMENT]: severalBugs }), settings);
  expect(findingsOf(late).length).toBeGreaterThan(1);
  expect(late.adopted).toBeGreaterThan(0);
});

test.for([
  ['a constant', 'const counts = { calls: 0 };\nconst get = () => counts;', '++get().calls'],
  ['a built-in object', '', '(Math.calls = (Math.calls ?? 0) + 1)'],
] as const)('so does a file that carries state from test to test in %s', async ([, declaration, count]) => {
  const edit = replacing(
    ['export function quorumMatch', `${declaration}\nexport function quorumMatch`],
    ['return quorumIndex;', `return ${count} > 200 ? commitIndex : quorumIndex;`],
  );
  const late = await expectSameResults(submitted(COMMITMENT, { [COMMITMENT]: edit }));
  expect(findingsOf(late)).not.toEqual([]);
});

test('so does a file that fails late in a test, whose earlier runs have passed elsewhere', async () => {
  const edit = replacing([
    'termAt(quorumIndex) !== currentTerm',
    'termAt(quorumIndex) !== currentTerm || quorumIndex === 12',
  ]);
  const late = await expectSameResults(submitted(COMMITMENT, { [COMMITMENT]: edit }), {
    options: { seeds: 2, firstSeed: 1 },
  });
  expect(findingsOf(late)).not.toEqual([]);
  expect(late.adoptedRuns).toBeGreaterThan(0);
});

test('so does a file with a message storm', async () => {
  const id = 'task-11-paxos-prepare';
  const edit = replacing(['RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS)', '1']);
  expect(findingsOf(await expectSameResults(submitted(id, { [id]: edit })))).toContain('MESSAGE-STORM');
});

test('so does a capstone that replaces an earlier part', async () => {
  const edit = replacing(['return quorumIndex;', 'return quorumIndex + 1;']);
  const late = await expectSameResults(submitted('task-10-linearizable-kv', { [COMMITMENT]: edit }), {
    wanted: (name) => !name.startsWith('stays linearizable'),
  });
  expect(late.result.tasks[0]?.standIns).toMatchObject([{ task: COMMITMENT }]);
  expect(late.adopted).toBeGreaterThan(0);
});

test('so does a task whose tests share their runs, if those print', async () => {
  await expectSameResults(submitted('task-15-raft-vs-multi-paxos', { [COMMITMENT]: withPrints }));
});
