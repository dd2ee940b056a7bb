import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-HARDCODED',
  step: 3,
  title: 'a number in the report is hard-coded instead of measured',
  symptom:
    'The report looks right, but one of its numbers never changes. It stays the same with other seeds, lost ' +
    'messages or repeated elections.',
  why: 'Papers give formulas: two messages per follower, one round trip. They hold for the best case, but your report is about the runs that you made.',
  hints: [
    'Two runs of the same stack differ only in their seeds. Which of your numbers differ between them, and which should?',
    'A report must contain measurements of the system that actually ran. A formula only predicts them (compare ' +
      'Howard & Mortier 2020).',
    "Compute every number from the messages and commits of the run that it describes. If you can write a number down before the run, you haven't measured it.",
  ],
  source: 'Howard & Mortier 2020',
};
