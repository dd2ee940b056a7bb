import { formatList } from '../../../../base/text/grammar.ts';

/** The link that replaces a command on the site. */
export interface PracticeLink {
  readonly address: string;
  readonly text: string;
  /** Words before the link that fit it into a sentence, such as `the puzzle `. */
  readonly prefix: string;
}

export interface PracticeContext {
  /** Returns the link to a puzzle, or null if there is none of that name. */
  readonly puzzleLink: (name: string) => string | null;
  /** Returns the link to a page of the site. Without it, only puzzles are linked. */
  readonly pageLink?: (path: string) => string;
}

const PUZZLE_COMMAND = /^(npx grade play )?--puzzle (\S+)$/;
const QUIZ_COMMAND = /^npx grade quiz(?: (\w[\w-]*(?: \w[\w-]*)*))?(?: --count (\d+))?$/;
const INTERVIEW_COMMAND = /^npx grade interview((?: \w[\w-]*)*)( --all)?$/;

/** Returns the link for a puzzle's name, or for the command of a puzzle, quiz or drill. Returns null for other code. */
export function practiceLink(code: string, { puzzleLink, pageLink }: PracticeContext): PracticeLink | null {
  const quiz = QUIZ_COMMAND.exec(code);
  if (quiz && pageLink) {
    const [, topic, count] = quiz;
    const text = topic && !topic.includes(' ') ? `quiz on ${topic.replace(/^\d+$/, 'task $&')}` : 'mixed quiz';
    return { address: pageLink('quiz/') + queryString({ topic, count }), text, prefix: 'the ' };
  }
  const interview = INTERVIEW_COMMAND.exec(code);
  if (interview && pageLink) {
    const [search, all] = [interview[1]?.trim() ?? '', interview[2] && 'yes'];
    return {
      address: pageLink('interview/') + queryString({ search, all }),
      text: describeCards(search),
      prefix: 'the ',
    };
  }
  const [, command, name = code] = PUZZLE_COMMAND.exec(code) ?? [];
  const address = puzzleLink(name);
  return address === null ? null : { address, text: name, prefix: command ? 'the puzzle ' : '' };
}

function queryString(parameters: Readonly<Record<string, string | undefined>>): string {
  const given = Object.entries(parameters).filter((entry): entry is [string, string] => Boolean(entry[1]));
  return given.length > 0 ? `?${new URLSearchParams(given).toString()}` : '';
}

function describeCards(search: string): string {
  if (search === '') return 'interview cards';
  if (search === 'core') return 'core cards';
  const [, core = '', topic = ''] = /^(core )?(.*)$/.exec(search) ?? [];
  const words = topic.split(' ');
  const tasks = words.filter((word) => /^\d+(-\d+)?$/.test(word));
  if (tasks.length === 0) return `${core}cards on “${topic}”`;
  const lessons = [
    ...tasks.map((range) => range.replace('-', ' to ')),
    ...words.filter((word) => !tasks.includes(word)),
  ];
  return `${core}cards of ${/^\d+$/.test(tasks.join()) ? 'task' : 'tasks'} ${formatList(lessons)}`;
}
