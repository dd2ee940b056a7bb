import { afterEach, expect, test } from 'vitest';
import { DiagramIndex } from '../harness/diagram/diagram-index.ts';
import { drawRun } from '../harness/diagram/draw-run.ts';
import { sentenceOf } from '../harness/diagram/sentence.ts';
import { normalizeProtocol, type Protocol } from '../harness/protocol/protocol.ts';
import { presentationOfTrace, useProtocols } from '../harness/protocol/registry.ts';
import type { TraceFormatter } from '../harness/protocol/trace-formatter.ts';
import { condenseTrace } from '../harness/transcript/condense-trace.ts';
import { describeMessageFrom, describeReplyAfter } from '../harness/transcript/describe.ts';
import { transcriptOf } from '../harness/transcript/transcript.ts';
import { protocols } from '../protocols/index.ts';
import { raftDiagram } from '../protocols/raft/diagram.ts';
import { raftFormatter } from '../protocols/raft/formatter.ts';
import { raft } from '../protocols/raft/index.ts';
import { exampleRun } from '../testing/example-run.ts';

afterEach(() => useProtocols(protocols));

const run = exampleRun();
const { name, checkers, factories } = raft;
const { recognizes, observe } = raft.presentation;

function describeWith(protocol: Protocol) {
  useProtocols([normalizeProtocol(protocol)]);
  return { transcript: transcriptOf(run), story: condenseTrace(run), diagram: { ...drawRun(run), ending: null } };
}

function withFormatter(members: Partial<TraceFormatter>): Protocol {
  const diagram = { fields: () => ({}), standing: () => undefined };
  return { ...raft, presentation: { recognizes, formatter: { ...raftFormatter, ...members }, diagram } };
}

test.each<[string, Protocol]>([
  [
    'a formatter and a diagram adapter',
    { ...raft, presentation: { recognizes, formatter: raftFormatter, diagram: raftDiagram } },
  ],
  [
    'a shipped presentation with one half replaced',
    { ...raft, presentation: { ...raft.presentation, formatter: raftFormatter } },
  ],
  [
    'the first field names',
    {
      name,
      checkers,
      kits: factories,
      telling: { knows: recognizes, lore: raftFormatter, look: raftDiagram, read: observe },
    },
  ],
])('describes a run alike with %s', (_, protocol) => {
  expect(describeWith(protocol)).toEqual(describeWith(raft));
});

// Diagnosis gives a protocol the traces whose registered presentation is its own.
test('registers the same presentation that the converted protocol has', () => {
  const protocol = normalizeProtocol(withFormatter({}));
  useProtocols([protocol]);
  expect(presentationOfTrace(run)).toBe(protocol.presentation);
});

test('accepts the first field names without a presentation', () => {
  expect(normalizeProtocol({ name, checkers, kits: factories })).toEqual({ name, checkers, factories });
});

test.each([
  ['  S1 takes the lead', 'from S2 and takes the lead.'],
  ['S1 votes 1 → 2', 'from S2 (votes 1 → 2).'],
  ['a majority', 'from S2 (a majority).'],
])("shows a formatter's line “%s” in the transcript and in the sentence", (line, ending) => {
  const { transcript, diagram } = describeWith(withFormatter({ changes: () => [line] }));
  expect(transcript.at(-1)?.more[0]).toBe(line.trim());
  expect(sentenceOf(new DiagramIndex(diagram), 4)).toBe(`S1 receives vote(term 1) ${ending}`);
});

test("omits a formatter's signer and request where the reader knows them", () => {
  describeWith(withFormatter({ message: () => 'ping() by S1', reply: () => 'pong for ping() by S1' }));
  const ping = { type: 'ping' };
  expect(['S1', 'S2'].map((sender) => describeMessageFrom(ping, sender))).toEqual(['ping()', 'ping() by S1']);
  expect([ping, undefined].map((shown) => describeReplyAfter(shown, ping, {}))).toEqual([
    'pong',
    'pong for ping() by S1',
  ]);
});
