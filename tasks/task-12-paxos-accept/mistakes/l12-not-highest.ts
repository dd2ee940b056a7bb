import type { Evidence, Mistake } from '#mistake';

const valueChoiceTest = 'picks the value of the highest ballot reported in the promises';

/**
 * Whether the proposer picks the wrong one of several reported values, but is correct when only one is reported. In the
 * test cases, the proposer's own value is the string 'own'.
 */
const picksLowerBallotValue = ({ rows }: Evidence): boolean =>
  rows({ test: valueChoiceTest, withoutTag: 'falsy-value' }).some(
    ({ value }) => typeof value === 'string' && value !== 'own',
  ) && rows({ test: valueChoiceTest, tag: 'one-accepted-value' }).length === 0;

export const mistake: Mistake = {
  id: 'L12-NOT-HIGHEST',
  title: 'the proposer picks the wrong value when the promises report several',
  symptom:
    'The promises report two values, from an older and a newer ballot. The proposer picks the older value, ' +
    'although the newer one was chosen. This needs three ballots, so it rarely shows up.',
  why:
    'Usually the promises report only one value. Then any rule works: the first, the last, the most common, or ' +
    "the first that isn't null.",
  hints: [
    'Two promises say (1, "a"), and one says (2, "b"). Which of the two values may be chosen already, and why can\'t it be the other?',
    "Propose the value with the highest reported ballot (Paxos Made Simple §2.2, P2c, phase 2 (a)). It doesn't " +
      'matter how many acceptors report a value, or which one replied first.',
    'Keep the highest acceptedN so far, and its value. For each promise with an acceptedN, ask ctx.compare whether it is higher. If so, take both from that promise.',
  ],
  source: 'Paxos Made Simple §2.2 (P2c)',
  step: 1,
  affects: ['chooseValue', 'onAccept'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'chooseValue returns the value of a ballot that is not the highest',
      seen: picksLowerBallotValue,
    },
    {
      kind: 'trace',
      weight: 3,
      says: "a proposer's promises reported two ballots, and it proposed the value of the lower one",
      seen: ({ broke, paxos }) =>
        (broke('P2C') || broke('AGREE')) &&
        paxos.proposals.some(({ wasToldThis, isHighest }) => wasToldThis && !isHighest),
    },
  ],
};
