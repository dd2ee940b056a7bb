import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-EARLY-REPLY',
  title: 'success is reported before the configuration is committed',
  symptom:
    'The administrator shuts down a removed server, then the entry is overwritten and the server is needed again.',
  why: 'The configuration takes effect when it is appended, so the change looks finished.',
  hints: [
    'You have appended the entry and replied. What can the next leader still do to it?',
    'A change is complete only once its entry is committed (Raft thesis §4.1).',
    "Reply with success only when commitIndex has reached the new entry's index. Don't check that with state.configuration right after the append: it shows the new entry only after your function returns.",
  ],
  source: 'Raft thesis §4.1',
  step: 3,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
};
