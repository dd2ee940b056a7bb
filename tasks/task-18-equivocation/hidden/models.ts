import { pbftRules, type Explored } from '#harness/suite';
import type { NodeId } from '#tasks/task-18-equivocation';

type Goal = NonNullable<Explored['goals']>[number];

/** The goal that `node` executes a request in some order of events. */
export const canExecute = (node: NodeId): Goal => ({
  node,
  when: [{ field: 'lastExecuted', is: 1 }],
  otherwise: `${node} never reaches lastExecuted = 1`,
  rule: pbftRules.progress,
});

/** The goal that `node` reports the primary in some order of events. */
export const canGetEvidence = (node: NodeId): Goal => ({
  node,
  when: [{ field: 'reported.0.first.signer', is: 'S1' }],
  otherwise: `${node} never reports evidence against the primary`,
  rule: pbftRules.detection,
});
