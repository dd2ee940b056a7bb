/** What a replay calls the code that ran. Each name can begin a sentence. */
export const CODE_NAMES = {
  learner: 'Your code',
  puzzle: 'The buggy code',
  reference: 'The reference',
} as const;
