import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-OLD-VOTES',
  title: 'messages for an earlier view still count',
  symptom:
    'The primary starts a view from a stale DoViewChange. The sender has since extended its log, so a committed operation is lost.',
  why: 'The code clears the collected messages when a view change succeeds, but not when it fails.',
  hints: [
    'View 1 times out with one message collected. How many do you have for view 2?',
    "Each step counts messages for the replica's own view number (VR Revisited §4.2).",
    'Clear the collected messages on every move, and ignore messages for lower views.',
  ],
  fixes: {
    onTimeout:
      'Each view starts a new count. When a timeout moves you to the next view, clear the messages that you collected for the old one.',
    onStartViewChange:
      'Count a StartViewChange only if it is for the view that you are changing to. When it moves you to a higher view, first clear the messages that you collected for the old one.',
    onDoViewChange:
      'Count a DoViewChange only if it is for the view that you are changing to. When it moves you to a higher view, first clear the messages that you collected for the old one.',
  },
  source: 'VR Revisited §4.2',
  step: 1,
};
