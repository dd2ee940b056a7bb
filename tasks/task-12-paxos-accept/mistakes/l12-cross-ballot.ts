import type { Evidence, Mistake } from '#mistake';

/**
 * Whether the proposer adds up acceptances from different ballots, but passes the test cases with too few acceptors.
 */
const countsAcrossBallots = ({ rows }: Evidence): boolean =>
  rows({ tag: ['votes-across-ballots', 'different-values'] }).some(
    ({ kind, field }) => kind === 'state' && field === 'chosen',
  ) && rows({ tag: 'too-few-acceptors' }).length === 0;

/** Whether proposing fails only when the promises report the same value under two ballots. */
const treatsReportedValueAsChosen = ({ rows }: Evidence): boolean => {
  const failedRows = rows({ test: 'sends the same accept request to at least a majority' });
  return failedRows.length > 0 && failedRows.every(({ tags }) => tags.includes('reported-under-two-ballots'));
};

export const mistake: Mistake = {
  id: 'L12-CROSS-BALLOT',
  title: 'acceptances under different ballots are counted together',
  symptom:
    'A proposer reports a value as chosen too early: one acceptor accepted it under ballot 1, and another ' +
    'under ballot 3. A later proposer sees a different value from ballot 2, and gets that value chosen.',
  why: 'Two of three acceptors have accepted "v". That looks like a majority for "v", and most of the time it is one.',
  hints: [
    'Suppose that one acceptor has accepted "v" in ballot 1, another "w" in ballot 2, and the third "v" in ballot ' +
      '3. A rival gets promises from the first two. Which value must it propose? So which votes may you count ' +
      'together?',
    'A value is chosen only when a majority of the acceptors has accepted it under the same ballot (Paxos Made ' +
      'Simple §2.2, §2.3).',
    'A value is chosen only by a majority of acceptances under one ballot. Record each acceptance with its acceptor and its ballot, and count only those of the same ballot, using ctx.compare. To use a ballot as a record key, convert it with keyOf(n): otherwise every object becomes “[object Object]”.',
  ],
  fixes: {
    onAccepted:
      'Record each acceptance with its acceptor and its ballot. Count only acceptances of the same ballot, using ctx.compare. To use a ballot as a record key, convert it with keyOf(n): otherwise every object becomes “[object Object]”.',
    startAccept:
      'Leave it to onAccepted to announce a value. Promises that report the same value may report it under different ballots. If you use ctx.rpc, pass each vote to onAccepted with the ballot from its reply, because state.ballot may have changed.',
  },
  source: 'Paxos Made Simple §2.2, §2.3',
  step: 5,
  affects: ['onAccepted', 'startAccept'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the proposer learns a value that has no majority under any single ballot',
      seen: countsAcrossBallots,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the proposer treats a value as chosen when promises report it under two different ballots',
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
  ],
};
