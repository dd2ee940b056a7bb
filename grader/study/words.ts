/** Splits text into lowercase words. `+` counts as a letter, so `3f+1` is one word. */
export function wordsOf(text: string): readonly string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}+]+/gu) ?? [];
}

/** Whether every keyword is a prefix of some word in the text: `lock` matches `locked`, but not `block`. */
export function mentions(text: string, keywords: readonly string[]): boolean {
  const words = wordsOf(text);
  return keywords.length > 0 && keywords.every((prefix) => words.some((word) => word.startsWith(prefix)));
}
