import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-SEQ-AWAIT',
  title: 'the leader sends to one follower at a time, and waits for its answer before the next',
  symptom:
    'One follower that can’t be reached holds up all that come after it in the list: they get no entries and no heartbeats until its RPC times out. Commits stop, and soon another server starts an election, although a majority is healthy.',
  why: 'A loop with an await in it is the simplest way to write “send to all”. As long as every follower answers within a few milliseconds, nobody notices that the times add up.',
  fix: 'Start all requests at once, and handle each reply when it arrives.',
  hints: [
    'The first follower in your list is unplugged. When does the second one get its message?',
    'A leader sends AppendEntries to its followers in parallel (Raft §5.3), so that a minority of slow servers delays nothing (Raft §2).',
    'Await nothing between the messages of one round. Put all that concerns one follower (its request, the await, and what follows the reply) into an async function, and call it for every peer without waiting. Each call then has to catch its own timeout.',
  ],
  source: 'Raft §2, §5.3',
  affects: ['propose', 'replicate'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'the leader sent to the next follower only when the one before had answered',
      seen: ({ live }) => live.relays.length > 1,
    },
    {
      kind: 'trace',
      weight: -4,
      says: 'while an answer was missing, the leader wrote to nobody at all',
      seen: ({ live }) => live.hushes.some(({ ms }) => ms >= 100),
    },
    {
      kind: 'test',
      weight: 1,
      says: 'followers that are slow or can’t be reached delay the healthy ones',
      seen: ({ broke }) => broke('MAJORITY-IS-ENOUGH') || broke('HEARTBEATS'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'an RPC is awaited, and nothing is started for all peers at once',
      find: (code) => {
        const together = code.calls(
          'Promise.all',
          'Promise.allSettled',
          'Promise.any',
          'Promise.race',
          'runExclusive',
          'map',
          'forEach',
        );
        const [loop] = code.in('replicate').loops;
        const [rpc] = code.in('replicate').calls('rpc');
        return together.length === 0 &&
          rpc !== undefined &&
          code
            .in('replicate')
            .calls('rpc')
            .some(({ afterAwait }) => afterAwait)
          ? loop
          : undefined;
      },
      examples: {
        wrong: [
          'export async function replicate(s, ctx, parts) { await ctx.persist(); for (const peer of ctx.peers) { const reply = await ctx.rpc(peer, {}); take(s, reply); } }',
        ],
        right: [
          'export function replicate(s, ctx, parts) { for (const peer of ctx.peers) ctx.send(peer, {}); }',
          'export async function replicate(s, ctx, parts) { await Promise.all(ctx.peers.map((peer) => ctx.rpc(peer, {}).then((reply) => take(s, reply)))); }',
        ],
      },
    },
  ],
};
