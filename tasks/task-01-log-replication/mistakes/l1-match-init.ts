import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-MATCH-INIT',
  title: 'a new leader starts with matchIndex above 0, before any follower has confirmed anything',
  symptom:
    'A new leader believes that its followers hold entries that they have never confirmed to it. It may commit an entry that no majority holds, and may take a true refusal for a late one.',
  why: 'nextIndex and matchIndex usually differ by one, so they are initialised that way too. Or commitIndex, or a value from an earlier leadership, looks like a safe start.',
  fix: 'Set matchIndex to 0 for every peer at the start of each leadership. Only nextIndex starts at the end of the log.',
  hints: [
    'What does a new leader know about the log of a follower that has not answered it yet?',
    'matchIndex starts at 0 and rises with each success; nextIndex starts at the leader’s last index + 1 and may be wrong. Both are reinitialised after each election (Raft Fig. 2, volatile state on leaders).',
    'In becomeLeader, set matchIndex to 0 for every peer, whatever it was before. Don’t derive it from the log’s length, from commitIndex or from an earlier leadership.',
  ],
  source: 'Raft Fig. 2 (volatile state on leaders)',
  affects: ['becomeLeader'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'right after an election matchIndex is not 0',
      seen: ({ rows }) =>
        rows({ test: 'starts each leadership knowing nothing about its followers', kind: 'match-index' }).some(
          ({ details: { actual, expected } }) => expected === 0 && Number(actual) > 0,
        ),
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a server began to lead with a matchIndex above 0',
      seen: ({ elections }) =>
        elections.some(({ after }) => Object.values(after.matchIndex).some((index) => index > 0)),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'matchIndex starts from something other than 0',
      find: (code) =>
        code
          .in('becomeLeader')
          .writes('matchIndex', 'matchIndex[]')
          .find(({ value }) => value?.reads('lastIndex', 'log.length', 'nextIndex', 'commitIndex', 'matchIndex')),
      examples: {
        wrong: [
          'export function becomeLeader(s, ctx) { const end = ctx.log.lastIndex(s); for (const p of ctx.peers) s.matchIndex[p] = end; }',
          'export function becomeLeader(s, ctx) { s.matchIndex = Object.fromEntries(ctx.peers.map((p) => [p, s.commitIndex])); }',
          'export function becomeLeader(s, ctx) { for (const p of ctx.peers) { s.nextIndex[p] = s.log.length + 1; s.matchIndex[p] = s.nextIndex[p] - 1; } }',
        ],
        right: [
          'export function becomeLeader(s, ctx) { const last = s.log.length; for (const p of ctx.peers) { s.nextIndex[p] = last + 1; s.matchIndex[p] = 0; } }',
          'export function becomeLeader(s, ctx) { s.matchIndex = {}; s.nextIndex = {}; for (const p of ctx.peers) s.nextIndex[p] = ctx.log.lastIndex(s) + 1; }',
        ],
      },
    },
  ],
};
