import type { Checklist } from '#mistake';

const inOrder = 'applies each committed entry once and in order';
const duplicates = 'executes a request once even if the log contains duplicates';
const olderRequests = "skips a request whose seq is lower than the client's latest seq";
const sessions = 'keeps sessions in state.sessions across role changes and snapshots';
const results = 'sends each waiting client the result of its own entry';
const stepsDown = "replies 'unknown' to waiting clients when it steps down";
const slowCommands = 'applies slow commands without making Raft wait';
const backlog = 'replies to clients that wait behind a long backlog';
const slowRetry = 'executes each request once when the state machine is slow';
const newLeader = 'detects a retry that the client sends to a new leader';
const crash = 'rebuilds the same state if it crashes while applying entries';
const leaderChanges = 'replies to every client across leader changes';
const faults = 'keeps state and sessions identical through crashes and partitions';
const retryOrders = 'applies a log with a retry under every event order';
const stepDownOrders = 'replies correctly when step-downs and retries happen in any order';

export const checklist: Checklist = [
  {
    step: 1,
    title: 'the flag that marks a running loop is not cleared on every exit, so no later call starts the loop again',
    tests: [inOrder, slowCommands, backlog, faults, retryOrders],
  },
  {
    step: 1,
    title:
      'the loop reads `commitIndex` only once, or stops after a batch, so it misses entries that are committed meanwhile',
    tests: [inOrder, slowCommands, backlog, slowRetry, faults, retryOrders],
  },
  {
    step: 1,
    title:
      '`ctx.execute` is not awaited, as in a `forEach` callback, so commands overlap or a promise is used as the result',
  },
  {
    step: 1,
    title: "the loop's bounds are off by one: it must run from `lastApplied + 1` up to and including `commitIndex`",
    tests: [inOrder, slowCommands, backlog, faults],
  },
  {
    step: 1,
    title:
      'the flag or the queue is kept in a variable outside `state.own`, so servers share it and it survives a crash',
    tests: [inOrder, slowCommands, crash, faults],
  },
  {
    step: 2,
    title: "a waiter stays in `state.waiting` after its reply, whether that was a result or `'unknown'`",
    tests: [results, stepsDown, backlog, leaderChanges, stepDownOrders],
  },
  {
    step: 2,
    title:
      'the waiters are read before `await ctx.execute`, although `state.waiting` can change while the command runs',
    tests: [results, stepsDown, backlog, leaderChanges, faults, stepDownOrders],
  },
  {
    step: 2,
    title: 'stepping down stops the loop, or clears its flag while it still runs',
    tests: [stepsDown, leaderChanges, faults, stepDownOrders],
  },
  {
    step: 2,
    title: 'the loop returns or throws at an entry for which no client waits, instead of going on to the next entry',
    tests: [inOrder, results, stepsDown, backlog],
  },
  {
    step: 2,
    title:
      'only the first waiter in `state.waiting` or at this index is handled, although the list is unsorted and an index can repeat',
    tests: [results, backlog, leaderChanges, stepDownOrders],
  },
  {
    step: 3,
    title:
      "a skipped command does not execute `{ op: 'noop' }` at its index, or `ctx.apply` gets that `noop` instead of the original entry",
    tests: [duplicates, olderRequests, slowRetry, newLeader, crash, faults, retryOrders],
  },
  {
    step: 3,
    title: "only an equal `seq` is skipped, so an older request is executed again or lowers the session's `seq`",
    tests: [olderRequests, leaderChanges, faults, stepDownOrders],
  },
  {
    step: 3,
    title: 'a retry gets the result of the `noop` instead of the saved result, or overwrites the saved result with it',
    tests: [duplicates, olderRequests, slowRetry, newLeader, leaderChanges, retryOrders, stepDownOrders],
  },
  {
    step: 3,
    title:
      'sessions are saved only on the leader or only for writes, or are deleted later, for example in `onSteppedDown`',
    tests: [duplicates, sessions, newLeader, crash, leaderChanges, faults, stepDownOrders],
  },
  {
    step: 3,
    title:
      'the code uses a `state.sessions` from before an `await`, or saves a session for an entry that a snapshot has covered',
    tests: [sessions, slowRetry, crash, faults, retryOrders],
  },
];
