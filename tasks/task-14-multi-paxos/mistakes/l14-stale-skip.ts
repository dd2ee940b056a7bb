import type { Evidence, Mistake } from '#mistake';

const leadershipTest = 'leads by a majority for this very ballot, until it hears of a higher one';

/**
 * Whether a leader fails to step down on a message with a higher ballot. A prepare or accept counts only if its own
 * test did not fail, because the acceptor may have wrongly rejected it.
 */
const ignoresHigherBallot = ({ rows, failed }: Evidence): boolean => {
  const staysLeader = (tag: string): boolean => rows({ test: leadershipTest, tag, kind: 'still-leader' }).length > 0;
  if (staysLeader('higher-ballot-seen') || staysLeader('higher-decide')) return true;
  if (staysLeader('higher-prepare') && !failed('promises for all slots, and tells of each')) return true;
  return staysLeader('higher-accept') && !failed('accepts slot by slot, under one promise');
};

/** Whether a candidate becomes leader with promises for another ballot, or after it has seen a higher one. */
const winsWithStalePromises = ({ rows, failed }: Evidence): boolean => {
  const wins = (tag: string): boolean => rows({ test: leadershipTest, tag, kind: 'acts-as-leader' }).length > 0;
  if (wins('stale-promise') || wins('candidate-saw-higher')) return true;
  return wins('candidate-promised-higher') && !failed('promises for all slots, and tells of each');
};

export const mistake: Mistake = {
  id: 'L14-STALE-SKIP',
  title: 'a server leads by promises that are out of date, or for another ballot',
  symptom:
    'A server goes on leading while another one leads under a higher ballot. Its accept requests are refused for ever, and its clients wait. Or it takes a new ballot, and proposes under it without having asked anybody.',
  why: '“I lead” looks like a lasting property of a server. But it is about one ballot: a majority has promised it, and this server has heard of no higher one.',
  fix: 'Stop leading, or trying to lead, whenever any message carries a ballot above your own: a refusal, a prepare, an accept, a decision, a heartbeat. Begin again with a prepare under a new ballot, and count only promises for that one.',
  hints: [
    'S1 leads under ballot 1. It is asked to promise ballot 2, and does. Under which ballot may it propose now, and who has promised that one?',
    'A leader need not repeat phase 1 for later instances while it uses the same proposal number, whose prepare a majority has answered (Paxos Made Simple §3).',
    'Write one function that all handlers call with every ballot that they meet. If the ballot is above state.ballot, set the role to follower and state.ballot to null. In onPromise, compare the request’s n with state.ballot before you count.',
  ],
  source: 'Paxos Made Simple §2.4, §3',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a leader heard of a higher ballot, and goes on leading',
      seen: ignoresHigherBallot,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'it leads by promises that are not for its current ballot',
      seen: winsWithStalePromises,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a leader heard of a higher ballot, and went on leading',
      seen: ({ replicas }) => replicas.overruled.some(({ leadsOn: isLeading }) => isLeading),
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a server proposed under a ballot that no majority had promised it',
      seen: ({ replicas }) =>
        replicas.proposed.some(({ isOwn, servers, promisesForOthers }) => isOwn && 2 * promisesForOthers <= servers),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code counts promises for any ballot',
      find: (code) => {
        const handler = code.in('onPromise');
        // If `onPromise` never changes the role, it is unused: the solution awaits the promises with `ctx.rpc` instead.
        if (handler.writes('role').length === 0) return undefined;
        return handler.calls('compare').some(({ args }) => args.some((arg) => arg.reads('ballot')))
          ? undefined
          : handler;
      },
      examples: {
        wrong: [
          "export function onPromise(s, { from, reply }, ctx) { s.promises[from] = reply.accepted; if (Object.keys(s.promises).length > 1) s.role = 'leader'; }",
        ],
        right: [
          "export function onPromise(s, { from, request, reply }, ctx) { if (ctx.compare(request.n, s.ballot) !== 0) return; s.promises[from] = reply.accepted; s.role = 'leader'; }",
        ],
      },
    },
  ],
};
