// Delivers events to one replica. After each event, its state and its messages must match those of the correct replica
// in rows.ts. A log is written as [lastNormalView, length, commitNumber]. One test also runs a cluster, in which a
// committed operation must keep its position in every later view (OPERATION-KEPT).

import { ask, connect, overlapping, put, sample, simulateAll, table, test, vrRules } from '#harness/suite';
import type { VrState } from '#tasks/electives/viewstamped';
import { anyBackup, anyPrimary, anyRecovery } from './fuzz.ts';
import { historyRow, ofFive, ofThree, recovering, type LogShape, type ReplicaHistory } from './rows.ts';
import { checkers, partitionedViewChanges, untilCommitted, untilNormal } from './scenarios.ts';

const requestReason =
  'On a timeout, a recovering replica must broadcast a Recovery message, and must not start a view change.';

test('joins a view change and sends its whole log in the DoViewChange', async () => {
  const moveReason = {
    because: 'A replica that moves to a new view broadcasts a StartViewChange, and keeps its log and lastNormalView.',
    explains: [
      'status-normal',
      'view',
      'log',
      'lastNormalView',
      'missing-StartViewChange',
      'StartViewChange-view',
      'DoViewChange-lastNormalView',
    ],
  };
  const doViewChangeReason = {
    because:
      'A replica sends its DoViewChange to the new primary once f other replicas have sent a StartViewChange for this view.',
    explains: ['missing-DoViewChange', 'unexpected-DoViewChange'],
  };
  // Only StartViewChanges from distinct replicas for the current view count towards f.
  await table({
    rule: vrRules.viewChange,
    rows: [
      historyRow({
        name: 'two timeouts',
        tags: ['move'],
        history: ofThree('S3').timeout().timeout(),
        ...moveReason,
      }),
      historyRow({
        name: 'another replica joins the view change',
        tags: ['report'],
        history: ofThree('S3').timeout().startViewChange(1, 'S2'),
        ...doViewChangeReason,
      }),
      historyRow({
        name: 'the primary learns of a later view',
        tags: ['report'],
        history: ofThree('S1').startViewChange(4, 'S3'),
        ...doViewChangeReason,
      }),
      historyRow({
        name: 'the new primary joins the view change',
        tags: ['own-view'],
        history: ofThree('S2').startViewChange(1, 'S3'),
        because: 'The new primary moves like any other replica, but sends no DoViewChange to itself.',
      }),
      historyRow({
        name: 'a duplicate StartViewChange',
        tags: ['duplicate'],
        history: ofFive('S4').startViewChange(1, 'S3', 'S3', 'S5'),
        ...doViewChangeReason,
      }),
      historyRow({
        name: 'messages for two views',
        tags: ['old-view'],
        history: ofFive('S4')
          .startViewChange(1, 'S2')
          .timeout()
          .startViewChange(2, 'S5')
          .startViewChange(1, 'S1')
          .startViewChange(2, 'S2'),
        ...doViewChangeReason,
      }),
      historyRow({
        name: 'another replica moves to a later view first',
        tags: ['old-view'],
        history: ofFive('S4').startViewChange(1, 'S2').startViewChange(2, 'S5', 'S1'),
        ...doViewChangeReason,
      }),
      historyRow({
        name: 'view 1 never starts',
        tags: ['report'],
        history: ofThree('S1').startViewChange(1, 'S3').timeout().startViewChange(2, 'S2'),
        ...moveReason,
      }),
      historyRow({
        name: 'a message for the view that the replica works in',
        tags: ['late'],
        history: ofThree('S3', [1, 3, 1]).startViewChange(1, 'S1'),
        because: 'That view change is over, so the replica must ignore the message.',
      }),
    ],
  });
  // Random series of timeouts and StartViewChanges, in clusters of three to seven.
  await sample(anyBackup({ step: 1 }), 30);
});

