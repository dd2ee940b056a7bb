import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-REPLIES-AGAIN',
  title: 'a change is not forgotten after its reply, so the leader replies again',
  fix: 'Delete the record from state.own when you reply. advanceChange runs after every event.',
  step: 3,
};
