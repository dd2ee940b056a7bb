// The examples of leaving a view. One test runs them without checking the timer, and a later one with it.

import { seven } from './calls.ts';
import { replica } from './replica-calls.ts';
import { historyRow } from './rows.ts';

export const joinReason = {
  because:
    'Any f + 1 replicas include a correct one, so this replica moves to the highest view that all f + 1 have reached.',
  explains: ['view-too-high', 'view-too-low'],
};

/** Returns rows in which a replica must leave its view, or must stay in it. `start` begins each history. */
export function leavingRows(start: typeof replica) {
  const tooFewReason = {
    because: 'Up to f replicas may be faulty, and must not be able to depose a correct primary.',
    explains: ['view-too-high'],
  };
  return [
    historyRow({
      name: 'a timeout',
      tags: ['timeout'],
      history: start('S3').timeout(),
      because: 'The replica moves to the next view, and sends its VIEW-CHANGE.',
    }),
    historyRow({
      name: 'a timeout at the primary',
      tags: ['timeout'],
      history: start('S1').timeout(),
      because: 'The old primary moves to the next view like any other replica.',
    }),
    historyRow({
      name: 'one replica sends several VIEW-CHANGEs',
      tags: ['too-few'],
      history: start('S3').viewChanges(1, 'S4', 'S4').viewChanges(3, 'S4').viewChanges(900, 'S4'),
      ...tooFewReason,
    }),
    historyRow({
      name: 'two of seven replicas send a VIEW-CHANGE',
      tags: ['too-few'],
      history: start('S3', seven).viewChanges(1, 'S4', 'S5'),
      ...tooFewReason,
    }),
    historyRow({
      name: 'invalid messages',
      tags: ['invalid'],
      history: start('S3')
        .viewChanges(1, 'S4')
        .invalidViewChange(1, 'S1', 'signature')
        .invalidViewChange(5, 'S2', 'certificate')
        .viewChanges(1, 'S2'),
      because: 'An invalid message must not count, and must not replace a valid message.',
      explains: ['view-too-high', 'view-too-low'],
    }),
    historyRow({
      name: 'three of seven replicas send a VIEW-CHANGE',
      tags: ['join'],
      history: start('S3', seven).viewChanges(1, 'S4', 'S5', 'S6'),
      ...joinReason,
    }),
    historyRow({
      name: 'two replicas send VIEW-CHANGEs for different views',
      tags: ['mixed'],
      history: start('S3').viewChanges(900, 'S4').viewChanges(3, 'S2'),
      ...joinReason,
    }),
    historyRow({
      name: 'an old message arrives after a newer one',
      tags: ['late'],
      history: start('S3').viewChanges(4, 'S4').viewChanges(1, 'S4').viewChanges(4, 'S2'),
      ...joinReason,
    }),
    historyRow({
      name: 'the other replicas are one view change ahead',
      tags: ['join'],
      history: start('S3').timeout().viewChanges(3, 'S1', 'S2'),
      ...joinReason,
    }),
    historyRow({
      name: 'a message for a future view arrives before a timeout',
      tags: ['kept'],
      history: start('S3').viewChanges(3, 'S4').timeout().viewChanges(3, 'S1'),
      ...joinReason,
    }),
    historyRow({
      name: 'VIEW-CHANGEs for views 10 and 9',
      tags: ['two-digits'],
      history: start('S1').viewChanges(10, 'S4').viewChanges(9, 'S2'),
      ...joinReason,
    }),
  ];
}