test('starts the new view with the most recent log', async () => {
  const primaryWithLogs = (own: LogShape, other: LogShape): ReplicaHistory =>
    ofThree('S3', own).startViewChange(2, 'S1').doViewChange(2, 'S1', other);
  const newerViewReason = {
    because:
      'Prefer the log with the higher lastNormalView. That view started with all earlier committed operations, and may have committed more.',
    explains: ['log', 'StartView-log'],
  };
  const longerLogReason = {
    because: 'Within one view, the longer log contains the shorter, and any of its operations may be committed.',
    explains: ['log', 'StartView-log'],
  };
  const quorumReason = {
    because: 'The primary starts the view only once. It needs DoViewChanges for that view from f other replicas.',
    explains: ['status-normal', 'status-view-change', 'missing-StartView', 'unexpected-StartView'],
  };
  const afterOneDoViewChange = (): ReplicaHistory =>
    ofFive('S2').startViewChange(1, 'S3', 'S4').doViewChange(1, 'S3', [0, 4, 1]);
  // Which log and commit number the primary takes, and which DoViewChanges count towards f + 1.
  await table({
    rule: vrRules.newLog,
    rows: [
      historyRow({
        name: "the other replica's log is longer",
        tags: ['same-view'],
        history: primaryWithLogs([0, 3, 1], [0, 4, 1]),
        ...longerLogReason,
      }),
      historyRow({
        name: "the primary's own log is longer",
        tags: ['same-view'],
        history: primaryWithLogs([0, 4, 1], [0, 3, 1]),
        ...longerLogReason,
      }),
      historyRow({
        name: 'a longer log from an older view',
        tags: ['different-views'],
        history: primaryWithLogs([1, 3, 1], [0, 5, 1]),
        ...newerViewReason,
      }),
      historyRow({
        name: 'a shorter log from a newer view',
        tags: ['different-views'],
        history: primaryWithLogs([0, 5, 1], [1, 3, 1]),
        ...newerViewReason,
      }),
      historyRow({
        name: 'the shorter log has the higher commit number',
        tags: ['commit'],
        history: primaryWithLogs([0, 4, 0], [0, 2, 2]),
        explains: ['commitNumber', 'StartView-commitNumber'],
        because: 'The primary takes the highest commit number of all DoViewChanges.',
      }),
      historyRow({
        name: "the primary's own commit number is the highest",
        tags: ['commit'],
        history: primaryWithLogs([0, 2, 2], [0, 4, 0]),
        explains: ['commitNumber', 'StartView-commitNumber'],
        because: 'The primary belongs to the majority, so its own commit number counts too.',
      }),
      historyRow({
        name: 'empty logs',
        tags: ['empty'],
        history: primaryWithLogs([0, 0, 0], [0, 0, 0]),
        ...quorumReason,
      }),
      historyRow({
        name: "a DoViewChange overtakes its sender's StartViewChange",
        tags: ['own-log-last'],
        history: ofThree('S2').timeout().overtakingDoViewChange(1, 'S3', [0, 3, 1]),
        because:
          "The primary's own log and S3's log make f + 1, whichever it counts first. It must start the view by the time both of S3's messages have arrived.",
      }),
      historyRow({
        name: 'a DoViewChange arrives after the view has started',
        tags: ['late'],
        history: primaryWithLogs([0, 3, 1], [0, 3, 1]).append().doViewChange(2, 'S2', [0, 5, 1]),
        because: quorumReason.because,
      }),
      historyRow({
        name: 'a duplicate DoViewChange',
        tags: ['duplicate'],
        history: afterOneDoViewChange().doViewChange(1, 'S3', [0, 4, 1]).doViewChange(1, 'S4', [0, 2, 1]),
        ...quorumReason,
      }),
      historyRow({
        name: 'DoViewChanges for an earlier view with the same primary',
        tags: ['old-view'],
        history: afterOneDoViewChange()
          .startViewChange(6, 'S4', 'S5')
          .doViewChange(6, 'S4', [0, 2, 1])
          .doViewChange(1, 'S5', [0, 2, 1])
          .doViewChange(6, 'S5', [2, 3, 1]),
        ...quorumReason,
      }),
      historyRow({
        name: 'a DoViewChange arrives first',
        tags: ['move'],
        history: ofFive('S2').doViewChange(1, 'S3', [0, 2, 1]),
        because:
          'A DoViewChange also announces its view. The primary moves to that view, and keeps its log until it has f + 1 logs.',
      }),
      historyRow({
        name: 'a DoViewChange makes the primary join the view change',
        tags: ['first'],
        history: ofFive('S2')
          .doViewChange(1, 'S3', [0, 4, 1])
          .startViewChange(1, 'S4', 'S5')
          .doViewChange(1, 'S4', [0, 2, 1]),
        ...quorumReason,
      }),
    ],
  });
  // Random logs, in two successive view changes with the same primary.
  await sample(anyPrimary({ step: 2 }), 30);
  // The lesson forbids async handlers. One that awaits anyway could start a view that the replica has since left.
  await table<VrState>({
    rule: vrRules.viewChange,
    rows: [
      {
        name: 'a later view change begins while a DoViewChange is being handled',
        tags: ['overlap'],
        self: 'S2',
        servers: ['S1', 'S2', 'S3'],
        state: { status: 'normal', view: 0 },
        calls: [
          { call: 'onStartViewChange', with: { type: 'StartViewChange', view: 1, replica: 'S3' } },
          overlapping({
            call: 'onDoViewChange',
            with: { type: 'DoViewChange', view: 1, log: [], lastNormalView: 0, commitNumber: 0, replica: 'S3' },
          }),
          { call: 'onStartViewChange', with: { type: 'StartViewChange', view: 2, replica: 'S1' } },
        ],
        leaves: { status: 'view-change', view: 2 },
        because: 'A replica must join a later view change, and never return to an earlier view, even after an await.',
      },
    ],
  });
  const because =
    "One DoViewChange can both announce a view and complete its f + 1 logs. The primary must start the view by the time both of S3's messages have arrived.";
  // Here, no timeout or StartViewChange has moved the primary to the view before the DoViewChange arrives.
  await table({
    rule: vrRules.newLog,
    rows: [
      historyRow({
        name: 'a DoViewChange is the first message of the view change, in a cluster of three',
        tags: ['first'],
        history: ofThree('S2').overtakingDoViewChange(1, 'S3', [0, 4, 1]),
        because,
      }),
      historyRow({
        name: 'a DoViewChange is the first message of a later view change, in a cluster of three',
        tags: ['first'],
        history: ofThree('S2').timeout().overtakingDoViewChange(4, 'S3', [2, 3, 1]),
        because,
      }),
    ],
  });
});

