import { expect, test, vi } from 'vitest';
import type { EndLine, TestVerdict } from '../../../harness/suite/outcome.ts';
import type { ChildExit, SuiteProcess } from '../backend.ts';
import { SEPARATE_SUITE, type ChildLine, type ClaimReply } from '../job.ts';
import { defaultLimits } from '../limits.ts';
import { launchWithSpeculation } from './speculation.ts';

interface FakeProcess extends SuiteProcess {
  readonly send: (line: ChildLine) => void;
}

function fakeProcess(send: FakeProcess['send']): FakeProcess {
  let stop = (): void => undefined;
  const ended = new Promise<ChildExit>((resolve) => (stop = () => resolve({ kind: 'stopped', output: '' })));
  return { send, stop, ended, run: vi.fn(), preload: vi.fn(), warmUp: vi.fn(), start: vi.fn(), reply: vi.fn() };
}

/** Returns the two processes after the speculative one has claimed the test `last`. */
function start(
  suite = 'unit',
  onLine = (): void => expect.fail("Only the primary process's messages are reported."),
): {
  readonly primary: FakeProcess;
  readonly other: FakeProcess;
  readonly group: SuiteProcess;
} {
  const children: FakeProcess[] = [];
  const group = launchWithSpeculation(
    {
      launch: (_, send) => children[children.push(fakeProcess(send)) - 1] as FakeProcess,
      limits: defaultLimits,
      count: 1,
    },
    onLine,
  );
  const [primary, other] = children as [FakeProcess, FakeProcess];
  other.send(claim('last', false, suite));
  return { primary, other, group };
}

const claim = (name: string, acceptsFailure = false, suite = 'unit'): ChildLine => ({
  kind: 'claim',
  suite,
  test: name,
  acceptsFailure,
});
const orderRequired: ChildLine = { kind: 'order-required', includesSeparateSuite: false };
const resultOf = (verdict: TestVerdict): EndLine => ({ kind: 'end', test: 'last', verdict, runs: 1, events: 1 });
const end = (verdict: TestVerdict): ChildLine => ({ kind: 'test', unit: 0, suite: 'unit', line: resultOf(verdict) });

test.each([
  ['pass', false, { mustRun: false, result: resultOf('pass') }],
  ['fail', true, { mustRun: false, result: resultOf('fail') }],
  ['fail', false, { mustRun: true }],
] as const)('the primary process waits for a %s (accepts a failure: %s)', async (verdict, isEnough, reply) => {
  const { primary, other } = start();
  primary.send(claim('last', isEnough));
  other.send(end(verdict));
  other.send(claim('middle'));
  await vi.waitFor(() => expect(primary.reply).toHaveBeenCalledExactlyOnceWith(reply));
});

test.each<[string, (other: FakeProcess) => void]>([
  ['dies', (other) => other.stop()],
  ['goes on without a result', (other) => other.send(claim('middle'))],
  ['finds that the order matters', (other) => [orderRequired, end('pass'), claim('middle')].forEach(other.send)],
])('it runs the test itself if the other process %s', async (_, act) => {
  const { primary, other } = start();
  primary.send(claim('last'));
  act(other);
  await vi.waitFor(() => expect(primary.reply).toHaveBeenCalledExactlyOnceWith({ mustRun: true }));
});

test("it takes the separate suite's failures, even if the order of the other tests matters", async () => {
  const { primary, other } = start(SEPARATE_SUITE);
  primary.send(orderRequired);
  primary.send(claim('last', true, SEPARATE_SUITE));
  [end('fail'), claim('middle')].forEach(other.send);
  await vi.waitFor(() => expect(primary.reply).toHaveBeenCalledWith({ mustRun: false, result: resultOf('fail') }));
});

test('it takes nothing of the separate suite if the other process dies in the middle', async () => {
  const { primary, other } = start(SEPARATE_SUITE);
  primary.send(claim('last', true, SEPARATE_SUITE));
  [end('fail'), claim('next', false, SEPARATE_SUITE)].forEach(other.send);
  other.stop();
  await vi.waitFor(() => expect(primary.reply).toHaveBeenCalledWith({ mustRun: true }));
});

test('a test that the primary process has begun is not run again', () => {
  const { primary, other } = start();
  primary.send(claim('first'));
  other.send(claim('first'));
  expect(other.reply).toHaveBeenLastCalledWith({ mustRun: false });
});

const run = { index: 7, scenarioName: 'a partition', seed: 3 };
const passed = { events: 5, reach: {} };
const claimRun = (isEarly: boolean): ChildLine => ({ kind: 'claim-run', suite: 'unit', test: 'long', run, isEarly });

test.each<[string, (other: FakeProcess) => void, ClaimReply]>([
  ['passes', (other) => other.send({ kind: 'run-ended', passed }), { mustRun: false, passed }],
  ['fails', (other) => other.send({ kind: 'run-ended' }), { mustRun: true }],
  ['kills its process', (other) => other.stop(), { mustRun: true }],
  [
    'leaves state behind',
    (other) => [orderRequired, { kind: 'run-ended', passed } as const].forEach(other.send),
    { mustRun: true },
  ],
])('the primary process waits for an early run that %s', async (_, act, reply) => {
  const { primary, other } = start();
  other.send(claimRun(true));
  primary.send(claimRun(false));
  act(other);
  await vi.waitFor(() => expect(primary.reply).toHaveBeenCalledExactlyOnceWith(reply));
});

test('a run that the primary process has begun is not done early', () => {
  const { primary, other } = start();
  primary.send(claimRun(false));
  other.send(claimRun(true));
  expect(other.reply).toHaveBeenLastCalledWith({ mustRun: false });
});

test('after a failure, a process frees its core, but its finished test still counts', async () => {
  const { primary, other } = start('unit', () => undefined);
  primary.send(end('fail'));
  [end('pass'), claim('middle')].forEach(other.send);
  await expect(other.ended).resolves.toMatchObject({ kind: 'stopped' });
  primary.send(claim('last'));
  await vi.waitFor(() => expect(primary.reply).toHaveBeenCalledWith({ mustRun: false, result: resultOf('pass') }));
});

test('no process outlives the primary one', async () => {
  const { primary, other, group } = start();
  primary.stop();
  await group.ended;
  await expect(other.ended).resolves.toMatchObject({ kind: 'stopped' });
});
