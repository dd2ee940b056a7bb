import { describe, expect, test } from 'vitest';
import '../../protocols/index.ts';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import type { Run } from '../../harness/cluster/simulation.ts';
import type { Message } from '../../harness/node/node.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { WRITE_OPENING } from '../transcript/opening.ts';
import { explainStall } from '../explain-stall.ts';
import { storyOf } from './key-events.ts';
import { keyEventsIn } from '../transcript/event-log.ts';

function stalled({ events }: { events: readonly TraceEvent[] }, node: string, facts = {}, endMs = 1000) {
  const trace = { events: [...events, { kind: 'note', at: endMs, text: 'the deadline' }] };
  return { trace, broken: { isInvariant: false, violation: { nodes: [node], ...facts } } } as unknown as Run;
}

function brokenAtEnd(events: readonly unknown[]): Run {
  return { trace: { events }, broken: { isInvariant: true, violation: { nodes: ['S1'] } } } as unknown as Run;
}

const textOf = (run: Run, faultyEvents?: number[]) =>
  keyEventsIn(storyOf(run, [], faultyEvents).eventLog)
    .flatMap(({ sentence, details, notes }) => [sentence, ...details, ...notes.map((note) => `(${note})`)])
    .join('\n');
const from = (sender: string, message: Message) => ({ event: { kind: 'message', from: sender, message } }) as const;
const asked = (message: unknown) => ({ event: { kind: 'client', message } }) as const;
const readBy = (clientId: string) => ({ type: 'read', key: 'k', clientId, seq: 1 });
const leader = { role: 'leader', currentTerm: 1 } as const;

describe('a waiting client', () => {
  const ignored = () =>
    new TraceBuilder({ S1: leader, S2: {}, C1: {} })
      .step('C1', {}, asked({ type: 'read', key: 'k' }))
      .send('C1', 'S1', readBy('C1'))
      .step('S1', {}, from('C1', readBy('C1')))
      .step('S2', {}, from('C1', readBy('C1')))
      .step('S1', {}, from('C2', readBy('C2')));

  test('is explained by the event in which the leader handled its own request', () => {
    const run = stalled(ignored(), 'C1');
    expect(keyEventsIn(storyOf(run).eventLog).map(({ node }) => node)).toEqual(['S1']);
    expect(textOf(run)).toMatchInlineSnapshot(`
      "S1, the leader of term 1, receives read k (C1, request 1) from C1.
      its state stays the same, and it sends nothing"
    `);
  });

  test.each([
    ['the leader has answered', stalled(ignored().reply('S1', 'C1', readBy('C1'), { type: 'read_ok' }), 'C1')],
    ['the request has only just arrived', stalled(ignored(), 'C1', {}, 10)],
    ['it has begun another operation', stalled(ignored().step('C1', {}, asked({ type: 'read', key: 'm' })), 'C1')],
    [
      'there is no majority',
      stalled({ events: [...ignored().events, { kind: 'links', at: 0, cut: [['S1', 'S2']], up: [] }] }, 'C1'),
    ],
  ])('is not explained by a server if %s', (_, run) => {
    expect(explainStall(run)?.node).toBe('C1');
  });
});

test('finds the request that a violation names', () => {
  const trace = new TraceBuilder({ S1: leader }).step('S1', {}, asked('a')).step('S1', {}, asked('b'));
  expect(explainStall(stalled(trace, 'S1', { unanswered: 'b' }))?.unanswered).toBe(2);
  expect(explainStall(stalled(trace, 'S1'))?.unanswered).toBeUndefined();
});

test('marks a completed write only if it gives an entry its majority', () => {
  const runWith = (S2: number) => {
    const trace = new TraceBuilder({ S1: leader })
      .stepAndPersist('S1', { log: [{ term: 1, command: { op: 'noop' } }], matchIndex: { S2, S3: 0 } })
      .step('S1', {}, { event: { kind: 'durable' } });
    return stalled(trace, 'S1');
  };
  expect(textOf(runWith(1), [1])).toContain(WRITE_OPENING.text);
  expect(textOf(runWith(0), [1])).not.toContain(WRITE_OPENING.text);
  expect(textOf(runWith(1), [1])).toMatchInlineSnapshot(`
    "At S1, the leader of term 1, the test timer fires, so it appends entry 1 of term 1.
    S1 finishes writing to its disk.
    its state stays the same, and it sends nothing"
  `);
});

test('a client asks, and the server replies without repeating the request', () => {
  const request = { read: true };
  const trace = new TraceBuilder({ S1: leader }).step('S1', {}, asked(request));
  const departure = { kind: 'answer', request, reply: { ok: true, readIndex: 0 } };
  expect(textOf(brokenAtEnd([...trace.events, { kind: 'leave', at: 0, node: 'S1', departure }]))).toContain(
    'A client asks S1, the leader of term 1, to read. S1 replies with read index 0.',
  );
});

