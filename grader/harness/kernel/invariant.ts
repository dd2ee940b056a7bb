/** A fault of the grader. Code that blames an exception on the submission must rethrow this one. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/**
 * Asserts what holds for every submission, scenario and schedule. Pass a constant text, so that a check that succeeds
 * builds nothing. Don't assert in functions that a submission calls: whatever they throw counts as its error.
 */
export function invariant(holds: boolean, expected: string): asserts holds {
  if (!holds) throw new InvariantError(`Expected ${expected}.`);
}

/** Asserts, like `invariant`, that a lookup found something. */
export function defined<T>(value: T | undefined, expected: string): T {
  invariant(value !== undefined, expected);
  return value;
}
