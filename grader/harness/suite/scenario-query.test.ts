import { expect, test } from 'vitest';
import { scenarioQueryFor } from './scenario-query.ts';

const scenario = (name: string, ...passed: number[]) => ({ name, passedSeeds: new Set(passed) });
const run = { summary: '', seed: 2, servers: 3, events: 9 };

test('a throw in the last scenario needs no selection if the earlier ones have passed its seed', () => {
  const failure = { kind: 'throw', ...run, during: 'crashes; S1 was handling timer', runName: 'crashes' } as const;
  expect(scenarioQueryFor(failure, { scenarios: [scenario('calm', 1, 2), scenario('crashes', 1)], runs: 3 })).toBe(
    undefined,
  );
});

test('a generated case is not taken for the scenario with whose name its own begins', () => {
  const failure = { kind: 'throw', ...run, during: 'crashes twice; S1 was handling timer' } as const;
  const record = { scenarios: [scenario('crashes', 1)], runs: 1 };
  const query = scenarioQueryFor({ ...failure, runName: 'crashes twice' }, record);
  expect(query).toBeDefined();
  expect('crashes').not.toContain(query);
});
