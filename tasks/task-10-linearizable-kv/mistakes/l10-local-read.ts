import type { Evidence, Mistake } from '#mistake';

/** An upper bound on any lease: the longest election timeout, measured on the slowest clock. */
const LEASE_MS_MAX = 400;

/**
 * Whether a read was answered immediately by a non-leader, or by a leader whose last acknowledgement by a majority is
 * too old for a lease.
 */
const servesReadLocally = ({ clients }: Evidence): boolean =>
  clients.reads.some(
    ({ isLogged, isAtOnce, wasLeader, confirmedMsAgo }) =>
      !isLogged && isAtOnce && (!wasLeader || confirmedMsAgo > LEASE_MS_MAX),
  );

export const mistake: Mistake = {
  id: 'L10-LOCAL-READ',
  title: 'a server answers reads from its own memory, and can’t know whether it still leads',
  symptom:
    'A leader is cut off from the others, but a client still reaches it. The others elect a new leader and take writes. The client reads at the old leader, and gets a value that was overwritten long ago.',
  why: 'The machine is right there, the server leads, and everything in the machine is committed. But a server can’t tell from its own memory whether it still leads.',
  fix: 'Put reads through the log like writes. Or note commitIndex, and then send a round of messages. When a majority has answered that it still follows in this term, wait until lastApplied has reached the noted index, and only then read.',
  hints: [
    'S1 led a moment ago. What has to happen at S2 and S3 before another server leads, and which part of that does S1 notice while the network is cut?',
    'Before it answers a read, a leader must make sure that it has not been deposed: it exchanges messages with a majority of the cluster (Raft §8, thesis §6.4).',
    'In onRequest, treat a read like a write: propose a get, and answer with the machine’s result when that entry is applied. If you answer by ctx.query instead, first send the peers a round of messages, begun after the read came, and wait until a majority has answered it in your term.',
  ],
  source: 'Raft §8; thesis §6.4',
  affects: ['onRequest'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a server that has heard from nobody answers a read',
      seen: ({ rows }) =>
        rows({ test: 'answers no read from one server’s memory alone', kind: 'premature-reply' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server that nobody had followed for long answered a read at once',
      seen: servesReadLocally,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code asks the machine, but no other server',
      find: (code) => {
        const handler = code.in('onRequest');
        return handler.calls('rpc', 'send').length === 0 ? handler.calls('query')[0] : undefined;
      },
      examples: {
        wrong: [
          'export function onRequest(s, r, ctx) { if (r.type === "read") return toReply(r, ctx.query(s, { op: "get", key: r.key })); ctx.propose(r, c); }',
        ],
        right: [
          'export async function onRequest(s, r, ctx) { await ctx.propose(r, { op: "get", key: r.key }); }',
          'export async function onRequest(s, r, ctx) { await Promise.any(ctx.peers.map((p) => ctx.rpc(p, m))); return toReply(r, ctx.query(s, { op: "get", key: r.key })); }',
        ],
      },
    },
  ],
};
