import type { Rule } from '../../harness/trace/checker.ts';

const PAPER = 'Castro & Liskov 1999';

export const viewChangeRules = {
  report: { id: 'REPORT-PREPARED', name: 'A VIEW-CHANGE reports every prepared request', source: `${PAPER}, §4.4` },
  proof: { id: 'VALID-VIEW-CHANGE', name: 'A VIEW-CHANGE proves each of its claims', source: `${PAPER}, §4.4` },
  plan: {
    id: 'NEW-VIEW-PLAN',
    name: 'Each sequence number gets its latest prepared request, or a null request',
    source: `${PAPER}, §4.4`,
  },
  verification: {
    id: 'VALID-NEW-VIEW',
    name: 'A backup verifies a NEW-VIEW by recomputing it',
    source: `${PAPER}, §4.4`,
  },
  leaving: {
    id: 'LEAVE-VIEW',
    name: 'A replica leaves its view on a timeout, or when f + 1 other replicas ask for a later view',
    source: `${PAPER}, §4.4, §4.5.2`,
  },
  entering: {
    id: 'ENTER-VIEW',
    name: 'A view starts once, from 2f + 1 VIEW-CHANGE messages',
    source: `${PAPER}, §4.4`,
  },
  timer: {
    id: 'VIEW-TIMER',
    name: 'The view-change timer starts once there is a quorum, and doubles with each view',
    source: `${PAPER}, §4.5.2`,
  },
  survival: {
    id: 'COMMIT-KEPT',
    name: 'A committed request keeps its sequence number in later views',
    source: `${PAPER}, §4.5.1`,
  },
  progress: {
    id: 'LIVE',
    name: 'Progress',
    statement: 'The correct replicas replace a faulty primary, and eventually execute every request',
    source: `${PAPER}, §4.5.2`,
  },
} as const satisfies Record<string, Rule>;

/** The checkers that every correct solution satisfies, causes before their consequences. */
export const viewChangeInvariants: readonly string[] = ['NO-EQUIV', 'COMMIT-KEPT', 'BFT-AGREE', 'BFT-RESULT'];
