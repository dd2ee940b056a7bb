import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-SESSIONS-WIPED',
  title: 'the sessions are lost when the leader steps down',
  fix: 'Change only state.waiting in onSteppedDown. The sessions are replicated state, so only an applied entry may change them.',
  step: 3,
};
