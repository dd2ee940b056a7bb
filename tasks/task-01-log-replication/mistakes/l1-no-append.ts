import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NO-APPEND',
  title: "the command is not added to the leader's log",
  fix: 'Call ctx.log.append(state, entry) before you send anything. concat returns a new array and leaves the log as it is.',
  step: 3,
};
