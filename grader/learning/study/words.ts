const LETTERS_PER_TYPO = 4;

/** Splits text into lowercase words. A sum such as `3f + 1` is one word. */
export function wordsOf(text: string): readonly string[] {
  return (
    text
      .toLowerCase()
      .replaceAll(/ ?\+ ?(?=\d)/g, '+')
      .match(/[\p{L}\p{N}+]+/gu) ?? []
  );
}

/** Whether the word only joins two topics, as in `raft vs paxos`. */
export function isJoiningWord(word: string): boolean {
  return /^(vs?\.?|versus|and|or|with|to|against|between|compared|differences?|&)$/.test(word);
}

/** Drops case, spaces and punctuation, so that `commit index` equals `commitIndex`. */
export function keyOf(text: string): string {
  return wordsOf(text).join('');
}

/**
 * Returns the candidate that `word` is probably a typo of, or null. Short words get little or no tolerance, because most
 * of them are a few edits apart: `WAL` is not a typo of `nil`.
 */
export function correctTypo(
  word: string,
  candidates: readonly string[],
  editsMax = Math.min(2, Math.floor(word.length / LETTERS_PER_TYPO)),
): string | null {
  const typed = word.toLowerCase();
  // People rarely mistype the first letter, and changing it often gives an unrelated word: `clock`, `block`.
  // Digits must match too, because they distinguish terms: `figure 2`, `figure 8`.
  const fixedPartOf = (text: string): string => `${text[0]?.toLowerCase()}${text.replaceAll(/\D/g, '')}`;
  const plausible = candidates.filter((candidate) => fixedPartOf(candidate) === fixedPartOf(typed));
  for (let edits = 1; edits <= editsMax; edits += 1) {
    const found = plausible.find((candidate) => isWithinEdits(typed, candidate.toLowerCase(), edits));
    if (found !== undefined) return found;
  }
  return null;
}

/** An edit inserts, deletes or replaces a letter, or swaps two neighbours. */
export function isWithinEdits(a: string, b: string, edits: number): boolean {
  if (a === b) return true;
  if (edits === 0) return false;
  let i = 0;
  while (a[i] === b[i]) i += 1;
  const skipping = (inA: number, inB: number): boolean => isWithinEdits(a.slice(i + inA), b.slice(i + inB), edits - 1);
  const isSwap = a[i] === b[i + 1] && a[i + 1] === b[i];
  return skipping(1, 0) || skipping(0, 1) || skipping(1, 1) || (isSwap && skipping(2, 2));
}
