import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-COMMIT-NO-TRIGGER',
  title: 'a replica does not execute a prepared request when its last commit arrives',
  fix: 'After you record a commit, check whether requests can be executed, even if the slot was already prepared. Only sending your own commit must happen once.',
  step: 4,
};
