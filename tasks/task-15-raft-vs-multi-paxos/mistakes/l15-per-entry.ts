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
    'In the report, a change of leader costs Raft u · (n − 1) messages; in the trace it costs far fewer. One AppendEntries may carry many entries, and followers that already have them are sent none.',
  why: 'One entry, one follower, one message: that is how it is in steady state, and in every picture.',
  fix: 'Count the messages that were sent, and separately the entries in each of them.',
  hints: [
    'A new leader finds eight open entries in its log. How many messages does it take until a follower has them? And if the follower already had them?',
    'AppendEntries carries any number of entries from nextIndex on, and a new leader starts right after its last entry (Raft §5.3, Fig. 2).',
    'messages is a number of `sent` events; entriesCarried adds up what entriesIn finds in them. You can’t work out either from u and n.',
  ],
  source: 'Raft §5.3, Fig. 2',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the number is the one with one message per entry',
      seen: assumesOneMessagePerEntry,
    },
    { kind: 'test', weight: -4, says: 'messages are classified wrongly', seen: misclassifiesMessages },
  ],
};
