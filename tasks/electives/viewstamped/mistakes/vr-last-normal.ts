import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-LAST-NORMAL',
  title: 'lastNormalView is not the last view in which the status was normal',
  symptom:
    'The replica reports an old log as recent, or a recent log as old. The next view change then chooses the wrong log.',
  why: 'view and lastNormalView are equal until a view change fails.',
  hints: [
    "In which view was this replica's status last normal? Which line of your code records that, and which line reports it?",
    'A DoViewChange carries the latest view in which the status was normal (VR Revisited §4.2, step 2).',
    'Set lastNormalView wherever the status becomes normal, and nowhere else. Send it unchanged.',
  ],
  source: 'VR Revisited §4.2',
  step: 1,
};
