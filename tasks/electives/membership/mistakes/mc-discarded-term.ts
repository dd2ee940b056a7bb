import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-DISCARDED-TERM',
  title: 'a valid request is rejected once a snapshot has replaced the committed entries',
  fix: "Read an entry's term with ctx.log.termAt(state, index), which also knows the snapshot's last entry. state.log no longer has that entry.",
  step: 3,
};
