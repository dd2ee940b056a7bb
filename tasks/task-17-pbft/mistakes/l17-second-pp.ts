import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-SECOND-PP',
  title: 'a backup accepts a second pre-prepare for the same sequence number',
  symptom:
    'The primary proposes A for sequence number 1, and later B. A backup sends a prepare for both. Different replicas can then commit different requests.',
  why: 'Map.set silently replaces the old value, so the last message wins. In crash-tolerant protocols, it is also normal for a leader to overwrite entries.',
  hints: [
    'A Byzantine primary sends this backup two pre-prepares for one sequence number, first for A and then for B. Which prepares does your code send?',
    'A backup accepts a pre-prepare only if it has not accepted one for the same view and sequence number with a different digest (Castro & Liskov 1999, §4.2).',
    "Before you store a pre-prepare, check whether you have one for this view and sequence number. If so, keep the old one, prepared or not. Don't await between the check and the store, because another pre-prepare may arrive meanwhile.",
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 2,
  affects: ['onPrePrepare'],
};
