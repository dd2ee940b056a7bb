import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-OLD-PRIMARY',
  title: "recovery does not wait for the latest view's primary",
  symptom: 'The replica recovers a stale log, and later reports it as recent.',
  why: "Any response with a log looks like the primary's.",
  hints: [
    "S1 responded as primary of view 0, and S2 is in view 3, whose primary is S1 again. Is S1's log good enough?",
    'One response must come from the primary of the latest view that the responses mention (VR Revisited §4.3, step 3).',
    "Find the highest view among the responses. Wait for a response that is from that view's primary and also for that very view. Take the log only from that response.",
  ],
  source: 'VR Revisited §4.3',
  step: 4,
};