test('replaces its log only when it enters a later view', async () => {
  const enterReason = {
    because: 'Entering a view replaces the log and lastNormalView, and never lowers the commit number.',
    explains: ['log', 'lastNormalView', 'commitNumber'],
  };
  const keepLogReason = {
    because:
      'The replica must keep its log until the StartView arrives. If another view change starts first, the next primary may need a committed operation from this log.',
    explains: ['log', 'lastNormalView'],
  };
  // A StartView for a new view replaces the log. A repeated or older one must not, and neither must a missed view.
  await table({
    rule: vrRules.startView,
    rows: [
      historyRow({
        name: 'a StartView for the view that the replica is changing to',
        tags: ['enter'],
        history: ofThree('S3').timeout().startView([1, 4, 2]),
        ...enterReason,
      }),
      historyRow({
        name: 'a shorter log and a lower commit number',
        tags: ['enter'],
        history: ofThree('S1', [0, 5, 2]).startView([2, 3, 1]),
        ...enterReason,
      }),
      historyRow({
        name: 'a StartView for an even later view',
        tags: ['enter'],
        history: ofThree('S3').timeout().startView([4, 3, 1]),
        ...enterReason,
      }),
      historyRow({
        name: 'a StartView for view 9, and then one for view 10',
        tags: ['enter'],
        history: ofThree('S3').startView([9, 3, 1]).startView([10, 4, 2]),
        ...enterReason,
      }),
      historyRow({
        name: 'a duplicate StartView',
        tags: ['repeated'],
        history: ofThree('S3').startView([1, 3, 1]).append().startView([1, 3, 1]),
        because:
          'The replica must enter a view only once. An operation that it has acknowledged since the first StartView may be committed.',
      }),
      historyRow({
        name: 'a StartView for a view that the replica has left',
        tags: ['repeated'],
        history: ofThree('S1').startViewChange(2, 'S2').startView([1, 3, 1]),
        because: 'The replica must send a DoViewChange for view 2, which promises to accept nothing more in view 1.',
      }),
      historyRow({
        name: 'a message for a view that has started',
        tags: ['late'],
        history: ofThree('S3').startView([1, 3, 1]).startViewChange(1, 'S1'),
        because:
          'The StartView must make the replica enter this view. It must then ignore a StartViewChange for the view.',
      }),
      historyRow({
        name: 'a view has started without this replica',
        tags: ['missed'],
        history: ofThree('S3').missedView(1).missedView(1).startView([1, 4, 2]),
        ...keepLogReason,
      }),
      historyRow({
        name: 'the StartView was lost',
        tags: ['missed'],
        history: ofThree('S3').timeout().missedView(1),
        ...keepLogReason,
      }),
    ],
  });
  // Random series of events that include StartViews and missed views.
  await sample(anyBackup({ step: 3 }), 30);
  // Whole view changes. No replica crashes, because recovery is a later step.
  await simulateAll({
    checkers,
    seeds: 1,
    scenarios: [
      ...partitionedViewChanges,
      // View 1 cannot start, so the replicas must time out again during the view change.
      {
        name: 'the primaries of views 0 and 1 are unreachable',
        servers: 5,
        script: [ask('S1', put('a')), untilCommitted('S1', 1), connect(['S3', 'S4', 'S5']), untilNormal('S5', 2)],
        settleWithinMs: 10_000,
      },
    ],
  });
});

