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
  title: 'the cost of a change of leader is counted only until the election is over',
  symptom:
    'A change of leader costs Multi-Paxos “eight messages”, however many slots were open. The report leaves out the slots that the new leader proposes again under its ballot, and the entries that Raft’s new leader sends to its followers.',
  why: 'The election looks like the whole change: it has its own messages, and an event marks its end. But the cluster can’t commit new entries yet.',
  fix: 'Count until the first new commit: the first `answered` with `ok` for an entry that a client asked for after the crash. Until then, count the messages of both election and replication.',
  hints: [
    'After a crash, when can the first client get its answer? What has to happen between the last vote and that answer?',
    'Multi-Paxos moves work from the election to the time after it: the new leader proposes every open slot again. Raft moves it into the restriction on who may win (Howard & Mortier 2020).',
    'Don’t stop at `elected`, and don’t count only the messages of elections. Stop at the first answer to an entry that nobody had asked for before `crashed`.',
  ],
  source: 'Howard & Mortier 2020; Paxos Made Simple §3',
  signals: [
    { kind: 'test', weight: 4, says: 'messages after the election are not counted', seen: countsOnlyElection },
    { kind: 'test', weight: -4, says: 'messages are classified wrongly', seen: misclassifiesMessages },
  ],
};
