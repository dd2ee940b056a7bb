import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-STEP-DOWN-SECOND-LOOP',
  title: 'after a step-down, a second apply loop starts while the first still runs a command',
  fix: "Don't clear your flag or state.own in onSteppedDown. The running loop goes on, and clears the flag itself when it has caught up.",
  step: 2,
};