test('responds to a Recovery message only in normal status', async () => {
  const because =
    "A replica in normal status returns its view and the request's nonce. The primary adds its whole log.";
  // Only the primary's response has a log, and no replica responds during a view change.
  await table({
    rule: vrRules.recovery,
    rows: [
      historyRow({
        name: 'the primary receives a Recovery',
        tags: ['answer'],
        history: ofThree('S2', [1, 4, 2]).recovery('S3').recovery('S3'),
        because,
      }),
      historyRow({
        name: 'a backup receives a Recovery',
        tags: ['answer'],
        history: ofThree('S1', [1, 4, 2]).recovery('S3').recovery('S2'),
        because,
      }),
      historyRow({
        name: 'a Recovery arrives during a view change',
        tags: ['not-normal'],
        history: ofThree('S2').timeout().recovery('S3'),
        because: "During a view change, the replica does not have the new view's log yet, so it must not respond.",
      }),
    ],
  });
  // A replica that is itself recovering may only repeat its own Recovery.
  await table({
    rule: vrRules.recoveryResponses,
    rows: [
      historyRow({
        name: 'a timeout',
        tags: ['abstains'],
        history: recovering('S3').timeout(),
        because: requestReason,
      }),
      historyRow({
        name: "another replica's Recovery arrives during recovery",
        tags: ['abstains'],
        history: recovering('S1').recovery('S3'),
        because: 'A recovering replica has forgotten its view and its log, so it must not respond.',
      }),
    ],
  });
  // Random series of events that include Recovery messages.
  await sample(anyBackup(), 30);
});

test('ignores view changes while it is recovering', async () => {
  const because = 'This replica has forgotten what it acknowledged, so its empty log must not count towards a quorum.';
  // Each of the three messages of a view change must leave a recovering replica unchanged.
  await table({
    rule: vrRules.abstention,
    rows: [
      historyRow({
        name: 'a StartViewChange arrives during recovery',
        tags: ['abstains'],
        history: recovering('S3').startViewChange(1, 'S2'),
        because,
      }),
      historyRow({
        name: 'a DoViewChange arrives during recovery',
        tags: ['abstains'],
        history: recovering('S2').doViewChange(1, 'S3', [0, 2, 1]),
        because,
      }),
      historyRow({
        name: 'a StartView arrives during recovery',
        tags: ['abstains'],
        history: recovering('S3').startView([1, 2, 1]),
        because: 'The message may be older than operations that this replica acknowledged before its crash.',
      }),
    ],
  });
  // Random responses, mixed with view changes and restarts of peers.
  await sample(anyRecovery(), 30);
});

