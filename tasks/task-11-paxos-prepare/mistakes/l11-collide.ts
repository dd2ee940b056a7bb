import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-COLLIDE',
  title: 'two attempts can have the same ballot',
  symptom:
    'Two values are proposed under one ballot. Some acceptors accept one and some the other, and none of them breaks a rule. A learner that counts acceptances of that ballot may learn either value.',
  why: 'A counter gives rising ballots, and that seems to be enough. But every proposer counts 1, 2, 3, and after a crash it starts again at 1, unless its disk remembers. Or a late refusal sets the counter back.',
  fix: 'Put the proposer’s name into the ballot. And before the prepare leaves, write to disk what the next ballot has to be above, and never lower that.',
  hints: [
    'C1 and C2 both begin, and have never heard of each other. Which ballots do they make? And which one does C1 make after a crash?',
    'Different proposers choose their numbers from disjoint sets, and each remembers in stable storage the highest number that it has tried (Paxos Made Simple §2.5).',
    'Make a ballot from a round and its proposer’s name. One whole number works too, if the name has its own digits in it, enough for C99. Set lastBallot and persist before you send the first prepare. In onNack, only ever raise it.',
  ],
  source: 'Paxos Made Simple §2.5',
  affects: ['nextBallot', 'startPrepare', 'onNack'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'two proposers make the same ballot',
      seen: ({ rows }) => rows({ test: 'makes ballots that nobody else makes', kind: 'ballot-collision' }).length > 0,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'a proposer sends a new ballot before it has anything of it on disk',
      seen: ({ rows }) =>
        rows({ test: 'begins with a new ballot, and asks the acceptors', kind: 'sent-before-write' }).length > 0,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'the next attempt uses the same ballot again',
      seen: ({ rows }) => rows({ kind: 'ballot-not-higher', details: { isReused: true } }).length > 0,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'a late refusal takes back the last ballot that the proposer made',
      seen: ({ cause }) =>
        cause?.function === 'onNack' &&
        cause.deviations?.[0]?.field === 'lastBallot' &&
        cause.deviations[0].shouldChange === false,
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'a proposer began with a ballot that was used already',
      seen: ({ broke, paxos }) => broke('BALLOT-UNIQUE') && paxos.begun.some(({ reused }) => reused !== undefined),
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
      says: 'this function sends a ballot and writes nothing',
      find: (code) => {
        const beginning = code.in('startPrepare');
        return beginning.calls('persist').length === 0 && beginning.calls('send', 'rpc').length > 0
          ? beginning
          : undefined;
      },
      examples: {
        wrong: [
          "export function startPrepare(s, ctx) { s.ballot = s.lastBallot = nextBallot(s.lastBallot, ctx.id); for (const to of ctx.peers) ctx.send(to, { type: 'prepare', n: s.ballot }); }",
        ],
        right: [
          "export function startPrepare(s, ctx) { s.ballot = s.lastBallot = nextBallot(s.lastBallot, ctx.id); void ctx.persist(); for (const to of ctx.peers) ctx.send(to, { type: 'prepare', n: s.ballot }); }",
        ],
      },
    },
  ],
};