test('the message at which a run stops has no receiver, because it may be a broadcast', () => {
  const trace = new TraceBuilder({ S1: {}, S2: {}, S3: {} })
    .step('S1', {}, asked('a'))
    .send('S1', 'S2', { type: 'First' })
    .send('S1', 'S2', { type: 'Last' });
  expect(textOf(brokenAtEnd(trace.events))).toMatch(/S1 sends First\S* to S2 and sends Last\S*\.$/m);
});

test('a throw comes with the event in which the sender stored NaN', () => {
  const trace = new TraceBuilder({ S1: leader, S2: {} }).step('S1', { nextIndex: { S2: NaN } });
  const run = { trace, error: { node: 'S2', ...from('S1', { type: 'Ping' }) } } as unknown as Run;
  const notes = keyEventsIn(storyOf(run).eventLog).flatMap((event) => event.notes);
  expect(notes).toEqual([expect.stringMatching(/S1 .*NaN.*nextIndex\.S2/)]);
  expect(textOf(run)).toContain(notes?.[0]);
});

describe('a server of unknown design', () => {
  const status = (isLeader: boolean) => ({ $status: { term: 1, isLeader, lastApplied: 9 } });
  const cluster = (start: Record<string, Record<string, unknown>>) =>
    new TraceBuilder<Record<string, unknown>>(start, {
      stateOf: (_, fields) => ({ $durable: ['log', 'base'], log: [{ term: 1 }], base: 0, ...status(false), ...fields }),
      diskOf: (state) => state,
    });

  test('is described by its time as leader, with its volatile fields, and without peers if it has none', () => {
    const trace = cluster({ S1: { queue: [], isReady: false } })
      .step('S1', {}, from('C1', readBy('C1')))
      .reply('S1', 'C1', readBy('C1'), { type: 'error', code: 11 })
      .step('S1', status(true));
    expect(explainStall(stalled(trace, 'S1'))?.lines[0]).toMatchInlineSnapshot(
      `"S1 leads term 1, with lastApplied 9. Its last timer fired at 0 ms. It is the only server, so it is a majority by itself."`,
    );
    const stall = explainStall(stalled(trace.step('S1', {}, asked(readBy('D1'))), 'S1'));
    expect(stall?.unanswered).toBe(3);
    expect(stall?.lines[1]).toMatch(/: isReady false, queue \[\]$/);
  });

  test("has its log drawn after the snapshot's index", () => {
    const { picture } = storyOf(stalled(cluster({ S1: {}, S2: { base: 8 } }).step('S1', status(true)), 'S1'));
    expect(picture?.header).toEqual(['', 'base', 'terms in log', '']);
    expect(picture?.rows.map((row) => row[1])).toEqual(['', '8']);
  });
});

test('a stalled exchange shows the crash of the peer since its last useful reply', () => {
  const request = { type: 'AppendEntries', term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  const replyFrom = (peer: string) =>
    ({ event: { kind: 'reply', from: peer, request, reply: { term: 1, success: true } } }) as const;
  const log = [1, 1].map((term) => ({ term, command: { op: 'noop' } as const }));
  const cluster = () => new TraceBuilder({ S1: { ...leader, log }, S2: {}, S3: {} });
  const progress = { matchIndex: { S2: 1 } };
  const story = (trace: TraceBuilder) => textOf(stalled(trace.step('S1', {}, replyFrom('S2')), 'S2'));
  expect(story(cluster().step('S1', progress, replyFrom('S2')).crashAndRestart('S2'))).toMatch(
    /S2 crashes[^]*received: /,
  );
  expect(story(cluster().crashAndRestart('S2').step('S1', progress, replyFrom('S2')))).not.toContain('crashes');
});

test('says if the reply that releases a read answers an older request', () => {
  const ping = { type: 'ping' };
  const [read, result] = [readBy('C1'), { type: 'read_ok', value: 1 }];
  const storyWith = (isPingFirst: boolean) => {
    const trace = new TraceBuilder({ S1: leader, S2: {}, C1: {} });
    if (isPingFirst) trace.step('S1', {}).send('S1', 'S2', ping);
    trace.step('S1', {}, from('C1', read));
    if (!isPingFirst) trace.send('S1', 'S2', ping);
    trace
      .step('S2', {}, from('S1', ping))
      .reply('S2', 'S1', ping, {})
      .step('S1', {}, { event: { kind: 'reply', from: 'S2', request: ping, reply: {} } })
      .reply('S1', 'C1', read, result)
      .step('C1', {}, { event: { kind: 'reply', from: 'S1', request: read, reply: result } })
      .answer('C1', read, { type: 'ok', result });
    return textOf({ trace, broken: { isInvariant: true, violation: { nodes: ['C1'] } } } as unknown as Run);
  };
  expect(storyWith(true)).toContain('before the read arrived');
  expect(storyWith(false)).not.toContain('before the read arrived');
});
