import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-STALL-IS-SPLIT',
  title: 'the attack confuses breaking agreement with breaking progress',
  symptom:
    "The attack's effect does not match its `breaks` field. It claims to break agreement, but no replica executes anything. Or it claims to break progress, but a replica executes a request.",
  why: 'Both attacks make the protocol fail, and the two inequalities look alike.',
  hints: [
    'Take three replicas and quorums of three, and let S3 stay silent. Can two correct replicas execute different requests?',
    'Safety means that nothing bad happens, and doing nothing at all is safe. Liveness means that something good happens in the end. A split breaks safety, a stall breaks liveness (Castro & Liskov 1999, §3 claims the two separately, under different assumptions).',
    'If two quorums may share f replicas or fewer, let the faulty replicas, including the primary, send two groups different requests. Report “agreement”. If Q > n - f, let f backups stay silent, and report “progress”.',
  ],
  source: 'Castro & Liskov 1999, §3',
  step: 3,
  affects: ['findAttack'],
};
