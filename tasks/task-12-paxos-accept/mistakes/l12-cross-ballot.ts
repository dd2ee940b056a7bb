import type { Mistake } from '#mistake';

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
    'Record each acceptance with its acceptor and its ballot, and count only those of the same ballot, using ctx.compare. The node never clears state.votes, so it can still hold votes of earlier ballots. To use a ballot as a record key, convert it with keyOf(n): otherwise every object becomes “[object Object]”.',
  ],
  fixes: {
    'onAccepted':
      'Record each acceptance with its acceptor and its ballot. Count only acceptances of the same ballot, using ctx.compare: the node never clears state.votes. To use a ballot as a record key, convert it with keyOf(n): otherwise every object becomes “[object Object]”.',
    'startAccept':
      'Leave it to onAccepted to announce a value. Promises that report the same value may report it under different ballots. If you use ctx.rpc, pass each vote to onAccepted with the ballot from its reply, because state.ballot may have changed.',
  },
  source: 'Paxos Made Simple §2.2, §2.3',
  step: 5,
  affects: ['onAccepted', 'startAccept'],
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: 'a proposer learned a value that a majority had accepted, but not under one ballot',
      seen: ({ broke, paxos }) => broke('AGREE') && paxos.mixedQuorums.length > 0,
    },
  ],
};
