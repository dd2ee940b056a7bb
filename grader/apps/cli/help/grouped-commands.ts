import { wrapAfter } from '../../../learning/report/terminal/wrap.ts';
import { isCommand, type CommandWord } from '../../../grading/workbook/command-words.ts';

const USAGE_WIDTH = 24;

const groups = {
  'Start here': {
    'next': 'Show what to work on',
    '<task>': 'Grade a task; without one, show your progress',
    'watch': 'Grade whenever you save',
    'hint': 'Get a hint for the last failure',
  },
  'Learning': {
    play: 'Watch your cluster in a browser, and break it',
    report: 'Draw the last results as a page, or export them',
    replay: 'Print the events of a run',
    debug: 'Pause in a debugger just before a failure',
    fuzz: 'Search for bugs that the tests missed',
    solution: 'Compare your code with the reference',
    reset: "Back up your file, and restore the task's starter",
    restore: 'Get back your code from a backup',
    cluster: 'Use or test your store as real processes',
  },
  'Interviews': {
    interview: 'Practise questions with spaced repetition',
    quiz: 'Answer generated questions',
    concepts: 'Look up a term, or ask a question',
    compare: 'Compare protocols and guarantees',
  },
  'Teaching': {
    handout: 'Build the edition for learners',
    site: 'Build the workbook as a website',
    class: "Grade a class's submissions",
  },
  'Setup': {
    init: 'Create a workbook',
    import: 'Bring in your work from the site or an older copy',
    completion: 'Set up tab completion',
  },
  'Advanced': {
    dev: 'Write your own tasks and tests, and check them',
    node: "Run one server under Jepsen's test tool Maelstrom",
  },
} satisfies Record<string, Partial<Record<CommandWord | '<task>', string>>>;

/** Replaces the list of commands in the main help, which yargs can't group. Returns any other output unchanged. */
export function withGroupedCommands(output: string, available: readonly CommandWord[], width: number): string {
  const sections = Object.entries(groups).flatMap(([heading, summaries]) => {
    const lines = Object.entries(summaries)
      .filter(([word]) => !isCommand(word) || available.includes(word))
      .flatMap(([word, summary]) => wrapAfter(`  npx grade ${word}`.padEnd(USAGE_WIDTH), summary, width));
    return lines.length === 0 ? [] : [`${heading}:`, ...lines, ''];
  });
  const lines = [...sections, 'Each command has its own --help.', '', 'npx grade [tasks..]', '', ''];
  return output.replace(/^npx grade \[tasks\.\.\]\n[^]*?\n(?=Positionals:)/, lines.join('\n'));
}
