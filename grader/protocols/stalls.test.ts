import { describe, expect, test } from 'vitest';
import * as viewChange from '../../solutions/electives/view-change/view-change.ts';
import * as viewstamped from '../../solutions/electives/viewstamped/viewstamped.ts';
import * as tendermint from '../../solutions/task-20-tendermint/tendermint.ts';
import type { Scenario } from '../harness/cluster/scenario.ts';
import { runScenario } from '../harness/cluster/simulation.ts';
import { explainStall } from '../explain/explain-stall.ts';
import { storyOf } from '../explain/story/key-events.ts';
import { nodeFactoryOf } from '../harness/protocol/registry.ts';
import { ask, connect, crash, restart, wait } from '../harness/suite/scenarios/script.ts';
import { wrong } from '../harness/trace/wrong-fact.ts';
import { multiPaxosParts, paxosParts, pbftParts, referenceParts } from '../testing/harness/reference-parts.ts';
import { openWith } from '../testing/harness/small-cluster.ts';
import './index.ts';
import { replicasWithin, write } from './multi-paxos/script.ts';
import { asks, learns } from './paxos/script.ts';
import { allHoldEntry1, put, stepsWithin } from './raft/script.ts';
import { keyEventsIn } from '../explain/transcript/event-log.ts';

const { until, elect } = stepsWithin(300);
const ignore = () => undefined;

/** Runs `parts`, with some functions of `part` replaced, and explains the stall. */
async function stallOf(parts: object, part: string, overrides: object, scenario: Omit<Scenario, 'name'>) {
  const factory = nodeFactoryOf(part);
  const replaced = { ...parts, [part]: { ...(parts as Record<string, object>)[part], ...overrides } };
  const run = await runScenario({
    scenario: { name: 'a stall', ...scenario },
    seed: 1,
    open: openWith(factory.programOf(replaced as never)),
    protocol: factory.view,
    checkers: [],
  });
  const stall = explainStall(run);
  return {
    node: stall?.node,
    text: stall?.lines.join('\n'),
    wrong: stall?.wrong,
    evidence: stall?.evidence,
    keyEvents: keyEventsIn(storyOf(run).eventLog),
  };
}

describe('Raft', () => {
  const cluster = allHoldEntry1(['S1', 'S2', 'S3']);
  const replicating = (field: string, atLeast: number) => ({
    ...cluster,
    script: [
      ...elect('S1', 2),
      { do: 'ask', node: 'S1', message: put('x') } as const,
      until([{ node: 'S2', field, atLeast }], 'S2 waits'),
    ],
  });

  test('shows the leader if a follower waits for it to commit', async () => {
    const onAppendEntriesReply = ignore;
    const { text, keyEvents } = await stallOf(
      referenceParts,
      'leader',
      { onAppendEntriesReply },
      replicating('commitIndex', 2),
    );
    expect(text).toMatchInlineSnapshot(
      `"S1, the leader of term 2, has last log index 2, commitIndex 0. Its matchIndex is 0 for S2, 0 for S3; nextIndex is 2 for S2. S2, a follower in term 2, has last log index 2, commitIndex 0."`,
    );
    const texts = keyEvents.map(({ sentence }) => sentence);
    expect(texts).toContainEqual(expect.stringMatching(/^A client asks S1.* to put x\./));
    expect(texts.at(-1)).toMatch(/^S1.* receives success/);
  });

  test('shows a server that does not apply its committed entries', async () => {
    const { text } = await stallOf(
      referenceParts,
      'machine',
      { applyCommitted: ignore },
      replicating('lastApplied', 2),
    );
    expect(text).toMatchInlineSnapshot(
      `"S2, a follower in term 2, has last log index 2, commitIndex 2, lastApplied 0. It must apply entry 1 next."`,
    );
  });

  test('does not show a leader that the follower cannot reach', async () => {
    const { script } = replicating('commitIndex', 2);
    const isolated = script.toSpliced(-2, 0, connect(['S1', 'S3']));
    expect((await stallOf(referenceParts, 'leader', {}, { ...cluster, script: isolated })).node).toBe('S2');
  });

  test('lists the replies that a candidate has received', async () => {
    const start = { ...cluster.start, S1: { currentTerm: 1 } };
    const { text } = await stallOf(referenceParts, 'election', {}, { ...cluster, start, script: elect('S1', 2) });
    expect(text).toMatchInlineSnapshot(
      `"S1, a candidate in term 2, has last log index 0, commitIndex 0. For this election, it has received a refusal from S2, S3."`,
    );
  });
});

test('Paxos: lists the replies to the last ballot', async () => {
  const scenario = { servers: 3, clients: 1, manualTimers: ['retry'], script: [asks('C1', 'a'), learns('C1', 'a')] };
  expect((await stallOf(paxosParts, 'accept', { startAccept: ignore }, scenario)).text).toMatchInlineSnapshot(
    `"C1 has learned no value. For its last ballot, 1.C1, it has received promise from S1, S2, S3. It has sent prepare, but no accept. A majority is 2 acceptors."`,
  );
});

