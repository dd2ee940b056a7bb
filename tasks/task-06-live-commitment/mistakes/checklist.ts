import type { Checklist } from '#mistake';

const results = "replies to a client when the client's entry is applied";
const sends = 'sends heartbeats, and gives each command an entry and a waiter';
const stepsDown = "replies 'unknown' to waiting clients when it steps down";
const majority = 'commits an entry when a majority has stored it, and not before';
const roundTrip = 'commits in one round trip while two of five servers are unreachable';
const slowFollowers = 'commits without waiting for slow or paused followers';
const heartbeats = 'keeps sending heartbeats while some followers do not reply';
const noEarlySuccess = 'never reports success for a command that could still be lost';
const oldReplies = 'ignores old replies and stops acting as leader after it steps down';
const leaderChanges = 'replies correctly to every client across leader changes and retries';
const faults = 'makes progress despite partitions, crashes, pauses and slow disks';
const messageOrders = 'commits and replies correctly, regardless of message order';
const reelected = 'does not reuse old replies or waiting clients after it is re-elected';

export const checklist: Checklist = [
  {
    step: 1,
    title:
      'a waiter stays in `state.waiting` after its reply, for example because the result of `filter` is not stored',
    affects: ['onApplied'],
    tests: [results, leaderChanges, messageOrders],
  },
  {
    step: 1,
    title:
      'the code takes the first waiter, or assumes that there is one, instead of searching `state.waiting` by `index`',
    affects: ['onApplied'],
    tests: [results, leaderChanges],
  },
  {
    step: 1,
    title: 'if no client waits for the entry, `findIndex` gives -1, and `splice(-1, 1)` then removes the last waiter',
    affects: ['onApplied'],
    tests: [results, leaderChanges],
  },
  {
    step: 1,
    title: 'the reply is not `applied.result` itself: it is wrapped, rebuilt, or sent only if the command succeeded',
    affects: ['onApplied'],
  },
  {
    step: 1,
    title: 'removing the waiter also removes others that wait for later entries',
    affects: ['onApplied'],
    tests: [results, leaderChanges],
  },
  {
    step: 2,
    title:
      "the waiter's `index` is off by one: `ctx.log.lastIndex(state)` is the new entry only after `onClientCommand` is called",
    affects: ['propose'],
    tests: [sends, majority, messageOrders],
  },
  {
    step: 2,
    title: 'one message is built and sent to all followers, although each needs its own from `nextMessageFor`',
    affects: ['replicate', 'propose'],
    tests: [sends, roundTrip, slowFollowers, heartbeats, faults],
  },
  {
    step: 2,
    title: '`propose` returns a value, which the node sends to the client as the reply',
    affects: ['propose'],
    tests: [sends, majority, noEarlySuccess],
  },
  {
    step: 2,
    title: "the waiter's `term` comes from the client's message or an older entry, instead of from `currentTerm`",
    affects: ['propose'],
    tests: [sends, leaderChanges],
  },
  {
    step: 2,
    title:
      'a follower gets no more messages after one is lost, because a flag stays set or an `RpcTimeout` ends its loop',
    affects: ['replicate', 'propose', 'onReplicated'],
    tests: [sends, roundTrip, slowFollowers, heartbeats, faults],
  },
  {
    step: 3,
    title:
      "`onDurable` does not try to commit, although the leader's own write can be the one that completes a majority",
    affects: ['onDurable', 'propose'],
    tests: [majority, roundTrip, slowFollowers, faults, messageOrders],
  },
  {
    step: 3,
    title:
      '`onCommitAdvanced` is not called after every rise of `commitIndex`, or is called before the new value is stored',
    affects: ['onReplicated', 'onDurable', 'propose', 'replicate'],
    tests: [majority, roundTrip, slowFollowers, faults, messageOrders],
  },
  {
    step: 3,
    title: '`takeReply` is not awaited, or `commitView` is built before it, so the commit rule does not see this reply',
    affects: ['onReplicated', 'replicate', 'propose'],
    tests: [majority, roundTrip, slowFollowers, messageOrders],
  },
  {
    step: 3,
    title:
      'the code commits or sends without checking `state.role`, or checks it only before `takeReply`, which may step down',
    affects: ['onReplicated', 'onDurable', 'propose', 'replicate'],
    tests: [majority, noEarlySuccess, oldReplies, faults, reelected],
  },
  {
    step: 3,
    title:
      'some replies of this term never reach `takeReply` and the commit rule, such as rejections, or replies while no client waits',
    affects: ['onReplicated', 'replicate', 'propose'],
    tests: [majority, roundTrip, slowFollowers, heartbeats, oldReplies, faults, messageOrders],
  },
  {
    step: 4,
    title: '`state.waiting` is not emptied after the replies, so a client can get a second reply',
    affects: ['onSteppedDown'],
    tests: [stepsDown, leaderChanges, faults, reelected],
  },
  {
    step: 4,
    title:
      'some waiters get no reply, because `state.waiting` is emptied first, or shrinks while the loop runs over it',
    affects: ['onSteppedDown'],
    tests: [stepsDown, leaderChanges, faults, reelected],
  },
  {
    step: 4,
    title: "the reply is not exactly `{ ok: false, error: 'unknown' }`, or `ctx.reply` does not get `waiter.request`",
    affects: ['onSteppedDown'],
  },
  {
    step: 5,
    title: "the applied entry's term is compared with `state.currentTerm` instead of with the waiter's `term`",
    affects: ['onApplied'],
    tests: [noEarlySuccess, leaderChanges, faults, reelected],
  },
  {
    step: 5,
    title: "a waiter whose entry was replaced is removed without a reply, or gets another error than `'unknown'`",
    affects: ['onApplied', 'onSteppedDown'],
    tests: [noEarlySuccess, leaderChanges, faults, reelected],
  },
  {
    step: 5,
    title: 'only one waiter per index is handled, although two clients can wait for the same index in different terms',
    affects: ['onApplied', 'propose'],
    tests: [leaderChanges, faults, reelected],
  },
  {
    step: 5,
    title:
      'the terms are compared with `<` or `>`, although the new entry can have a lower or a higher term than the waiter',
    affects: ['onApplied'],
    tests: [noEarlySuccess, leaderChanges, faults],
  },
  {
    step: 5,
    title:
      "data in `state.own`, such as a count of replies or a follower's progress, is still used after this server is re-elected",
  },
];
