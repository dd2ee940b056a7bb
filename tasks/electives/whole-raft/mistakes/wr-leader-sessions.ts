import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-LEADER-SESSIONS',
  title: 'only the server that replies to the client updates the session',
  fix: 'Update the session on every server, as part of applying the entry. The retry may reach the next leader.',
  step: 4,
};
