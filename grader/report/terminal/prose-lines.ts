import { escapeText } from '../../support/escape.ts';
import { inlineText } from '../../support/inline-text.ts';
import { parseMarkdown, tableRows, type Block } from '../../support/markdown.ts';
import type { ReportOptions } from './paint.ts';
import { readingWidth, wrap } from './wrap.ts';

/**
 * Renders Markdown for a terminal: wraps paragraphs and lists, preserves code blocks, and reduces links to their text.
 */
export function proseLines(
  markdown: string,
  { width, paint }: Pick<ReportOptions, 'width' | 'paint'>,
  indent = '  ',
): readonly string[] {
  const { blocks } = parseMarkdown(markdown);
  return blocks
    .flatMap((block, i) => [
      ...(i === 0 || (isList(block) && isList(blocks[i - 1])) ? [] : ['']),
      ...renderBlock(block, readingWidth(width) - indent.length, paint),
    ])
    .map((line) => (line === '' ? '' : indent + line));
}

function isList(block: Block | undefined): boolean {
  return block?.token.tag === 'ul' || block?.token.tag === 'ol';
}

function renderBlock(block: Block, width: number, paint: ReportOptions['paint']): readonly string[] {
  const { token, text, children } = block;
  const renderChildren = (firstPrefix: string, prefix = ' '.repeat(firstPrefix.length)): readonly string[] =>
    children
      .flatMap((child) => renderBlock(child, Math.max(1, width - prefix.length), paint))
      .map((line, i) => ((i === 0 ? firstPrefix : prefix) + line).trimEnd());
  switch (token.type) {
    case 'heading_open':
      return [paint.strong(inlineText(text))];
    case 'paragraph_open':
      return wrapProse(text, width);
    case 'fence':
    case 'code_block':
      return token.content
        .trimEnd()
        .split('\n')
        .map((line) => escapeText(`  ${line}`.trimEnd()));
    case 'list_item_open':
      return renderChildren(`${token.info}${token.markup} `);
    case 'blockquote_open':
      return renderChildren('> ', '> ');
    case 'table_open':
      return tableRows(block).flatMap((row) => wrapProse(row.children.map((cell) => cell.text).join(' | '), width));
    case 'hr':
      return ['---'];
    default:
      return renderChildren('');
  }
}

/** Wraps text without breaking inline code, so that commands can be copied. */
function wrapProse(markdown: string, availableWidth: number): readonly string[] {
  const unbroken = inlineText(markdown).replaceAll(/`[^`]+`/g, (code) => code.replaceAll(' ', '\u00a0'));
  return wrap(unbroken, availableWidth).map((line) => line.replaceAll('\u00a0', ' '));
}
