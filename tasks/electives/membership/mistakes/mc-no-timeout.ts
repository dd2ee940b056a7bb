import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-NO-TIMEOUT',
  title: "the leader never gives up on a server that can't catch up",
  symptom: 'One request for an unreachable or slow server blocks every later change.',
  why: 'The code waits for a quick round. But a dead server never finishes a round, and a slow server never finishes one quickly.',
  hints: [
    'The new server is switched off, or is always slow. When does the administrator get a reply?',
    'The leader aborts the change if the server is unavailable or too slow (Raft thesis §4.2.1).',
    'Record when the new server\'s matchIndex last grew, and count the rounds. If it has not grown for too long, or the last allowed round was too slow, reply with the error "timeout" and end the change. The lesson gives both limits.',
  ],
  source: 'Raft thesis §4.2.1',
  step: 5,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
};
