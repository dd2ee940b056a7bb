const COMMON_WORDS: ReadonlySet<string> = new Set(
  'the and for its that this with has have must your you are not from than then but state ctx const return code'.split(
    ' ',
  ),
);

/** Lists the stems of a text's words once each. A name such as `nextSlot` counts whole, and by its parts. */
export function wordsOf(text: string): readonly string[] {
  const names = text.match(/[A-Za-z]{3,}/g) ?? [];
  const words = [...names, ...names.flatMap((name) => name.split(/(?<=[a-z])(?=[A-Z])/))].map((word) =>
    word.toLowerCase(),
  );
  const kept = words.filter((word) => word.length > 2 && !COMMON_WORDS.has(word));
  return [...new Set(kept.map((word) => word.replace(/(?<=...)(ing|ed|es|e|s)$/, '')))];
}

/** Returns a word's weight, which is higher if few of the texts have it. */
export function rarityIn(texts: readonly string[]): (word: string) => number {
  const counts = new Map<string, number>();
  for (const word of texts.flatMap(wordsOf)) counts.set(word, (counts.get(word) ?? 0) + 1);
  return (word) => Math.log(1 + texts.length / (counts.get(word) ?? 1));
}
