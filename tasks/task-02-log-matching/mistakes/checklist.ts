import type { Checklist } from '#mistake';

const terms = 'rejects stale leaders and follows the current leader';
const consistency = 'rejects entries unless prevLogIndex and prevLogTerm match its log';
const heartbeats = 'runs the consistency check on heartbeats too';
const conflicts = 'deletes entries only from the first conflict on';
const stores = 'stores the entries of an accepted message';
const commitLimit = 'never raises commitIndex past the last entry that a message verifies';
const persists = 'persists its state before it replies';
const repair = 'repairs a log with missing, extra or conflicting entries';
const lateMessages = 'keeps committed entries when messages arrive late';
const verified = "commits only entries that are known to match the leader's";
const crash = 'keeps its term and acknowledged entries after a crash';
const faults = 'keeps logs consistent through crashes and partitions';
const acknowledged = 'keeps acknowledged entries, regardless of message order';
const replaced = 'replaces conflicting entries, regardless of message order';

export const checklist: Checklist = [
  {
    step: 1,
    title: "the consistency check returns before the server has adopted the message's term and become a follower",
  },
  {
    step: 1,
    title:
      'the check reads `.term` of an entry that may not exist: `prevLogIndex` can be 0, or beyond the end of the log',
    tests: [consistency, heartbeats, repair],
  },
  {
    step: 1,
    title: 'a message from a lower term is not rejected first, so it can still change the role, the term or the log',
    tests: [terms, consistency, heartbeats, faults],
  },
  {
    step: 1,
    title: "the reply has the message's term, or a term read before the update, instead of the final `currentTerm`",
  },
  {
    step: 1,
    title: '`votedFor` is not cleared every time the term rises',
    tests: [terms, persists, crash],
  },
  {
    step: 2,
    title: 'the log is truncated at the wrong index: the first entry of the message belongs at `prevLogIndex + 1`',
    tests: [conflicts, stores, repair, replaced],
  },
  {
    step: 2,
    title: 'a heartbeat with no entries still truncates the log after `prevLogIndex`',
    tests: [conflicts, stores, lateMessages, acknowledged],
  },
  {
    step: 2,
    title:
      'entries are stored before the term and the previous entry are checked, so a rejected message changes the log',
    tests: [consistency, stores],
  },
  {
    step: 2,
    title: 'the array `message.entries` is appended as one entry, or only some of its entries are stored',
    tests: [conflicts, stores],
  },
  {
    step: 3,
    title:
      "the loop's index is off by one: entry `i` of the message, counted from 0, belongs at `prevLogIndex + 1 + i`",
    tests: [conflicts, stores, lateMessages, acknowledged, replaced],
  },
  {
    step: 3,
    title: 'entries are compared as objects or by their commands, instead of by their terms',
    tests: [conflicts, stores, lateMessages, acknowledged, replaced],
  },
  {
    step: 3,
    title: 'entries that the log already has are appended again, so they appear twice',
    tests: [conflicts, stores, repair, lateMessages, acknowledged, replaced],
  },
  {
    step: 3,
    title:
      'only the first entry of the message is compared with the log, although a later one may conflict or be missing',
    tests: [conflicts, stores, repair, lateMessages, replaced],
  },
  {
    step: 3,
    title: 'the term or the previous entry is checked before an `await`, and not again before the log changes',
    tests: [conflicts, lateMessages, faults, acknowledged, replaced],
  },
  {
    step: 4,
    title:
      'a late message can lower `commitIndex`, because the result of `Math.min` is stored without comparing it with the old value',
    tests: [commitLimit, verified, faults, acknowledged],
  },
  {
    step: 4,
    title:
      'an early return skips the update of `commitIndex`, for example for a heartbeat or for entries that the log already has',
  },
  {
    step: 4,
    title: '`commitIndex` is updated before the consistency check, so a rejected message raises it too',
    tests: [commitLimit, verified, faults],
  },
  {
    step: 4,
    title: "the last verified index leaves out the message's entries, or counts only those that were new to the log",
  },
  {
    step: 5,
    title: 'a rejection returns before `ctx.persist()`, although the message has raised the term',
    tests: [persists, crash, faults],
  },
  {
    step: 5,
    title:
      'the log is persisted only if its length has changed, although a replaced entry can leave the length the same',
    tests: [persists, crash, faults, replaced],
  },
  {
    step: 5,
    title: '`ctx.persist()` is called before the last change to the term, the vote or the log, and not again after it',
  },
  {
    step: 5,
    title:
      'one of several writes saves a half-done change, such as a cleared vote with the old term, or a log without its matching entries',
  },
];
