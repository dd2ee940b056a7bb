import type { Checklist } from '#mistake';

const joining = 'joins a view change and sends its whole log in the DoViewChange';
const newLog = 'starts the new view with the most recent log';
const startView = 'replaces its log only when it enters a later view';
const responding = 'responds to a Recovery message only in normal status';
const recovery = 'needs f + 1 responses to recover, one of them from the latest primary';
const peerRestart = 'discards earlier messages from a replica that has restarted';
const viewChanges = 'keeps committed operations through view changes and restarts';
const restarts = 'recovers without losing operations that it acknowledged';
const randomFaults = 'stays correct under random crashes and partitions';
const anyOrder = 'loses no operation, even if a replica restarts during view changes';

export const checklist: Checklist = [
  {
    step: 6,
    title:
      '`onStartView` lets a recovering replica enter a view, although the message may have been sent before the restart',
    affects: ['onStartView'],
  },
  {
    step: 6,
    title: "the check for `'recovering'` comes after the move to a higher view, which has already changed the status",
    affects: ['onTimeout', 'onStartViewChange', 'onDoViewChange'],
  },
  {
    step: 6,
    title: 'only one of `onStartViewChange` and `onDoViewChange` ignores its message during a recovery',
    affects: ['onStartViewChange', 'onDoViewChange'],
  },
  {
    step: 5,
    title: '`onPeerRestarted` discards the messages of all replicas, instead of only those of the restarted one',
    affects: ['onPeerRestarted'],
    tests: [peerRestart, randomFaults],
  },
  {
    step: 5,
    title:
      "a count, a best log or a highest view that came from the restarted replica's message is kept after the message is deleted",
    affects: ['onPeerRestarted', 'onDoViewChange', 'onRecoveryResponse'],
    tests: [peerRestart, randomFaults, anyOrder],
  },
  {
    step: 5,
    title:
      '`onPeerRestarted` assumes that `state.own` already holds collected messages, although it is called in any status',
    affects: ['onPeerRestarted'],
    tests: [peerRestart, restarts],
  },
  {
    step: 4,
    title: "`onRecovery` responds although the status is not `'normal'`, for example during a view change",
    affects: ['onRecovery'],
    tests: [responding, randomFaults],
  },
  {
    step: 4,
    title: "the response has the responder's own `state.nonce`, instead of the nonce of the Recovery",
    affects: ['onRecovery'],
    tests: [responding, restarts],
  },
  {
    step: 4,
    title: 'a timeout during a recovery moves to the next view, or does not broadcast the Recovery again',
    affects: ['onTimeout'],
    tests: [responding, recovery, restarts],
  },
  {
    step: 4,
    title:
      "the primary's response is assumed to be among the first f + 1, or counts as missing if its commit number is 0",
    affects: ['onRecoveryResponse'],
    tests: [recovery, restarts, randomFaults],
  },
  {
    step: 4,
    title: "a response is still handled after the recovery has ended, so an older log replaces the replica's own",
    affects: ['onRecoveryResponse'],
    tests: [recovery, restarts, randomFaults],
  },
  {
    step: 3,
    title: "a StartView's commit number replaces the replica's own, even if it is lower",
    affects: ['onStartView'],
    tests: [startView, randomFaults],
  },
  {
    step: 3,
    title:
      'a StartView is accepted in only one of the two cases: its view is higher, or the replica is changing to that view',
    affects: ['onStartView'],
    tests: [startView, viewChanges],
  },
  {
    step: 3,
    title: '`onMissedView` changes the view or the status, instead of only sending a GetState',
    affects: ['onMissedView'],
    tests: [startView, viewChanges, randomFaults],
  },
  {
    step: 3,
    title:
      'the GetState goes to the primary of `state.view` instead of the missed view, or is not sent during a view change',
    affects: ['onMissedView'],
    tests: [startView, randomFaults],
  },
  {
    step: 2,
    title: 'the primary leaves out its own log, when it counts the f + 1 logs or when it chooses among them',
    affects: ['onStartViewChange', 'onDoViewChange'],
    tests: [newLog, viewChanges, anyOrder],
  },
  {
    step: 2,
    title:
      "the commit number comes from the chosen log's replica, instead of being the highest of all, including the primary's own",
    affects: ['onStartViewChange', 'onDoViewChange'],
    tests: [newLog],
  },
  {
    step: 2,
    title: 'a DoViewChange that arrives after the primary has entered the view starts that view again',
    affects: ['onStartViewChange', 'onDoViewChange'],
    tests: [newLog, randomFaults, anyOrder],
  },
  {
    step: 2,
    title:
      'the primary does not count its logs after every addition, such as its own log or a DoViewChange that has just made it move',
    affects: ['onTimeout', 'onStartViewChange', 'onDoViewChange'],
    tests: [newLog, viewChanges, randomFaults],
  },
  {
    step: 2,
    title: 'among logs with the same `lastNormalView`, the primary takes the first or the last, instead of the longest',
    affects: ['onStartViewChange', 'onDoViewChange'],
    tests: [newLog, anyOrder],
  },
  {
    step: 1,
    title:
      'the DoViewChange waits for the wrong number of StartViewChanges: f from other replicas are needed, and are enough',
    affects: ['onTimeout', 'onStartViewChange', 'onDoViewChange'],
    tests: [joining, viewChanges],
  },
  {
    step: 1,
    title:
      "a replica that moves because of another's message does not broadcast its own StartViewChange, or does not count that message",
    affects: ['onTimeout', 'onStartViewChange', 'onDoViewChange'],
    tests: [joining, newLog, viewChanges],
  },
  {
    step: 1,
    title:
      "a StartViewChange for the current view still leads to a move or a DoViewChange, although the status is already `'normal'`",
    affects: ['onStartViewChange'],
    tests: [joining, startView, randomFaults],
  },
  {
    step: 1,
    title: 'a timeout during a view change does not move to the next view',
    affects: ['onTimeout'],
    tests: [joining, viewChanges],
  },
  {
    step: 1,
    title: 'the new primary sends a DoViewChange to itself',
    affects: ['onTimeout', 'onStartViewChange', 'onDoViewChange'],
    tests: [joining],
  },
];
