import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { hasFailed, type Run } from '../../harness/cluster/simulation.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { initialSchedule, openManualRun, playManualRun, playRandomSteps } from '../../harness/protocol/manual-run.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { referencesFor } from '../../harness/suite/realm-code-host.ts';
import type { Task } from '../../grading/results/model.ts';
import { run as gradeTasks } from '../../grading/runner/node-runner.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { withStubs } from '../../teaching/authoring/checkpoints/rewrite-source.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';
import { compileLearnerFiles } from './compile-learner-files.ts';
import { failedRuns } from './failed-runs.ts';
import { createPlayCode, type LearnerModules, type PlayCode } from './play-code.ts';
import { describeCode, engineSetupOf, learnerModulesSource, playSetupOf, type LearnerCode } from './play-setup.ts';

const REPLICATION = 'task-01-log-replication';
const STATE_MACHINE = 'task-04-state-machine';
const ELECTION = 'task-05-election-restriction';
const WHOLE_RAFT = 'whole-raft';
const CAVEAT = 'two correct designs need not fit together';

const repository = join(import.meta.dirname, '../../..');
const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const id of [REPLICATION, STATE_MACHINE, ELECTION, WHOLE_RAFT]) copyTask(book, id);
const { tasks } = await discover(book.root);

const referenceFile = (id: string): string => referenceIn(repository, id) ?? expect.fail(`${id} has no reference`);
const solutionOf = (id: string): string => readFileSync(referenceFile(id), 'utf8');
/** Grants every vote that the term and the log allow. */
const forgetful = solutionOf(ELECTION).replace(/const canVote = .*;/, 'const canVote = true;');

interface Cluster {
  readonly task: Task;
  readonly learnerCode: LearnerCode;
  readonly code: PlayCode;
}

/** Loads the task's file as the play page does, after replacing it with `source`. */
async function load(id: string, source?: string): Promise<Cluster> {
  const task = tasks.find((one) => one.id === id) ?? expect.fail(`There is no ${id}`);
  if (source !== undefined) book.write(task.submission.slice(book.root.length + 1), source);
  const learnerCode = await compileLearnerFiles(book.root, task, book.toolkit);
  if ('message' in learnerCode) expect.fail(learnerCode.message);
  const references: Record<string, LoadedModule> = {};
  for (const one of referencesFor(task.manifest.part, [id]))
    references[one] = (await import(referenceFile(one))) as LoadedModule;
  const modules = runInThisContext(`(${learnerModulesSource(learnerCode)})`) as LearnerModules;
  const code = createPlayCode(engineSetupOf(task, learnerCode), modules, references);
  expect(await code.load()).toBeUndefined();
  return { task, learnerCode, code };
}

async function playRandomly({ task: { manifest }, code }: Cluster, seed = 1): Promise<Run> {
  const run = await openManualRun(manifest.part, code.open);
  await run.play(initialSchedule(manifest.part));
  await playRandomSteps(run, randomFor(seed, 'play'), 150);
  run.close();
  return run.run;
}

async function findFailingRun(cluster: Cluster): Promise<Run> {
  for (let seed = 1; seed <= 100; seed++) {
    const run = await playRandomly(cluster, seed);
    if (hasFailed(run)) return run;
  }
  return expect.fail('No random run fails');
}

/** Replays the run in the terminal, which must print the same trace hash. */
async function replay({ task }: Cluster, { schedule, trace }: Run, ...flags: string[]) {
  book.write('run.json', JSON.stringify({ task: task.id, schedule }));
  const { code, out, err } = await grade('replay', task.id, '--schedule', 'run.json', '--all', ...flags);
  const text = (out + err).replaceAll(/\s+/g, ' ');
  expect(text).toContain(`sha-256 ${trace.hash().slice(0, 8)}`);
  return { code, text };
}

test('a starter plays the reference alone', async () => {
  const cluster = await load(REPLICATION);
  expect(describeCode(cluster.task, cluster.learnerCode, {})).toContain('the cluster runs the reference solution');
  const { text } = await replay(cluster, await playRandomly(cluster));
  expect(text).toContain('the reference is used instead');
  expect(cluster.code.takeCalls()).toEqual([]);
});

test('the reference stands in for the stubs, on the page as in the terminal', async () => {
  const stubs = ['onClientCommand', 'onAppendEntriesReply'];
  const cluster = await load(REPLICATION, withStubs(solutionOf(REPLICATION), stubs));
  const { task, learnerCode, code } = cluster;
  expect(describeCode(task, learnerCode, {})).toBe(
    'The cluster runs your becomeLeader and makeAppendEntries. The reference stands in for the rest.',
  );
  expect(playSetupOf(task, learnerCode, {})).toMatchObject({ runsLearnerCode: true, standIns: stubs });
  const run = await playRandomly(cluster);
  expect(code.takeCalls()).toEqual(['becomeLeader', 'makeAppendEntries']);
  expect(code.takeCalls()).toEqual([]);
  const replayed = await replay(cluster, run);
  expect(replayed.code).toBe(0);
  expect(replayed.text).toContain('the reference stands in for onClientCommand and onAppendEntriesReply.');
  expect(replayed.text).not.toContain(CAVEAT);
});

test('a bug in a written function breaks a rule and is located, with a caveat', async () => {
  const cluster = await load(ELECTION, withStubs(forgetful, ['startElection', 'onVoteReply']));
  const run = await findFailingRun(cluster);
  cluster.code.takeCalls();
  const cause = await cluster.code.findDifference(run.schedule, undefined, true, () => undefined);
  expect(cause?.function).toBe('onRequestVote');
  expect(cluster.code.takeCalls()).toEqual([]);
  const { code, text } = await replay(cluster, run);
  expect(code).toBe(1);
  expect(text).toMatch(/: onRequestVote \(line \d+\).{1,8}S2\b/);
  expect(text).toContain(CAVEAT);
});

test('a failed run from the grading of a partly written file fails again when it is played', async () => {
  const throwing = solutionOf(ELECTION).replace("state.role = 'candidate';", "throw new Error('No election');");
  const { task, code } = await load(ELECTION, withStubs(throwing, ['onVoteReply']));
  const result = await gradeTasks({
    root: book.root,
    toolkit: book.toolkit,
    tasks: [task],
    options: { seeds: 1, firstSeed: 1, withoutCauses: true },
    wanted: (name) => task.manifest.tests.find(({ suite }) => suite !== 'unit')?.name === name,
  });
  const { schedule, runSetup } = result.tasks.flatMap(failedRuns)[0] ?? expect.fail('No run can be played');
  const { run } = await playManualRun(task.manifest.part, schedule, code.open, runSetup);
  expect(run.error?.fault.summary).toContain('No election');
});

test('functions that share data are replaced together', async () => {
  const { task, learnerCode } = await load(STATE_MACHINE, withStubs(solutionOf(STATE_MACHINE), ['digest']));
  expect(learnerCode.standIns.toSorted()).toEqual(['applyCommand', 'digest', 'newMachine']);
  expect(describeCode(task, learnerCode, {})).toContain('runs your applyCommitted.');
});

test('a whole node has its calls recorded, and gets no stand-ins', async () => {
  const complete = await load(WHOLE_RAFT, solutionOf(WHOLE_RAFT));
  await replay(complete, await playRandomly(complete));
  expect(complete.code.takeCalls()).toEqual(expect.arrayContaining(['fresh', 'step']));
  const partial = await load(WHOLE_RAFT, withStubs(solutionOf(WHOLE_RAFT), ['step']));
  expect((await playRandomly(partial)).error?.fault.finding).toBe('NOT-WRITTEN');
});
