import { expect, test } from 'vitest';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { exampleRun, exampleTrace, hostileText } from '../../testing/example-run.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { Arrow, Diagram } from './diagram.ts';
import { diagramOf } from '../../learning/report/diagram/diagram-of.ts';
import { drawRun } from './draw-run.ts';
import { sentenceOfEvents } from './excerpt.ts';
import { ValueNames } from './value-names.ts';

const run = exampleRun();
const message = { type: 'ping' };
const sent: TraceEvent = { kind: 'leave', at: 20, node: 'S1', departure: { kind: 'send', to: 'S2', message, id: 9 } };
const receivedAt = (at: number): Extract<TraceEvent, { kind: 'step' }> => ({
  ...(run[5] as Extract<TraceEvent, { kind: 'step' }>),
  at,
  event: { kind: 'message', from: 'S1', message },
});
const arrowsIn = (
  events: readonly TraceEvent[],
): readonly (readonly [from: number, to: number | undefined, fate: Arrow['fate']])[] =>
  drawRun(events)
    .arrows.filter(({ label }) => label.startsWith('ping'))
    .map(({ from, to, fate }) => [from, to, fate]);

test("groups a node's step into one moment and links moments with arrows, except for lost messages", () => {
  const { rows, arrows, nodes } = drawRun(run);
  expect(nodes.map(({ id }) => id)).toEqual(['S1', 'S2', 'S3']);
  expect(rows.map(({ at, node, label, effect }) => [at, node, label, effect])).toEqual([
    [0, undefined, 'the run starts', undefined],
    [5, 0, 'election timer', 'becomes a candidate'],
    [9, 1, 'RequestVote(term 1)', 'votedFor null → S1'],
    [10, 2, 'crashes', undefined],
    [12, 0, 'vote(term 1)', 'leads term 1'],
  ]);
  const [request, vote] = ['vote?', 'yes'].map((text) => ({ kind: 'signal', text }));
  const phrase = 'RequestVote(term 1, last entry 0 of term 0)';
  expect(arrows).toEqual([
    { from: 1, to: 2, sender: 0, receiver: 1, label: 'RequestVote(term 1)', phrase, token: request },
    { from: 1, sender: 0, receiver: 2, label: 'RequestVote(term 1)', phrase, token: request, fate: 'lost' },
    { from: 2, to: 4, sender: 1, receiver: 0, label: 'vote(term 1)', token: vote },
  ]);
});

test("records each moment's state changes and the node's term", () => {
  const { rows, eras } = drawRun(run);
  expect(eras).toEqual(['term 0', 'term 1']);
  expect(rows[2]?.changes).toEqual([
    {
      node: 1,
      summary: expect.objectContaining({ note: 'commitIndex 0, votedFor S1' }) as unknown,
      state: { currentTerm: '1', votedFor: 'S1' },
      standing: { era: 1, role: 'follows', text: 'term 1' },
    },
  ]);
  expect(rows[4]?.changes?.[0]).toMatchObject({
    state: { role: 'leader' },
    standing: { role: 'leads', text: 'leads term 1' },
  });
  // A crash clears the volatile state.
  expect(rows[3]?.changes?.[0]?.state).toMatchObject({ currentTerm: null, role: null });
});

test('matches an arrival to the latest equal message and draws duplicates', () => {
  const again = { ...sent, at: 30 };
  expect(arrowsIn([...run, sent, receivedAt(21), again, receivedAt(31)])).toEqual([
    [4, 5, undefined],
    [6, 7, undefined],
  ]);
  expect(arrowsIn([...run, sent, receivedAt(21), receivedAt(25)])).toEqual([
    [4, 5, undefined],
    [4, 6, undefined],
  ]);
  // A script injected this message, so it has no send event.
  expect(arrowsIn([...run, receivedAt(21)])).toEqual([[5, 5, undefined]]);
});

test('ends a partition when the links change and lists its groups if they are disjoint', () => {
  const cut = (...links: (readonly [string, string])[]): TraceEvent => ({ kind: 'links', at: 40, cut: links, up: [] });
  const clean = cut(['S1', 'S2'], ['S2', 'S1'], ['S1', 'S3'], ['S3', 'S1']);
  const { rows, partitions } = drawRun([...run, clean, receivedAt(41), cut(['S1', 'S2'])]);
  expect(partitions).toEqual([
    {
      from: 5,
      to: 7,
      groups: [0, 1, 1],
      cut: [
        [0, 1],
        [1, 0],
        [0, 2],
        [2, 0],
      ],
    },
    { from: 7, to: 8, groups: null, cut: [[0, 1]] },
  ]);
  expect(rows[5]?.label).toBe('partition: S1 | S2 S3');
});

test("links the ending to each involved server's last moment and escapes control characters", () => {
  const rule = { id: 'LC', name: 'Leader Completeness', source: 'Raft §5.4' };
  const failure = {
    summary: 'Broken at event 4: S1 leads without entry 2.',
    violation: 'S1 leads without entry 2',
    rule,
    step: 4,
    nodes: ['S1', 'S3'],
    trace: exampleTrace(),
  };
  const { ending, rows } = diagramOf(fakeFailure(failure)) as Diagram;
  expect(ending).toEqual({
    summary: 'S1 leads without entry 2.',
    rule: 'Leader Completeness (Raft §5.4)',
    isEvent: true,
    causes: [4, 3],
  });
  const printed = rows[4]?.lines.find((line) => line.includes('prints'));
  expect(printed).toContain(hostileText.slice(0, 20));
  expect(printed).toContain('\\u{202e}\\u{1b}[31m');
  expect(diagramOf(fakeFailure({ summary: 'A row was wrong.' }))).toBeNull();
});

test('shows a malformed state as raw data', () => {
  const malformed = {
    ...(run[8] as Extract<TraceEvent, { kind: 'step' }>),
    after: { currentTerm: 'x', log: 7 },
    changed: ['currentTerm', 'log'],
  };
  expect(drawRun([...run.slice(0, 8), malformed]).rows.at(-1)?.changes?.[0]?.state).toMatchObject({
    state: '{currentTerm: "x", log: 7}',
  });
});

test("labels a scenario's note as a plan, but not the status of a stopped server", () => {
  const begin = { ...run[0], after: { events: 9, stopped: { S2: 'crash' } } } as TraceEvent;
  const { rows } = drawRun([begin, { kind: 'note', at: 5, text: 'S1 wins' }]);
  expect(rows.slice(1)).toMatchObject([
    { mark: 'crash', node: 1, label: 'is down', lines: ['— S2 is down'] },
    { label: 'plan: S1 wins', lines: ['— plan: S1 wins'] },
  ]);
});

test('gives a term the same era, and so the same colour, whichever term a run starts in', () => {
  const eraOf = (currentTerm: number): number | undefined => {
    const begin = run[0] as Extract<TraceEvent, { kind: 'begin' }>;
    const { rows } = drawRun([{ ...begin, states: { S1: { ...begin.states['S1'], currentTerm } } }]);
    return rows[0]?.changes?.[0]?.standing?.era;
  };
  expect([0, 1, 5].map(eraOf)).toEqual([0, 1, 5]);
  expect(eraOf(1e9)).toBeLessThan(10);
});

test("doesn't take a learner's plural field for a verb", () => {
  const before = { $durable: ['votes'] };
  const step = { ...receivedAt(1), before, after: { ...before, votes: 1 }, changed: ['votes'] };
  expect(sentenceOfEvents(['S1', 'S2'], [step], new ValueNames([]))).toBe('S2 receives ping() from S1 (votes = 1).');
});
