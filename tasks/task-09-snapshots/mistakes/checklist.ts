import type { Checklist } from '#mistake';

const indexing = 'finds log entries by index before and after compaction';
const restoring = 'saves exactly the applied state in a snapshot, and restores it';
const compacting = 'replaces applied entries with a snapshot, and loses none in a crash';
const sending = 'sends the snapshot when a follower needs a discarded entry';
const trimming = 'skips the part of an AppendEntries that the snapshot already covers';
const installing = "installs a snapshot unless the leader's term is stale";
const newerState = 'keeps entries and state that are newer than a received snapshot';
const replies = 'updates matchIndex and the term from InstallSnapshot replies';
const restarting = 'keeps the log short and restarts from its snapshot';
const catchingUp = 'uses a snapshot to update a follower that is far behind';
const lateSnapshot = 'keeps acknowledged entries when a snapshot arrives late';
const snapshotFirst = 'never persists a compacted log without its snapshot';
const whileApplying = 'takes consistent snapshots while entries are being applied';
const retriedRequest = 'does not execute a retried request again after a snapshot';
const anyOrder = 'installs a snapshot and later entries, regardless of message order';

export const checklist: Checklist = [
  {
    step: 7,
    title:
      'the follower keeps its later entries without checking that its entry at `lastIncludedIndex` has exactly `lastIncludedTerm`',
    affects: ['onInstallSnapshot', 'restore', 'log.termAt'],
    tests: [newerState, catchingUp, lateSnapshot, anyOrder],
  },
  {
    step: 7,
    title: 'a snapshot with nothing new makes the handler return before it becomes a follower and saves a higher term',
    affects: ['onInstallSnapshot'],
    tests: [installing, newerState, catchingUp],
  },
  {
    step: 7,
    title:
      'a handler or `compact` acts on an index or comparison from before an `await`, although newer entries or a snapshot may have arrived',
    affects: ['onInstallSnapshot', 'onInstallSnapshotReply', 'compact', 'restore'],
    tests: [newerState, restarting, catchingUp, lateSnapshot, snapshotFirst, whileApplying, retriedRequest, anyOrder],
  },
  {
    step: 7,
    title:
      'a received snapshot is saved before a conflicting log is discarded, and a restart between the two keeps that log',
    affects: ['onInstallSnapshot', 'restore', 'compact'],
    tests: [restarting, catchingUp, lateSnapshot, snapshotFirst],
  },
  {
    step: 7,
    title: "the follower compares its entry's term with the message's `term` instead of `lastIncludedTerm`",
    affects: ['onInstallSnapshot'],
    tests: [newerState, lateSnapshot, anyOrder],
  },
  {
    step: 6,
    title: 'the follower stores the snapshot, but its old entries stay in `state.log` under wrong indices',
    affects: ['onInstallSnapshot', 'restore'],
    tests: [installing, newerState, catchingUp, anyOrder],
  },
  {
    step: 6,
    title:
      'the snapshot or a higher term is not persisted before the reply, or is stored only after the call of `ctx.persist()`',
    affects: ['onInstallSnapshot'],
    tests: [installing, catchingUp, snapshotFirst],
  },
  {
    step: 6,
    title: '`restore` runs before the received snapshot is in `state.snapshot`, so it loads the previous one',
    affects: ['onInstallSnapshot', 'restore'],
    tests: [installing, catchingUp, retriedRequest],
  },
  {
    step: 6,
    title: "`role` becomes `'follower'` only on a higher term, so a candidate of the same term stays a candidate",
    affects: ['onInstallSnapshot'],
    tests: [installing],
  },
  {
    step: 6,
    title: '`votedFor` is cleared although the term stays the same, or is kept when the term rises',
    affects: ['onInstallSnapshot'],
    tests: [installing],
  },
  {
    step: 5,
    title: "`matchIndex` is raised to the end of the leader's current snapshot, instead of the one in `request`",
    affects: ['onInstallSnapshotReply'],
    tests: [replies, catchingUp, lateSnapshot],
  },
  {
    step: 5,
    title: 'a late reply lowers `matchIndex` or `nextIndex`, because the new value is not compared with the old one',
    affects: ['onInstallSnapshotReply'],
    tests: [replies, catchingUp],
  },
  {
    step: 5,
    title:
      'a reply counts although this server no longer leads `request.term`; comparing only `reply.term` is not enough',
    affects: ['onInstallSnapshotReply'],
    tests: [replies],
  },
  {
    step: 5,
    title:
      'on a reply with a higher term, the leader leaves out part of stepping down: the term, the role, `votedFor` or the write',
    affects: ['onInstallSnapshotReply'],
    tests: [replies, catchingUp],
  },
  {
    step: 5,
    title:
      'the choice between snapshot and entries is off by one: a follower whose `nextIndex` equals `lastDiscardedIndex` needs the snapshot',
    affects: ['makeInstallSnapshot'],
    tests: [sending, catchingUp],
  },
  {
    step: 4,
    title: "the copy gets a new `prevLogIndex`, but keeps the message's old `prevLogTerm`",
    affects: ['trim'],
    tests: [trimming],
  },
  {
    step: 4,
    title: 'the number of entries left out is not `lastDiscardedIndex - prevLogIndex`',
    affects: ['trim'],
    tests: [trimming],
  },
  {
    step: 4,
    title: 'a message with no entries after the snapshot, such as a heartbeat, keeps its discarded `prevLogIndex`',
    affects: ['trim'],
    tests: [trimming],
  },
  {
    step: 3,
    title: '`lastDiscardedIndex` changes before the remaining entries are computed, so the wrong entries stay',
    affects: ['compact'],
    tests: [compacting, restarting],
  },
  {
    step: 3,
    title:
      "the threshold is compared with the log's length or with `lastApplied`, instead of the number of applied entries still in the log",
    affects: ['compact'],
    tests: [compacting, restarting],
  },
  {
    step: 3,
    title: '`state.log` is cut at a log index instead of an array position, which differ after the first compaction',
    affects: ['compact'],
    tests: [compacting, restarting],
  },
  {
    step: 3,
    title: '`compact` changes the log and the snapshot in memory, but never calls `ctx.persist()`',
    affects: ['compact'],
    tests: [compacting, restarting, snapshotFirst],
  },
  {
    step: 3,
    title:
      "`compact` changes a follower's `matchIndex` or `nextIndex`, although that follower has confirmed nothing new",
    affects: ['compact'],
    tests: [catchingUp, lateSnapshot, anyOrder],
  },
  {
    step: 2,
    title:
      '`takeSnapshot` or `restore` makes no deep copy, so the snapshot shares `machine` or `sessions` with the running server',
    affects: ['takeSnapshot', 'restore'],
    tests: [restoring, restarting, whileApplying, retriedRequest],
  },
  {
    step: 2,
    title: 'the copy goes through plain JSON, which loses the contents of a `Map` or `Set`',
    affects: ['takeSnapshot', 'restore'],
    tests: [restoring, retriedRequest],
  },
  {
    step: 2,
    title:
      "`lastIncludedTerm` is `currentTerm` or the term of the log's last entry, instead of the term of the last applied entry",
    affects: ['takeSnapshot', 'log.termAt'],
    tests: [restoring, restarting],
  },
  {
    step: 2,
    title: '`restore` merges the snapshot into the old `machine` or `sessions`, instead of replacing them',
    affects: ['restore'],
    tests: [restoring, installing, catchingUp],
  },
  {
    step: 2,
    title: "`restore` sets `commitIndex` to the snapshot's index even if `commitIndex` is already higher",
    affects: ['restore', 'onInstallSnapshot'],
    tests: [restoring, newerState],
  },
  {
    step: 1,
    title: "`entriesFrom` doesn't check for a discarded index, and returns some entries for it instead of none",
    affects: ['log.entriesFrom'],
    tests: [indexing],
  },
  {
    step: 1,
    title:
      "`termAt` doesn't return `lastIncludedTerm` for the snapshot's last entry, or returns it for earlier entries too",
    affects: ['log.termAt'],
    tests: [indexing],
  },
  {
    step: 1,
    title: '`termAt` returns 0 or throws for a missing entry, instead of returning `undefined`',
    affects: ['log.termAt'],
    tests: [indexing],
  },
  {
    step: 1,
    title: "`termAt` doesn't return 0 for index 0 before the first compaction, when `state.snapshot` is `null`",
    affects: ['log.termAt'],
    tests: [indexing],
  },
  {
    step: 1,
    title: '`append` or `truncateFrom` builds a new array, but never stores it in `state.log`',
    affects: ['log.append', 'log.truncateFrom'],
    tests: [indexing],
  },
];
