import type { Evidence, Mistake } from '#mistake';

/** Whether one message per entry explains every wrong cost. Only a large backlog rules out a coincidence. */
const assumesOneMessagePerEntry = ({ rows }: Evidence): boolean =>
  rows({ kind: 'wrong-metric', tag: 'large-backlog' }).length > 0 &&
  rows({ kind: 'wrong-metric' }).every(
    ({ details: { countingErrors } }) =>
      Array.isArray(countingErrors) && countingErrors.includes('one-message-per-entry'),
  );

export const mistake: Mistake = {
  id: 'L15-PER-ENTRY',
  step: 4,
  title: 'the report assumes one message for each entry',
  symptom:
    'The report says that a leader change costs Raft u · (n − 1) messages, but the trace shows far fewer. One ' +
    'AppendEntries may carry many entries, and a follower that already has them may be sent none.',
  why: 'In the steady state, and in most diagrams, each entry needs one message per follower.',
  fix: 'Count the messages that were sent, and separately the entries in each of them.',
  hints: [
    'A new leader has eight uncommitted entries in its log. How many messages does it need to replicate them ' +
      'to a follower? What if the follower already has them?',
    'AppendEntries carries any number of entries from nextIndex on, and a new leader starts right after its last entry (Raft §5.3, Fig. 2).',
    'Count each message once, however many `entries` it has. Add up those entries separately, in ' +
      'change.entriesCarried.',
  ],
  source: 'Raft §5.3, Fig. 2',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the reported cost matches a formula that assumes one message per entry',
      seen: assumesOneMessagePerEntry,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'the message count is too high only if one message carries several entries',
      seen: ({ rows }) =>
        rows({ withoutTag: 'shared-message' }).length === 0 &&
        rows({ kind: 'wrong-metric', details: { metric: 'steady.messagesPerCommand', isTooLow: false } }).length > 0,
    },
  ],
};
