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
