import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-LOCK-RPC',
  title: 'the leader holds a lock while it waits for an RPC',
  symptom:
    'While one follower doesn’t answer, the leader does nothing: no heartbeats, no entries, no clients’ commands. The healthy followers hear nothing for an election timeout and elect another leader. If two servers call each other, both may wait for ever.',
  why: 'The lock keeps the state unchanged between the request and the reply, which looks safe. But the RPC takes as long as the other server and the network need, and everything that needs the lock waits too.',
  fix: 'Build the request under the lock, release the lock, then send and wait. Take the lock again for the reply, and first check that you still lead the term of the request.',
  hints: [
    'A follower takes a second to answer. What can the leader do during that second?',
    'A leader sends periodic heartbeats to all its followers to prevent elections (Raft §5.2), and a minority of slow servers need not slow the others down (Raft §2). Neither works while a lock that everything needs is held during an RPC.',
    'Inside runExclusive, await no RPC and nothing that contains one. The same goes for a flag that makes the next round wait for the last. Split the critical section in two: one builds the request, the other takes the reply, after it has checked the term and the role again.',
  ],
  source: 'Raft §2, §5.2',
  affects: ['replicate', 'onReplicated', 'propose'],
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: 'while the leader waited for a reply, it sent nothing to anybody for more than a heartbeat',
      seen: ({ live }) => live.hushes.some(({ ms }) => ms >= 100),
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a client’s command was not even appended until something else was done',
      seen: ({ live }) => live.lateAppends.some(({ ms }) => ms >= 20),
    },
    {
      kind: 'test',
      weight: 1,
      says: 'no leader failed, but there was another election',
      seen: ({ broke }) => broke('HEARTBEATS'),
    },
    {
      kind: 'code',
      weight: -4,
      says: 'nothing is awaited in an RPC, or there is no lock',
      find: (code) => (code.calls('rpc').length === 0 ? code : undefined),
      examples: {
        wrong: ['export function replicate(s, ctx) { for (const p of ctx.peers) ctx.send(p, {}); }'],
        right: ['export async function replicate(s, ctx) { await ctx.runExclusive(() => ctx.rpc("S2", {})); }'],
      },
    },
    {
      kind: 'code',
      weight: 2,
      says: 'an RPC is made inside runExclusive',
      find: (code) => code.calls('runExclusive').find(({ args }) => args.some((arg) => arg.calls('rpc').length > 0)),
      examples: {
        wrong: [
          'export function replicate(s, ctx) { for (const p of ctx.peers) void ctx.runExclusive(async () => { take(s, await ctx.rpc(p, {})); }); }',
        ],
        right: [
          'export async function replicate(s, ctx) { const m = await ctx.runExclusive(() => make(s)); const reply = await ctx.rpc("S2", m); await ctx.runExclusive(() => take(s, reply)); }\nfunction make(s) { return { term: s.currentTerm }; }\nfunction take(s, reply) { s.own.reply = reply; }',
        ],
      },
    },
  ],
};
