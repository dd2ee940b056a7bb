import type { Evidence, Mistake } from '#mistake';

const learningTest = 'learns what a majority has accepted under one ballot';

/**
 * Whether the proposer adds up acceptances from different ballots, but passes the test cases with too few acceptors.
 */
const countsAcrossBallots = ({ rows }: Evidence): boolean =>
  rows({ test: learningTest, tag: 'votes-across-ballots' }).some(
    ({ kind, field }) => kind === 'state' && field === 'chosen',
  ) && rows({ test: learningTest, tag: 'too-few-acceptors' }).length === 0;

/** Whether proposing fails only when the promises report the same value under two ballots. */
const treatsReportedValueAsChosen = ({ rows }: Evidence): boolean => {
  const wrong = rows({ test: 'asks for one value under its ballot' });
  return wrong.length > 0 && wrong.every(({ tags }) => tags.includes('reported-under-two-ballots'));
};

export const mistake: Mistake = {
  id: 'L12-CROSS-BALLOT',
  title: 'acceptances under different ballots are counted together',
  symptom:
    'A proposer reports a value as chosen, and it isn’t: one acceptor has accepted it under ballot 1, another under ballot 3. A later ballot hears of a different value, of ballot 2, and gets that one chosen.',
  why: 'Two of three acceptors have accepted "v". That looks like a majority for "v", and most of the time it is one.',
  fix: 'Count acceptors by ballot. The ballot tells you the value, because each ballot has only one.',
  hints: [
    'S1 has accepted (1, "v"), S2 (3, "v") and S3 (2, "w"). Ballot 4 hears S1 and S3. Which value does it propose?',
    'A value is chosen when a single proposal, number and value, has been accepted by a majority of the acceptors (Paxos Made Simple §2.2, §2.3).',
    'For each acceptor, remember under which ballot it has accepted, or for each ballot, which acceptors have. Add up only those of the same ballot, by ctx.compare. (A ballot may be an object, and as a key of a record every object is “[object Object]”.)',
  ],
  source: 'Paxos Made Simple §2.2, §2.3',
  affects: ['onAccepted', 'startAccept'],
  signals: [
    { kind: 'test', weight: 4, says: 'it learns a value that no ballot has a majority for', seen: countsAcrossBallots },
    {
      kind: 'test',
      weight: 4,
      says: 'promises that tell of one value under two ballots count as a choice',
      seen: treatsReportedValueAsChosen,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a proposer learned a value that a majority had accepted, but not under one ballot',
      seen: ({ broke, paxos }) =>
        broke('AGREE') &&
        paxos.learned.some(({ votes, votesOfAll, servers }) => 2 * votes <= servers && 2 * votesOfAll > servers),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code ignores the ballot of an acceptance',
      find: (code) => {
        const learner = code.in('onAccepted');
        return learner.reads('$1.n') ? undefined : learner;
      },
      examples: {
        wrong: [
          'export function onAccepted(s, { from, v }, ctx) { s.votes[from] = v; if (Object.values(s.votes).filter((one) => one === v).length > ctx.peers.length / 2) s.chosen = { v }; }',
        ],
        right: [
          'export function onAccepted(s, { from, n, v }, ctx) { s.votes[from] = n; if (Object.values(s.votes).filter((one) => ctx.compare(one, n) === 0).length > ctx.peers.length / 2) s.chosen = { v }; }',
        ],
      },
    },
  ],
};
