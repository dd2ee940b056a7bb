import type { Checklist } from '#mistake';

const preparing = 'sends a prepare that covers all open slots';
const promising = 'reports its vote in every slot that the prepare covers';
const takingOver = "proposes the highest reported ballot's value in each open slot";
const gaps = 'fills gaps in the log with no-ops';
const heartbeat = 'resends and announces only safe values with a heartbeat';
const leading = 'leads with a majority of promises until it sees a higher ballot';
const accepting = 'keeps one vote per slot, and steps down for a higher ballot';
const inOrder = 'executes chosen commands in slot order';
const once = 'executes a request once, even if it is chosen in several slots';
const learning = 'learns a value only when a majority accepts it under one ballot';
const openSlots = 'completes the slots that a crashed leader left open';
const steppingDown = 'steps down when another server starts a higher ballot';
const sameLog = 'gives every server the same log, even a server that was behind';
const clientRetry = 'executes a request once when its client retries';
const anyFault = 'agrees on one log despite crashes, lost messages and competing leaders';
const anyOrder = 'chooses one value per slot, regardless of message order';

export const checklist: Checklist = [
  {
    step: 7,
    title: 'gaps are filled only from the first reported slot on, instead of from `fromSlot`',
    affects: ['onPromise'],
    tests: [gaps, openSlots, anyFault, anyOrder],
  },
  {
    step: 7,
    title: 'the no-ops are not proposed and resent like other values, but for example learned without votes',
    affects: ['onPromise', 'onHeartbeat', 'onAccepted'],
    tests: [gaps, openSlots, anyFault, anyOrder],
  },
  {
    step: 7,
    title: 'a retry is dropped because its request is marked as in progress, even after another value took its slot',
    affects: ['propose', 'onPromise', 'onBallot', 'learn'],
    tests: [openSlots, clientRetry, anyFault],
  },
  {
    step: 7,
    title: 'the new leader proposes a no-op after the last reported slot, so new commands start one slot too late',
    affects: ['onPromise', 'propose'],
    tests: [takingOver, gaps],
  },
  {
    step: 6,
    title: 'a slot is no longer resent once any peer has voted, although it still lacks a majority',
    affects: ['onHeartbeat', 'onAccepted'],
    tests: [heartbeat, sameLog, anyFault],
  },
  {
    step: 6,
    title: 'only new commands are resent, and not the slots that the leader proposed when it took over',
    affects: ['onHeartbeat', 'onPromise'],
    tests: [heartbeat, gaps, openSlots, sameLog, anyFault],
  },
  {
    step: 6,
    title: "slots that were left open under this server's earlier ballot are resent under its new ballot",
    affects: ['onHeartbeat', 'onPromise', 'startPrepare', 'onBallot'],
    tests: [heartbeat, steppingDown, anyFault, anyOrder],
  },
  {
    step: 6,
    title:
      'a resent request differs from the first, for example because its `slot` is a string key from `Object.entries`',
    affects: ['onHeartbeat'],
    tests: [heartbeat, sameLog],
  },
  {
    step: 6,
    title: "requests are resent only to some of the peers that haven't voted, such as those that promised",
    affects: ['onHeartbeat'],
    tests: [heartbeat, sameLog, anyFault],
  },
  {
    step: 5,
    title:
      "votes from this server's earlier ballot still count, because `state.votes` is not cleared or the reply's ballot is not checked",
    affects: ['onAccepted', 'onPromise', 'propose', 'startPrepare', 'onBallot'],
    tests: [learning, steppingDown, anyFault, anyOrder],
  },
  {
    step: 5,
    title:
      "a slot's votes are miscounted: a duplicate counts twice, the leader's own is missing, or half of the servers is enough",
    affects: ['onAccepted', 'onPromise', 'propose'],
    tests: [learning, sameLog, anyFault],
  },
  {
    step: 5,
    title: "`onDecide` doesn't pass the announcement's ballot to `onBallot`",
    affects: ['onDecide', 'onBallot'],
    tests: [learning, steppingDown],
  },
  {
    step: 5,
    title: "`onDecide` learns this server's own vote in the slot, instead of the announced `v`",
    affects: ['onDecide'],
    tests: [learning, steppingDown, sameLog, anyFault],
  },
  {
    step: 5,
    title: 'when one slot is chosen, the votes for other open slots are dropped too',
    affects: ['onAccepted', 'learn'],
    tests: [learning, sameLog, clientRetry, openSlots, anyFault],
  },
  {
    step: 4,
    title:
      'the majority is computed from `ctx.peers.length`, but the cluster has one more server, whose own promise counts too',
    affects: ['onPromise', 'startPrepare'],
    tests: [leading, takingOver],
  },
  {
    step: 4,
    title: 'a promise that arrives after the majority makes the leader take over again',
    affects: ['onPromise'],
    tests: [takingOver, leading, anyFault, anyOrder],
  },
  {
    step: 4,
    title:
      "`nextSlot` doesn't start right after the last reported or executed slot: perhaps executed slots are overlooked, or slots are sorted as strings",
    affects: ['onPromise', 'propose'],
    tests: [takingOver, heartbeat, gaps, openSlots, steppingDown],
  },
  {
    step: 4,
    title:
      'two commands can get one slot, because `nextSlot` advances only after an `await`, or only when the slot is chosen',
    affects: ['propose', 'onPromise', 'onAccepted'],
    tests: [takingOver, heartbeat, sameLog, clientRetry, openSlots, anyFault],
  },
  {
    step: 4,
    title: 'a slot gets the first or last reported value, instead of the one with the highest ballot in that slot',
    affects: ['onPromise'],
    tests: [takingOver, openSlots, anyOrder],
  },
  {
    step: 3,
    title: 'the new ballot is built from `state.ballot`, which is `null` at a follower, instead of from `promised`',
    affects: ['startPrepare', 'onBallot'],
    tests: [preparing, steppingDown],
  },
  {
    step: 3,
    title: 'the prepares are sent before the new ballot is stored in `promised` and saved with `ctx.persist()`',
    affects: ['startPrepare'],
    tests: [preparing, anyFault],
  },
  {
    step: 3,
    title: "`fromSlot` comes after this server's last vote or last chosen slot, instead of right after `lastApplied`",
    affects: ['startPrepare'],
    tests: [preparing, openSlots, anyOrder],
  },
  {
    step: 3,
    title: '`state.promises` is not emptied for a new ballot, so promises for the earlier one still count',
    affects: ['startPrepare', 'onPromise', 'onBallot'],
    tests: [leading, steppingDown, anyFault, anyOrder],
  },
  {
    step: 2,
    title: 'a missing `toSlot` is not treated as no limit, or the vote in `toSlot` itself is left out',
    affects: ['onPrepare'],
    tests: [promising],
  },
  {
    step: 2,
    title:
      '`ctx.persist()` is skipped for some promises or votes, or is called before `promised` and the vote are both stored',
    affects: ['onPrepare', 'onAccept', 'onBallot'],
    tests: [promising, accepting, anyFault],
  },
  {
    step: 2,
    title: "`onBallot`, `onPrepare` or `onAccept` doesn't always raise `promised` when it sees a higher ballot",
    affects: ['onBallot', 'onPrepare', 'onAccept'],
    tests: [promising, accepting, preparing, leading, steppingDown],
  },
  {
    step: 2,
    title:
      'an equal ballot is treated like a different one: the promised ballot gets a nack, or a leader steps down for its own',
    affects: ['onBallot', 'onPrepare', 'onAccept'],
    tests: [accepting, leading, steppingDown, sameLog],
  },
  {
    step: 2,
    title:
      'a ballot is compared with `promised` before an `await`, and the state is changed after it without a new check',
    affects: ['onBallot', 'onPrepare', 'onAccept', 'onDecide'],
    tests: [promising, accepting, learning, anyFault, anyOrder],
  },
  {
    step: 1,
    title: '`learn` executes only one slot, instead of continuing with the later slots that are already chosen',
    affects: ['learn'],
    tests: [inOrder, sameLog],
  },
  {
    step: 1,
    title: 'a slot is executed as soon as it is learned, although an earlier slot is missing or it was executed before',
    affects: ['learn'],
    tests: [inOrder],
  },
  {
    step: 1,
    title:
      "a retry doesn't execute a no-op, or isn't reported to `ctx.apply` with its chosen command and the session's result",
    affects: ['learn'],
    tests: [once, clientRetry],
  },
  {
    step: 1,
    title: 'a late retry of an older request overwrites the session, and so lowers its `seq`',
    affects: ['learn'],
    tests: [once, clientRetry, anyFault],
  },
  {
    step: 1,
    title:
      'commands without a `clientId` share one session, or different clients do, so a new command counts as a retry',
    affects: ['learn'],
    tests: [once, inOrder],
  },
];
