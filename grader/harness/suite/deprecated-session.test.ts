// oxlint-disable typescript/no-deprecated
import { expect, test, vi } from 'vitest';
import type { CodeHost } from '../cluster/code-host.ts';
import { Judge } from '../cluster/judge.ts';
import type { Run } from '../cluster/simulation.ts';
import type { CaseLog } from '../localize/case-log.ts';
import { digestOf } from '../trace/trace.ts';
import type { SuiteBinding } from './binding.ts';
import type { TestLine } from './outcome.ts';
import { Session, TestFailure } from './session.ts';

const unused = (): never => {
  throw new Error('Not used by these tests.');
};
const hostOf = (width: number): CodeHost => ({
  width,
  swappable: [],
  load: async () => undefined,
  openNode: unused,
  openBench: unused,
  callPure: unused,
});
const [submissionHost, reference] = [hostOf(1), hostOf(2)];
const binding: SuiteBinding = {
  task: 'task-03-commitment',
  part: 'commitment',
  exports: [],
  submissionFile: '',
  register: unused,
  emit: unused,
  submission: unused,
  references: {},
  options: { seeds: null, firstSeed: 1 },
};

/** Runs `body` as a hidden test and returns the emitted lines. */
async function linesOf(body: (session: Session) => unknown, overrides: Partial<SuiteBinding> = {}) {
  const lines: TestLine[] = [];
  const register = vi.fn<SuiteBinding['register']>();
  const session = new Session(
    { ...binding, register, emit: (line) => lines.push(line), ...overrides },
    { submissionHost, reference },
  );
  const { test: declare } = session;
  declare('a test', async () => {
    await body(session);
  });
  await register.mock.lastCall?.[1]().catch((thrown: unknown) => {
    if (!(thrown instanceof TestFailure)) throw thrown;
  });
  return lines;
}

test.each([submissionHost, { holder: submissionHost }, { submissionHost }])(
  'accepts hosts in released form %#',
  async (hosts) => {
    expect((await new Session(binding, hosts).holding([0])).width).toBe(submissionHost.width);
  },
);

test('withholds the reference after goOnFromAnswers', async () => {
  const session = new Session(binding, { holder: submissionHost, reference });
  expect((await session.holdingReference())?.width).toBe(reference.width);
  session.goOnFromAnswers();
  expect(await session.holdingReference()).toBeUndefined();
});

test('shouldShrink is a property, and binding can be assigned', () => {
  const session = new Session(binding, { submissionHost });
  expect(session.shouldShrink satisfies boolean).toBe(true);
  session.binding = { ...binding, options: { ...binding.options, untilFailure: true } };
  expect(session.shouldShrink).toBe(false);
});

test('records the statistics of a test', async () => {
  const discarded = { during: 'a run', seed: 3, summary: 'No leader.' };
  const declared = { kind: 'row', name: 'a row' } as const;
  const measurer = vi.fn(async () => []);
  const lines = await linesOf((session) => {
    session.count(5, { crashes: 2 });
    session.seal('abc');
    session.disregard(discarded);
    session.reportSuiteProblem('a problem');
    session.declareCase(declared);
    session.measureAfterPass(measurer);
    expect([session.runs, session.paceChooser.pace]).toEqual([1, 'brief']);
  });
  expect(lines.at(-1)).toMatchObject({
    verdict: 'pass',
    events: 5,
    reach: { crashes: 2 },
    hash: digestOf('abc'),
    suiteFaults: [discarded],
    suiteProblems: ['a problem'],
    cases: [declared],
  });
  expect(measurer).toHaveBeenCalledOnce();
});

test('emits progress and transcripts', async () => {
  const run = { trace: new Judge([]).trace } as Run;
  const lines = await linesOf(
    (session) => {
      session.alive(1, 2);
      session.tell(run, { during: 'not requested' }, 'shown');
      session.tell(run, { during: 'a run', seed: 4 }, 'whole');
      session.tellAll(() => ({ during: 'custom', events: 0, hash: '', lines: [] }));
      session.recordPassedTable([]);
    },
    { options: { ...binding.options, tell: 'whole' } },
  );
  expect(lines.slice(1, -1)).toMatchObject([
    { kind: 'alive', done: 1, of: 2 },
    { run: { during: 'a run', seed: 4 } },
    { run: { during: 'custom' } },
  ]);
});

test('fails with a fault, and logs the cases for the search', async () => {
  const cases: CaseLog = { failedTests: [], priorityOf: vi.fn() };
  const reproduce = async () => ({ steps: [] });
  const lines = await linesOf(
    (session) => {
      session.logRow({ calls: [], hasPassed: true, reproduce });
      session.logPassedRun({ events: 1, reproduce });
      session.canRepeat(reproduce);
      session.blame({ verdict: 'learner-error', summary: 'It threw.' }, { during: 'a row' }, ['printed']);
    },
    { cases },
  );
  expect(lines.at(-1)).toMatchObject({
    verdict: 'learner-error',
    failure: { summary: 'It threw.', during: 'a row', output: ['printed'] },
  });
  expect(cases).toMatchObject({ failedTests: [{ reproduce }] });
});

test('runs a generated case with its own seed, and then restores the session', async () => {
  const session = new Session(binding, { submissionHost, reference });
  const fail = async () => {
    const { width } = await session.holding([0]);
    throw new TestFailure('fail', { summary: `seed ${session.runs} on host ${width}` });
  };
  expect(await session.attemptCase(7, fail, 'reference')).toMatchObject({
    verdict: 'fail',
    failure: { summary: 'seed 7 on host 2' },
  });
  await expect(session.runCase(8, fail)).rejects.toThrow('seed 8 on host 1');
  expect([session.binding, session.runs]).toEqual([binding, 0]);
});