test('needs f + 1 responses to recover, one of them from the latest primary', async () => {
  const quorumReason = {
    because: 'Recovery needs f + 1 responses, so that at least one comes from a replica that knows the latest view.',
    explains: ['status-normal', 'status-recovering'],
  };
  const primaryReason = {
    because: 'Only the primary of the latest view is sure to have everything that this replica acknowledged.',
    explains: ['status-normal', 'status-recovering', 'view', 'log'],
  };
  const stale = { nonce: 1, length: 2 };
  // Only responses from distinct replicas with the current nonce count, and only the latest primary supplies the log.
  await table({
    rule: vrRules.recovery,
    rows: [
      historyRow({
        name: 'a restarted replica broadcasts a Recovery',
        tags: ['request'],
        history: recovering('S3'),
        because: requestReason,
      }),
      historyRow({
        name: 'the primary responds first',
        tags: ['quorum'],
        history: recovering('S3').response('S1', 0).response('S2', 0),
        ...quorumReason,
      }),
      historyRow({
        name: 'two of 21 replicas respond',
        tags: ['quorum'],
        history: recovering('S3', 10).response('S1', 0).response('S2', 0),
        ...quorumReason,
      }),
      historyRow({
        name: 'an empty log after a retry',
        tags: ['retry'],
        history: recovering('S3').response('S2', 0).timeout().response('S1', 0, { length: 0 }),
        ...quorumReason,
      }),
      historyRow({
        name: 'a duplicate response',
        tags: ['duplicate'],
        history: recovering('S3').response('S1', 0).response('S1', 0),
        ...quorumReason,
      }),
      historyRow({
        name: 'a response to an earlier recovery',
        tags: ['nonce'],
        history: recovering('S3').response('S1', 0, stale).response('S2', 0).response('S1', 0),
        because: 'The replica may have acknowledged more operations between its two crashes.',
      }),
      historyRow({
        name: 'three backups respond first',
        tags: ['primary'],
        history: recovering('S5', 2).response('S2', 0).response('S3', 0).response('S4', 0).response('S1', 0),
        ...primaryReason,
      }),
      historyRow({
        name: 'a deposed primary responds',
        tags: ['primary'],
        history: recovering('S5', 2).response('S1', 0).response('S3', 1).response('S4', 0).response('S2', 1),
        ...primaryReason,
      }),
      historyRow({
        name: "the primary's response is from an earlier view in which it was also primary",
        tags: ['primary'],
        history: recovering('S3').response('S1', 0).response('S2', 3).response('S1', 3),
        ...primaryReason,
      }),
      historyRow({
        name: 'the recovering replica was the primary',
        tags: ['primary'],
        history: recovering('S1').response('S2', 0).response('S3', 0).response('S2', 1),
        ...primaryReason,
      }),
      historyRow({
        name: 'duplicate responses arrive after a complete quorum',
        tags: ['late'],
        history: recovering('S3').response('S2', 0).response('S1', 0).append().response('S1', 0).response('S2', 0),
        because: 'The replica must recover once, and ignore later responses. Their log may be older than its own.',
      }),
    ],
  });
  // Random responses from rising views, some of them with an old nonce.
  await sample(anyRecovery({ step: 4 }), 30);
});

test('discards earlier messages from a replica that has restarted', async () => {
  const because =
    "The restarted replica has forgotten its message, and may now contradict it. The others' messages still count.";
  const afterOneDoViewChange = (): ReplicaHistory =>
    ofFive('S2').startViewChange(1, 'S3', 'S4', 'S5').doViewChange(1, 'S3', [0, 5, 1]);
  // The restarted replica's message must stop counting, and the others' messages must still count.
  await table({
    rule: vrRules.restarts,
    rows: [
      historyRow({
        name: 'the restarted replica had sent a DoViewChange',
        tags: ['restarted'],
        history: afterOneDoViewChange()
          .peerRestarted('S3')
          .doViewChange(1, 'S4', [0, 2, 1])
          .doViewChange(1, 'S5', [0, 4, 1]),
        because,
      }),
      historyRow({
        name: 'the restarted replica had sent nothing',
        tags: ['unrelated'],
        history: afterOneDoViewChange().peerRestarted('S1').doViewChange(1, 'S4', [0, 2, 1]),
        because,
      }),
      historyRow({
        name: 'the restarted replica had sent a RecoveryResponse',
        tags: ['restarted'],
        history: recovering('S5', 2)
          .response('S1', 0)
          .response('S2', 0)
          .peerRestarted('S2')
          .response('S3', 0)
          .response('S2', 0),
        because,
      }),
      historyRow({
        name: "the restarted replica's response had the highest view",
        tags: ['restarted'],
        history: recovering('S5', 2)
          .response('S3', 1)
          .peerRestarted('S3')
          .response('S1', 0)
          .response('S2', 0)
          .response('S4', 0),
        because,
      }),
      historyRow({
        name: 'another replica had sent a StartViewChange',
        tags: ['unrelated'],
        history: ofFive('S4').startViewChange(1, 'S3').peerRestarted('S1').startViewChange(1, 'S5'),
        because,
      }),
      historyRow({
        name: 'a peer restarts while this replica is in normal status',
        tags: ['unrelated'],
        history: ofThree('S3').peerRestarted('S2'),
        because,
      }),
    ],
  });
  // Random view changes in which a sender restarts after its DoViewChange.
  await sample(anyPrimary(), 30);
  // Random recoveries during which peers restart.
  await sample(anyRecovery({ step: 5 }), 30);
});
