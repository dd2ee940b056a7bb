import type { Evidence, Mistake } from '#mistake';

const rejectsUnusualHistory = ({ rows }: Evidence): boolean =>
  rows({ tag: 'unusual-history', kind: 'accuses-correct-history' }).length > 0;
const rejectsValidPromiseOrProposal = ({ rows }: Evidence): boolean =>
  rows({ tag: 'promise-or-value', kind: 'accuses-correct-history' }).length > 0;

export const mistake: Mistake = {
  id: 'L13-TOO-STRONG',
  title: 'the checker enforces more than the four rules',
  symptom:
    'The checker rejects correct histories. Examples: a promise is repeated, acceptors hold different values, ' +
    'a request is resent, or the proposer ignores an extra promise.',
  why:
    'Patterns in typical runs look like rules. Usually promises increase, all acceptors end with the same value, ' +
    'and the proposer uses all promises. The rules require none of this.',
  fix: 'Check the four rules as they are written, and nothing else.',
  hints: [
    'Look at the history that your checker rejected. Can two values be chosen in it? If not, which of your ' +
      'conditions fails, and which rule requires that condition?',
    'P1a: an acceptor accepts nothing below what it has promised. P2c: *some* majority of the promises makes the value safe. Agreement is about what is chosen, not about what acceptors hold (Paxos Made Simple §2.2).',
    'Check promises only when a value is accepted or proposed. For P2c, one suitable majority is enough: it ' +
      'reports no value, or its highest ballot has the proposed value. For agreement, compare only values that a ' +
      'majority has accepted. Two proposals under one ballot break a rule only if their values differ.',
  ],
  source: 'Paxos Made Simple §2.2 (P1a, P2c)',
  step: 1,
  affects: ['checkTrace', 'explore'],
  signals: [
    { kind: 'test', weight: 4, says: 'checkTrace rejects a history that breaks no rule', seen: rejectsUnusualHistory },
    {
      kind: 'test',
      weight: 3,
      says: 'checkTrace rejects a short history with valid promises, proposals and votes',
      seen: rejectsValidPromiseOrProposal,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'checkTrace blames an event, or cites a witness, that breaks no rule',
      seen: ({ rows }) => rows({ kind: ['accuses-correct-history', 'accuses-wrong-event', ''] }).length > 0,
    },
  ],
};
