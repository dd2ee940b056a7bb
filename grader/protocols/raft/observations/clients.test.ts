import { describe, expect, test } from 'vitest';
import type { KvOutcome, KvReply, KvRequest } from '../../../harness/node/kv.ts';
import type { Message, NodeEvent } from '../../../harness/node/node.ts';
import type { AppendEntries } from '../messages.ts';
import { freshRaftState, type LogEntry, type RaftState } from '../state.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../../../harness/trace/events.ts';
import { changedFields } from '../../../harness/trace/trace.ts';
import { observeClients, type ClientObservations } from './clients.ts';

const stateOf = (fields: Partial<RaftState>): StateCopy => ({ ...freshRaftState(), ...fields });
const disks = { S1: stateOf({}), S2: stateOf({}), S3: stateOf({}) };
const begin: TraceEvent = { kind: 'begin', at: 0, states: disks, disks };

const read = (seq = 1): KvRequest => ({ type: 'read', key: 'x', clientId: 'C1', seq });
const write = (seq = 1): KvRequest => ({ type: 'write', key: 'x', value: 1, clientId: 'C1', seq });
const heartbeat: AppendEntries = {
  type: 'AppendEntries',
  term: 2,
  leaderId: 'S1',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
};

const leaderState: Partial<RaftState> = { role: 'leader', currentTerm: 2 };

function step(
  at: number,
  node: string,
  event: NodeEvent,
  before: Partial<RaftState> = leaderState,
  after: Partial<RaftState> = before,
): TraceEvent {
  const [from, to] = [stateOf(before), stateOf(after)];
  return { kind: 'step', at, node, event, before: from, after: to, changed: changedFields(from, to), output: [] };
}

const emit = (at: number, node: string, departure: EmittedEffect): TraceEvent => ({
  kind: 'leave',
  at,
  node,
  departure,
});
const sends = (at: number, node: string, to: string, message: Message): TraceEvent =>
  emit(at, node, { kind: 'send', to, message, id: 1 });
const receivesReply = (at: number, node: string, from: string, request: Message, reply: unknown): TraceEvent =>
  step(at, node, { kind: 'reply', from, request, reply });
const receivesRequest = (at: number, request: KvRequest, before = leaderState, after = before): TraceEvent =>
  step(at, 'S1', { kind: 'message', from: 'C1', message: request }, before, after);
const replies = (at: number, request: KvRequest, reply: KvReply): TraceEvent =>
  emit(at, 'S1', { kind: 'reply', to: 'C1', request, reply, id: 1 });
const heartbeatRound = (sentAt: number, at: number): readonly TraceEvent[] => [
  sends(sentAt, 'S1', 'S2', heartbeat),
  receivesReply(at, 'S1', 'S2', heartbeat, { term: 2, success: true }),
];

const observe = (...events: readonly TraceEvent[]): ClientObservations =>
  observeClients([['a test', [begin, ...events]]]);

describe('client operations', () => {
  const begins = step(1, 'C1', { kind: 'client', message: { type: 'write', key: 'x', value: 1 } });
  const ends = (reply: KvOutcome): TraceEvent =>
    emit(90, 'C1', { kind: 'answer', request: { type: 'write', key: 'x', value: 1 }, reply, id: 1 });

  test('records each attempt, its reply and the outcome', () => {
    const refusal: KvReply = { type: 'error', code: 11 };
    const { operations } = observe(
      begins,
      sends(1, 'C1', 'S1', write()),
      sends(30, 'C1', 'S2', write(2)),
      receivesReply(40, 'C1', 'S2', write(2), refusal),
      ends({ type: 'fail', code: 11 }),
    );
    expect(operations).toEqual([
      {
        test: 'a test',
        client: 'C1',
        operation: { type: 'write', key: 'x', value: 1 },
        attempts: [
          { to: 'S1', clientId: 'C1', seq: 1 },
          { to: 'S2', clientId: 'C1', seq: 2, reply: refusal },
        ],
        outcome: { type: 'fail', code: 11 },
      },
    ]);
  });

  test('ignores replies that arrive after the operation has ended', () => {
    const { operations } = observe(
      begins,
      sends(1, 'C1', 'S1', write()),
      ends({ type: 'info' }),
      receivesReply(95, 'C1', 'S1', write(), { type: 'write_ok' }),
    );
    expect(operations.flatMap(({ attempts }) => attempts.map(({ reply }) => reply))).toEqual([undefined]);
  });
});

