import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-PER-ENTRY',
  step: 4,
  title: 'the report assumes one message for each entry',
  symptom:
    'The report says that a leader change costs Raft u · (n − 1) messages, but the trace shows far fewer. One ' +
    'AppendEntries may carry many entries, and a follower that already has them may be sent none.',
  why: 'In the steady state, and in most diagrams, each entry needs one message per follower.',
  hints: [
    'A new leader has eight uncommitted entries in its log. How many messages does it need to replicate them ' +
      'to a follower? What if the follower already has them?',
    'AppendEntries carries any number of entries from nextIndex on, and a new leader starts right after its last entry (Raft §5.3, Fig. 2).',
    'Count each message once, however many `entries` it has. Add up those entries separately, in ' +
      'change.entriesCarried.',
  ],
  source: 'Raft §5.3, Fig. 2',
};
