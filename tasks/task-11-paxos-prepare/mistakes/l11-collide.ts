import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-COLLIDE',
  title: 'two attempts can have the same ballot',
  symptom:
    'Two values are proposed under one ballot. Some acceptors accept one value and some the other, without ' +
    'breaking any rule. A learner that counts acceptances for that ballot may learn either value.',
  why:
    'A counter gives increasing ballots, which seems enough. But every proposer counts 1, 2, 3, and an ' +
    'unpersisted counter restarts at 1 after a crash. A late nack may also lower the counter.',
  fix: 'Put the proposer’s name into the ballot. Persist lastBallot before you send the prepare, and never lower it.',
  hints: [
    'C1 and C2 both start, and neither knows of the other. Which ballots do they create? Which ballot does C1 ' +
      'create after a crash?',
    'No two proposers may share a ballot. Each proposer also persists the highest ballot that it has used ' +
      '(Paxos Made Simple §2.5).',
    'Build a ballot from a round and the proposer’s name. An integer also works, if it reserves enough digits for names up to C99. A ballot must be in lastBallot, and on disk, before you use it. Never lower lastBallot.',
  ],
  source: 'Paxos Made Simple §2.5',
  step: 1,
  affects: ['nextBallot', 'startPrepare', 'onNack'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'two proposers create the same ballot',
      seen: ({ rows }) => rows({ kind: 'ballot-collision' }).length > 0,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'the proposer sends a prepare before it persists the new ballot',
      seen: ({ rows }) =>
        rows({ test: 'persists a new ballot and sends prepares to at least a majority', kind: 'sent-before-write' })
          .length > 0,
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
      says: 'a late nack overwrites lastBallot when it should stay unchanged',
      seen: ({ cause }) =>
        cause?.function === 'onNack' &&
        cause.deviations?.[0]?.field === 'lastBallot' &&
        cause.deviations[0].shouldChange === false,
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'a proposer started a ballot that had already been used',
      seen: ({ broke, paxos }) => broke('BALLOT-UNIQUE') && paxos.begun.some(({ reused }) => reused !== undefined),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'compareBallots already orders ballots incorrectly',
      seen: ({ rows }) => rows({ test: 'compares ballots in the correct order', kind: 'wrong-order' }).length > 0,
    },
  ],
};
