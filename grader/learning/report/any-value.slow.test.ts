import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as tendermint from '../../../solutions/task-20-tendermint/tendermint.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { multiPaxosParts, paxosParts, pbftParts, referenceParts } from '../../testing/harness/reference-parts.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { openLive } from '../../harness/cluster/live-node.ts';
import type { Scenario, ScriptStep } from '../../harness/cluster/scenario.ts';
import { runScenario } from '../../harness/cluster/simulation.ts';
import { encode } from '../../harness/kernel/json.ts';
import type { Plain } from '../../harness/node/plain.ts';
import { nodeFactoryOf } from '../../harness/protocol/registry.ts';
import { invokes } from '../../protocols/pbft/script.ts';
import type { Parts } from '../../harness/protocol/node-factory.ts';
import { asks } from '../../protocols/paxos/script.ts';
import { say, wait } from '../../harness/suite/scenarios/script.ts';
import { votesOn } from '../../protocols/tendermint/script.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { summarizeStall, summarizeRun } from '../../explain/transcript/narrate.ts';
import { reachOf } from '../../harness/suite/reach.ts';
import { condenseTrace } from '../../explain/transcript/condense-trace.ts';
import { transcriptOf } from '../../explain/transcript/transcript.ts';
import { drawRun } from '../../explain/diagram/draw-run.ts';
import { replyTokenOf, tokenOf } from '../../explain/diagram/labels.ts';
import { outcomesOf, summaryOf } from '../../explain/diagram/node-state.ts';
import { readEvidence } from '../../grading/diagnosis/evidence.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import '../../protocols/index.ts';
import { sampleSize } from '../../testing/sample.ts';

interface Protocol {
  readonly part: string;
  readonly parts: object;
  readonly scenario: Omit<Scenario, 'name'>;
  /** Returns script steps that submit `value` as a command or proposal. */
  readonly submit: (value: Plain) => readonly ScriptStep[];
}

const elected: ScriptStep = { do: 'timeout', node: 'S1', timer: 'election' };
const commands = (value: Plain): readonly ScriptStep[] => [
  elected,
  wait(60),
  { do: 'ask', node: 'S1', message: { command: value } },
  { do: 'ask', node: 'S1', message: value },
  wait(150),
];

const protocols: Readonly<Record<string, Protocol>> = {
  'Raft': { part: 'commitment', parts: referenceParts, scenario: { servers: 3 }, submit: commands },
  'Paxos': {
    part: 'accept',
    parts: paxosParts,
    scenario: { servers: 3, clients: 1 },
    submit: (value) => [asks('C1', value), wait(100)],
  },
  'Multi-Paxos': { part: 'replica', parts: multiPaxosParts, scenario: { servers: 3 }, submit: commands },
  'PBFT': {
    part: 'pbft',
    parts: pbftParts,
    scenario: { servers: 4, clients: 1 },
    submit: (value) => [invokes('C1', value), wait(100)],
  },
  'Tendermint': {
    part: 'tendermint',
    parts: { tendermint },
    scenario: { servers: 4, adversaries: { S1: { do: 'puppet' } } },
    submit: (value) => [
      ...say(
        'S1',
        ['S2', 'S3', 'S4'],
        ...[votesOn(value, 0)].flatMap((vote) => [vote.proposal('S1'), vote.prevote('S1'), vote.precommit('S1')]),
      ),
      wait(100),
    ],
  },
};

async function runWith({ part, parts, scenario, submit }: Protocol, value: Plain): Promise<readonly TraceEvent[]> {
  const { programOf, view } = nodeFactoryOf(part);
  const program = programOf(parts as Parts);
  const open: OpenNode = (init) => openLive(program, init, []);
  const { trace } = await runScenario({
    scenario: { ...scenario, name: 'any value', script: submit(value) },
    seed: 1,
    open,
    protocol: view,
    checkers: [],
  });
  return trace.events;
}

/** Passes the trace to every formatter, renderer and observer, to check that none throws. */
function renderAll(events: readonly TraceEvent[]): void {
  transcriptOf(events);
  condenseTrace(events);
  summarizeRun(events);
  summarizeStall(events, ['S1', 'C1']);
  reachOf(events);
  drawRun(events);
  const failed = {
    name: 'a test',
    verdict: 'fail',
    failure: fakeFailure({ summary: 'It fails.', trace: encode(events) }),
  };
  readEvidence({ task: 'a-task', tests: [failed] } as unknown as TaskResult);
}

/** Malformed values that resemble commands or messages. */
const lookalikes: readonly Plain[] = [
  'x',
  '',
  0,
  null,
  false,
  [],
  {},
  { key: null },
  { op: null, key: 1 },
  { op: ['put'], key: {} },
  { type: 'write' },
  { type: 'read', key: 'x' },
  { type: 1, result: null },
  { command: 'x' },
  { command: null, read: true },
  { propose: 'x' },
  { type: 'request', client: null },
];

/** Returns copies of an object, each with one field missing or malformed. */
function withMalformedField<T extends object>(object: T): readonly T[] {
  return Object.keys(object).flatMap((name) =>
    [undefined, null, 'x', -1, {}, [null]].map((value) => ({ ...object, [name]: value })),
  );
}

/** Returns every text that the cluster view would get for a step, if one of its states or messages were malformed. */
function textsOfMalformed(step: Extract<TraceEvent, { kind: 'step' }>): readonly unknown[] {
  const { event, after, node } = step;
  const stateTexts = withMalformedField(after).flatMap((state) => {
    const { role = '', note = '', log, peerNotes = {} } = summaryOf(state, () => 0, node) ?? {};
    const entries = log?.spans.map(({ text }) => text) ?? [];
    return [role, note, ...entries, ...Object.values(peerNotes), ...outcomesOf({ ...step, after: state })];
  });
  // The simulator refuses a message without a type.
  const messages = event.kind === 'message' ? withMalformedField(event.message) : [];
  const tokens = messages.filter(({ type }) => typeof type === 'string').map((message) => tokenOf(message, String));
  const replyTokens =
    event.kind === 'reply'
      ? [...lookalikes, ...withMalformedField(Object(event.reply) as object)].map((reply) =>
          replyTokenOf(event.request, reply),
        )
      : [];
  return [...stateTexts, ...[...tokens, ...replyTokens].map(({ text }) => text)];
}

describe.each(Object.entries(protocols))('%s with arbitrary commands or values', (_name, protocol) => {
  test('formats, draws and observes the run without throwing', { timeout: 180_000 }, async () => {
    const events = await runWith(protocol, 'x');
    expect(events.length).toBeGreaterThan(10);
    for (const value of lookalikes) renderAll(await runWith(protocol, value));
    const plain = fc.jsonValue({ maxDepth: 3 }) as fc.Arbitrary<Plain>;
    await fc.assert(
      fc.property(plain, async (value) => renderAll(await runWith(protocol, value))),
      { seed: 1, numRuns: sampleSize(40) },
    );
  });

  test('describes malformed states and messages to the cluster view as text', async () => {
    const texts = (await runWith(protocol, 'x')).flatMap((event) =>
      event.kind === 'step' ? textsOfMalformed(event) : [],
    );
    expect(new Set(texts.map((text) => typeof text))).toEqual(new Set(['string']));
  });
});