describe('served reads', () => {
  const readOk: KvReply = { type: 'read_ok', value: 1 };

  test('records that a later leader had been elected', () => {
    const elected = step(20, 'S2', { kind: 'durable' }, { role: 'leader', currentTerm: 3 });
    expect(observe(elected, receivesRequest(50, read()), replies(50, read(), readOk)).reads).toMatchObject([
      { wasLeader: true, wasReplaced: true },
    ]);
  });

  test('records a read served immediately from memory', () => {
    expect(observe(...heartbeatRound(5, 10), receivesRequest(50, read()), replies(50, read(), readOk)).reads).toEqual([
      {
        test: 'a test',
        node: 'S1',
        wasLeader: true,
        wasReplaced: false,
        isLogged: false,
        isAtOnce: true,
        isConfirmed: false,
        confirmedMsAgo: 45,
      },
    ]);
    expect(observe(receivesRequest(50, read(), { role: 'follower' }), replies(50, read(), readOk)).reads).toMatchObject(
      [{ wasLeader: false, confirmedMsAgo: Infinity }],
    );
  });

  test('counts only a heartbeat round that started after the read arrived', () => {
    expect(
      observe(receivesRequest(50, read()), ...heartbeatRound(51, 60), replies(60, read(), readOk)).reads,
    ).toMatchObject([{ isAtOnce: false, isConfirmed: true }]);
    expect(
      observe(
        sends(49, 'S1', 'S2', heartbeat),
        receivesRequest(50, read()),
        ...heartbeatRound(51, 60).slice(1),
        replies(60, read(), readOk),
      ).reads,
    ).toMatchObject([{ isAtOnce: false, isConfirmed: false }]);
  });

  test('does not count a reply from a later term as confirmation', () => {
    const refused = receivesReply(60, 'S1', 'S2', heartbeat, { term: 3, success: false });
    expect(
      observe(receivesRequest(50, read()), sends(51, 'S1', 'S2', heartbeat), refused, replies(60, read(), readOk))
        .reads,
    ).toMatchObject([{ isConfirmed: false }]);
  });

  test('records a read served through the log', () => {
    const log: LogEntry[] = [{ term: 2, command: { op: 'get', key: 'x', clientId: 'C1', seq: 1 } }];
    expect(
      observe(receivesRequest(50, read(), leaderState, { ...leaderState, log }), replies(70, read(), readOk)).reads,
    ).toMatchObject([{ isLogged: true }]);
  });
});

describe('definite errors', () => {
  const log: LogEntry[] = [{ term: 2, command: { op: 'put', key: 'x', value: 1, clientId: 'C1', seq: 1 } }];
  const refusal = (code: number): KvReply => ({ type: 'error', code });

  test('records an error for a request that was appended or forwarded', () => {
    expect(
      observe(receivesRequest(50, write(), leaderState, { ...leaderState, log }), replies(70, write(), refusal(11)))
        .denials,
    ).toEqual([{ test: 'a test', node: 'S1', request: write(), code: 11 }]);
    expect(
      observe(receivesRequest(50, write(), {}), sends(50, 'S1', 'S2', write()), replies(70, write(), refusal(14)))
        .denials,
    ).toHaveLength(1);
  });

  test('ignores unprocessed requests, failed commands and indefinite errors', () => {
    expect(observe(receivesRequest(50, write(), {}), replies(50, write(), refusal(11))).denials).toEqual([]);
    expect(
      observe(
        receivesRequest(50, write(), leaderState, { ...leaderState, log }),
        replies(70, write(), refusal(22)),
        receivesRequest(80, write(2), { ...leaderState, log }),
        replies(80, write(2), refusal(11)),
      ).denials,
    ).toEqual([]);
    expect(
      observe(receivesRequest(50, write(), leaderState, { ...leaderState, log }), replies(70, write(), refusal(13)))
        .denials,
    ).toEqual([]);
  });
});
