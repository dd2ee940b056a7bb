import { describe, expect, test } from 'vitest';
import { raftView } from '../../protocols/raft/view.ts';
import { openLive } from '../cluster/live-node.ts';
import type { ProtocolView, Scenario } from '../cluster/scenario.ts';
import { runScenario, type Run } from '../cluster/simulation.ts';
import type { Behaviour } from '../node/behaviour.ts';
import type { Context, Message, NodeEvent, NodeProgram } from '../node/node.ts';
import type { Signed } from '../node/signing.ts';
import { signedWithin } from '../signing/signed-content.ts';
import { simulatedSigner } from '../signing/simulated-crypto.ts';
import type { TraceEvent } from '../trace/events.ts';
import { flipBit, type ForgeryOptions } from './forger.ts';
import { wrapByzantine } from './byzantine-wrapper.ts';

type Vote = Signed<{ type: 'vote'; value: string; by: string }>;

interface State {
  heard: Vote[];
  replies: unknown[];
  own: Record<string, unknown>;
}

/**
 * A toy protocol. A client request makes a server broadcast a signed vote. Each receiver sends back a question, which
 * is answered with the number of votes received.
 */
const program: NodeProgram<object> = {
  fresh: (): State => ({ heard: [], replies: [], own: {} }),
  durable: [],
  step: (rawState, event: NodeEvent, context: Context) => {
    const state = rawState as State;
    const { sign } = simulatedSigner(context.id);
    if (event.kind === 'client')
      for (const peer of context.peers)
        context.send(peer, sign({ type: 'vote', value: event.message as string, by: context.id }));
    if (event.kind === 'reply') state.replies.push(event.reply);
    if (event.kind === 'message' && event.message.type === 'vote') {
      state.heard.push(event.message as Vote);
      context.send(event.from, { type: 'question' });
    }
    if (event.kind === 'message' && event.message.type === 'question')
      return { type: 'count', count: state.heard.length };
    return undefined;
  },
};

const forgery: ForgeryOptions = {
  isSigned: true,
  lies: {
    contradict: (message) => ({ ...(message as Vote), value: 'other' }),
    votesFor: (message, self) =>
      message.type === 'vote' ? [{ type: 'vote', value: (message as Vote).value, by: self } as Message] : [],
    acknowledge: (message, self) =>
      message.type === 'vote'
        ? [{ to: (message as Vote).by, message: { type: 'vote', value: 'done', by: self } as Message }]
        : [],
    grant: (request) => (request.type === 'question' ? { type: 'count', count: 7 } : undefined),
    inNameOf: (message, other) => ({ ...message, by: other }) as Message,
  },
};

function run(behaviour: Behaviour, overrides: Partial<Scenario> = {}): Promise<Run> {
  const script: Scenario['script'] = [
    { do: 'ask', node: 'S1', message: 'x' },
    { do: 'ask', node: 'S4', message: 'y' },
    { do: 'wait', ms: 200 },
  ];
  return runScenario({
    scenario: { name: 'votes', servers: 4, adversaries: { S4: behaviour }, script, ...overrides },
    seed: 1,
    protocol: raftView as unknown as ProtocolView,
    checkers: [],
    open: (init) => openLive(init.adversary ? wrapByzantine(program, init.adversary, forgery) : program, init, []),
  });
}

const steps = ({ trace }: Run): readonly Extract<TraceEvent, { kind: 'step' }>[] =>
  trace.events.filter((event) => event.kind === 'step');
const votesReceivedBy = (result: Run, node: string): readonly Vote[] =>
  steps(result).flatMap(({ node: at, event }) =>
    at === node && event.kind === 'message' && event.message.type === 'vote' ? [event.message as Vote] : [],
  );
const valuesFromS4 = (result: Run, node: string): readonly string[] =>
  votesReceivedBy(result, node)
    .filter(({ signer }) => signer === 'S4')
    .map(({ value }) => value);
const repliesFromS4 = (result: Run, node: string): readonly unknown[] =>
  steps(result).flatMap(({ node: at, event }) =>
    at === node && event.kind === 'reply' && event.from === 'S4' ? [event.reply] : [],
  );

const servers = ['S1', 'S2', 'S3'];
const behaviours: readonly Behaviour[] = [
  { do: 'silent' },
  { do: 'selective', to: ['S2'] },
  { do: 'delay', byMs: 50 },
  { do: 'equivocate', to: ['S2'] },
  { do: 'forge-ack' },
  { do: 'double-vote' },
  { do: 'impersonate' },
  { do: 'bit-flip' },
  { do: 'replay' },
  { do: 'puppet' },
];

