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
  title: 'a server acts as leader based on stale promises',
  symptom:
    'A server keeps acting as leader after another server is elected with a higher ballot. Its accept requests ' +
    'are always rejected, and its clients wait. Or it proposes under a new ballot without running phase 1.',
  why:
    'Leadership looks like a permanent role. But it is valid for only one ballot, and only until the server sees ' +
    'a higher one.',
  fix:
    'Step down whenever any message carries a ballot above your own: a nack, prepare, accept, decide or ' +
    'heartbeat. This applies to candidates too. To lead again, send a prepare with a new ballot, and count only ' +
    'promises for that ballot.',
  hints: [
    'S1 is the leader with ballot 1, and then promises ballot 2. Under which ballot may it propose now? Which ' +
      'servers have promised that ballot?',
    'A leader may skip phase 1 for later slots only while it uses the ballot that a majority has promised ' +
      '(Paxos Made Simple §3).',
    'Write one function that every handler calls with each ballot that it sees. If the ballot is above ' +
      'state.ballot, set the role to follower and state.ballot to null. In onPromise, compare the request’s n ' +
      'with state.ballot before you count.',
  ],
  source: 'Paxos Made Simple §2.4, §3',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the leader does not step down when it sees a higher ballot',
      seen: ignoresHigherBallot,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'a candidate becomes the leader with promises for an old or abandoned ballot',
      seen: winsWithStalePromises,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a leader saw a higher ballot but did not step down',
      seen: ({ replicas }) => replicas.overruled.some(({ leadsOn: isLeading }) => isLeading),
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a server proposed under a ballot that no majority had promised',
      seen: ({ replicas }) =>
        replicas.proposed.some(({ isOwn, servers, promisesForOthers }) => isOwn && 2 * promisesForOthers <= servers),
    },
  ],
};
