import { inlineText, parseMarkdown, tableRows, type Block } from '../../../../base/markdown/markdown.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import type { Layout, ReportOptions } from './paint.ts';
import { alignColumns, readingWidth, widthOf, wrap } from './wrap.ts';

/**
 * Renders Markdown for a terminal: wraps paragraphs and lists, preserves code blocks, and reduces links to their text.
 */
export function proseLines(markdown: string, { width, paint }: Layout, indent = '  '): readonly string[] {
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
      return renderTable(block, width);
    case 'hr':
      return ['---'];
    default:
      return renderChildren('');
  }
}

/** Aligns a table's columns. If they don't fit, each row becomes a list item that names its filled columns. */
function renderTable(table: Block, width: number): readonly string[] {
  const rows = tableRows(table).map(({ children }) => children.map(({ text }) => text));
  const [header = [], ...body] = rows;
  const cells = rows.map((row) => row.map((cell) => inlineText(cell)));
  const aligned = alignColumns(cells, ' | ');
  if (aligned.every((line) => widthOf(line) <= width)) return aligned;
  return body.flatMap((row) =>
    row
      .flatMap((cell, i) => (cell.trim() === '' ? [] : [header[i] ? `${header[i]}: ${cell}` : cell]))
      .flatMap((text) => wrapProse(text, width - 4).map((line, i) => (i === 0 ? line : `  ${line}`)))
      .map((line, i) => (i === 0 ? '- ' : '  ') + line),
  );
}

/** Wraps text without breaking inline code, so that commands can be copied. */
function wrapProse(markdown: string, availableWidth: number): readonly string[] {
  const unbroken = inlineText(markdown).replaceAll(/`[^`]+`/g, (code) => code.replaceAll(' ', '\u00a0'));
  return wrap(unbroken, availableWidth).map((line) => line.replaceAll('\u00a0', ' '));
}
