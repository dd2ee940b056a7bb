import type { Command } from './command-context.ts';

// This module imports no code, so the CLI can distinguish a command from a task name without loading any command.
// A command reads the table from its context.

/** In the order of the main help. A command's word can't be the name of a task. */
const table = {
  next: {
    group: 'Start here',
    summary: 'Show what to work on',
    aliases: ['start'],
    tasks: 'first',
    load: () => import('./commands/next.ts'),
  },
  watch: {
    group: 'Start here',
    summary: 'Grade whenever you save',
    tasks: 'first',
    load: () => import('./commands/watch.ts'),
  },
  hint: {
    group: 'Start here',
    summary: 'Get a hint for the last failure',
    tasks: 'first',
    load: () => import('./commands/hint.ts'),
  },
  play: {
    group: 'Learning',
    summary: 'Watch your cluster in a browser, and break it',
    tasks: 'first',
    load: () => import('./commands/play.ts'),
  },
  report: {
    group: 'Learning',
    summary: 'Draw the last results as a page, or export them',
    tasks: 'first',
    load: () => import('./commands/report.ts'),
  },
  replay: {
    group: 'Learning',
    summary: 'Print the events of a run',
    tasks: 'first',
    load: () => import('./commands/replay.ts'),
  },
  debug: {
    group: 'Learning',
    summary: 'Pause in a debugger just before a failure',
    tasks: 'first',
    load: () => import('./commands/debug.ts'),
  },
  fuzz: {
    group: 'Learning',
    summary: 'Search for bugs that the tests missed',
    tasks: 'first',
    load: () => import('./commands/fuzz.ts'),
  },
  solution: {
    group: 'Learning',
    summary: 'Compare your code with the reference',
    aliases: ['answer'],
    tasks: 'first',
    load: () => import('./commands/solution.ts'),
  },
  reset: {
    group: 'Learning',
    summary: "Back up your file, and restore the task's starter",
    tasks: 'first',
    load: () => import('./commands/reset.ts'),
  },
  restore: {
    group: 'Learning',
    summary: 'Get back your code from a backup',
    tasks: 'first',
    load: () => import('./commands/restore.ts'),
  },
  cluster: {
    group: 'Learning',
    summary: 'Use or test your store as real processes',
    tasks: 'first',
    load: () => import('./commands/cluster.ts'),
  },
  interview: {
    group: 'Interviews',
    summary: 'Practise questions with spaced repetition',
    tasks: 'anywhere',
    load: () => import('./commands/interview.ts'),
  },
  quiz: { group: 'Interviews', summary: 'Answer generated questions', load: () => import('./commands/quiz.ts') },
  concepts: {
    group: 'Interviews',
    summary: 'Look up a term, or ask a question',
    aliases: ['ask', 'explain'],
    load: () => import('./commands/concepts.ts'),
  },
  compare: {
    group: 'Interviews',
    summary: 'Compare protocols and guarantees',
    load: () => import('./commands/compare.ts'),
  },
  handout: {
    group: 'Teaching',
    summary: 'Build the edition for learners',
    tasks: 'anywhere',
    needsSources: true,
    runsInPackage: true,
    load: () => import('./commands/handout.ts'),
  },
  site: {
    group: 'Teaching',
    summary: 'Build the workbook as a website',
    needsSources: true,
    runsInPackage: true,
    load: () => import('./commands/site.ts'),
  },
  class: {
    group: 'Teaching',
    summary: "Grade a class's submissions",
    needsSources: true,
    runsInPackage: true,
    load: () => import('./commands/class/class.ts'),
  },
  init: { group: 'Setup', summary: 'Create a workbook', needsSources: true, load: () => import('./commands/init.ts') },
  import: {
    group: 'Setup',
    summary: 'Bring in your work from the site or an older copy',
    load: () => import('./commands/import.ts'),
  },
  completion: { group: 'Setup', summary: 'Set up tab completion', load: () => import('./commands/completion.ts') },
  dev: {
    group: 'Advanced',
    summary: 'Write your own tasks and tests, and check them',
    tasks: 'anywhere',
    needsSources: true,
    load: () => import('./commands/dev/dev.ts'),
  },
  node: {
    group: 'Advanced',
    summary: "Run one server under Jepsen's test tool Maelstrom",
    tasks: 'first',
    load: () => import('./commands/node.ts'),
  },
} satisfies Record<string, Command>;

export type CommandWord = keyof typeof table;

export const commands: Readonly<Record<CommandWord, Command>> = table;
export const commandWords = Object.keys(table) as readonly CommandWord[];

export function isCommand(word: string | undefined): word is CommandWord {
  return commandWords.some((command) => command === word);
}
