import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-TOCTOU',
  title: 'an acceptor’s promise can fall back to a lower ballot',
  symptom:
    'An acceptor promises ballot 7, and then also ballot 5, or 5 replaces 7. It accepts proposals of 5 and 6, though the proposer of 7 was told that it never would.',
  why: 'The code compares the ballots, waits for the disk, and only then records the promise. Two prepares that arrive meanwhile both pass the comparison. Or the code records the ballot first, whatever the comparison says.',
  fix: 'Compare and record in one step, with no await in between. A lower ballot changes nothing.',
  hints: [
    'Ballots 7 and 5 arrive one right after the other, while the disk is slow. What is promised when both handlers have ended?',
    'An acceptor that promises a ballot accepts nothing lower any more (Paxos Made Simple §2.2, phase 1 (b), P1a). So promised only ever grows.',
    'Set state.promised right after the comparison that allows it, before any await, and nowhere else in onPrepare. Then persist, wait if you like, and answer with what you recorded.',
  ],
  source: 'Paxos Made Simple §2.2 (P1a)',
  affects: ['onPrepare'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a lower ballot replaces a higher promise',
      seen: ({ rows }) =>
        rows({
          test: 'promises what is higher, and nothing that is lower',
          tag: 'lower-prepare',
          kind: 'state',
          field: 'promised',
        }).length > 0,
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'an acceptor took its promise back',
      seen: ({ broke, paxos }) => broke('PROMISE-MONO') && paxos.lowered.length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'it refuses what is higher',
      seen: ({ rows }) =>
        rows({ test: 'promises what is higher, and nothing that is lower', tag: 'higher-prepare' }).length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'it can’t tell which of two ballots is higher',
      seen: ({ rows }) => rows({ test: 'can tell which of two ballots is higher' }).length > 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'promised is set after an await, or without a comparison',
      find: (code) =>
        code
          .in('onPrepare')
          .writes('promised')
          .find(({ afterAwait, guards }) => afterAwait || guards.length === 0),
      examples: {
        wrong: [
          'export async function onPrepare(s, { n }, ctx) { if (s.promised !== null && n < s.promised) return; await ctx.persist(); s.promised = n; return { type: "promise", n }; }',
          'export function onPrepare(s, { n }, ctx) { const before = s.promised; s.promised = n; void ctx.persist(); return n < before ? undefined : { type: "promise", n }; }',
        ],
        right: [
          'export async function onPrepare(s, { n }, ctx) { if (s.promised !== null && n < s.promised) return; s.promised = n; await ctx.persist(); return { type: "promise", n }; }',
        ],
      },
    },
  ],
};
