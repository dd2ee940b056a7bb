import { expect, test } from 'vitest';
import { renameFigureFields, renameResultFields } from './rename-fields.ts';

const earlier = { nodes: [], moments: [{ label: 'starts' }], fault: { moment: 0, place: 'vote' } };
const diagram = { nodes: [], rows: [{ label: 'starts' }], fault: { row: 0, place: 'vote' } };

test("an earlier result gets today's names, and today's stays as it is", () => {
  const signals = [{ kind: 'test', says: 'a row fails' }];
  const renamed = renameResultFields({
    typeSlips: [{ kind: 'slip' }, { kind: 'missing-await' }, { line: 3 }],
    diagnoses: [{ signs: signals }],
    unconfirmedMistakes: [{ signs: [] }],
    tests: [{ diagram: earlier, failure: { playable: { stage: { servers: 5 }, schedule: [] } } }],
  });
  expect(renamed).toEqual({
    typeErrors: [{ kind: 'lint' }, { kind: 'missing-await' }, { line: 3 }],
    diagnoses: [{ signals }],
    unconfirmedMistakes: [{ signals: [] }],
    tests: [{ diagram, failure: { playable: { runSetup: { servers: 5 }, schedule: [] } } }],
  });
  expect(renameResultFields(renamed)).toEqual(renamed);
});

test("the runs of an earlier hand-out's figure get today's names", () => {
  expect(renameFigureFields([{ name: 'a', diagram: earlier }])).toEqual([{ name: 'a', diagram }]);
});

test.each([[null], [7], [{ tests: 'damaged' }], [{ tests: [null], constructor: 1 }]])(
  'leaves %j to validation',
  (value) => {
    expect(renameResultFields(value)).toEqual(value);
  },
);
