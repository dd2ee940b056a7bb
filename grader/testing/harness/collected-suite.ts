import type { Explored } from '../../api/suite.ts';

/*
 * Stands in for #harness/suite where a program wants the models of hidden suites and not their
 * tests: what a suite explores is collected. The bench's command puts it in that place.
 */

export * from '../../api/suite.ts';

const bodies: (() => Promise<void>)[] = [];
const models: Explored[] = [];

export const test = (_name: string, body: () => Promise<void>): void => void bodies.push(body);

export const explore = (model: Explored): Promise<void> => {
  models.push(model);
  return Promise.resolve();
};

class NoCode extends Error {}

/** There is no code to ask. */
export const results = (): Promise<never> => Promise.reject(new NoCode());

/** All models of the suites that were imported, but for those that are made of answers of the code. */
export async function collectModels(): Promise<readonly Explored[]> {
  for (const body of bodies.splice(0)) {
    await body().catch((error: unknown) => {
      if (!(error instanceof NoCode)) throw error;
    });
  }
  return models.splice(0);
}
