import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-LEFTOVER',
  title: 'a leader that steps down does not both answer and forget its unfinished change',
  symptom:
    'The administrator gets no reply. Or the server resumes the old change in a later term, and skips the checks for starting a change.',
  why: 'state.own is erased by a crash, but not by an election.',
  hints: [
    'You are deposed during a change, and elected again. What is in state.own, and who is still waiting?',
    'An uncommitted configuration may or may not survive a change of leader (Raft thesis §4.1).',
    'In onSteppedDown, however far the change has come, reply unknown to the saved request and delete the change from state.own.',
  ],
  source: 'Raft thesis §4.1',
  step: 4,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
};
