/** Text of at most so many UTF-16 units, with a notice where some is missing. No character is cut in two, whatever it is made of. */
export function cut(text: string, most: number, notice = '…'): string {
  if (text.length <= most) return text;
  const characters = new Intl.Segmenter('en', { granularity: 'grapheme' });
  const room = Math.max(0, most - notice.length);
  return text.slice(0, characters.segment(text).containing(room)?.index ?? 0) + notice;
}
