import type { Checklist } from '#mistake';

const reset = 'resets nextIndex and matchIndex after every election';
const clientCommand = "appends a client's command with the leader's current term";
const message = "builds AppendEntries from the follower's nextIndex";
const replies = 'advances after a success and goes back after a rejection';
const confirmed = 'sets matchIndex from the request that succeeded';
const lateReplies = 'keeps its progress when a reply is late or duplicated';
const terms = 'steps down on a higher term and ignores replies from old terms';
const repair = 'repairs followers with missing or conflicting entries';
const laterEntries = 'does not count entries appended after the request was sent';
const rejectionBurst = 'handles a burst of rejections from an empty follower';
const oldTerm = 'ignores a successful reply from its previous term as leader';
const faultyNetwork = 'replicates despite message loss, duplication, delays and pauses';
const emptyFollower = 'updates an empty follower, regardless of message order';
const twoEntries = 'replicates two new entries, regardless of message order';

export const checklist: Checklist = [
  {
    step: 1,
    title: "the loop uses `for…in` on `ctx.peers`, so the keys are array positions instead of the followers' names",
    affects: ['becomeLeader'],
  },
  {
    step: 1,
    title: '`becomeLeader` sets only missing values, so `nextIndex` or `matchIndex` survives from an earlier term',
    affects: ['becomeLeader'],
    tests: [reset, oldTerm, faultyNetwork],
  },
  {
    step: 1,
    title: 'the new `nextIndex` and `matchIndex` are built in local variables, but never stored in `state`',
    affects: ['becomeLeader'],
  },
  {
    step: 2,
    title:
      '`entries` does not start at `nextIndex`: for example, `state.log.slice(nextIndex)` skips one, because log indices start at 1',
    affects: ['makeAppendEntries'],
    tests: [clientCommand, message, replies],
  },
  {
    step: 2,
    title: '`leaderCommit` is missing from the message, or is the last log index instead of `commitIndex`',
    affects: ['makeAppendEntries'],
  },
  {
    step: 2,
    title: "the message's `term` is the term of a log entry instead of `currentTerm`",
    affects: ['makeAppendEntries'],
  },
  {
    step: 2,
    title: 'a limit on the message size drops the first missing entries, or can leave the message with no entry at all',
    affects: ['makeAppendEntries', 'onClientCommand', 'onAppendEntriesReply'],
    tests: [message, replies, repair, faultyNetwork],
  },
  {
    step: 2,
    title: 'data in `state.own`, such as a cached term or a flag for a follower, is not reset in `becomeLeader`',
    tests: [message, replies, oldTerm, faultyNetwork],
  },
  {
    step: 3,
    title: "the entry's `command` is the whole `message` instead of `message.command`",
    affects: ['onClientCommand'],
  },
  {
    step: 3,
    title: 'some commands get no entry of their own, such as a `get` or a command that equals the previous one',
    affects: ['onClientCommand'],
  },
  {
    step: 3,
    title:
      'the new entry overwrites the last one, because it is assigned to a position in `state.log` instead of appended',
    affects: ['onClientCommand'],
  },
  {
    step: 3,
    title:
      '`onClientCommand` appends or sends after an `await`, without checking that this server still leads the same term',
    affects: ['onClientCommand'],
    tests: [clientCommand, oldTerm, faultyNetwork],
  },
  {
    step: 4,
    title: 'after a success, `nextIndex` is not `matchIndex + 1`: the `+ 1` is missing, or it only rises by one',
    affects: ['onAppendEntriesReply'],
    tests: [replies, confirmed, repair, emptyFollower, twoEntries],
  },
  {
    step: 4,
    title: 'a rejection also changes `matchIndex`, although only a success confirms anything',
    affects: ['onAppendEntriesReply'],
    tests: [replies, lateReplies, rejectionBurst],
  },
  {
    step: 4,
    title: 'a success is ignored if its request had no entries, although a heartbeat also confirms the log',
    affects: ['onAppendEntriesReply'],
    tests: [replies, confirmed, repair, emptyFollower],
  },
  {
    step: 4,
    title: 'the code relies on `reply.conflictIndex`, although a rejection may have no hints',
    affects: ['onAppendEntriesReply'],
    tests: [replies, repair, rejectionBurst, emptyFollower],
  },
  {
    step: 5,
    title: '`ctx.persist()` is called only before the entry is appended, so the write does not include it',
    affects: ['onClientCommand'],
    tests: [repair, laterEntries, faultyNetwork, twoEntries],
  },
  {
    step: 5,
    title:
      'a success adds the number of entries to the current `nextIndex` or `matchIndex`, although a reply can arrive twice',
    affects: ['onAppendEntriesReply'],
    tests: [confirmed, repair, laterEntries, emptyFollower, twoEntries],
  },
  {
    step: 5,
    title: 'the confirmed index is off by one, or is only `request.entries.length` without the entries before them',
    affects: ['onAppendEntriesReply'],
    tests: [confirmed, repair, laterEntries, emptyFollower, twoEntries],
  },
  {
    step: 5,
    title:
      'each entry is sent only once, or only when a new command arrives, so the heartbeat never resends a lost one',
    affects: ['makeAppendEntries', 'onClientCommand', 'onAppendEntriesReply'],
    tests: [repair, rejectionBurst, faultyNetwork, emptyFollower, twoEntries],
  },
  {
    step: 6,
    title:
      'on a higher term, `ctx.persist()` is missing, or comes before `currentTerm` and `votedFor` have both changed',
    affects: ['onAppendEntriesReply'],
    tests: [terms, oldTerm, faultyNetwork],
  },
  {
    step: 6,
    title:
      'replies to old requests are dropped before the check for a higher `reply.term`, so the leader misses that term',
    affects: ['onAppendEntriesReply'],
    tests: [terms, oldTerm, faultyNetwork],
  },
  {
    step: 6,
    title:
      'a late success can lower `nextIndex` to `matchIndex` or below, because it is computed from the request alone',
    affects: ['onAppendEntriesReply'],
    tests: [lateReplies, rejectionBurst, faultyNetwork, emptyFollower, twoEntries],
  },
  {
    step: 6,
    title: "on a higher term, the code does not set `role` to `'follower'`, or goes on to handle the reply as a leader",
    affects: ['onAppendEntriesReply'],
    tests: [terms, oldTerm, faultyNetwork],
  },
  {
    step: 6,
    title:
      'the reply handler reads the term or `matchIndex` before an `await`, and acts on that stale value afterwards',
    affects: ['onAppendEntriesReply'],
  },
];
