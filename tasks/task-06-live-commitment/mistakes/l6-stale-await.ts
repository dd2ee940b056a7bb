import type { Call, Code, Mistake, Write } from '#mistake';

/** Finds a leader's sends and index updates that follow an `await` without a new check of the term or role. */
function findUncheckedActions(code: Code): readonly (Write | Call)[] {
  const actions = [...code.writes('matchIndex[]', 'nextIndex[]', 'commitIndex'), ...code.calls('send')].filter(
    ({ afterAwait }) => afterAwait,
  );
  return actions.filter(
    (action) => !action.guards.some((guard) => guard.afterAwait && guard.reads('currentTerm', 'role')),
  );
}

export const mistake: Mistake = {
  id: 'L6-STALE-AWAIT',
  title: 'after an await the code goes on as if this server still led the same term',
  symptom:
    'A reply arrives, or a write ends, after the server has been deposed, perhaps even elected again. It counts the old reply for its new log, commits what too few servers hold, or sends messages as the leader of a term that another server leads.',
  why: 'The line after the await stands right below the one before it, and most of the time nothing happens in between. But the state may have changed, and what the code knew before the await may no longer be true.',
  fix: 'Keep the term and the request in constants before the await. After it, go on only if this server still leads that term.',
  hints: [
    'During your await, this server may have handled a heartbeat of the next leader, and even a whole election. Which of the values that you use afterwards are from before the await, and which are new?',
    'A server may learn of a later term at any time, and steps down at once; a reply from one term doesn’t count in another (Raft §5.1). matchIndex and nextIndex belong to one leadership (Raft Fig. 2, volatile state on leaders).',
    'After every await, check that currentTerm is still the term of the request and that you are still the leader; if not, return. Do this before you change matchIndex, nextIndex or commitIndex, and before you send. In a loop, check again in each round. takeReply makes this check for its own part only.',
  ],
  source: 'Raft §5.1, Fig. 2 (volatile state on leaders)',
  affects: ['replicate', 'propose', 'onReplicated'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a reply from an earlier term raised matchIndex',
      seen: ({ answers }) =>
        answers.some(
          ({ request, after, match: [oldMatch, newMatch] }) => request.term < after.currentTerm && newMatch > oldMatch,
        ),
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'a server sent AppendEntries in a term that it does not lead',
      seen: ({ live }) => live.strays.length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server that no longer leads raised its commitIndex by itself',
      seen: ({ live }) => live.ownCommits.length > 0,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a leader’s knowledge was wrong, or two servers acted as leaders of one term',
      seen: ({ broke }) => ['MATCH-SOUND', 'MAJORITY', 'LM', 'LC', 'SMS', 'LAO', 'ES'].some(broke),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'a leader acts after an await without comparing the term again',
      find: (code) =>
        (['propose', 'replicate'] as const).flatMap((name) => [...findUncheckedActions(code.in(name))])[0],
      examples: {
        wrong: [
          'export async function propose(s, m, ctx) { await ctx.persist(); for (const p of ctx.peers) ctx.send(p, { term: s.currentTerm }); }',
          'export async function replicate(s, ctx) { for (const p of ctx.peers) void one(s, p, ctx); }\nasync function one(s, p, ctx) { const reply = await ctx.rpc(p, {}); if (reply.success) s.matchIndex[p] = 1; }',
        ],
        right: [
          'export async function replicate(s, ctx) { for (const p of ctx.peers) void one(s, p, ctx); }\nasync function one(s, p, ctx) { const term = s.currentTerm; const reply = await ctx.rpc(p, {}); if (s.currentTerm !== term || s.role !== "leader") return; if (reply.success) s.matchIndex[p] = 1; }',
        ],
      },
    },
  ],
};
