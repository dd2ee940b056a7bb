import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as tendermint from '../../solutions/task-20-tendermint/tendermint.ts';
import { multiPaxosParts, paxosParts, pbftParts, referenceParts } from '../testing/harness/reference-parts.ts';
import type { OpenNode } from '../harness/cluster/held-node.ts';
import { openLive } from '../harness/cluster/live-node.ts';
import type { Scenario, ScriptStep } from '../harness/cluster/scenario.ts';
import { runScenario } from '../harness/cluster/simulation.ts';
import { encode } from '../harness/kernel/codec.ts';
import type { Plain } from '../harness/node/plain.ts';
import { kitOf } from '../harness/protocol/known.ts';
import { invokes } from '../protocols/pbft/script.ts';
import type { Parts } from '../harness/protocol/kit.ts';
import { asks } from '../protocols/paxos/script.ts';
import { say, wait } from '../harness/suite/script.ts';
import { votesOn } from '../protocols/tendermint/script.ts';
import type { TraceEvent } from '../harness/trace/events.ts';
import { lastOf, schedule } from '../harness/telling/narrate.ts';
import { reachOf } from '../harness/telling/reach.ts';
import { storyOf } from '../harness/telling/story.ts';
import { transcript } from '../harness/telling/transcript.ts';
import { drawRun } from './diagram/draw-run.ts';
import { readEvidence } from '../diagnosis/evidence.ts';
import type { TaskResult } from '../results/model.ts';
import '../protocols/index.ts';
import { sampleSize } from '../testing/sample.ts';

interface Protocol {
  readonly part: string;
  readonly parts: object;
  readonly scenario: Omit<Scenario, 'name'>;
  /** What brings a value into the cluster as a client's command, or as what is to be agreed upon. */
  readonly brings: (value: Plain) => readonly ScriptStep[];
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
  'Raft': { part: 'commitment', parts: referenceParts, scenario: { servers: 3 }, brings: commands },
  'Paxos': {
    part: 'accept',
    parts: paxosParts,
    scenario: { servers: 3, clients: 1 },
    brings: (value) => [asks('C1', value), wait(100)],
  },
  'Multi-Paxos': { part: 'replica', parts: multiPaxosParts, scenario: { servers: 3 }, brings: commands },
  'PBFT': {
    part: 'pbft',
    parts: pbftParts,
    scenario: { servers: 4, clients: 1 },
    brings: (value) => [invokes('C1', value), wait(100)],
  },
  'Tendermint': {
    part: 'tendermint',
    parts: { tendermint },
    scenario: { servers: 4, adversaries: { S1: { do: 'puppet' } } },
    brings: (value) => [
      ...say(
        'S1',
        ['S2', 'S3', 'S4'],
        ...[votesOn(value, 0)].flatMap((vote) => [vote.proposal('S1'), vote.prevote('S1'), vote.precommit('S1')]),
      ),
      wait(100),
    ],
  },
};

async function runWith({ part, parts, scenario, brings }: Protocol, value: Plain): Promise<readonly TraceEvent[]> {
  const { programOf, view } = kitOf(part);
  const program = programOf(parts as Parts);
  const open: OpenNode = (birth) => openLive(program, birth, []);
  const { trace } = await runScenario({
    scenario: { ...scenario, name: 'any value', script: brings(value) },
    seed: 1,
    open,
    protocol: view,
    checkers: [],
  });
  return trace.events;
}

/** Everything that is ever said, drawn or read of a run; each of these may throw. */
function tell(events: readonly TraceEvent[]): void {
  transcript(events);
  storyOf(events);
  schedule(events);
  lastOf(events, ['S1', 'C1']);
  reachOf(events);
  drawRun(events);
  const failed = { name: 'a test', verdict: 'fail', failure: { summary: 'It fails.', trace: encode(events) } };
  readEvidence({ task: 'a-task', tests: [failed] } as unknown as TaskResult);
}

/** What looks like somebody's command or message, and isn't. */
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

describe.each(Object.entries(protocols))('whatever a command or value of %s is', (_name, protocol) => {
  test('its run can be told, drawn and read', { timeout: 180_000 }, async () => {
    const events = await runWith(protocol, 'x');
    expect(events.length).toBeGreaterThan(10);
    for (const value of lookalikes) tell(await runWith(protocol, value));
    const plain = fc.jsonValue({ maxDepth: 3 }) as fc.Arbitrary<Plain>;
    await fc.assert(
      fc.asyncProperty(plain, async (value) => tell(await runWith(protocol, value))),
      { seed: 1, numRuns: sampleSize(40) },
    );
  });
});
