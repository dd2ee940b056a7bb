const LETTERS_PER_TYPO = 4;

/** Returns the candidate closest to a mistyped name in code, or null if none is close enough. */
export function nearest(word: string, candidates: Iterable<string>): string | null {
  const editsMax = Math.max(2, Math.floor(word.length / 3));
  let best: string | null = null;
  let bestDistance = Infinity;
  for (const candidate of candidates) {
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    // At least half of the longer word must remain, because any two short words are only a few edits apart.
    const distanceMax = Math.min(editsMax, Math.max(word.length, candidate.length) / 2);
    if (distance <= distanceMax && distance < bestDistance) [best, bestDistance] = [candidate, distance];
  }
  return best;
}

/**
 * Returns the candidate that `word` is probably a typo of, or null. It is stricter than `nearest`, because the word may
 * be a correct one that no candidate has. Short words get little or no tolerance: `WAL` is not a typo of `nil`.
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

export function isWithinEdits(a: string, b: string, edits: number): boolean {
  return Math.abs(a.length - b.length) <= edits && editDistance(a, b) <= edits;
}

/**
 * Counts insertions, deletions, replacements and swaps of neighbours, one row of the table at a time. The Levenshtein
 * distance would count a swap twice, and so miss `lgo` for `log`.
 */
function editDistance(from: string, to: string): number {
  let previous: readonly number[] = [];
  let row = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (let i = 1; i <= from.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= to.length; j += 1) {
      const replaced = (row[j - 1] ?? 0) + (from[i - 1] === to[j - 1] ? 0 : 1);
      const isSwap = from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1];
      const swapped = isSwap ? (previous[j - 2] ?? Infinity) + 1 : Infinity;
      next.push(Math.min(replaced, swapped, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1));
    }
    [previous, row] = [row, next];
  }
  return row[to.length] ?? 0;
}

/** Returns advice for a misspelled word: the closest known word, or all of them if none is close. */
export function suggestion(word: string, known: readonly string[]): string {
  const closest = nearest(word, known);
  return closest === null ? `Use one of: ${known.join(', ')}.` : `Did you mean \`${closest}\`?`;
}

/** Returns a message for each field that is not known. `subject` names the value in it. */
export function unknownFields(value: object, known: readonly string[], subject: string): readonly string[] {
  return Object.keys(value)
    .filter((key) => !known.includes(key))
    .map((key) => describeUnknownField(subject, key, known));
}

export function describeUnknownField(subject: string, field: string, known: readonly string[]): string {
  return `${subject} has an unknown field \`${field}\`. ${suggestion(field, known)}`;
}
