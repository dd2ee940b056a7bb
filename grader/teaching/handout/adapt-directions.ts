import { parseMarkdown, type Block } from '../../base/markdown/markdown.ts';
import { leadsNowhere, targetsIn, withShorterLists, type MissingTest } from './missing-links.ts';

/** Returns the command to show instead, or null to remove it. */
export type CommandAdapter = (command: string) => string | null;

export interface DirectionRules {
  readonly adaptCommand: CommandAdapter;
  readonly isMissing: MissingTest;
  /** Set if the whole page tells the learner where to go. */
  readonly isPlan: boolean;
}

/** In these sections, as in a plan, every link is a direction. */
const POINTER_SECTIONS: ReadonlySet<string> = new Set(['Go further', 'Measure it']);
/** Elsewhere, a link may be part of an explanation or a requirement, which must stay. The glossary has `Tasks:`. */
const DIRECTION =
  /^[\s*]*(?:(?:(?:first|then|now),? )?(?:read|do|start|finish)\s+(?:\[|(?:the|with|tasks?)\s)|Tasks: )/i;
const INLINE_COMMAND = /(?<=`)npx\s+grade\b[^`]*(?=`)/g;
const COMMAND_LINE = /^(npx grade\b.*)\n/gm;
/** Splits before the space, so that joining restores the text. */
const SENTENCE_END = /(?<=[.?!])(?=\s+[A-Z`[*])/;

/**
 * Adapts a page's directions: the commands that it recommends, and the sentences that send the learner to a link. A
 * removed command takes its line of code or its sentence with it, and its section if it is a heading. A sentence loses
 * the missing links of a list, and goes if it has no other. Headings, list items and code blocks that are left empty go
 * too.
 */
export function adaptDirections(markdown: string, rules: DirectionRules): string {
  const { adaptCommand: adapt } = rules;
  const lines = markdown.split(/\r?\n/).map((line, i, all) => (i < all.length - 1 ? `${line}\n` : line));
  const original = lines.join('');
  const textOf = (start: number, end: number): string => lines.slice(start, end).join('');

  const visit = ({ token, children, start, end }: Block, isPlan: boolean, item?: Block): void => {
    for (const child of children) visit(child, isPlan, token.type === 'list_item_open' ? children[0] : undefined);
    if (token.type !== 'fence' && token.type !== 'paragraph_open') return;
    const text = textOf(start, end);
    const adapted =
      token.type === 'fence'
        ? adaptFence(text, adapt)
        : adaptParagraph(text, { ...rules, isPlan }, item?.start === start);
    lines.fill('', start, end)[start] = adapted;
    if (adapted === '' && lines[end] === '\n' && textOf(0, start).endsWith('\n\n')) lines[end] = '';
  };
  const { blocks, source } = parseMarkdown(markdown);
  const headings = blocks.filter(({ token }) => token.type === 'heading_open');
  for (const block of blocks) {
    const section = headings.findLast(({ start }) => start < block.start)?.text ?? '';
    visit(block, rules.isPlan || POINTER_SECTIONS.has(section));
  }

  for (const { token, text, start, end } of headings.toReversed()) {
    const next = headings.find((other) => other.start > start && other.token.tag <= token.tag)?.start ?? lines.length;
    const isEmptied = source(end, next) !== '' && textOf(end, next).trim() === '';
    if (isEmptied || (text.startsWith('grade ') && adapt(text) === null)) lines.fill('', start, next);
  }
  return lines.join('') === original ? markdown : lines.join('');
}

function adaptFence(text: string, adapt: CommandAdapter): string {
  const adapted = text.replace(COMMAND_LINE, (_, command: string) => adapt(command)?.concat('\n') ?? '');
  return /^```.*\n```\s*$/.test(adapted) ? '' : adapted;
}

function adaptParagraph(text: string, rules: DirectionRules, isListItem: boolean): string {
  const { adaptCommand, isMissing, isPlan } = rules;
  const commandsIn = (part: string): readonly string[] => part.match(INLINE_COMMAND) ?? [];
  const canRun = (sentence: string): boolean => commandsIn(sentence).every((one) => adaptCommand(one) !== null);
  const isDirection = (sentence: string): boolean => isPlan || DIRECTION.test(sentence);
  // The list marker and a bold label belong to all sentences.
  const [label = ''] = /^\s*(?:(?:[-*]|\d+\.) +)?(?:\*\*[^*]+:\*\* )?/.exec(text) ?? [];
  const sentences = text
    .slice(label.length)
    .split(SENTENCE_END)
    .map((sentence) => (isDirection(sentence) ? withShorterLists(sentence, isMissing) : sentence));
  const runnable = sentences.filter(canRun);
  const kept = runnable.filter((sentence) => !(isDirection(sentence) && leadsNowhere(sentence, isMissing)));
  const rest = kept.join('').replace(INLINE_COMMAND, (command) => adaptCommand(command) ?? command);
  if (kept.length === sentences.length) return label + rest;
  const lostOpening = kept[0] !== sentences[0];
  // The remaining sentences probably refer to a removed command or link.
  const isOrphaned =
    runnable.length < sentences.length ? isListItem || lostOpening : lostOpening && targetsIn(rest).length === 0;
  return isOrphaned && commandsIn(rest).length === 0 ? '' : `${label}${rest.trim()}\n`;
}
