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
  hints: [
    'Which two attempts get the same ballot? What should have made their ballots differ?',
    'Each proposal needs its own ballot. No two proposers may share one, and no proposer may use one twice, even after a restart (Paxos Made Simple §2.2, §2.5).',
    "Every attempt needs a ballot of its own. Build it from a round and the proposer's name; an integer also works, if it reserves enough digits for names up to C99. Each new ballot must be higher than all that this proposer has used, even after a crash or a late message.",
  ],
  fixes: {
    nextBallot:
      "Build a ballot from a higher round and the proposer's name, so that no two proposers get the same one. An integer also works, if it encodes both and reserves enough digits for names up to C99.",
    startPrepare:
      'Create the ballot from lastBallot and ctx.id, and store it in lastBallot. Then call ctx.persist(), and only then send the prepares. Otherwise the next attempt, or a restart, can use the same ballot again.',
    onNack:
      "Set lastBallot to the nack's promised ballot only if lastBallot is null or lower. A nack may be stale, and lowering lastBallot lets the next attempt reuse a ballot.",
  },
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
