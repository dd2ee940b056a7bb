import { describe, expect, test } from 'vitest';
import { ballot } from '../../testing/harness/paxos-trace-builder.ts';
import { paxosParts } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import { paxosView } from './view.ts';
import type { ProtocolView, Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario, type Run } from '../../harness/cluster/simulation.ts';
import { paxosCheckers } from './checkers/index.ts';
import { propose } from './script.ts';
import type { Checker } from '../../harness/trace/checker.ts';
import { assemblePaxos } from './assemble.ts';
import type { PaxosParts } from './parts.ts';

/** Simulates three acceptors and two proposers running the references, with optional handler overrides. */
function run(
  scenario: Partial<Scenario>,
  { prepare, accept }: { readonly [P in keyof PaxosParts]?: Partial<PaxosParts[P]> } = {},
  seed = 1,
): Promise<Run> {
  const program = assemblePaxos({
    prepare: { ...paxosParts.prepare, ...prepare },
    accept: { ...paxosParts.accept, ...accept },
  });
  return runScenario({
    scenario: { name: 'a test', servers: 3, clients: 2, ...scenario },
    seed,
    open: openWith(program),
    protocol: paxosView as unknown as ProtocolView,
    checkers: Object.values(paxosCheckers) as unknown as Checker[],
  });
}

const answers = ({ trace }: Run): unknown[] =>
  trace.events.flatMap((event) =>
    event.kind === 'leave' && event.departure.kind === 'answer' ? [[event.node, event.departure.reply]] : [],
  );
const countSent = ({ trace }: Run, type: string): number =>
  trace.events.filter(
    (event) => event.kind === 'leave' && event.departure.kind === 'send' && event.departure.message.type === type,
  ).length;

describe('a Paxos node', () => {
  test('starts as an acceptor or a proposer depending on its id', async () => {
    const [begin] = (await run({})).trace.events;
    const states = begin?.kind === 'begin' ? begin.states : {};
    expect([Object.keys(states['S1'] ?? {}), Object.keys(states['C1'] ?? {})]).toEqual([
      expect.arrayContaining(['promised', 'acceptedV']),
      expect.arrayContaining(['lastBallot', 'votes']),
    ]);
  });

  test('persists and restores only the fields of its role', async () => {
    const script: Scenario['script'] = [
      { do: 'ask', node: 'C1', message: propose('a') },
      { do: 'wait', ms: 300 },
      ...['C1', 'S1'].flatMap((node) => [{ do: 'crash', node } as const, { do: 'restart', node } as const]),
      { do: 'wait', ms: 1 },
    ];
    const recoveries = (await run({ script })).trace.events.flatMap((event): unknown[] =>
      event.kind === 'crash'
        ? [[event.node, Object.keys(event.disk).sort()]]
        : event.kind === 'restart'
          ? [[event.node, 'promised' in event.state]]
          : [],
    );
    expect(recoveries).toEqual([
      ['C1', ['lastBallot']],
      ['C1', false],
      ['S1', ['acceptedN', 'acceptedV', 'promised']],
      ['S1', true],
    ]);
  });

  test('proposes on request, replies with the chosen value (even null) and remembers it', async () => {
    const result = await run({
      script: [
        { do: 'ask', node: 'C1', message: propose(null) },
        { do: 'wait', ms: 300 },
        { do: 'ask', node: 'C1', message: propose('b') },
        { do: 'wait', ms: 300 },
      ],
    });
    expect(answers(result)).toEqual([
      ['C1', { chosen: null }],
      ['C1', { chosen: null }],
    ]);
    expect([result.broken, countSent(result, 'prepare')]).toEqual([undefined, 3]);
  });

  test('restarts phase 1 on the retry timer only while its proposal is undecided', async () => {
    const silent = { onPrepare: () => undefined };
    const wait = { do: 'wait', ms: 300 } as const;
    const retry = { do: 'timeout', node: 'C1', timer: 'retry' } as const;
    const twice: Partial<Scenario> = {
      manualTimers: ['retry'],
      script: [{ do: 'ask', node: 'C1', message: propose('a') }, wait, retry, wait],
    };
    expect(countSent(await run(twice, { prepare: silent }), 'prepare')).toBe(6);
    expect(countSent(await run(twice), 'prepare')).toBe(3);
    expect(countSent(await run({ script: [retry, wait] }), 'prepare')).toBe(0);
  });

  test('starts phase 2 with the async result of onPromise or startPrepare', async () => {
    const oneRequest = {
      script: [
        { do: 'ask', node: 'C1', message: propose('a') },
        { do: 'wait', ms: 300 },
      ],
    } as const;
    const asyncRun = await run(oneRequest, {
      prepare: { onPromise: (...args) => Promise.resolve(paxosParts.prepare.onPromise(...args)) },
    });
    expect([answers(asyncRun), asyncRun.error]).toEqual([[['C1', { chosen: 'a' }]], undefined]);
    const unpromisedRun = await run(oneRequest, {
      prepare: {
        startPrepare: (state) => {
          state.ballot = ballot(1);
          return Promise.resolve([]);
        },
      },
    });
    // The proposer has no promises, which violates P2C.
    expect([unpromisedRun.broken?.rule.id, countSent(unpromisedRun, 'accept')]).toEqual(['P2C', 1]);
  });

  test('ignores malformed replies', async () => {
    for (const malformed of [null, 'what?', 7, {}]) {
      const result = await run(
        {
          script: [
            { do: 'ask', node: 'C1', message: propose('a') },
            { do: 'wait', ms: 50 },
          ],
        },
        { prepare: { onPrepare: () => malformed as never } },
      );
      expect([result.error, result.broken, countSent(result, 'accept')]).toEqual([undefined, undefined, 0]);
    }
  });

  test('fails the mustAnswer liveness check when no acceptor accepts', async () => {
    const result = await run({ settleWithinMs: 2000, mustAnswer: true }, { accept: { onAccept: () => undefined } });
    expect(result.broken?.rule).toMatchObject({ id: 'LIVE' });
    expect(result.broken?.violation.summary).toMatch(/^C1's operation .* never got a result/);
  });
});

test('the references stay safe and answer every request under random faults', async () => {
  for (let seed = 1; seed <= 20; seed++) {
    const result = await run(
      {
        network: { loss: 0.1, duplication: 0.2, late: 0.2, lateMsMax: 200 },
        faults: { kinds: ['crash', 'client-crash', 'slow-disk'], episodes: 5, forMs: 1500 },
        workload: { everyMs: 150, command: (count) => propose(count) },
        settleWithinMs: 10_000,
        mustAnswer: true,
      },
      {},
      seed,
    );
    expect([result.broken, result.error]).toEqual([undefined, undefined]);
  }
});
