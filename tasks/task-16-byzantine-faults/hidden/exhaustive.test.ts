import { everyHistory, faultsRules, sample, table, test } from '#harness/suite';
import { classifyTarget } from './fuzz.ts';

test('classifies every short list of observations', async () => {
  await table({
    rule: faultsRules.weakest,
    rows: everyHistory(
      [
        { kind: 'sent', to: 'S2', message: 'm' },
        { kind: 'signed', place: 'p', value: 'a' },
        { kind: 'signed', place: 'p', value: 'b' },
        { kind: 'signed', place: 'q', value: 'b' },
        { kind: 'missed', to: 'S2', message: 'm' },
        { kind: 'restarted' },
        { kind: 'lost', to: 'S2', message: 'm' },
        { kind: 'accused', by: 'S3', place: 'p', value: 'b' },
        { kind: 'late', to: 'S2', message: 'm' },
      ],
      3,
      'Return the weakest fault class that explains the observations.',
    ),
  });
  await sample(classifyTarget, 150);
});
