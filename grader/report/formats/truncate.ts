/** Truncates text at a grapheme boundary to `maxLength` UTF-16 units, including the appended notice. */
export function truncateText(text: string, maxLength: number, notice = '…'): string {
  if (text.length <= maxLength) return text;
  const segmenter = new Intl.Segmenter('en', { granularity: 'grapheme' });
  const available = Math.max(0, maxLength - notice.length);
  return text.slice(0, segmenter.segment(text).containing(available)?.index ?? 0) + notice;
}
