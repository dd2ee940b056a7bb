import { sample, simulateAll, table, test, vrRules, type Row } from '#harness/suite';
import type { NodeId, VrState } from '#tasks/electives/viewstamped';
import { anyBackup, anyPrimary, anyRecovery } from './fuzz.ts';
import { ReplicaHistory, type LogShape } from './replica-history.ts';
import { checkers, partitionedViewChanges, unreachablePrimaries } from './scenarios.ts';

const ofThree = (self: NodeId, log: LogShape = [0, 3, 1]): ReplicaHistory => new ReplicaHistory(1, self, log);
const ofFive = (self: NodeId, log: LogShape = [0, 3, 1]): ReplicaHistory => new ReplicaHistory(2, self, log);
const recovering = (self: NodeId, f = 1): ReplicaHistory => new ReplicaHistory(f, self, 'recovering');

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
  await table({
    rule: vrRules.viewChange,
    rows: [
      ofThree('S3').timeout().timeout().row('move', 'two timeouts', moveReason),
      ofThree('S3')
        .timeout()
        .startViewChange(1, 'S2')
        .row('report', 'another replica joins the view change', doViewChangeReason),
      ofThree('S1').startViewChange(4, 'S3').row('report', 'the primary learns of a later view', doViewChangeReason),
      ofThree('S2')
        .startViewChange(1, 'S3')
        .row(
          'own-view',
          'the new primary joins the view change',
          'The new primary moves like any other replica, but sends no DoViewChange to itself.',
        ),
      ofFive('S4')
        .startViewChange(1, 'S3', 'S3', 'S5')
        .row('duplicate', 'a duplicate StartViewChange', doViewChangeReason),
      ofFive('S4')
        .startViewChange(1, 'S2')
        .timeout()
        .startViewChange(2, 'S5')
        .startViewChange(1, 'S1')
        .startViewChange(2, 'S2')
        .row('old-view', 'messages for two views', doViewChangeReason),
      ofFive('S4')
        .startViewChange(1, 'S2')
        .startViewChange(2, 'S5', 'S1')
        .row('old-view', 'another replica moves to a later view first', doViewChangeReason),
      ofThree('S1')
        .startViewChange(1, 'S3')
        .timeout()
        .startViewChange(2, 'S2')
        .row('report', 'view 1 never starts', moveReason),
      ofThree('S3', [1, 3, 1])
        .startViewChange(1, 'S1')
        .row(
          'late',
          'a message for the view that the replica works in',
          'That view change is over, so the replica must ignore the message.',
        ),
    ],
  });
  await sample(anyBackup({ step: 1 }), 15);
});

