import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-EARLY-REPORT',
  title: 'the DoViewChange is sent before f other replicas have announced the view',
  fix: 'Count the different senders of a StartViewChange for this view, without yourself, and send the DoViewChange when there are ctx.f of them. Only then has a majority left the old view.',
  step: 1,
};
