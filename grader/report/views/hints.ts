/** Three increasingly specific hints for one mistake. */
export interface HintSequence {
  /** Identifies the sequence. Hints restart at the first level when the id changes. */
  readonly id: string;
  readonly hints: readonly [question: string, place: string, last: string];
  /** What the second hint offers. Defaults to the place. */
  readonly secondTitle?: 'the place' | 'the rule' | 'the place and the rule' | 'where to look';
  /** What the last hint offers. `the walkthrough` follows its text, whole and with the lesson's formatting. */
  readonly lastTitle: 'the fix' | 'what to change' | 'the walkthrough' | 'what to do next';
  /** Extra paragraphs shown when the last hint is requested again. */
  readonly afterLastHint: readonly string[];
  /** Set if the first paragraph of `afterLastHint` sums up the fix. */
  readonly hasShortFix?: true;
  /** Paragraphs shown before the hints (and `below`, after them) when all levels are printed together. */
  readonly above: readonly string[];
  readonly below: readonly string[];
}

/** Says what hint number `level`, counted from 1, offers. */
export function hintTitle({ secondTitle = 'the place', lastTitle }: HintSequence, level: number): string {
  return ['a question', secondTitle][level - 1] ?? lastTitle;
}