describe('Byzantine wrapper', () => {
  test('silent drops all output, and selective sends only to the chosen peers', async () => {
    const silent = await run({ do: 'silent' });
    expect(servers.flatMap((id) => valuesFromS4(silent, id))).toEqual([]);
    expect(repliesFromS4(silent, 'S1')).toEqual([]);
    const selective = await run({ do: 'selective', to: ['S2'] });
    expect(servers.map((id) => valuesFromS4(selective, id))).toEqual([[], ['y'], []]);
  });

  test('delay delivers messages late', async () => {
    const prompt = await run({ do: 'selective', to: servers });
    const late = await run({ do: 'delay', byMs: 50 });
    const arrivalTime = (result: Run): number =>
      steps(result).find(({ node, event }) => node === 'S1' && event.kind === 'message' && event.from === 'S4')?.at ??
      NaN;
    expect(arrivalTime(late)).toBeGreaterThanOrEqual(50);
    expect(arrivalTime(prompt)).toBeLessThan(50);
  });

  test('equivocate sends validly signed, conflicting messages to different peers', async () => {
    const equivocating = await run({ do: 'equivocate', to: ['S1'] });
    expect(servers.map((id) => valuesFromS4(equivocating, id))).toEqual([['other'], ['y'], ['y']]);
    expect(votesReceivedBy(equivocating, 'S1').every((vote) => simulatedSigner('S2').verify(vote))).toBe(true);
  });

  test('double-vote votes once for every value and grants every request', async () => {
    const voting = await run({ do: 'double-vote' });
    expect(servers.map((id) => [...valuesFromS4(voting, id)].sort())).toEqual([
      ['x', 'y'],
      ['x', 'y'],
      ['x', 'y'],
    ]);
    expect(repliesFromS4(voting, 'S1')).toEqual([
      { type: 'count', count: 7 },
      { type: 'count', count: 7 },
    ]);
  });

  test('forge-ack sends false acknowledgements', async () => {
    const forging = await run({ do: 'forge-ack' });
    expect(valuesFromS4(forging, 'S1')).toContain('done');
    expect(valuesFromS4(forging, 'S2')).toEqual(['y']);
  });

  test('impersonate names other servers in messages signed with its own key', async () => {
    const impersonating = await run({ do: 'impersonate' });
    const named = votesReceivedBy(impersonating, 'S1').filter(({ signer }) => signer === 'S4');
    expect(named.map(({ by }) => by).sort()).toEqual(['S1', 'S2', 'S3', 'S4']);
    expect(named.every((vote) => simulatedSigner('S1').verify(vote))).toBe(true);
  });

  test('bit-flip corrupts messages so that their signatures fail to verify', async () => {
    const flipping = await run({ do: 'bit-flip' });
    const received = votesReceivedBy(flipping, 'S2').filter(({ signer }) => signer === 'S4');
    expect(received.length).toBe(1);
    expect(received.some((vote) => simulatedSigner('S1').verify(vote))).toBe(false);
    expect(flipBit({ type: 'x', a: 2, deep: { b: 'c' } }, 0)).toEqual({ type: 'x', a: 3, deep: { b: 'c' } });
    expect(flipBit({ type: 'x', a: 2, deep: { b: 'c' } }, 3)).toEqual({ type: 'x', a: 2, deep: { b: 'b' } });
    expect(flipBit({ type: 'x' }, 0)).toEqual({ type: 'x' });
  });

  test('replay resends both sent and received messages', async () => {
    const replaying = await run({ do: 'replay' });
    expect(
      votesReceivedBy(replaying, 'S2')
        .map(({ signer }) => signer)
        .sort(),
    ).toEqual(['S1', 'S1', 'S4', 'S4']);
  });

  test('a puppet sends only the messages that the script injects', async () => {
    const vote = simulatedSigner('S4').sign({ type: 'vote', value: 'z', by: 'S4' });
    const puppet = await run(
      { do: 'puppet' },
      {
        script: [
          { do: 'ask', node: 'S4', message: 'y' },
          { do: 'inject', from: 'S4', to: 'S1', message: vote },
          { do: 'wait', ms: 100 },
        ],
      },
    );
    expect(servers.map((id) => valuesFromS4(puppet, id))).toEqual([['z'], [], []]);
  });

  test.each(behaviours)("never signs with another server's key: $do", async (behaviour) => {
    const issuedSignatures = new Set<string>();
    for (const event of (await run(behaviour)).trace.events) {
      if (event.kind !== 'leave' || event.departure.kind !== 'send') continue;
      for (const { signer, signature } of signedWithin(event.departure.message)) {
        if (signer === event.node) issuedSignatures.add(`${signer} ${signature}`);
        expect(issuedSignatures).toContain(`${signer} ${signature}`);
      }
    }
  });

  test.each(behaviours)('is deterministic and is recorded in the trace: $do', async (behaviour) => {
    const [first, second] = [await run(behaviour), await run(behaviour)];
    expect(first.trace.hash()).toBe(second.trace.hash());
    expect(first.trace.events[0]).toMatchObject({ kind: 'begin', adversaries: { S4: behaviour } });
    expect(first.error).toBeUndefined();
  });

  test('rejects more than f adversaries, and adversaries that are not servers', async () => {
    await expect(run({ do: 'silent' }, { servers: 3 })).rejects.toThrow(
      "S4 can't be faulty: the servers are S1, S2, S3.",
    );
    await expect(
      run({ do: 'silent' }, { adversaries: { S3: { do: 'silent' }, S4: { do: 'silent' } } }),
    ).rejects.toThrow('at most 1 of 4 servers may be faulty');
    expect(
      (await run({ do: 'silent' }, { adversaries: { S3: { do: 'silent' }, S4: { do: 'silent' } }, f: 2 })).error,
    ).toBeUndefined();
  });
});
