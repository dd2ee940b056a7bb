import type { Evidence, Mistake } from '#mistake';

/** Whether a server fails to step down. A prepare counts only if the acceptor hasn't wrongly rejected others. */
const ignoresHigherBallot = ({ rows, failed }: Evidence): boolean =>
  rows({ kind: 'still-leader' }).some(
    ({ tags }) => !tags.includes('higher-prepare') || !failed('reports its vote in every slot that the prepare covers'),
  );

/** Whether a candidate becomes leader with promises for another ballot, or after it has seen a higher one. */
const winsWithStalePromises = ({ rows }: Evidence): boolean =>
  rows({ tag: ['stale-promise', 'candidate-saw-higher', 'candidate-promised-higher'], kind: 'acts-as-leader' }).length >
    0 && rows({ tag: 'too-few-promises' }).length === 0;

export const mistake: Mistake = {
  id: 'L14-STALE-SKIP',
  title: 'a server acts as leader based on stale promises',
  symptom:
    'A server keeps acting as leader after another server is elected with a higher ballot. Its accept requests ' +
    'are always rejected, and its clients wait. Or it proposes under a new ballot without running phase 1.',
  why:
    'Leadership looks like a permanent role. But it is valid for only one ballot, and only until the server sees ' +
    'a higher one.',
  hints: [
    'Under which ballot does this server act as the leader? Which servers have promised exactly that ballot, and has it seen a higher one since?',
    'A leader may skip phase 1 for later slots only while it uses the ballot that a majority has promised ' +
      '(Paxos Made Simple §3).',
    'When any message shows a ballot above state.ballot, set the role to follower and state.ballot to null. This applies to candidates too. Afterwards, nothing that belongs to the old ballot may count, whether it arrives late or is still stored.',
  ],
  fixes: {
    onBallot:
      "If n is above state.ballot, set the role to follower and state.ballot to null, as a leader and as a candidate. Don't just switch to a higher ballot: no majority has promised that one.",
    onPrepare:
      "When you promise a ballot above state.ballot, step down too: set the role to follower and state.ballot to null. Calling onBallot with the prepare's ballot does that.",
    onAccept:
      "When you accept a ballot above state.ballot, step down too: set the role to follower and state.ballot to null. Calling onBallot with the request's ballot does that.",
    startPrepare:
      'Each ballot needs its own majority of promises. In startPrepare, drop the promises for earlier ballots before you record your own.',
    onPromise:
      "Count a promise only if you are still a candidate, and request.n equals state.ballot by ctx.compare. A promise for one of your earlier ballots doesn't count.",
    onDecide:
      "In onDecide, pass the message's ballot to onBallot. An announcement with a ballot above your own must make you step down, like any other message.",
  },
  source: 'Paxos Made Simple §2.4, §3',
  step: 2,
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
