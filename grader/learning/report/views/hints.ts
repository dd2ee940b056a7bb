export interface Hint {
  /** What it offers, such as `a question`. */
  readonly title: string;
  readonly paragraphs: readonly string[];
  /** A list that follows the paragraphs. */
  readonly items?: readonly string[];
  /** Set if the step's walkthrough follows, with the lesson's formatting. */
  readonly hasWalkthrough?: true;
}

/** Up to three increasingly specific hints for one failure. */
export interface HintSequence {
  /** Identifies the failure. Hints restart at the first one when the id changes. */
  readonly id: string;
  readonly hints: readonly Hint[];
  /** More about the mistake, shown when all hints are printed together. */
  readonly background?: readonly string[];
}

/** Returns the heading of the hint at `index`, such as `Hint 1 of 3: a question`. */
export function hintHeading({ hints }: HintSequence, index: number): string {
  return `Hint ${index + 1} of ${hints.length}: ${hints[index]?.title ?? ''}`;
}
