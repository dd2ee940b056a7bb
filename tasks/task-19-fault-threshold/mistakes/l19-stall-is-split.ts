import type { Evidence, Mistake } from '#mistake';

/**
 * Whether, in a failed test case, the code wrongly gives some quorum size this verdict. That would explain a failed
 * attack by itself.
 */
const givesWrongVerdict = ({ rows }: Evidence, verdict: string): boolean =>
  rows().some(({ details }) => Array.isArray(details[verdict]) && details[verdict].length > 0);

/** Whether an attack claims to break agreement where the quorum size is safe but not live. */
const mistakesStallForDisagreement = (evidence: Evidence): boolean =>
  evidence.rows({ kind: 'failed-attack', details: { breaks: 'agreement', isSafe: true, isLive: false } }).length > 0 &&
  !givesWrongVerdict(evidence, 'unsafe');

/** Whether an attack claims to break progress where the quorum size is live but not safe. */
const mistakesDisagreementForStall = (evidence: Evidence): boolean =>
  evidence.rows({ kind: 'failed-attack', details: { breaks: 'progress', isSafe: false, isLive: true } }).length > 0 &&
  !givesWrongVerdict(evidence, 'not live');

export const mistake: Mistake = {
  id: 'L19-STALL-IS-SPLIT',
  title: 'an attack on progress is called one on agreement, or the other way round',
  symptom:
    'The attack does something else than it says. Either nobody executes anything, and so nobody disagrees; or a replica executes something where none should.',
  why: 'Both end in “it doesn’t work”, and the two inequalities look alike.',
  fix: 'If quorums are too small, liars can make two of them decide different things: that breaks agreement. If they are too large, every quorum waits for a silent replica: that breaks progress. Say which of the two your attack breaks, and attack that one.',
  hints: [
    'Three replicas with quorums of three, and S3 keeps silent. Which two correct replicas execute different requests?',
    'Safety means that nothing bad happens, and doing nothing at all is safe. Liveness means that something good happens in the end. A split breaks safety, a stall breaks liveness (Castro & Liskov §3 claims the two separately, under different assumptions).',
    'Where two quorums may share f replicas or fewer, let the primary and its friends tell two halves two different things, and say “agreement”. Where n - f replicas are no quorum, let f backups keep silent, and say “progress”.',
  ],
  source: 'Castro & Liskov 1999, §3',
  affects: ['findAttack'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it says that the attack breaks agreement, where it can only break progress',
      seen: mistakesStallForDisagreement,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'it says that the attack breaks progress, where it can only break agreement',
      seen: mistakesDisagreementForStall,
    },
  ],
};
