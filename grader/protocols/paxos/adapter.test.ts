import { describe, expect, test } from 'vitest';
import { logLines } from '../../explain/transcript/event-log.ts';
import {
  accept,
  accepted,
  ballot,
  paxosTraceBuilder,
  acceptedState,
  nack,
  prepare,
  promise,
} from '../../testing/harness/paxos-trace-builder.ts';
import type { Message, NodeEvent } from '../../harness/node/node.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { narrate, summarizeRun } from '../../explain/transcript/narrate.ts';
import { reachOf } from '../../harness/suite/reach.ts';
import { transcriptOf } from '../../explain/transcript/transcript.ts';
import '../index.ts';

const [ballot1, ballot2] = [ballot(1), ballot(2, 'C2')];

const replyEvent = (from: string, request: Message, reply: unknown): NodeEvent => ({
  kind: 'reply',
  from,
  request,
  reply,
});
const formatAll = (events: readonly TraceEvent[]): string[] => events.flatMap(narrate);

describe('the Paxos trace formatter', () => {
  test("describes an acceptor's incoming requests, promises and acceptances", () => {
    const trace = paxosTraceBuilder()
      .step('S1', { promised: ballot1 }, { event: { kind: 'message', from: 'C1', message: prepare(ballot1) } })
      .step('S1', acceptedState(ballot1, ''), { event: { kind: 'message', from: 'C1', message: accept(ballot1, '') } })
      .step('S1', acceptedState(ballot2, null), {
        event: { kind: 'message', from: 'C2', message: accept(ballot2, null) },
      });
    expect(formatAll(trace.events)).toEqual([
      'C1 ──prepare(1.C1)──▶ S1',
      '  S1 promised none → 1.C1',
      'C1 ──accept(1.C1, "")──▶ S1',
      '  S1 accepted nothing → 1.C1 ""',
      'C2 ──accept(2.C2, null)──▶ S1',
      '  S1 promised 1.C1 → 2.C2',
      '  S1 accepted 1.C1 "" → 2.C2 null',
    ]);
  });

  test("describes a proposer's ballots, incoming replies and learned value", () => {
    const trace = paxosTraceBuilder()
      .step(
        'C1',
        { proposal: { v: 'a' }, ballot: ballot1, lastBallot: ballot1 },
        { event: { kind: 'client', message: { propose: 'a' } } },
      )
      .step(
        'C1',
        { promises: { S1: { from: 'S1', acceptedN: null, acceptedV: null } } },
        { event: replyEvent('S1', prepare(ballot1), promise(ballot1, ballot2, 0)) },
      )
      .step(
        'C1',
        { ballot: null, lastBallot: ballot2 },
        { event: replyEvent('S2', prepare(ballot1), nack(ballot1, ballot2)) },
      )
      .step('C1', { chosen: { v: 'a' } }, { event: replyEvent('S3', accept(ballot1), accepted(ballot1)) })
      .answer('C1', { propose: 'a' }, { chosen: 'a' })
      .decide('C1', 'a');
    expect(formatAll(trace.events)).toEqual([
      'C1 begins: propose "a"',
      '  C1 starts ballot 1.C1',
      'S1 ──promise(1.C1, accepted 2.C2 0)──▶ C1',
      '  C1 has a promise from S1',
      'S2 ──nack(1.C1, promised 2.C2) for prepare(1.C1)──▶ C1',
      '  C1 abandons ballot 1.C1',
      '  C1 has seen ballot 2.C2',
      'S3 ──accepted(1.C1, "a")──▶ C1',
      '  C1 learns that "a" is chosen',
      'C1: propose "a": "a" is chosen',
      'C1 learns the chosen value: "a"',
    ]);
  });

  test('describes the state restored from disk', () => {
    const trace = paxosTraceBuilder()
      .step('S1', acceptedState(ballot2, false))
      .step('C1', { lastBallot: 203 })
      .crashAndRestart('S1')
      .crashAndRestart('C1');
    expect(formatAll(trace.events).filter((line) => line.includes('restarts'))).toEqual([
      'S1 restarts from its disk: promised 2.C2, accepted 2.C2 false',
      'C1 restarts from its disk: last ballot 203',
    ]);
  });

  test('tolerates malformed messages and ballots', () => {
    const event = { kind: 'message', from: 'C1', message: { type: 'prepare' } } as const;
    expect(formatAll(paxosTraceBuilder().step('S1', { promised: 'x' as never }, { event }).events)).toEqual([
      'C1 ──prepare(none)──▶ S1',
      '  S1 promised none → "x"',
    ]);
    expect(
      formatAll(paxosTraceBuilder().step('C1', {}, { event: replyEvent('S1', prepare(ballot1), 'what?') }).events),
    ).toEqual(['S1 ──reply what? for prepare(1.C1)──▶ C1']);
  });
});

test('a shortened transcript keeps new ballots, acceptances and learned values', () => {
  const trace = paxosTraceBuilder()
    .step('C1', { ballot: ballot1 })
    .step('S1', { promised: ballot1 })
    .step('S1', acceptedState(ballot1))
    .step('C1', { chosen: { v: 'a' } });
  for (let i = 0; i < 30; i++) trace.step('S2', { promised: ballot(10 + i) });
  const lines = logLines(summarizeRun(trace.events)).join('\n');
  for (const point of ['C1 starts ballot 1.C1', 'S1 accepted nothing → 1.C1 "a"', 'C1 learns that "a" is chosen'])
    expect(lines).toContain(point);
});

test('a full transcript prints the remaining fields without repeating the formatted ones', () => {
  const lines = transcriptOf(paxosTraceBuilder().step('C1', { ballot: ballot1, votes: { S1: 1 } }).events).flatMap(
    ({ text, more }) => [text, ...more],
  );
  expect(lines.filter((line) => line.includes('votes'))).toHaveLength(1);
  expect(lines.filter((line) => line.includes('ballot 1.C1'))).toHaveLength(1);
});

test('counts the coverage events of both roles', () => {
  const trace = paxosTraceBuilder()
    .step('C1', { ballot: ballot1 })
    .step('C1', {}, { event: replyEvent('S1', prepare(ballot1), promise(ballot1)) })
    .step('C1', {}, { event: replyEvent('S2', prepare(ballot1), promise(ballot1, ballot2, null)) })
    .step('C1', { ballot: null }, { event: replyEvent('S3', prepare(ballot1), nack(ballot1, ballot2)) })
    .step('S1', acceptedState(ballot1))
    .decide('C1', 'a')
    .answer('C1', { propose: 'a' }, { chosen: null });
  expect(reachOf(trace.events)).toEqual({
    'ballots begun': 1,
    'promises heard': 2,
    'promises with a value': 1,
    refusals: 1,
    'values accepted': 1,
    'values learned': 1,
    'requests carried out': 1,
  });
});
