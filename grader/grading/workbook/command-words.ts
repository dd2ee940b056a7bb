// This module has no imports, so the CLI can distinguish a command from a task name without loading any command.

const learnerCommands = [
  'next',
  'hint',
  'interview',
  'quiz',
  'concepts',
  'compare',
  'fuzz',
  'play',
  'replay',
  'debug',
  'report',
  'reset',
  'restore',
  'solution',
  'watch',
  'import',
  'node',
  'cluster',
  'completion',
] as const;

/** These need the sources of the solutions and hidden tests, which the learner edition lacks. */
const sourceCommands = ['init', 'class', 'handout', 'site', 'dev'] as const;

export const commandWords = [...learnerCommands, ...sourceCommands] as const;

/** The hidden flag that the shell scripts pass on each Tab press, followed by the words typed so far. */
export const COMPLETE_FLAG = '--complete-line';

export type CommandWord = (typeof commandWords)[number];

export function isCommand(word: string | undefined): word is CommandWord {
  return commandWords.some((command) => command === word);
}

export function availableCommands(isLearnerEdition: boolean): readonly CommandWord[] {
  return isLearnerEdition ? learnerCommands : commandWords;
}
