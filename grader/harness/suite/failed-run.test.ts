import { expect, onTestFinished, test, vi } from 'vitest';
import type { CommitmentPart } from '../../protocols/raft/parts.ts';
import { put } from '../../protocols/raft/script.ts';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import { referenceParts } from '../../testing/harness/reference-parts.ts';
import { decode } from '../kernel/json.ts';
import { defined } from '../kernel/invariant.ts';
import { knownCheckers } from '../protocol/registry.ts';
import { Broken } from '../trace/checker.ts';
import type { TraceEvent } from '../trace/events.ts';
import { encodeTraceTail } from '../../explain/transcript/trace-tail.ts';

function runWithStatesOf(length: number): TraceEvent[] {
  const state = { data: 'x'.repeat(length) };
  const step = { kind: 'step', at: 0, node: 'S1', before: state, after: state, changed: [], output: [] } as const;
  return [
    { kind: 'begin', at: 0, states: {}, disks: {} },
    ...Array.from({ length: 1000 }, () => ({ ...step, event: { kind: 'timer', name: 'heartbeat' } as const })),
  ];
}

test('keeps fewer events of a run with large states, so that its failure can still be reported', () => {
  expect(decode(encodeTraceTail(runWithStatesOf(10)))).toHaveLength(601);
  const large = encodeTraceTail(runWithStatesOf(30_000));
  expect(JSON.stringify(large).length).toBeLessThan(4_000_000);
  expect((decode(large) as TraceEvent[]).length).toBeGreaterThan(30);
});

test('a smaller limit shortens only a trace that is incomplete anyway', () => {
  const long = runWithStatesOf(1000);
  expect(JSON.stringify(encodeTraceTail(long, 100_000)).length).toBeLessThan(110_000);
  expect(decode(encodeTraceTail(long.slice(0, 500), 100_000))).toHaveLength(500);
});

test.each(['S1 lost an entry', 'S1 lost an entry.'])('ends the violation “%s” with one full stop', async (summary) => {
  const checker = defined(knownCheckers()['MAJORITY'], 'a checker');
  const original = checker.step.bind(checker);
  const step = vi.spyOn(checker, 'step').mockImplementation((memory, event) => {
    const next = original(memory, event);
    return next instanceof Broken ? new Broken({ summary, nodes: next.nodes }) : next;
  });
  onTestFinished(() => step.mockRestore());
  const commitsAlone: CommitmentPart = {
    ...referenceParts.commitment,
    nextCommitIndex: ({ lastDurableSelf }) => lastDurableSelf,
  };
  const { runTest, explore } = bindTo(() => ({ ...commitsAlone }), import.meta.filename);
  const { failure } = await runTest(() =>
    explore({
      name: 'three servers, S1 leads',
      servers: 3,
      network: 'immediate',
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
      may: [{ do: 'ask', nodes: ['S1'], message: put('x'), times: 1 }],
      checkers: ['MAJORITY'],
      statesMax: 1000,
    }),
  );
  expect(failure?.summary).toMatch(/^Broken at event \d+: S1 lost an entry\.$/);
});
