/** Truncates text at a grapheme boundary to `maxLength` UTF-16 units, including the appended notice. */
export function truncateText(text: string, maxLength: number, notice = '…'): string {
  if (text.length <= maxLength) return text;
  const segmenter = new Intl.Segmenter('en', { granularity: 'grapheme' });
  const available = Math.max(0, maxLength - notice.length);
  return text.slice(0, segmenter.segment(text).containing(available)?.index ?? 0) + notice;
}

/** The lengths to which a document's texts are cut, in turn, until it fits. */
const LENGTHS = [Infinity, 10_000, 3_000, 1_000, 300, 100];

/** Returns the first document that `fits`, or else the one without texts. */
export function shrinkToFit<T>(build: (maxLength: number) => T, fits: (document: T) => boolean): T {
  return (
    LENGTHS.values()
      .map((length) => build(length))
      .find(fits) ?? build(0)
  );
}
