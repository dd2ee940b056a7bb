/** How often the grader's diagnosis of a deliberately injected bug was right, wrong or missing (`silent`). */
export interface Accuracy {
  readonly right: number;
  readonly wrong: number;
  readonly silent: number;
}

/** Each outcome pairs the injected bug (`planted`) with the one that the grader reported (`named`), if any. */
export function countAccuracy(outcomes: readonly (readonly [planted: string, named: string | null])[]): Accuracy {
  const right = outcomes.filter(([expected, reported]) => reported === expected).length;
  const silent = outcomes.filter(([, reported]) => reported === null).length;
  return { right, wrong: outcomes.length - right - silent, silent };
}
