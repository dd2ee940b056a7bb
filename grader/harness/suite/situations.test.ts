import { expect, test, vi } from 'vitest';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../../testing/harness/reference-parts.ts';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import type { Situation } from '../cluster/scenario.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { TestLine } from './outcome.ts';
import { crash, wait } from './scenarios/script.ts';
import { inOrder } from './scenarios/situations.ts';

const file = import.meta.filename;

const crashed = (node: string): Situation => ({
  text: `${node} crashed`,
  isReached: (events) => events.some((event) => event.kind === 'crash' && event.node === node),
});

async function resultWith(situations: readonly Situation[], checksSituations = true): Promise<TestLine | undefined> {
  const { runTest, simulate, lines } = bindTo(() => ({ ...allReferenceParts.commitment }), file, {
    options: { seeds: null, firstSeed: 1, ...(checksSituations && { checksSituations }) },
  });
  const scenario = { name: 'a crash', servers: 3, script: [wait(10), crash('S1')], situations };
  await runTest(() => simulate({ scenario, checkers: ['SMS'], seeds: 3 }));
  return lines.at(-1);
}

test('reports a missed situation once, and changes neither the verdict nor the hash', async () => {
  expect(await resultWith([crashed('S1'), crashed('S2')])).toEqual({
    ...(await resultWith([])),
    verdict: 'pass',
    suiteProblems: [expect.stringContaining('“a crash” passes without reaching “S2 crashed”')],
  });
});

test('accepts a situation that only one of the runs reaches', async () => {
  let runs = 0;
  expect(await resultWith([{ text: 'rare', isReached: () => ++runs === 2 }])).not.toHaveProperty('suiteProblems');
});

test('evaluates no situation for other files', async () => {
  const isReached = vi.fn<Situation['isReached']>();
  expect(await resultWith([{ text: 'never', isReached }], false)).not.toHaveProperty('suiteProblems');
  expect(isReached).not.toHaveBeenCalled();
});

test('inOrder needs a separate event for each milestone, in the given order', () => {
  const { events } = new TraceBuilder({ S1: {}, S2: {} }).step('S1', { commitIndex: 1 }).step('S2', { commitIndex: 1 });
  const commitInOrder = (...nodes: readonly string[]): boolean =>
    inOrder('commits', ...nodes.map((node) => ({ node, after: { commitIndex: 1 } }))).isReached(events);
  expect([commitInOrder('S1', 'S2'), commitInOrder('S2', 'S1'), commitInOrder('S1', 'S1')]).toEqual([
    true,
    false,
    false,
  ]);
});

test("isWriting holds from the start of a node's write until it ends or is lost", () => {
  const begun: TraceEvent = { kind: 'leave', at: 0, node: 'S1', departure: { kind: 'persist' } };
  const written: TraceEvent = { kind: 'written', at: 0, node: 'S1', disk: {} };
  const lost: TraceEvent = { kind: 'crash', at: 0, node: 'S1', unsent: 0, disk: {} };
  const paused: TraceEvent = { kind: 'pause', at: 0, node: 'S1' };
  const { isReached } = inOrder('paused during a write', { kind: 'pause', isWriting: true });
  expect(isReached([begun, paused])).toBe(true);
  expect(isReached([begun, written, paused])).toBe(false);
  expect(isReached([begun, lost, paused])).toBe(false);
  expect(isReached([{ ...begun, node: 'S2' }, paused])).toBe(false);
});
