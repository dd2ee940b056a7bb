import type { Evidence, Mistake } from '#mistake';

const tooStrong = 'asks for nothing that the rules don’t ask for';
const oneBallot = 'sees where a promise or a ballot’s one value is broken';

const asksForMore = ({ rows }: Evidence): boolean =>
  rows({ test: tooStrong, kind: 'accuses-correct-history' }).length > 0;
const takesRepetition = ({ rows }: Evidence): boolean =>
  rows({ test: oneBallot, kind: 'accuses-correct-history' }).length > 0;

export const mistake: Mistake = {
  id: 'L13-TOO-STRONG',
  title: 'the checker demands more than the rules do',
  symptom:
    'Correct runs are accused: a promise was given twice, acceptors hold different values, a request was sent again, or nobody needed some promise.',
  why: 'Most runs look tidy, and whatever is true of them looks like a rule: promises rise, all acceptors end up with the same value, the proposer takes the highest value of all promises.',
  fix: 'Check the four rules as they are written, and nothing else.',
  hints: [
    'Take the run that you accuse. Can two values be chosen in it? If not, which of your conditions fails, and which rule asks for that condition?',
    'P1a: an acceptor accepts nothing below what it has promised. P2c: *some* majority of the promises makes the value safe. Agreement is about what is chosen, not about what acceptors hold (Paxos Made Simple §2.2).',
    'Look at promises only when something is accepted or proposed. For P2c it is enough that one majority tells of nothing, or of nothing higher than a ballot with this value. For agreement, compare only values that a majority has accepted. Two proposals under one ballot break a rule only if their values differ.',
  ],
  source: 'Paxos Made Simple §2.2 (P1a, P2c)',
  affects: ['checkTrace', 'explore'],
  signals: [
    { kind: 'test', weight: 4, says: 'it accuses a run that keeps all the rules', seen: asksForMore },
    { kind: 'test', weight: 3, says: 'it accuses a run in which a ballot only repeats itself', seen: takesRepetition },
  ],
};