describe('Multi-Paxos', () => {
  const steps = replicasWithin(300);
  const script = [...steps.elect('S1'), ask('S1', { command: write('a') }), steps.executed(['S2'], 1)];
  const scenario = { servers: 3, manualTimers: ['election'], script };

  test('shows the leader if it has not learned the slot either', async () => {
    expect((await stallOf(multiPaxosParts, 'replica', { onAccepted: ignore }, scenario)).text).toMatchInlineSnapshot(
      `"S1, a leader with ballot 1.S1, has lastApplied 0. For slot 1 under this ballot, it has received accepted from S2, S3. It has not learned a chosen value for that slot."`,
    );
  });

  test('tells which servers never got the request for the open slot', async () => {
    const [ask, executed] = script.slice(-2);
    const lossy = [...script.slice(0, -2), connect(['S2', 'S3']), ask, wait(30), connect(['S1', 'S2', 'S3']), executed];
    const { keyEvents } = await stallOf(
      multiPaxosParts,
      'replica',
      { onHeartbeat: ignore },
      { ...scenario, script: lossy as typeof script },
    );
    expect(keyEvents.flatMap(({ notes }) => notes)).toEqual(['accept(1.S1, slot 1) never reaches S2 or S3']);
  });

  test('shows the follower if the leader has learned the slot', async () => {
    const cutOff = { ...scenario, script: script.toSpliced(-2, 0, connect(['S1', 'S3'])) };
    expect((await stallOf(multiPaxosParts, 'replica', {}, cutOff)).text).toMatchInlineSnapshot(
      `"S2, a follower, has lastApplied 0. For slot 1, it has received nothing. It has not learned a chosen value for that slot. S2 can't reach S1, S3."`,
    );
  });
});

describe('PBFT', () => {
  const scenario = { servers: 4, clients: 1, settleWithinMs: 500, mustAnswer: true };
  const textWithout = async (handler: string) =>
    (await stallOf(pbftParts, 'pbft', { [handler]: ignore }, scenario)).text;

  test('shows a primary that does not propose', async () => {
    expect(await textWithout('onRequest')).toMatchInlineSnapshot(
      `"S1, the primary of view 0, has lastExecuted 0. It has received C1's request 1, but has sent no pre-prepare for it."`,
    );
  });

  test('shows a replica that does not commit', async () => {
    expect(await textWithout('onPrepare')).toMatchInlineSnapshot(
      `"S1, the primary of view 0, has lastExecuted 0. For sequence number 1, it has received prepare from S2, S3, S4. It has sent pre-prepare, but no commit. It has not replied to C1's request 1."`,
    );
  });

  test('shows a client that has enough replies', async () => {
    expect(await textWithout('onReply')).toMatchInlineSnapshot(
      `"C1 needs f + 1 = 2 matching replies. For its request 1, it has received the result null from S1, S2, S3, S4."`,
    );
  });

  test('shows the next primary during a view change', async () => {
    const script = [
      crash('S1'),
      { do: 'ask', node: 'C1', message: { op: { type: 'put', key: 'x', value: 1 } } } as const,
      stepsWithin(2000).until([{ node: 'S3', field: 'lastExecuted', is: 1 }], 'S3 waits'),
    ];
    const parts = { ...pbftParts, viewChange };
    const { text } = await stallOf(parts, 'viewChange', { onViewChange: ignore }, { servers: 4, clients: 1, script });
    expect(text).toMatchInlineSnapshot(
      `"S2 is changing to view 1, and it is the primary of view 1. For the change to view 1, it has received view-change from S3, S4. It has sent view-change, but no new-view. S2 can't reach S1."`,
    );
  });
});

test('Tendermint: shows the lock and the votes of the round', async () => {
  const { text } = await stallOf(
    { tendermint },
    'tendermint',
    { onPrecommit: ignore },
    { servers: 4, settleWithinMs: 500 },
  );
  expect(text).toMatchInlineSnapshot(
    `"S1 is at height 1, round 0, step precommit, with lockedRound 0 and lockedValue 600bb9. For round 0, it has sent or received proposal 600bb9 from S1; prevote 600bb9 from S1, S2, S3, S4; precommit 600bb9 from S1, S2, S3, S4."`,
  );
});

test('Tendermint: tells whose votes are missing, and what the first of them did last', async () => {
  const onPrevote: typeof tendermint.onPrevote = (state, vote, ctx) =>
    ctx.id === 'S1' ? tendermint.onPrevote(state, vote, ctx) : undefined;
  const { keyEvents } = await stallOf({ tendermint }, 'tendermint', { onPrevote }, { servers: 4, settleWithinMs: 500 });
  expect(keyEvents.flatMap(({ notes }) => notes)).toEqual(['no such precommit is ever sent by S2 or S3 or S4']);
  expect(keyEvents.map(({ sentence }) => sentence)).toContainEqual(expect.stringMatching(/^S2 .*sends prevote/));
});

