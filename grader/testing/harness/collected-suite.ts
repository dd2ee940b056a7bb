import type { Explored } from '../../api/suite.ts';

/*
 * A replacement for `#harness/suite` that collects the models passed to `explore` instead of exploring them. The
 * benchmarks substitute it when bundling hidden suites.
 */

export * from '../../api/suite.ts';

const bodies: (() => Promise<void>)[] = [];
const models: Explored[] = [];

export const test = (_name: string, body: () => Promise<void>): void => void bodies.push(body);

export const explore = (model: Explored): Promise<void> => {
  models.push(model);
  return Promise.resolve();
};

class NoSubmissionError extends Error {}

/** Always rejects, because no submission is loaded. */
export const results = (): Promise<never> => Promise.reject(new NoSubmissionError());

/** Returns the models of all imported suites, except those built from a submission's results. */
export async function collectModels(): Promise<readonly Explored[]> {
  for (const body of bodies.splice(0)) {
    await body().catch((error: unknown) => {
      if (!(error instanceof NoSubmissionError)) throw error;
    });
  }
  return models.splice(0);
}
