import { expect, test } from 'vitest';
import '../../protocols/index.ts';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import type { Run } from '../../harness/cluster/simulation.ts';
import { storyOf } from './key-events.ts';
import { keyEventsIn } from '../transcript/event-log.ts';

const write = { type: 'write', key: 'k', value: 1, clientId: 'C1', seq: 1 };

/** S1 leads, and C1 sends its write to these servers. */
function attempts(...servers: string[]) {
  const trace = new TraceBuilder({ S1: { role: 'leader', currentTerm: 1 }, S2: {}, S3: {}, C1: {} });
  for (const server of servers) trace.step('C1', {}).send('C1', server, write);
  return trace;
}

function notesOf({ events }: Pick<TraceBuilder, 'events'>, waiting = 'S1', endMs = 3000) {
  const trace = { events: [...events, { kind: 'note', at: endMs, text: 'the deadline' }] };
  const run = { trace, broken: { isInvariant: false, violation: { nodes: [waiting] } } } as unknown as Run;
  return keyEventsIn(storyOf(run).eventLog).flatMap(({ notes }) => notes.filter((note) => note.includes('C1')));
}

test('a stall shows where a client without a result sends its requests', () => {
  expect(notesOf(attempts('S3', 'S2', 'S2', 'S2'))).toEqual(["C1's last 3 requests all go to S2"]);
  expect(notesOf(attempts('S2', 'S3', 'S2'), 'C1')).toEqual([expect.stringMatching(/3 requests go to S2, S3\b/)]);
});

test('says that the server is down', () => {
  const trace = attempts('S2');
  trace.events.push({ kind: 'crash', at: 0, node: 'S2', unsent: 0, disk: {} });
  expect(notesOf(trace)).toEqual([expect.stringMatching(/goes to S2, which is down$/)]);
});

test.each([
  ['it has got its result', notesOf(attempts('S2').answer('C1', write, { type: 'ok' }))],
  ['it has had no time', notesOf(attempts('S2'), 'S1', 300)],
  ['no server leads', notesOf(attempts('S2').step('S1', { role: 'follower' }))],
  [
    'the leader keeps it waiting',
    notesOf(attempts('S1').step('S1', {}, { event: { kind: 'message', from: 'C1', message: write } })),
  ],
  [
    'it is cut off from the leader',
    notesOf({ events: [...attempts('S2').events, { kind: 'links', at: 0, cut: [['C1', 'S1']], up: [] }] }),
  ],
])('a client is left out if %s', (_, notes) => {
  expect(notes).toEqual([]);
});
