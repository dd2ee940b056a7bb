import type { Checklist } from '#mistake';

const appends = "appends and persists one entry with the leader's current term";
const changesNothing = 'appends a no-op that changes no key and opens no session';
const onePerTerm = 'appends only one no-op per term when more votes arrive';
const commitsNothing = 'appends its no-op without committing or applying anything';
const completeReads = 'serves reads exactly when its commitIndex is known to be complete';
const leaderReads = 'serves reads only as the leader';
const olderEntries = 'commits entries from earlier terms without any client request';
const leaderCrash = 'stays safe when a leader crashes before its no-op is fully replicated';
const readIndex = 'returns a read index that covers every entry committed before the read';
const lateVotes = 'appends one no-op per term despite late votes and leader changes';
const faults = 'keeps commits and reads correct through crashes and partitions';
const lostMessages = 'never loses a committed entry, even if messages are lost';
const messageOrders = 'appends one no-op and serves only safe reads, regardless of message order';

export const checklist: Checklist = [
  {
    step: 1,
    title: "`ctx.persist()` is missing, or is called before the append, so the no-op is not on the leader's disk",
    affects: ['onElected'],
    tests: [appends, olderEntries, leaderCrash, faults, lostMessages],
  },
  {
    step: 1,
    title: 'the no-op is skipped if the log is empty or fully committed',
    affects: ['onElected'],
    tests: [appends, changesNothing, commitsNothing, olderEntries, lateVotes],
  },
  {
    step: 1,
    title: "`{ op: 'noop' }` is appended as the entry itself, instead of as the `command` of an entry with a `term`",
    affects: ['onElected'],
  },
  {
    step: 1,
    title: 'the no-op is appended after an `await`, without checking that this server still leads the same term',
    affects: ['onElected'],
    tests: [appends, leaderCrash, lateVotes, faults, lostMessages, messageOrders],
  },
  {
    step: 2,
    title: 'a flag records that the no-op was appended, but not in which term, so a later term gets no no-op',
    affects: ['onElected'],
    tests: [appends, onePerTerm, olderEntries, leaderCrash, lateVotes, faults, lostMessages, messageOrders],
  },
  {
    step: 2,
    title: "the check looks at the last entry's command, which may be a client's command or an earlier leader's no-op",
    affects: ['onElected'],
    tests: [appends, onePerTerm, olderEntries, leaderCrash, lateVotes, faults, lostMessages, messageOrders],
  },
  {
    step: 2,
    title: "the search for this term's no-op skips committed entries, so a vote after its commit appends another",
    affects: ['onElected'],
    tests: [appends, onePerTerm, olderEntries, leaderCrash, lateVotes, faults, lostMessages, messageOrders],
  },
  {
    step: 2,
    title: 'the check reads the term at the wrong index, such as `commitIndex` or the one before the last entry',
    affects: ['onElected'],
    tests: [onePerTerm, olderEntries, leaderCrash, lateVotes, lostMessages, messageOrders],
  },
  {
    step: 2,
    title: 'there is an `await` between the check and the append, so two calls can both pass the check',
    affects: ['onElected'],
    tests: [onePerTerm, lateVotes, faults, messageOrders],
  },
  {
    step: 3,
    title: '`canServeRead` also requires that the whole log is committed, so a command in progress blocks reads',
    affects: ['canServeRead'],
    tests: [completeReads, leaderReads, readIndex, faults],
  },
  {
    step: 3,
    title: '`canServeRead` is `async` or has a path without `return`, so its result is not `true` or `false`',
    affects: ['canServeRead'],
  },
  {
    step: 4,
    title:
      'the code checks the term of the last entry, which may be uncommitted, instead of the entry at `commitIndex`',
    affects: ['canServeRead'],
  },
  {
    step: 4,
    title: 'a flag or a no-op index in `state.own` still counts after this server wins a later term',
  },
  {
    step: 4,
    title: "the no-op's index is off by one, or `commitIndex` is used as a position in `state.log`, which starts at 0",
  },
  {
    step: 4,
    title:
      "reads are served only while the no-op is the last committed entry, and no longer after a client's command is committed",
    tests: [completeReads, leaderReads, readIndex, faults],
  },
  {
    step: 4,
    title: '`canServeRead` makes an exception for an empty log, a fully committed log or a cluster of one',
  },
];
