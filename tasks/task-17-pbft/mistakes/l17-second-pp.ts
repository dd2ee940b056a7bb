import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-SECOND-PP',
  title: 'a second pre-prepare for the same number is accepted',
  symptom:
    'The primary proposes A under number 1, and later B. A backup sends a prepare for both. With one liar and one such backup, different replicas commit different requests.',
  why: 'The last message seems to be the valid one: a Map’s set simply replaces the old value, and in crash-fault protocols a leader may correct itself.',
  fix: 'Keep the first valid pre-prepare. Refuse another digest for the same view and number, whatever became of the first.',
  hints: [
    'Two certificates of three out of four replicas share two, and one of these may lie. What must the other one promise, so that A and B can’t both be committed?',
    'A backup accepts a pre-prepare only if it has not accepted one for the same view and sequence number with a different digest (Castro & Liskov 1999, §4.2).',
    'Before you store a pre-prepare, check whether you have one for this view and number. If so, keep the old one, prepared or not. Await nothing between this check and the storing: another pre-prepare may come in between.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  affects: ['onPrePrepare'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it sends prepares for two requests under one number',
      seen: ({ rows }) =>
        rows({
          test: 'keeps to the first pre-prepare of a number',
          tag: 'conflicting-pre-prepare',
          kind: 'unexpected-prepare',
        }).length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a correct replica had voted for two digests under one view and number',
      seen: ({ pbft }) => pbft.certificates.some(({ accepted }) => accepted > 1),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a backup sent prepares for two requests under one number',
      seen: ({ pbft }) => pbft.secondPrepares.length > 0,
    },
    { kind: 'rule', weight: 2, says: 'a correct replica contradicted itself', seen: ({ broke }) => broke('NO-EQUIV') },
  ],
};
