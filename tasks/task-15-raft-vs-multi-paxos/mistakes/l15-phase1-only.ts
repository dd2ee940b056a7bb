import type { Evidence, Mistake } from '#mistake';

/** Whether a test case failed because the reported cost of a leader change covers only the election. */
const countsOnlyElection = ({ rows }: Evidence): boolean =>
  rows({ kind: ['until-elected', 'election-only'], details: { startsAtZero: false } }).some(
    ({ details: { metric } }) => metric === 'change.messages' || metric === 'change.msToNewCommit',
  );

/** Whether `kindOf` misclassifies messages, which would explain wrong metrics by itself. */
const misclassifiesMessages = ({ rows }: Evidence): boolean =>
  rows({ kind: 'result' }).filter(({ details: { call } }) => call === 'raft.kindOf' || call === 'multiPaxos.kindOf')
    .length > 0;

export const mistake: Mistake = {
  id: 'L15-PHASE1-ONLY',
  title: 'the cost of a leader change is counted only until the election ends',
  symptom:
    'The report gives Multi-Paxos the same cost for a leader change, however many slots were open. It omits ' +
    'the slots that the new leader proposes again. It also omits the entries that Raft’s new leader sends to ' +
    'its followers.',
  why:
    'The election looks like the whole leader change: it has its own messages, and an event marks its end. But ' +
    'the cluster has not committed a new entry yet.',
  fix: 'Count until the first new commit: the first `answered` with `ok` for an entry that a client asked for after the crash. Until then, count the messages of both election and replication.',
  hints: [
    'After a crash, when can a client first get a successful reply? What must happen between the last vote and ' +
      'that reply?',
    'In Multi-Paxos, much of the work comes after the election: the new leader proposes every open slot again. ' +
      'Raft instead restricts which servers can win (Howard & Mortier 2020).',
    'Don’t stop at `elected`, and don’t count only election messages. Stop at the first successful reply for ' +
      'an entry that was first requested after `crashed`.',
  ],
  source: 'Howard & Mortier 2020; Paxos Made Simple §3',
  signals: [
    { kind: 'test', weight: 4, says: 'messages after the election are not counted', seen: countsOnlyElection },
    { kind: 'test', weight: -4, says: 'kindOf misclassifies messages', seen: misclassifiesMessages },
    {
      kind: 'test',
      weight: 0,
      says: 'measure counts too few messages, or too little time, for a leader change',
      seen: ({ rows }) =>
        rows({ kind: 'wrong-metric', details: { isTooLow: true } }).some(
          ({ details: { metric } }) => metric === 'change.messages' || metric === 'change.msToNewCommit',
        ),
    },
  ],
};
