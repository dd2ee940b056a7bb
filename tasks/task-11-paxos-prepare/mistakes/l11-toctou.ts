import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-TOCTOU',
  title: "an acceptor's promise can fall back to a lower ballot",
  symptom:
    'An acceptor promises ballot 7, and then overwrites that promise with ballot 5. It then accepts ballots 5 ' +
    'and 6, which breaks its promise to the proposer of ballot 7.',
  why:
    'The code compares the ballots, awaits the disk, and only then sets promised. Two concurrent prepares can ' +
    'both pass the comparison. Or the code sets promised regardless of the comparison.',
  hints: [
    'A prepare for ballot 7 arrives, and one for ballot 5 right after it. What is state.promised after both handlers finish?',
    'After promising a ballot, an acceptor never accepts a lower one (Paxos Made Simple §2.2, phase 1 (b), ' +
      'P1a). So promised must never decrease.',
    "Compare the prepare's ballot with state.promised, and change nothing if it is lower. Otherwise set state.promised right after the comparison, before any await, and nowhere else in onPrepare. Reply with the ballot that you recorded.",
  ],
  source: 'Paxos Made Simple §2.2 (P1a)',
  step: 3,
  affects: ['onPrepare'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a prepare with a lower ballot overwrites state.promised',
      seen: ({ rows }) =>
        rows({
          test: 'promises higher ballots and rejects lower ones',
          tag: 'lower-prepare',
          kind: 'state',
          field: 'promised',
        }).length > 0,
    },
    {
      kind: 'test',
      weight: 1,
      says: 'two prepares that arrive at once leave the wrong promise',
      seen: ({ rows }) => rows({ tag: 'overlapping-calls', kind: 'state', field: 'promised' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'an acceptor lowered its promised ballot',
      seen: ({ broke, paxos }) => broke('PROMISE-MONO') && paxos.lowered.length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the acceptor also fails to promise a higher ballot',
      seen: ({ rows }) =>
        rows({ test: 'promises higher ballots and rejects lower ones', tag: 'higher-prepare' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 0,
      says: 'a lower ballot overwrote a promise before that promise was on disk',
      seen: ({ broke, paxos }) => broke('DUR') && paxos.lowered.length > 0,
    },
  ],
};
