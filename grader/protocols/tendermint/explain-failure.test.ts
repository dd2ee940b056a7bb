import { expect, test } from 'vitest';
import { explainExcessFaults } from './explain-failure.ts';

function explain(powers: Readonly<Record<string, number>>, faulty: readonly string[]): string | undefined {
  return explainExcessFaults({
    states: Object.fromEntries(Object.keys(powers).map((id) => [id, { config: { powers } }])),
    adversaries: Object.fromEntries(faulty.map((id) => [id, { do: 'puppet' }])),
  });
}

test('explains a run whose faulty validators hold at least a third of the power', () => {
  expect(explain({ S1: 1, S2: 1, S3: 1, S4: 1 }, ['S1', 'S2', 'S3'])).toMatch(/checks only how S4 reacts\.$/);
  expect(explain({ S1: 1, S2: 1, S3: 1 }, ['S1'])).toMatch(/how S2 and S3 react\.$/);
});

test('says nothing below a third of the power, however many validators are faulty', () => {
  expect(explain({ S1: 1, S2: 1, S3: 1, S4: 1 }, ['S1'])).toBeUndefined();
  expect(explain({ S1: 1, S2: 1, S3: 1, S4: 7 }, ['S1', 'S2', 'S3'])).toBeUndefined();
});
