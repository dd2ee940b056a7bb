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
  id: 'G-STALE-AWAIT',
  title: 'the code trusts after an await what was true before it',
  symptom:
    'A leader waits for a write or an answer, and loses its leadership meanwhile. It goes on as a leader all the same: it counts the answer in another term, or sends messages in a term that it doesn’t lead.',
  why: 'The line after the await stands right below the line before it, and reads as if no time had passed.',
  fix: 'Remember the term before the await. After it, go on only if the term and the role are still the same.',
  hints: [
    'While your code waits at the await, what may happen to this server’s term and role?',
    'Terms are Raft’s clock: a leader whose term is over stops acting as one, and doesn’t use in one term what it learnt in another (Raft §5.1).',
    'Keep currentTerm in a constant before the await. Right after the await, compare it with the state’s currentTerm, and check that the role is still leader. Return if either has changed.',
  ],
  source: 'Raft §5.1',
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: 'after a write, a server sent AppendEntries in a term that it doesn’t lead',
      seen: ({ sent }) => sent.some(({ isLate }) => isLate),
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a leader’s knowledge was wrong, or two servers acted as leaders of one term',
      seen: ({ broke }) => ['MATCH-SOUND', 'LM', 'LC', 'SMS', 'LAO', 'ES'].some(broke),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'single calls already go wrong, with nothing in between',
      seen: ({ rows }) => rows().length > 0,
    },
    {
      kind: 'code',
      weight: -4,
      says: 'the code awaits nothing',
      find: (code) => (code.awaits.length === 0 ? code : undefined),
      examples: {
        wrong: ['export function f(s, m, ctx) { void ctx.persist(); return { success: true }; }'],
        right: [
          'export async function f(s, m, ctx) { await ctx.persist(); return { success: true }; }',
          'export function f(s, m, ctx) { return ctx.persist().then(() => ({ success: true })); }',
        ],
      },
    },
    {
      kind: 'code',
      weight: 2,
      says: 'a leader acts after an await without comparing the term again',
      find: (code) =>
        findUncheckedActions(code.in('onClientCommand'))[0] ?? findUncheckedActions(code.in('onAppendEntriesReply'))[0],
      examples: {
        wrong: [
          'export async function onClientCommand(s, m, ctx) { s.log.push(m); await ctx.persist(); for (const p of ctx.peers) ctx.send(p, { term: s.currentTerm }); }',
          'export async function onClientCommand(s, m, ctx) { for (const p of ctx.peers) void ask(s, p, ctx); }\nasync function ask(s, p, ctx) { const reply = await ctx.rpc(p, {}); if (reply.success) s.matchIndex[p] = 1; }',
        ],
        right: [
          `export async function onClientCommand(s, m, ctx) {
            const term = s.currentTerm;
            await ctx.persist();
            if (s.currentTerm !== term || s.role !== 'leader') return;
            for (const p of ctx.peers) ctx.send(p, { term });
          }`,
          'export async function onClientCommand(s, m, ctx) { for (const p of ctx.peers) ctx.send(p, {}); await ctx.persist(); }',
        ],
      },
    },
  ],
};
