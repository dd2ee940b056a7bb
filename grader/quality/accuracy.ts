/** How often a report gave the right answer, a wrong one, or none. */
export interface Accuracy {
  readonly right: number;
  readonly wrong: number;
  readonly silent: number;
}

export function countAccuracy(outcomes: readonly (readonly [planted: string, named: string | null])[]): Accuracy {
  const right = outcomes.filter(([expected, reported]) => reported === expected).length;
  const silent = outcomes.filter(([, reported]) => reported === null).length;
  return { right, wrong: outcomes.length - right - silent, silent };
}
