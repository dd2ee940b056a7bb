import type { Evidence, Mistake } from '#mistake';

/**
 * Whether the reported cost of a leader change equals one message per entry in both tests. They differ in cluster size
 * and number of uncommitted entries, so a coincidence is unlikely.
 */
const assumesOneMessagePerEntry = ({ rows }: Evidence): boolean =>
  ['counts a change of leaders to its end', 'counts what a change brings where much is left open'].every((test) =>
    rows({ test, kind: 'one-message-per-entry' }).some(
      ({ details: { metric } }) => metric === 'change.messages' || metric === 'change.entriesCarried',
    ),
  );

/** Whether `kindOf` misclassifies messages, which would explain wrong metrics by itself. */
const misclassifiesMessages = ({ rows }: Evidence): boolean =>
  rows({ kind: 'result' }).filter(({ details: { call } }) => call === 'raft.kindOf' || call === 'multiPaxos.kindOf')
    .length > 0;

export const mistake: Mistake = {
  id: 'L15-PER-ENTRY',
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
    'change.messages counts `sent` events, and change.entriesCarried counts the entries that entriesIn finds ' +
      'in them. You can’t compute either from u and n.',
  ],
  source: 'Raft §5.3, Fig. 2',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the reported cost matches a formula that assumes one message per entry',
      seen: assumesOneMessagePerEntry,
    },
    { kind: 'test', weight: -4, says: 'kindOf misclassifies messages', seen: misclassifiesMessages },
    {
      kind: 'test',
      weight: 0,
      says: 'measure miscounts the messages or entries of a leader change',
      seen: ({ rows }) =>
        rows({ kind: 'wrong-metric' }).some(
          ({ details: { metric } }) => metric === 'change.messages' || metric === 'change.entriesCarried',
        ),
    },
  ],
};
