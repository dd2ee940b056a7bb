import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a replica stalls in the test cases where votes arrive early, but makes progress when they arrive in order.
 */
const dropsEarlyVotes = ({ rows }: Evidence): boolean =>
  rows({ test: 'keeps what comes early', kind: ['no-commit', 'no-execution'] }).length > 0 &&
  rows({ test: 'is prepared by matching prepares of 2f backups', kind: 'no-commit' }).length === 0 &&
  rows({ test: 'is committed when it is prepared, with 2f + 1 commits', tag: 'four-replicas', kind: 'no-execution' })
    .length === 0;

export const mistake: Mistake = {
  id: 'L17-EARLY',
  title: 'votes that arrive early are thrown away',
  symptom:
    'Prepares or commits reach a replica before the pre-prepare does, or before the request is prepared there. The replica ignores them, nobody sends them again, and it is stuck for good.',
  why: 'Each handler checks that the phase before it is over, as if all replicas went through the phases in step. But messages overtake each other, and another replica may be two phases ahead.',
  fix: 'Store every valid vote at once. After each message, of whatever kind, check what the stored messages now allow.',
  hints: [
    'The pre-prepare takes half a second to reach this replica, everything else a millisecond. What has arrived before it, and what does your code do with that?',
    'A replica accepts a prepare or commit, and adds it to its log, if the signature is correct, the view is its own, and the number lies between the watermarks (Castro & Liskov 1999, §4.2). It needn’t have the pre-prepare yet.',
    'In onPrepare and onCommit, store first. Then call one function that checks whether the request is prepared, whether it is committed, and which number is next to execute. Call it in onPrePrepare, too.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  affects: ['onPrePrepare', 'onPrepare', 'onCommit'],
  signals: [{ kind: 'test', weight: 4, says: 'a vote that came early is missing later', seen: dropsEarlyVotes }],
};
