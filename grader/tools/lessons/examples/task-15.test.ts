import { expect, test } from 'vitest';
import { multiPaxos, raft, runComparison } from '../../../../solutions/task-15-raft-vs-multi-paxos/comparison.ts';
import { stacks, type Lab, type Sent, type Stack } from '../../../protocols/comparison/lab.ts';
import { stackNames } from '../../../protocols/comparison/lab/stacks.ts';
import type { MetricName } from '../../../protocols/comparison/report.ts';
import { put } from '../../../protocols/raft/script.ts';
import { runAndObserve } from '../../../testing/harness/stacks.ts';
import type { Diagram } from '../../../explain/diagram/diagram.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type Panel } from '../figures/grid-figure.ts';
import { sequenceFigure, type SequenceRow } from '../figures/sequence-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const readers = { raft, 'multi-paxos': multiPaxos };
const taskIds = { 'raft': 'task-08-no-op', 'multi-paxos': 'task-14-multi-paxos' };
const lab: Lab = { run: async (request) => (await runAndObserve(request)).trace };

/** S1 sends `count` entries, gets no replies and crashes. Returns how S2 takes over. */
async function takeOver(stack: Stack, count: number): Promise<{ messages: readonly Sent[]; diagram: Diagram }> {
  const run = await LessonRun.start(taskIds[stack], { servers: 3 });
  await run.fire('S1', 'election');
  await run.deliverAll();
  for (let i = 0; i < count; i++) await run.ask('S1', put(`x${i}`));
  await run.fire('S1', 'heartbeat');
  await run.deliverAll({ from: 'S1' });
  await run.lose();
  run.startDrawing({ columns: { S1: 'S1, leader' } });
  await run.play({ do: 'crash', node: 'S1' });
  await run.fire('S2', 'election');
  const messages: Sent[] = [];
  const survivors = { among: ['S2', 'S3'] };
  while (run.inFlight(survivors).length > 0) {
    const { from, to, message, reply } = await run.deliver(survivors);
    const content = reply ? { message: reply.value, request: message } : { message };
    messages.push({ kind: 'sent', at: 0, from, to, bytes: 0, ...content });
  }
  return { messages: messages.filter((sent) => readers[stack].kindOf(sent) !== 'heartbeat'), diagram: run.recording() };
}

function rowOf(stack: Stack, sent: Sent): SequenceRow {
  const { type, voteGranted } = sent.message as { type?: string; voteGranted?: boolean };
  const positions = readers[stack].entriesIn(sent).map(({ at }) => at);
  const entries = stack === 'raft' ? 'the no-op' : `slot${positions.length > 1 ? 's' : ''} ${positions.join(' and ')}`;
  const name = type ?? (voteGranted ? 'vote granted' : 'success');
  const text = positions.length > 0 ? `${name}, with ${entries}` : name;
  return { kind: 'message', from: sent.from, to: sent.to, text, isReply: sent.request !== undefined, isLost: false };
}

test.each([
  ['raft', 2, 4, 1],
  ['multi-paxos', 2, 6, 4],
  ['raft', 8, 4, 1],
  ['multi-paxos', 8, 18, 16],
] as const)('%s takes over %i entries with %i messages that carry %i', async (stack, count, messages, entries) => {
  const { messages: sent } = await takeOver(stack, count);

  expect([sent.length, sent.flatMap((one) => readers[stack].entriesIn(one)).length]).toEqual([messages, entries]);
});

test('only Multi-Paxos sends the old entries again', async () => {
  const takeovers = { 'raft': await takeOver('raft', 2), 'multi-paxos': await takeOver('multi-paxos', 2) };
  const carried = (stack: Stack) => takeovers[stack].messages.flatMap((sent) => readers[stack].entriesIn(sent));

  expect(carried('raft')).toMatchObject([{ command: { op: 'noop' } }]);
  const [reported, , proposed] = carried('multi-paxos');
  expect(proposed?.command).toEqual(reported?.command);
  expect(proposed?.stamp).not.toEqual(reported?.stamp);
  const rows = stacks.flatMap((stack, i): SequenceRow[] => [
    { kind: 'note', text: stackNames[stack], fill: i + 1 },
    ...takeovers[stack].messages.map((sent) => rowOf(stack, sent)),
  ]);
  const columns = [
    { node: 'S2', heading: 'S2, new leader' },
    { node: 'S3', heading: 'S3' },
  ];
  await expectFigure('task-15-leader-change', {
    svg: sequenceFigure('A leader change in both protocols', columns, rows),
    runs: stacks.map((stack) => ({ name: stackNames[stack], diagram: takeovers[stack].diagram })),
  });
});

test('a claim must hold for every seed', async () => {
  const seeds = [1, 2, 3, 4, 5, 6];
  const conditions = { n: 3, workload: { entries: 2, everyMs: 70 }, faults: { loss: 0.05, uncommitted: 2 } };
  const report = await runComparison({ ...conditions, seeds }, lab);
  const metrics = ['change.entriesRestamped', 'change.msToNewCommit'] as const;
  const relationOf = (name: MetricName) => report.claims.find(({ metric }) => metric === name)?.raftIs;
  const panelOf = (name: MetricName): Panel => {
    const samplesOf = (stack: Stack) => report.stacks[stack].metrics[name].samples;
    const isLower = (sample: number, run: number) => stacks.some((other) => sample < (samplesOf(other)[run] ?? 0));
    return {
      caption: `${name}: raftIs '${relationOf(name)}'`,
      headings: ['seed', ...seeds.map(String)],
      rows: stacks.map((stack) => ({
        label: stackNames[stack],
        cells: samplesOf(stack).map((sample, run) => ({
          text: String(sample),
          ...(isLower(sample, run) && { fill: 'good', isMarked: true }),
        })),
      })),
    };
  };

  expect(metrics.map(relationOf)).toEqual(['less', 'mixed']);
  await expectFigure('task-15-claims', gridFigure('Two claims; the lower sample is marked', metrics.map(panelOf)));
});

test.each(stacks)('longer pauses cost %s more heartbeats per command', async (stack) => {
  const heartbeatsAt = async (everyMs: number) => {
    const options = { n: 3, workload: { entries: 2, everyMs }, faults: { loss: 0, uncommitted: 0 }, seeds: [1] };
    return (await runComparison(options, lab)).stacks[stack].metrics['steady.heartbeatsPerCommand'].value;
  };

  expect(await heartbeatsAt(300)).toBeGreaterThan(await heartbeatsAt(70));
});
