import type { Checklist } from '#mistake';

const stableLeader = 'elects a leader and keeps it while nothing fails';
const failover = 'replaces a leader that is cut off';
const votes = 'needs one vote each from a majority, in the current term';
const randomElections = 'has one leader per term under partitions and lost messages';
const requests = 'executes requests and applies them on every server';
const repair = 'repairs the logs of servers that were cut off';
const restriction = 'elects only a server that has every committed entry';
const figure8 = 'does not commit an entry of an earlier term by counting its copies';
const lateMessages = 'is not misled by late and duplicated messages';
const randomReplication = 'applies the same entries everywhere under partitions and lost messages';
const restart = 'recovers its data after a restart';
const savedVote = 'remembers its term and its vote';
const savedEntries = 'keeps every entry that it has acknowledged';
const randomCrashes = 'applies the same entries everywhere under crashes and partitions';
const retries = 'executes a retried request only once';
const replies = 'gives no wrong reply when the leader changes';
const randomRetries = 'stays linearizable with retries under crashes and partitions';
const smallDisk = 'keeps its durable state small';
const snapshots = 'recovers and catches up from snapshots';
const randomSnapshots = 'stays linearizable with snapshots under crashes and partitions';

export const checklist: Checklist = [
  {
    step: 5,
    title:
      'after a snapshot has shortened the log, some code still takes a position in the array, or its length, for a log index',
    tests: [smallDisk, requests, repair],
  },
  {
    step: 5,
    title:
      'the snapshot and the running state machine share an object or Map that later entries change, because it is not copied',
    tests: [snapshots, randomSnapshots, repair, randomReplication, restart, randomCrashes, randomRetries],
  },
  {
    step: 5,
    title:
      "when the entry is the snapshot's last one, its term is read as 0 or `undefined`, in an election or as the previous entry's term",
    tests: [snapshots, randomSnapshots, repair, restriction, randomReplication],
  },
  {
    step: 5,
    title: 'a follower installs a late snapshot that ends below its `lastApplied`, and so goes back to an older state',
    tests: [snapshots, randomSnapshots, lateMessages, randomReplication],
  },
  {
    step: 5,
    title: 'the `start` event does not restore all of the snapshot: the values, the sessions and `lastApplied`',
    tests: [snapshots, restart, randomCrashes],
  },
  {
    step: 5,
    title:
      "a follower that installs a snapshot always keeps its log or always discards it, without looking for the snapshot's last entry",
    tests: [snapshots, randomSnapshots, repair, randomReplication],
  },
  {
    step: 5,
    title:
      'the leader sends no snapshot to a follower whose next entry is in the snapshot, for example if it is exactly the last one',
    tests: [smallDisk, snapshots, randomSnapshots, repair],
  },
  {
    step: 5,
    title: 'a server shortens its log only while it leads, or only when every follower has the entries',
    tests: [smallDisk],
  },
  {
    step: 4,
    title:
      'a retry is recognized only when it arrives, not when its entry is applied, so a request that is in the log twice runs twice',
    tests: [retries, randomRetries],
  },
  {
    step: 4,
    title: "a request with a lower `seq` than the client's latest is executed, or replaces the stored `seq`",
    tests: [retries, randomRetries],
  },
  {
    step: 4,
    title: 'a request that ends in error 20 or 22 is not stored in the session, so its retry is executed again',
    tests: [retries],
  },
  {
    step: 4,
    title:
      'the leader does not append a retry because it once appended that request, although another leader has overwritten the entry',
    tests: [randomRetries],
  },
  {
    step: 4,
    title:
      'only the server that replies to the client updates the session, instead of every server that applies the entry',
    tests: [retries, randomRetries],
  },
  {
    step: 3,
    title:
      '`durableFields` omits the term, the vote or the log, or has a name that is not a top-level field of the state',
    tests: [restart, savedVote],
  },
  {
    step: 3,
    title:
      'a follower calls `ctx.persist()` only when its log gets longer, and not when it replaces conflicting entries',
    tests: [savedEntries, randomCrashes],
  },
  {
    step: 3,
    title:
      '`ctx.persist()` is called before a change to the term, the vote or the log, but not after it, so the write misses that change',
    tests: [savedVote, savedEntries, randomCrashes],
  },
  {
    step: 3,
    title: '`lastApplied` is durable but the state machine is not, or the other way round',
    tests: [restart],
  },
  {
    step: 3,
    title:
      'the role is durable, so a server restarts as the leader, but without its heartbeats and its record of the followers',
    tests: [restart, randomCrashes, randomRetries, randomSnapshots],
  },
  {
    step: 3,
    title:
      'after waiting for a write or a timer, a follower acknowledges entries with its current term, which may have risen meanwhile',
    tests: [savedEntries, randomCrashes],
  },
  {
    step: 3,
    title: 'the `start` event resets the term, the vote or the log, which have just been read from disk',
    tests: [restart, savedVote],
  },
  {
    step: 2,
    title:
      "`matchIndex` is set to the end of the leader's or the follower's log, instead of the last entry of the answered request",
    tests: [requests, repair, figure8, lateMessages, randomReplication],
  },
  {
    step: 2,
    title:
      'a voter does not compare the logs by their last terms first, and by their lengths only if those terms are equal',
    tests: [repair, restriction, figure8, randomReplication],
  },
  {
    step: 2,
    title:
      "a follower commits beyond the last entry of the leader's message, where its log may still hold entries of another leader",
    tests: [repair, figure8, randomReplication],
  },
  {
    step: 2,
    title:
      'a follower returns early from a message without entries, before it checks the previous entry or takes the commit index',
    tests: [requests, repair, restriction],
  },
  {
    step: 2,
    title:
      'a server that leads again still counts acknowledgements from its earlier term, in a late reply or in an old `matchIndex`',
    tests: [lateMessages, figure8, randomReplication, randomCrashes],
  },
  {
    step: 2,
    title:
      "a former leader keeps its waiting clients, and gives one of them the result of another leader's entry at the same index",
    tests: [replies, randomReplication, randomRetries],
  },
  {
    step: 2,
    title:
      'a server answers a read straight from its state machine, without making sure that it has applied every committed write',
    tests: [replies, randomRetries],
  },
  {
    step: 2,
    title:
      'the leader looks for entries to commit only when a reply arrives, which never happens in a cluster of one server',
    tests: [requests, restart],
  },
  {
    step: 1,
    title: 'the heartbeat timer fires only once, because the leader does not set it again',
    tests: [stableLeader],
  },
  {
    step: 1,
    title: "a leader's election timer still starts an election, because it is neither cancelled nor ignored",
    tests: [stableLeader],
  },
  {
    step: 1,
    title: 'a candidate counts its votes only when a reply arrives, so a single server never wins',
    tests: [stableLeader],
  },
  {
    step: 1,
    title: 'a server keeps its old vote when it adopts a higher term, so it refuses the candidates of that term',
    tests: [stableLeader, failover, randomElections],
  },
  {
    step: 1,
    title:
      'a candidate does not restart its election timer, so it never tries again after an election without a winner',
    tests: [failover, randomElections],
  },
  {
    step: 1,
    title: 'a leader that adopts a higher term keeps its role or goes on sending heartbeats',
    tests: [failover, randomElections],
  },
  {
    step: 1,
    title:
      'the majority is not more than half of all servers: half is enough, or the size of the cluster is taken to be `ctx.peers.length`',
    tests: [votes, repair],
  },
  {
    step: 1,
    title:
      'a server clears its vote although its term stays the same, for example when a heartbeat makes it a follower',
    tests: [votes, randomElections, savedVote],
  },
];
