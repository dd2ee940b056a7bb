import { TEXT } from '../report/views/shared-texts.ts';
import type { Standstill } from './progress-monitor.ts';

interface Circumstances {
  readonly runsLearnerCode: boolean;
  readonly hasRandomFaults: boolean;
}

/** Says why a live run makes no progress, and what to press. It names a cause only if the run proves it. */
export function explainStandstill(standstill: Standstill, { runsLearnerCode, hasRandomFaults }: Circumstances): string {
  const { obstacle, precedesFaults, hasEverProgressed, needsRepair, hasFatalLoss } = standstill;
  if (precedesFaults)
    return `The cluster makes no progress, and no fault has caused that. ${runsLearnerCode ? 'Your code may be unfinished: grade it to see what is missing.' : `Press ${TEXT.startOver}.`}`;
  if (runsLearnerCode && !hasEverProgressed)
    return `${obstacle ? `${obstacle.reason} But your code made no progress before that either.` : 'Your code has made no progress in this run.'} Press ${TEXT.startOver}, and grade it if it also stalls without faults.`;
  if (obstacle && hasFatalLoss)
    return `${obstacle.reason} Repair won't resend the lost messages, so press ${TEXT.startOver}.`;
  if (obstacle) return `${obstacle.reason} Press ${obstacle.isPermanent ? TEXT.startOver : 'Repair'}.`;
  const advice = runsLearnerCode ? ' The cause may be in your code: grade it to find out.' : '';
  if (hasFatalLoss)
    return `No request finishes. Messages were lost, and this task doesn't require resending them, so one gap can block all later requests. Press ${TEXT.startOver}.${advice}`;
  if (hasRandomFaults)
    return 'The cluster makes no progress at the moment. Turn off Random faults and press Repair, to see whether it recovers.';
  return needsRepair
    ? `The cluster makes no progress. Press Repair, to see whether it recovers.${advice}`
    : `Everything is repaired, but the cluster has not recovered yet. Press ${TEXT.startOver} if it doesn't.${advice}`;
}
