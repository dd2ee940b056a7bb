import { escapeText } from './escape.ts';

/** The words of a line of Markdown, without the marks of emphasis and without the addresses of links. Code keeps its marks. */
export function inlineText(markdown: string): string {
  const plain = markdown.replaceAll(
    /(`[^`]+`)|\[([^\]]+)\]\([^)]*\)|\*\*(?=\S)([^*]+)\*\*|\*(?=\S)([^*]+?)(?<=\S)\*|\\([\\`*_[\]|])/g,
    (all, ...groups: readonly (string | undefined)[]) =>
      groups.slice(0, 5).find((group) => typeof group === 'string') ?? all,
  );
  return escapeText(plain.trim());
}
