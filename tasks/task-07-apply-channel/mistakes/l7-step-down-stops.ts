import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-STEP-DOWN-STOPS',
  title: 'a step-down stops the applying of committed entries',
  fix: 'Let the loop run whatever the role is, and change only state.waiting in onSteppedDown. Followers apply entries too.',
  step: 2,
};
