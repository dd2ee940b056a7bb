import { expect, test } from 'vitest';
import { raftNode } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import { raftView } from '../../protocols/raft/view.ts';
import type { ProtocolView, Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario } from '../../harness/cluster/simulation.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { condenseTrace } from './condense-trace.ts';
import '../../protocols/index.ts';

const scenario: Scenario = {
  name: 'two servers',
  servers: 2,
  manualTimers: ['election'],
  network: { delayMsMin: 5, delayMsMax: 5 },
  disk: { writeMsMin: 3, writeMsMax: 3 },
  script: [
    { do: 'timeout', node: 'S1', timer: 'election' },
    { do: 'wait', ms: 40 },
    { do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 1 } } },
    { do: 'crash', node: 'S1' },
    { do: 'wait', ms: 1 },
  ],
};

const { trace } = await runScenario({
  scenario,
  seed: 1,
  open: openWith(raftNode()),
  protocol: raftView as unknown as ProtocolView,
  checkers: [],
});
const { events } = trace;
const entryWith = (text: string) => condenseTrace(events).find((entry) => entry.text.includes(text));

test('groups a vote with its request, after the write that it waited for', () => {
  const request = entryWith('RequestVote(');
  expect(request?.nodes).toEqual(['S2', 'S1']);
  expect(request?.more).toEqual([
    'S2 currentTerm 0 → 1 · votedFor null → S1',
    'S2 writes to disk, then replies vote(term 1) to S1',
  ]);
});

test('shows the unpersisted state lost in a crash', () => {
  expect(entryWith('S1 crashes')?.more).toEqual([
    'in memory: term 1, vote S1, log [1]',
    'on disk: term 1, vote S1, log []',
  ]);
});

test('shows a write interrupted by a crash as only begun', () => {
  expect(entryWith('client ──put x')?.more.at(-1)).toMatch(/begins to write to disk/);
});

test('marks a heartbeat that changes nothing as quiet, but not an election', () => {
  expect(entryWith('success(term 1)')?.isQuiet).toBe(true);
  expect(entryWith('election timer')?.isQuiet).toBeUndefined();
});

test('appends the event whose handler failed, with the next number', () => {
  const entries = condenseTrace(events, { node: 'S2', event: { kind: 'timer', name: 'election' } });
  const [before, last] = entries.slice(-2);
  expect(last).toMatchObject({ text: 'S2: its election timer fires', number: (before?.number ?? 0) + 1 });
});

test('repeats a delayed reply at the end if it is the last event', () => {
  const isReply = (event: TraceEvent): boolean => event.kind === 'leave' && event.departure.kind === 'reply';
  const request = events.findIndex((event) => event.kind === 'step' && event.event.kind === 'message');
  const reply = events.findIndex(isReply);
  const heartbeat: TraceEvent = { kind: 'note', at: 9, text: 'meanwhile' };
  const entries = condenseTrace([...events.slice(0, request + 1), heartbeat, ...events.slice(request + 1, reply + 1)]);
  expect(entries.slice(-2).map(({ text }) => text)).toEqual(['— plan: meanwhile', 'S2 replies vote(term 1) to S1']);
});

test('keeps effects with their own event if another event arrives during the write', async () => {
  const put = (key: string) => ({ do: 'ask', node: 'S1', message: { command: { op: 'put', key, value: 1 } } }) as const;
  const run = await runScenario({
    scenario: {
      ...scenario,
      script: [...(scenario.script ?? []).slice(0, 2), put('x'), put('y'), { do: 'wait', ms: 7 }],
    },
    seed: 1,
    open: openWith(raftNode()),
    protocol: raftView as unknown as ProtocolView,
    checkers: [],
  });
  const requests = condenseTrace(run.trace.events).filter(({ text }) => text.startsWith('client'));
  expect(
    requests.map(({ more }) =>
      more
        .at(-1)
        ?.match(/sends AppendEntries|writes to disk/g)
        ?.sort(),
    ),
  ).toEqual([
    ['sends AppendEntries', 'writes to disk'],
    ['sends AppendEntries', 'writes to disk'],
  ]);
});
