/** First words of a command line that are commands, and not names of tasks. */
export const commandWords = [
  'class',
  'cluster',
  'compare',
  'completion',
  'concepts',
  'debug',
  'dev',
  'handout',
  'hint',
  'import',
  'interview',
  'next',
  'node',
  'play',
  'replay',
  'report',
  'reset',
  'solution',
  'watch',
] as const;

/** Those for instructors: the edition for learners is without them. */
export const commandsOfSources: readonly string[] = ['class', 'dev', 'handout'];
