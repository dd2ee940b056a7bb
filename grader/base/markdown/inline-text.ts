import type { Token } from 'markdown-it';
import { escapeText } from '../text/escape.ts';
import { parseInline } from './markdown.ts';

/** Converts inline Markdown to terminal-safe text. Drops emphasis and link targets; code keeps its backticks. */
export function inlineText(markdown: string): string {
  return escapeText(parseInline(markdown).map(plainText).join('').trim());
}

function plainText({ type, markup, content }: Token): string {
  if (type === 'softbreak' || type === 'hardbreak') return ' ';
  return type === 'code_inline' ? markup + content + markup : content;
}
