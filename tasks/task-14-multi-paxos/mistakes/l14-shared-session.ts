import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-SHARED-SESSION',
  title:
    'a new command counts as a retry, because it shares a session with another client or with commands that have none',
  fix: 'Keep one session per clientId, and use it only if the command has a clientId and a seq. Different clients may use the same seq.',
  step: 1,
};
