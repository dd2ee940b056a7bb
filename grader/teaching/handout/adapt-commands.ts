import { parseMarkdown, type Block } from '../../base/markdown/markdown.ts';

/** Returns the command to show instead, or null to remove it. */
export type CommandAdapter = (command: string) => string | null;

const INLINE_COMMAND = /(?<=`)npx\s+grade\b[^`]*(?=`)/g;
const COMMAND_LINE = /^(npx grade\b.*)\n/gm;
/** Splits before the space, so that joining restores the text. */
const SENTENCE_END = /(?<=[.?!])(?=\s+[A-Z`[*])/;

/**
 * Adapts the commands that a page recommends. A removed command takes its line of code or its sentence with it, and
 * its section if it is a heading. Headings, list items and code blocks that are left empty go too.
 */
export function adaptCommands(markdown: string, adapt: CommandAdapter): string {
  const lines = markdown.split(/\r?\n/).map((line, i, all) => (i < all.length - 1 ? `${line}\n` : line));
  const original = lines.join('');
  const textOf = (start: number, end: number): string => lines.slice(start, end).join('');

  const visit = ({ token, children, start, end }: Block, item?: Block): void => {
    for (const child of children) visit(child, token.type === 'list_item_open' ? children[0] : undefined);
    if (token.type !== 'fence' && token.type !== 'paragraph_open') return;
    const text = textOf(start, end);
    const adapted =
      token.type === 'fence' ? adaptFence(text, adapt) : adaptParagraph(text, adapt, item?.start === start);
    lines.fill('', start, end)[start] = adapted;
    if (adapted === '' && lines[end] === '\n' && textOf(0, start).endsWith('\n\n')) lines[end] = '';
  };
  const { blocks, source } = parseMarkdown(markdown);
  for (const block of blocks) visit(block);

  const headings = blocks.filter(({ token }) => token.type === 'heading_open');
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

function adaptParagraph(text: string, adapt: CommandAdapter, isListItem: boolean): string {
  const commandsIn = (part: string): readonly string[] => part.match(INLINE_COMMAND) ?? [];
  // The list marker and a bold label belong to all sentences.
  const [label = ''] = /^\s*(?:(?:[-*]|\d+\.) +)?(?:\*\*[^*]+:\*\* )?/.exec(text) ?? [];
  const sentences = text.slice(label.length).split(SENTENCE_END);
  const kept = sentences.filter((sentence) => commandsIn(sentence).every((command) => adapt(command) !== null));
  const rest = kept.join('').replace(INLINE_COMMAND, (command) => adapt(command) ?? command);
  if (kept.length === sentences.length) return label + rest;
  const onlyDescribesCommand = (isListItem || kept[0] !== sentences[0]) && commandsIn(rest).length === 0;
  return onlyDescribesCommand ? '' : `${label}${rest.trim()}\n`;
}
