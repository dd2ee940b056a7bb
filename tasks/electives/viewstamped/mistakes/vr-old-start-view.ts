import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-OLD-START-VIEW',
  title: 'a duplicate or stale StartView is accepted',
  symptom: 'A backup loses operations that it has acknowledged, or returns to a view that it promised to leave.',
  why: 'The paper describes only the first StartView that a replica gets.',
  hints: [
    'A copy of the StartView arrives a second later. What has happened to your log in between?',
    "Within a view, a backup's log only grows (VR Revisited §4.1).",
    'Accept a StartView only for a higher view, or for your own view while your status is "view-change". Ignore every other StartView.',
  ],
  source: 'VR Revisited §4.1, §4.2',
  step: 3,
};
