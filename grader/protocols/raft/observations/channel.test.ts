import { describe, expect, test } from 'vitest';
import type { AppendEntries } from '../messages.ts';
import { freshRaftState, type RaftState } from '../state.ts';
import { logOf } from '../script.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../../../harness/trace/events.ts';
import { changedFields } from '../../../harness/trace/trace.ts';
import { observeApplyChannel, type ApplyChannelObservations } from './channel.ts';

const stateOf = (fields: Partial<RaftState>): StateCopy => ({ ...freshRaftState(), ...fields });
const disk = stateOf({ log: logOf(1) });

const begin: TraceEvent = { kind: 'begin', at: 0, states: { S1: stateOf({}) }, disks: { S1: disk } };
const message = (leaderCommit: number): AppendEntries => ({
  type: 'AppendEntries',
  term: 1,
  leaderId: 'S2',
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [],
  leaderCommit,
});

function step(
  at: number,
  after: Partial<RaftState>,
  before: Partial<RaftState> = {},
  received?: AppendEntries,
): TraceEvent {
  const [from, to] = [stateOf(before), stateOf({ ...before, ...after })];
  const event = received
    ? ({ kind: 'message', from: 'S2', message: received } as const)
    : ({ kind: 'timer', name: 'heartbeat' } as const);
  return { kind: 'step', at, node: 'S1', event, before: from, after: to, changed: changedFields(from, to), output: [] };
}

const emit = (at: number, departure: EmittedEffect): TraceEvent => ({ kind: 'leave', at, node: 'S1', departure });
const handles = (at: number, received = message(0)): TraceEvent => step(at, {}, {}, received);
const replies = (at: number, to = message(0)): TraceEvent =>
  emit(at, { kind: 'reply', to: 'S2', request: to, reply: { term: 1, success: true }, id: 1 });
const sends = (at: number): TraceEvent => emit(at, { kind: 'send', to: 'S2', message: message(0), id: 1 });
const applies = (at: number, index: number): TraceEvent => emit(at, { kind: 'apply', index, entry: {}, result: {} });
const persists = (at: number): TraceEvent => emit(at, { kind: 'persist' });
const written = (at: number, contents = disk): TraceEvent => ({ kind: 'written', at, node: 'S1', disk: contents });
const note = (at: number): TraceEvent => ({ kind: 'note', at, text: 'later' });

const observe = (...events: TraceEvent[]): ApplyChannelObservations =>
  observeApplyChannel([['a test', [begin, ...events]]]);
const delays = (found: readonly { readonly ms: number }[]): readonly number[] => found.map(({ ms }) => ms);

describe('lateReplies', () => {
  test('measures from a message to its reply, or to the end of the run', () => {
    expect(
      delays(observe(handles(5), handles(10, message(1)), replies(12, message(1)), replies(45)).lateReplies),
    ).toEqual([2, 40]);
    expect(delays(observe(handles(5), note(65)).lateReplies)).toEqual([60]);
  });

  test('excludes slow writes and pauses, but not fast writes', () => {
    expect(delays(observe(handles(5), persists(5), written(40), replies(40)).lateReplies)).toEqual([0]);
    expect(delays(observe(handles(5), persists(5), written(7), replies(40)).lateReplies)).toEqual([35]);
    expect(delays(observe(handles(5), persists(5), note(90)).lateReplies)).toEqual([]);
    expect(
      delays(
        observe(handles(5), { kind: 'pause', at: 6, node: 'S1' }, { kind: 'resume', at: 30, node: 'S1' }, replies(31))
          .lateReplies,
      ),
    ).toEqual([1]);
  });

  test('ignores messages pending at a crash', () => {
    const crash: TraceEvent = { kind: 'crash', at: 20, node: 'S1', unsent: 0, disk };
    expect(observe(handles(5), crash, note(90)).lateReplies).toEqual([]);
  });
});

describe('silences', () => {
  const leaderState = { role: 'leader' } as const;

  test("measures the gaps between a leader's messages, until it is deposed", () => {
    const run = [
      step(0, leaderState),
      sends(0),
      step(50, {}, leaderState),
      sends(50),
      step(230, { role: 'follower' }, leaderState),
      sends(400),
    ];
    expect(delays(observe(...run).silences)).toEqual([0, 50, 180]);
  });

  test('ignores non-leaders', () => {
    expect(observe(handles(0), sends(200)).silences).toEqual([]);
  });
});

describe('idleWrites', () => {
  test('records a write that changes nothing, once the server has applied an entry', () => {
    expect(observe(persists(0), written(1)).idleWrites).toEqual([]);
    expect(observe(applies(0, 1), persists(0), written(1, stateOf({ log: logOf(1, 1) }))).idleWrites).toEqual([]);
    expect(observe(applies(0, 1), persists(0), written(1)).idleWrites).toEqual([{ test: 'a test', node: 'S1' }]);
  });
});
