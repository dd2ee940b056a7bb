// Calls `classifyFault` with every list of up to three observations, out of nine. It must return the weakest fault
// class that explains the list, and a witness that proves that class.

import { everyHistory, faultsRules, sample, table, test } from '#harness/suite';
import { classifyTarget } from './fuzz.ts';

test('classifies every short list of observations', async () => {
  // The signed values include a conflict (p: a and b), and the same value in another place (q: b).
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
  // Random lists of up to 120 observations, with places and values that are easy to confuse.
  await sample(classifyTarget, 150);
});
