import type { Checklist } from '#mistake';

const leaderCopy = 'counts the leader once, and only the entries on its disk';
const olderTerm = 'does not commit an entry from an earlier term by counting its copies';
const currentTerm = 'commits earlier entries together with an entry from the current term';
const advances = 'advances commitIndex, and never lowers it';
const figure8 = 'does not commit an older entry that a later leader replaces';
const indirectCommit = 'commits an older entry once a current-term entry reaches a majority';
const leaderCrash = 'does not commit an entry that a leader crash could lose';
const faults = 'keeps committed entries through crashes and partitions';
const exactCommit = 'commits an entry exactly when a majority has stored it';
const lostMessages = 'never loses a committed entry, even if messages are lost';

export const checklist: Checklist = [
  {
    step: 1,
    title: 'the sorted list is read at the wrong position: it is off by one, or counted from the wrong end',
    affects: ['quorumMatch'],
  },
  {
    step: 1,
    title:
      "the leader's index is looked up in `matchIndex`, which has only the followers, instead of in `lastDurableSelf`",
    affects: ['quorumMatch'],
  },
  {
    step: 1,
    title: "only the followers' indices are tried as the result, although the leader's own index can be the answer",
    affects: ['quorumMatch'],
  },
  {
    step: 1,
    title: 'a server counts only for an index that equals its `matchIndex`, although it also has all earlier entries',
    affects: ['quorumMatch'],
  },
  {
    step: 1,
    title: 'the size of a majority is a fixed number, or is computed from the followers instead of all `voters`',
    affects: ['quorumMatch'],
  },
  {
    step: 1,
    title: 'the code assumes that the leader is the first of `voters`, instead of comparing each name with `self`',
    affects: ['quorumMatch'],
    tests: [leaderCopy],
  },
  {
    step: 2,
    title: '`commitIndex` rises by only one entry per call, instead of jumping to the highest index on a majority',
    affects: ['nextCommitIndex'],
    tests: [currentTerm, advances, leaderCrash, exactCommit],
  },
  {
    step: 2,
    title: 'the result is off by one, because a position counted from 0 is used as a log index',
    tests: [advances, leaderCrash, faults, exactCommit, lostMessages],
  },
  {
    step: 2,
    title:
      '`nextCommitIndex` counts the copies again by another rule than `quorumMatch`, or uses the highest `matchIndex`',
    tests: [advances, leaderCrash, faults, exactCommit, lostMessages],
  },
  {
    step: 3,
    title:
      "the code checks the term of the leader's last entry or of the entry at `commitIndex`, instead of the entry that it commits",
    affects: ['nextCommitIndex'],
  },
  {
    step: 3,
    title: 'when the term check fails, the function returns 0 or the unchecked index instead of `view.commitIndex`',
    affects: ['nextCommitIndex'],
    tests: [olderTerm, currentTerm, advances, figure8, indirectCommit, faults, exactCommit],
  },
  {
    step: 3,
    title: '`termAt` gets the index minus or plus one, although it takes a log index, which starts at 1',
    affects: ['nextCommitIndex'],
  },
  {
    step: 3,
    title: 'the term check is skipped in a special case, such as an entry that every server has, or a cluster of one',
    affects: ['nextCommitIndex'],
    tests: [olderTerm, figure8, faults],
  },
  {
    step: 3,
    title: 'a search loop goes on after an entry from an earlier term without changing its index, so it never ends',
    affects: ['nextCommitIndex'],
    tests: [olderTerm, currentTerm, figure8, indirectCommit, faults],
  },
];
