import { describe, expect, test } from 'vitest';
import * as pbft from '../../../solutions/task-17-pbft/pbft.ts';
import * as evidence from '../../../solutions/task-18-equivocation/equivocation.ts';
import { messagesForA, messagesForB } from '../../testing/harness/pbft-trace-builder.ts';
import { wrapByzantine } from '../../harness/adversary/byzantine-wrapper.ts';
import { checkersNamed } from '../../harness/protocol/registry.ts';
import { openLive } from '../../harness/cluster/live-node.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario, type Run } from '../../harness/cluster/simulation.ts';
import { evidenceFactory } from './evidence-factory.ts';
import { invoke, put, signedBy } from './script.ts';
import { reachOf } from '../../harness/suite/reach.ts';
import { transcriptOf } from '../../explain/transcript/transcript.ts';
import type { Message } from '../../harness/node/node.ts';
import { ballotsIn, isPbftOrEvidenceMessage, type Candidate } from './evidence.ts';
import '../index.ts';

const checkers = checkersNamed([
  'UNFORGED',
  'NO-EQUIV',
  'ACCURACY',
  'PREP-AGREE',
  'BFT-AGREE',
  'EXECUTION',
  'BFT-RESULT',
]);

function run(overrides: Partial<Scenario>, part: object = {}): Promise<Run> {
  const program = evidenceFactory.programOf({ pbft: { ...pbft }, evidence: { ...evidence, ...part } });
  return runScenario({
    scenario: {
      name: 'PBFT',
      servers: 4,
      clients: 1,
      script: [
        { do: 'ask', node: 'C1', message: invoke(put('x', 1)) },
        { do: 'wait', ms: 300 },
      ],
      settleWithinMs: 5000,
      mustAnswer: true,
      ...overrides,
    },
    seed: 1,
    protocol: evidenceFactory.view,
    checkers,
    open: (init) =>
      openLive(
        init.adversary ? wrapByzantine(program, init.adversary, evidenceFactory.shell ?? {}) : program,
        init,
        [],
      ),
  });
}

const injectAll = (...messages: readonly Message[]): NonNullable<Scenario['script']> => [
  ...messages.map((message) => ({ do: 'inject', from: 'S4', to: 'S2', message }) as const),
  { do: 'wait', ms: 200 },
];
const puppet = { S4: { do: 'puppet' } } as const;

describe('PBFT with equivocation detection', () => {
  test('tolerates an equivocating replica and shows accusations in the transcript', async () => {
    const { broken, error, trace } = await run({
      adversaries: puppet,
      script: injectAll(messagesForA.prepare('S4'), messagesForB.prepare('S4')),
    });
    expect([broken, error]).toEqual([undefined, undefined]);
    const text = transcriptOf(trace.events)
      .flatMap(({ text, more }) => [text, ...more])
      .join('\n');
    expect(text).toContain(
      `S2 accuses S4, citing S4's prepare(view 0, seq 1, ${messagesForA.digest.slice(0, 6)}) and S4's prepare(view 0, seq 1, ${messagesForB.digest.slice(0, 6)})`,
    );
    expect(text).toMatch(/S2 ──evidence\(S4's prepare\(.*\) and S4's prepare\(.*\)\)──▶ S3/);
    expect(text).toMatch(
      /S3 ──prepare\(view 0, seq 1, [0-9a-f]{6}\) by S3, with S1's pre-prepare\(view 0, seq 1, [0-9a-f]{6}\)──▶ S2/,
    );
    expect(reachOf(trace.events)).toMatchObject({ accusations: 3 });
  });

  test("passes the pre-prepare to isCertified as a vote and validates the part's return values", async () => {
    const candidates: Candidate[] = [];
    const isCertified = (
      state: Parameters<typeof evidence.isCertified>[0],
      candidate: Candidate,
      ctx: Parameters<typeof evidence.isCertified>[2],
    ): boolean => {
      candidates.push(candidate);
      return evidence.isCertified(state, candidate, ctx);
    };
    expect((await run({}, { isCertified })).broken).toBeUndefined();
    const kinds = (phase: Candidate['phase']): readonly string[] =>
      [
        ...new Set(
          candidates
            .filter((one) => one.phase === phase)
            .flatMap(({ votes }) => votes.map(({ type, signer }) => (signer === 'S1' ? `primary's ${type}` : type))),
        ),
      ].sort();
    expect(kinds('prepared')).toEqual(['prepare', "primary's pre-prepare"]);
    expect(kinds('committed')).toEqual(['commit', "primary's commit"]);
    expect(
      (await run({ mustAnswer: false }, { isCertified: () => Promise.resolve(true) })).error?.fault.summary,
    ).toContain('isCertified must return true or false');
    expect((await run({ mustAnswer: false }, { toEmbed: () => undefined })).error?.fault.summary).toContain(
      'toEmbed must return a list of votes',
    );
    expect((await run({ mustAnswer: false }, { report: () => undefined })).broken?.violation.summary).toContain(
      'reports a value that is not a list of evidence',
    );
  });

  test('makes no progress without certificates and ignores votes with invalid signatures', async () => {
    expect((await run({ settleWithinMs: 900 }, { isCertified: () => false })).broken?.rule.id).toBe('LIVE');
    const signers = new Set<string>();
    const isCertified = (_state: unknown, { votes }: Candidate): boolean => {
      for (const { signer } of votes) signers.add(signer);
      return false;
    };
    const impersonated = signedBy('S4', { ...messagesForA.prepare('S3') });
    await run(
      {
        settleWithinMs: 900,
        mustAnswer: false,
        adversaries: puppet,
        script: injectAll(impersonated, { ...messagesForA.prepare('S4'), view: 0, seq: 2 } as Message),
      },
      { isCertified },
    );
    expect(signers.has('S4')).toBe(false);
  });
});

describe('evidence and gossip messages', () => {
  test('are accepted only if well formed', () => {
    const notice = {
      type: 'evidence',
      evidence: { first: messagesForA.prepare('S4'), second: messagesForB.prepare('S4') },
    };
    for (const message of [
      notice,
      { type: 'gossip', ballots: [] },
      { type: 'gossip', ballots: [messagesForA.prePrepare()] },
      signedBy('S4', { ...messagesForA.prepare('S4'), embeds: [messagesForA.prePrepare()] }),
    ])
      expect(isPbftOrEvidenceMessage(message)).toBe(true);
    for (const message of [
      null,
      { type: 'gossip' },
      { type: 'gossip', ballots: [{ type: 'prepare' }] },
      { type: 'evidence', evidence: { first: messagesForA.prepare('S4') } },
      { ...messagesForA.prepare('S4'), embeds: [3] },
      { ...messagesForA.commit('S4'), embeds: 'all' },
    ])
      expect(isPbftOrEvidenceMessage(message)).toBe(false);
  });

  test('yield all nested ballots through ballotsIn', () => {
    const embedding = signedBy('S3', { ...messagesForA.prepare('S3'), embeds: [messagesForA.prePrepare()] });
    expect(
      ballotsIn({ type: 'gossip', ballots: [embedding, messagesForB.commit('S4')] }).map(
        ({ type, signer }) => `${signer} ${type}`,
      ),
    ).toEqual(['S3 prepare', 'S1 pre-prepare', 'S4 commit']);
    expect(
      ballotsIn({
        type: 'evidence',
        evidence: { first: messagesForA.commit('S4'), second: messagesForB.commit('S4') },
      }),
    ).toHaveLength(2);
  });
});