const overtakenViewChange: Row<VrState> = {
  name: 'a later view change begins while a DoViewChange is being handled',
  because: 'A replica must join a later view change, and never return to an earlier view, even after an await.',
  tags: ['overlap'],
  self: 'S2',
  servers: ['S1', 'S2', 'S3'],
  state: { status: 'normal', view: 0 },
  calls: [
    { call: 'onStartViewChange', with: { type: 'StartViewChange', view: 1, replica: 'S3' } },
    {
      call: 'onDoViewChange',
      with: { type: 'DoViewChange', view: 1, log: [], lastNormalView: 0, commitNumber: 0, replica: 'S3' },
      mayWait: true,
      defersWrites: true,
      timers: 0,
    },
    { call: 'onStartViewChange', with: { type: 'StartViewChange', view: 2, replica: 'S1' } },
  ],
  leaves: { status: 'view-change', view: 2 },
};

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
  await table({
    rule: vrRules.newLog,
    rows: [
      primaryWithLogs([0, 3, 1], [0, 4, 1]).row('same-view', "the other replica's log is longer", longerLogReason),
      primaryWithLogs([0, 4, 1], [0, 3, 1]).row('same-view', "the primary's own log is longer", longerLogReason),
      primaryWithLogs([1, 3, 1], [0, 5, 1]).row('different-views', 'a longer log from an older view', newerViewReason),
      primaryWithLogs([0, 5, 1], [1, 3, 1]).row('different-views', 'a shorter log from a newer view', newerViewReason),
      primaryWithLogs([0, 4, 0], [0, 2, 2]).row('commit', 'the shorter log has the higher commit number', {
        because: 'The primary takes the highest commit number of all DoViewChanges.',
        explains: ['commitNumber', 'StartView-commitNumber'],
      }),
      primaryWithLogs([0, 2, 2], [0, 4, 0]).row('commit', "the primary's own commit number is the highest", {
        because: 'The primary belongs to the majority, so its own commit number counts too.',
        explains: ['commitNumber', 'StartView-commitNumber'],
      }),
      primaryWithLogs([0, 0, 0], [0, 0, 0]).row('empty', 'empty logs', quorumReason),
      ofThree('S2')
        .timeout()
        .overtakingDoViewChange(1, 'S3', [0, 3, 1])
        .row(
          'own-log-last',
          "a DoViewChange overtakes its sender's StartViewChange",
          "The primary's own log and S3's log make f + 1, whichever it counts first. It must start the view by the time both of S3's messages have arrived.",
        ),
      primaryWithLogs([0, 3, 1], [0, 3, 1])
        .append()
        .doViewChange(2, 'S2', [0, 5, 1])
        .row('late', 'a DoViewChange arrives after the view has started', quorumReason.because),
      afterOneDoViewChange()
        .doViewChange(1, 'S3', [0, 4, 1])
        .doViewChange(1, 'S4', [0, 2, 1])
        .row('duplicate', 'a duplicate DoViewChange', quorumReason),
      afterOneDoViewChange()
        .startViewChange(6, 'S4', 'S5')
        .doViewChange(6, 'S4', [0, 2, 1])
        .doViewChange(1, 'S5', [0, 2, 1])
        .doViewChange(6, 'S5', [2, 3, 1])
        .row('old-view', 'DoViewChanges for an earlier view with the same primary', quorumReason),
      ofFive('S2')
        .doViewChange(1, 'S3', [0, 2, 1])
        .row(
          'move',
          'a DoViewChange arrives first',
          'A DoViewChange also announces its view. The primary moves to that view, and keeps its log until it has f + 1 logs.',
        ),
      ofFive('S2')
        .doViewChange(1, 'S3', [0, 4, 1])
        .startViewChange(1, 'S4', 'S5')
        .doViewChange(1, 'S4', [0, 2, 1])
        .row('first', 'a DoViewChange makes the primary join the view change', quorumReason),
    ],
  });
  await sample(anyPrimary({ step: 2 }), 20);
  await table({ rule: vrRules.viewChange, rows: [overtakenViewChange] });
  const because =
    "One DoViewChange can both announce a view and complete its f + 1 logs. The primary must start the view by the time both of S3's messages have arrived.";
  await table({
    rule: vrRules.newLog,
    rows: [
      ofThree('S2')
        .overtakingDoViewChange(1, 'S3', [0, 4, 1])
        .row('first', 'a DoViewChange is the first message of the view change, in a cluster of three', because),
      ofThree('S2')
        .timeout()
        .overtakingDoViewChange(4, 'S3', [2, 3, 1])
        .row('first', 'a DoViewChange is the first message of a later view change, in a cluster of three', because),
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
  await table({
    rule: vrRules.startView,
    rows: [
      ofThree('S3')
        .timeout()
        .startView([1, 4, 2])
        .row('enter', 'a StartView for the view that the replica is changing to', enterReason),
      ofThree('S1', [0, 5, 2])
        .startView([2, 3, 1])
        .row('enter', 'a shorter log and a lower commit number', enterReason),
      ofThree('S3').timeout().startView([4, 3, 1]).row('enter', 'a StartView for an even later view', enterReason),
      ofThree('S3')
        .startView([9, 3, 1])
        .startView([10, 4, 2])
        .row('enter', 'a StartView for view 9, and then one for view 10', enterReason),
      ofThree('S3')
        .startView([1, 3, 1])
        .append()
        .startView([1, 3, 1])
        .row(
          'repeated',
          'a duplicate StartView',
          'The replica must enter a view only once. An operation that it has acknowledged since the first StartView may be committed.',
        ),
      ofThree('S1')
        .startViewChange(2, 'S2')
        .startView([1, 3, 1])
        .row(
          'repeated',
          'a StartView for a view that the replica has left',
          'The replica must send a DoViewChange for view 2, which promises to accept nothing more in view 1.',
        ),
      ofThree('S3')
        .startView([1, 3, 1])
        .startViewChange(1, 'S1')
        .row(
          'late',
          'a message for a view that has started',
          'The StartView must make the replica enter this view. It must then ignore a StartViewChange for the view.',
        ),
      ofThree('S3')
        .missedView(1)
        .missedView(1)
        .startView([1, 4, 2])
        .row('missed', 'a view has started without this replica', keepLogReason),
      ofThree('S3').timeout().missedView(1).row('missed', 'the StartView was lost', keepLogReason),
    ],
  });
  await sample(anyBackup({ step: 3 }), 20);
  await simulateAll({ checkers, seeds: 1, scenarios: [...partitionedViewChanges, unreachablePrimaries] });
});

const requestReason =
  'On a timeout, a recovering replica must broadcast a Recovery message, and must not start a view change.';

test('responds to a Recovery message only in normal status', async () => {
  const because =
    "A replica in normal status returns its view and the request's nonce. The primary adds its whole log.";
  await table({
    rule: vrRules.recovery,
    rows: [
      ofThree('S2', [1, 4, 2]).recovery('S3').recovery('S3').row('answer', 'the primary receives a Recovery', because),
      ofThree('S1', [1, 4, 2]).recovery('S3').recovery('S2').row('answer', 'a backup receives a Recovery', because),
      ofThree('S2')
        .timeout()
        .recovery('S3')
        .row(
          'not-normal',
          'a Recovery arrives during a view change',
          "During a view change, the replica does not have the new view's log yet, so it must not respond.",
        ),
    ],
  });
  await table({
    rule: vrRules.recoveryResponses,
    rows: [
      recovering('S3').timeout().row('abstains', 'a timeout', requestReason),
      recovering('S1')
        .recovery('S3')
        .row(
          'abstains',
          "another replica's Recovery arrives during recovery",
          'A recovering replica has forgotten its view and its log, so it must not respond.',
        ),
    ],
  });
  await sample(anyBackup(), 30);
});

test('ignores view changes while it is recovering', async () => {
  const because = 'This replica has forgotten what it acknowledged, so its empty log must not count towards a quorum.';
  await table({
    rule: vrRules.abstention,
    rows: [
      recovering('S3').startViewChange(1, 'S2').row('abstains', 'a StartViewChange arrives during recovery', because),
      recovering('S2')
        .doViewChange(1, 'S3', [0, 2, 1])
        .row('abstains', 'a DoViewChange arrives during recovery', because),
      recovering('S3')
        .startView([1, 2, 1])
        .row(
          'abstains',
          'a StartView arrives during recovery',
          'The message may be older than operations that this replica acknowledged before its crash.',
        ),
    ],
  });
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
  await table({
    rule: vrRules.recovery,
    rows: [
      recovering('S3').row('request', 'a restarted replica broadcasts a Recovery', requestReason),
      recovering('S3').response('S1', 0).response('S2', 0).row('quorum', 'the primary responds first', quorumReason),
      recovering('S3', 10)
        .response('S1', 0)
        .response('S2', 0)
        .row('quorum', 'two of 21 replicas respond', quorumReason),
      recovering('S3')
        .response('S2', 0)
        .timeout()
        .response('S1', 0, { length: 0 })
        .row('retry', 'an empty log after a retry', quorumReason),
      recovering('S3').response('S1', 0).response('S1', 0).row('duplicate', 'a duplicate response', quorumReason),
      recovering('S3')
        .response('S1', 0, stale)
        .response('S2', 0)
        .response('S1', 0)
        .row(
          'nonce',
          'a response to an earlier recovery',
          'The replica may have acknowledged more operations between its two crashes.',
        ),
      recovering('S5', 2)
        .response('S2', 0)
        .response('S3', 0)
        .response('S4', 0)
        .response('S1', 0)
        .row('primary', 'three backups respond first', primaryReason),
      recovering('S5', 2)
        .response('S1', 0)
        .response('S3', 1)
        .response('S4', 0)
        .response('S2', 1)
        .row('primary', 'a deposed primary responds', primaryReason),
      recovering('S3')
        .response('S1', 0)
        .response('S2', 3)
        .response('S1', 3)
        .row('primary', "the primary's response is from an earlier view in which it was also primary", primaryReason),
      recovering('S1')
        .response('S2', 0)
        .response('S3', 0)
        .response('S2', 1)
        .row('primary', 'the recovering replica was the primary', primaryReason),
      recovering('S3')
        .response('S2', 0)
        .response('S1', 0)
        .append()
        .response('S1', 0)
        .response('S2', 0)
        .row(
          'late',
          'duplicate responses arrive after a complete quorum',
          'The replica must recover once, and ignore later responses. Their log may be older than its own.',
        ),
    ],
  });
  await sample(anyRecovery({ step: 4 }), 30);
});

test('discards earlier messages from a replica that has restarted', async () => {
  const because =
    "The restarted replica has forgotten its message, and may now contradict it. The others' messages still count.";
  const afterOneDoViewChange = (): ReplicaHistory =>
    ofFive('S2').startViewChange(1, 'S3', 'S4', 'S5').doViewChange(1, 'S3', [0, 5, 1]);
  await table({
    rule: vrRules.restarts,
    rows: [
      afterOneDoViewChange()
        .peerRestarted('S3')
        .doViewChange(1, 'S4', [0, 2, 1])
        .doViewChange(1, 'S5', [0, 4, 1])
        .row('restarted', 'the restarted replica had sent a DoViewChange', because),
      afterOneDoViewChange()
        .peerRestarted('S1')
        .doViewChange(1, 'S4', [0, 2, 1])
        .row('unrelated', 'the restarted replica had sent nothing', because),
      recovering('S5', 2)
        .response('S1', 0)
        .response('S2', 0)
        .peerRestarted('S2')
        .response('S3', 0)
        .response('S2', 0)
        .row('restarted', 'the restarted replica had sent a RecoveryResponse', because),
      recovering('S5', 2)
        .response('S3', 1)
        .peerRestarted('S3')
        .response('S1', 0)
        .response('S2', 0)
        .response('S4', 0)
        .row('restarted', "the restarted replica's response had the highest view", because),
      ofFive('S4')
        .startViewChange(1, 'S3')
        .peerRestarted('S1')
        .startViewChange(1, 'S5')
        .row('unrelated', 'another replica had sent a StartViewChange', because),
      ofThree('S3')
        .peerRestarted('S2')
        .row('unrelated', 'a peer restarts while this replica is in normal status', because),
    ],
  });
  await sample(anyPrimary(), 20);
  await sample(anyRecovery({ step: 5 }), 20);
});
