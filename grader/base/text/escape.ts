/** Control characters except line feed, invisible and bidirectional marks, and characters that XML forbids. */
const UNPRINTABLE =
  /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060\u2066-\u2069\ufeff\ufff9-\ufffb\ufffe\uffff]|\p{Cs}/gu;

/** Makes untrusted text safe for a terminal by replacing unprintable characters with visible escapes. */
export function escapeText(text: string): string {
  return text.replaceAll(UNPRINTABLE, (character) =>
    character === '\t' ? '  ' : `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`,
  );
}