describe('Viewstamped Replication', () => {
  const parts = { machine: referenceParts.machine, viewstamped };
  const resumes = (node: string) => until([{ node, field: 'status', is: 'normal' }], `${node} waits`);

  test('shows the new primary, and the deliveries to it, if a backup waits for StartView', async () => {
    const script = [crash('S1'), { do: 'timeout', node: 'S3', timer: 'view' } as const, wait(5), resumes('S3')];
    const onDoViewChange = ignore;
    const scenario = { servers: 3, manualTimers: ['view'], script };
    const { text, evidence, keyEvents } = await stallOf(parts, 'viewstamped', { onDoViewChange }, scenario);
    expect(text).toMatchInlineSnapshot(`
      "S2, the primary of view 1, has not started that view. For view 1, it has received StartViewChange from S3; DoViewChange from S3. It needs f + 1 = 2 DoViewChange messages, and its own counts. S2 can't reach S1.
      Your own fields at S2, latest change first: own.collected.joined = Set {"S3"}, own.collected.logs = Map {}"
    `);
    expect(evidence).toHaveLength(2);
    expect(keyEvents.map(({ sentence }) => sentence)).toContainEqual(
      expect.stringMatching(/^S2.* receives DoViewChange.* from S3/),
    );
  });

  test('lists the responses that a recovering replica has received', async () => {
    const scenario = { servers: 3, script: [crash('S3'), restart('S3'), resumes('S3')] };
    const { text } = await stallOf(parts, 'viewstamped', { onRecoveryResponse: ignore }, scenario);
    expect(text).toMatchInlineSnapshot(
      `"S3 is still recovering. For its nonce 1, it has received a response of view 0 with a log from S1; a response of view 0 from S2. It needs f + 1 = 2 responses, including one from the primary of the latest view."`,
    );
  });
});

describe('the stuck field or the owed action', () => {
  const factOf = async (...args: Parameters<typeof stallOf>) => (await stallOf(...args)).wrong;

  test.each([
    ['startAccept', wrong.missing('send', { type: 'accept' })],
    ['onAccepted', wrong.state('chosen')],
  ])('Paxos without %s', async (handler, fact) => {
    const scenario = { servers: 3, clients: 1, manualTimers: ['retry'], script: [asks('C1', 'a'), learns('C1', 'a')] };
    expect(await factOf(paxosParts, 'accept', { [handler]: ignore }, scenario)).toEqual(fact);
  });

  test.each([
    ['onRequest', wrong.missing('send', { type: 'pre-prepare', view: 0 })],
    ['onPrepare', wrong.missing('send', { type: 'commit', view: 0, seq: 1 })],
    ['onCommit', wrong.missing('execute', { index: 1 })],
    ['onReply', wrong.missing('reply')],
  ])('PBFT without %s', async (handler, fact) => {
    const scenario = { servers: 4, clients: 1, settleWithinMs: 500, mustAnswer: true };
    expect(await factOf(pbftParts, 'pbft', { [handler]: ignore }, scenario)).toEqual(fact);
  });

  test.each([
    ['onStart', wrong.missing('send', { type: 'proposal', height: 1, round: 0 })],
    ['onPrevote', wrong.missing('send', { type: 'precommit', height: 1, round: 0 })],
    ['onPrecommit', wrong.missing('decide', { height: 1 })],
  ])('Tendermint without %s', async (handler, fact) => {
    const scenario = { servers: 4, settleWithinMs: 500 };
    expect(await factOf({ tendermint }, 'tendermint', { [handler]: ignore }, scenario)).toEqual(fact);
  });

  test('Tendermint without the propose timeout', async () => {
    const script = [until([{ node: 'S2', field: 'step', is: 'prevote' }], 'S2 waits')];
    expect(await factOf({ tendermint }, 'tendermint', { onStart: ignore }, { servers: 4, script })).toEqual(
      wrong.missing('timer', { name: 'propose 1/0' }),
    );
  });

  test('Viewstamped Replication names the peer that owes a response', async () => {
    const parts = { machine: referenceParts.machine, viewstamped };
    const script = [crash('S3'), restart('S3'), until([{ node: 'S3', field: 'status', is: 'normal' }], 'S3 waits')];
    expect(await factOf(parts, 'viewstamped', { onRecovery: ignore }, { servers: 3, script })).toEqual({
      ...wrong.missing('send', { type: 'RecoveryResponse', to: 'S3', nonce: 1 }),
      node: 'S1',
    });
  });
});
