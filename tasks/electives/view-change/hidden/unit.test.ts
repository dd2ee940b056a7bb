import { sample, table, test, viewChangeRules, type Row } from '#harness/suite';
import type {
  NewView,
  NodeId,
  PreparedCertificate,
  Signed,
  ViewChange,
  ViewChangeState,
} from '#tasks/electives/view-change';
import { proofDefects, proposalDefects, viewChangeDefects } from './defects.ts';
import { anyEvents, anyMoves, anyNewView, anyPlan, anyTimedMoves, anyViewChange } from './fuzz.ts';
import { defectAfterValidRow, makeViewChangeRow, planRow, validityRow } from './message-rows.ts';
import { A, B, C, four, seven } from './messages.ts';
import { ReplicaHistory } from './replica-history.ts';

const certificate = four.certificate.bind(four);

/** Returns the VIEW-CHANGEs of S3, S4 and S1 for view 2. */
const quorumWith = (prepared: readonly (readonly PreparedCertificate[])[], checkpoints: readonly number[] = []) =>
  four.quorumOf(2).map((id, i) => four.viewChange(id, 2, prepared[i], checkpoints[i]));

const replica = (self: NodeId, cluster = four): ReplicaHistory => new ReplicaHistory(cluster, self);

/** The state of a receiver whose view and checkpoint are later than the message's. */
const laterState = { view: 5, checkpoint: four.checkpoint(8), lastExecuted: 8 };

const newView = four.newView(2, quorumWith([[], [certificate(0, 1, A)], [certificate(1, 2, B)]]));
const newViewWithGap = four.newView(2, quorumWith([[], [], [certificate(0, 2, A)]]));

/** S1 has prepared C for number 2 in view 0. The message shows that view 3, which S1 missed, gave that number to B. */
const supersededCertificateRow = (message: Signed<NewView | ViewChange>): Row<ViewChangeState> => ({
  ...validityRow(four, message, undefined, { prepared: [certificate(0, 2, C)] }),
  name: 'the receiver has prepared another request for number 2, in view 0',
  because:
    'A correct replica can send this message. A later view may replace a request that was prepared but not committed.',
});

const joinReason = {
  because:
    'Any f + 1 replicas include a correct one, so this replica moves to the highest view that all f + 1 have reached.',
  explains: ['view-too-high', 'view-too-low'],
};

test('includes its checkpoint and every certificate in a VIEW-CHANGE', () =>
  table({
    rule: viewChangeRules.report,
    rows: [
      makeViewChangeRow('no request is prepared', four, four.viewChange('S3', 1)),
      makeViewChangeRow(
        'two requests with a gap',
        four,
        four.viewChange('S3', 1, [certificate(0, 3, B), certificate(0, 1, A)]),
      ),
      makeViewChangeRow(
        'a request that the replica has already executed',
        four,
        four.viewChange('S3', 1, [certificate(0, 5, A)], 4),
        { lastExecuted: 5 },
      ),
      makeViewChangeRow('the replica skips two views', four, four.viewChange('S3', 3, [certificate(0, 1, A)]), {
        currentView: 0,
      }),
      makeViewChangeRow(
        'certificates from several views',
        four,
        four.viewChange('S3', 3, [certificate(0, 3, A), certificate(1, 1, null), certificate(2, 2, B)]),
      ),
    ],
  }));

test('accepts a VIEW-CHANGE only with valid signatures and certificates', async () => {
  const valid = four.viewChange('S4', 2, [certificate(1, 5, null, 3), certificate(0, 6, A)], 4);
  const validInSeven = seven.viewChange('S4', 3, [seven.certificate(1, 1, A)]);
  await table({
    rule: viewChangeRules.proof,
    rows: [
      validityRow(four, four.viewChange('S2', 1)),
      validityRow(four, valid),
      validityRow(four, valid, undefined, laterState),
      validityRow(seven, validInSeven),
      ...viewChangeDefects.map((defect) => validityRow(four, valid, defect)),
      ...viewChangeDefects.filter(([tag]) => tag === 'count').map((defect) => validityRow(seven, validInSeven, defect)),
      ...viewChangeDefects.map((defect) => defectAfterValidRow(four, valid, defect)),
    ],
  });
  await sample(anyViewChange, 8);
  await table({
    rule: viewChangeRules.proof,
    rows: [supersededCertificateRow(four.viewChange('S4', 5, [certificate(3, 2, B)]))],
  });
});

test('proposes the latest prepared requests, and null requests for gaps', async () => {
  const [old, newer] = [[certificate(0, 1, A)], [certificate(1, 1, B)]];
  await table({
    rule: viewChangeRules.plan,
    rows: [
      planRow('no request is prepared', quorumWith([]), 'simple'),
      planRow('only one replica has a certificate for a request', quorumWith([[], [], old]), 'simple'),
      planRow(
        'each replica has a certificate for a different request',
        quorumWith([[certificate(0, 3, C)], old, [certificate(0, 2, B)]]),
        'simple',
      ),
      planRow('two old certificates and a newer one', quorumWith([old, newer, old]), 'conflict'),
      planRow(
        'the newest certificate is for a null request',
        quorumWith([old, [certificate(1, 1, null)], old]),
        'conflict',
      ),
      planRow('a gap between requests', quorumWith([old, [certificate(0, 4, B)]]), 'gap'),
      planRow('a gap before the first request', quorumWith([[certificate(0, 2, A)]]), 'gap'),
      planRow(
        'different checkpoints',
        quorumWith([[certificate(0, 4, A), certificate(0, 5, B)]], [0, 4]),
        'checkpoints',
      ),
      planRow('a checkpoint above all certificates', quorumWith([old], [0, 12, 8]), 'checkpoints'),
    ],
  });
  await sample(anyPlan, 12);
});

test('accepts a NEW-VIEW only if a correct primary could have sent it', async () => {
  await table({
    rule: viewChangeRules.verification,
    rows: [
      validityRow(four, newView),
      ...proposalDefects.map((defect) => validityRow(four, newView, defect)),
      validityRow(four, newView, [
        'proposals',
        'the NEW-VIEW replaces a prepared request with a null request',
        () =>
          four.newView(2, newView.viewChanges, [
            { seq: 1, request: null },
            { seq: 2, request: B },
          ]),
      ]),
      validityRow(four, newViewWithGap, [
        'proposals',
        "the NEW-VIEW fills a gap with a client's request",
        () =>
          four.newView(2, newViewWithGap.viewChanges, [
            { seq: 1, request: C },
            { seq: 2, request: A },
          ]),
      ]),
    ],
  });
  await sample(anyNewView, 6);
  const viewChanges = four.quorumOf(5).map((id) => four.viewChange(id, 5, [certificate(3, 2, B)]));
  await table({ rule: viewChangeRules.verification, rows: [supersededCertificateRow(four.newView(5, viewChanges))] });
});

/** Returns rows in which a replica must leave its view, or must stay in it. `start` begins each history. */
function leavingRows(start: typeof replica) {
  const tooFewReason = {
    because: 'Up to f replicas may be faulty, and must not be able to depose a correct primary.',
    explains: ['view-too-high'],
  };
  return [
    start('S3').timeout().row('timeout', 'a timeout', 'The replica moves to the next view, and sends its VIEW-CHANGE.'),
    start('S1')
      .timeout()
      .row('timeout', 'a timeout at the primary', 'The old primary moves to the next view like any other replica.'),
    start('S3')
      .viewChanges(1, 'S4', 'S4')
      .viewChanges(3, 'S4')
      .viewChanges(900, 'S4')
      .row('too-few', 'one replica sends several VIEW-CHANGEs', tooFewReason),
    start('S3', seven)
      .viewChanges(1, 'S4', 'S5')
      .row('too-few', 'two of seven replicas send a VIEW-CHANGE', tooFewReason),
    start('S3')
      .viewChanges(1, 'S4')
      .invalidViewChange(1, 'S1', 'signature')
      .invalidViewChange(5, 'S2', 'certificate')
      .viewChanges(1, 'S2')
      .row('invalid', 'invalid messages', {
        because: 'An invalid message must not count, and must not replace a valid message.',
        explains: ['view-too-high', 'view-too-low'],
      }),
    start('S3', seven)
      .viewChanges(1, 'S4', 'S5', 'S6')
      .row('join', 'three of seven replicas send a VIEW-CHANGE', joinReason),
    start('S3')
      .viewChanges(900, 'S4')
      .viewChanges(3, 'S2')
      .row('mixed', 'two replicas send VIEW-CHANGEs for different views', joinReason),
    start('S3')
      .viewChanges(4, 'S4')
      .viewChanges(1, 'S4')
      .viewChanges(4, 'S2')
      .row('late', 'an old message arrives after a newer one', joinReason),
    start('S3')
      .timeout()
      .viewChanges(3, 'S1', 'S2')
      .row('join', 'the other replicas are one view change ahead', joinReason),
    start('S3')
      .viewChanges(3, 'S4')
      .timeout()
      .viewChanges(3, 'S1')
      .row('kept', 'a message for a future view arrives before a timeout', joinReason),
    start('S1')
      .viewChanges(10, 'S4')
      .viewChanges(9, 'S2')
      .row('two-digits', 'VIEW-CHANGEs for views 10 and 9', joinReason),
  ];
}

test('leaves a view on a timeout or after f + 1 VIEW-CHANGEs', async () => {
  await table({
    rule: viewChangeRules.leaving,
    rows: leavingRows((self, cluster) => replica(self, cluster).ignoringTimer()),
  });
  await sample(anyMoves, 10);
});

test('starts or enters each view once, with 2f + 1 valid VIEW-CHANGEs', async () => {
  const primaryReason = {
    because:
      'The primary starts its view only once. It needs VIEW-CHANGEs for exactly that view from 2f + 1 replicas, including itself.',
    explains: [
      'view-too-high',
      'view-too-low',
      'status-normal',
      'status-changing',
      'entered-again',
      'no-new-view',
      'wrong-quorum',
    ],
  };
  const backupReason = {
    because: 'A backup accepts a valid NEW-VIEW for the view that it is changing to, or for a later view.',
    explains: ['view-too-high', 'view-too-low', 'status-normal', 'status-changing', 'entered-again', 'not-entered'],
  };
  const newViewInSeven = seven.newView(
    2,
    seven.quorumOf(2).map((id) => seven.viewChange(id, 2)),
  );
  await table({
    rule: viewChangeRules.entering,
    rows: [
      replica('S2')
        .timeout()
        .viewChanges(1, 'S3', 'S3', 'S2', 'S4', 'S1')
        .row('primary', 'the new primary collects a quorum', primaryReason),
      replica('S2')
        .viewChanges(1, 'S3', 'S4')
        .row('primary', "the primary's own VIEW-CHANGE completes the quorum", primaryReason),
      replica('S2')
        .viewChanges(1, 'S3', 'S4', 'S1')
        .row('one-new-view', 'another VIEW-CHANGE arrives after the quorum', {
          because:
            'The primary must enter its view once, and sign only one NEW-VIEW for it. Otherwise it could propose two requests for one sequence number.',
          explains: ['view-too-high', 'view-too-low', 'status-normal', 'status-changing', 'entered-again'],
        }),
      replica('S2')
        .timeout()
        .viewChanges(2, 'S3')
        .viewChanges(1, 'S4', 'S1')
        .row('primary', 'one message is for a later view', primaryReason),
      replica('S2', seven)
        .viewChanges(8, 'S1', 'S3', 'S4', 'S5', 'S6')
        .row('primary', 'the new primary in a cluster of seven', primaryReason),
      validityRow(four, newView),
      validityRow(four, newViewWithGap),
      validityRow(four, newView, undefined, laterState),
      validityRow(four, four.newView(2, quorumWith([]))),
      validityRow(four, four.newView(2, [...newView.viewChanges, four.viewChange('S2', 2, [certificate(0, 3, C)])])),
      validityRow(seven, newViewInSeven),
      ...proofDefects.map((defect) => validityRow(four, newView, defect)),
      ...proofDefects.filter(([tag]) => tag === 'quorum').map((defect) => validityRow(seven, newViewInSeven, defect)),
      replica('S3')
        .timeout()
        .newView(1)
        .row('backup', 'a NEW-VIEW for the view that the replica is changing to', backupReason),
      replica('S3').newView(3).timeout().newView(5).row('backup', 'a NEW-VIEW for a later view', backupReason),
      replica('S3')
        .timeout()
        .newView(1, 'invalid')
        .newView(3, 'invalid')
        .newView(1)
        .row('unverified', 'a NEW-VIEW without VIEW-CHANGEs', backupReason),
      replica('S3')
        .newView(1)
        .newView(1, 'second')
        .row(
          'stale',
          'two NEW-VIEWs for one view',
          'A backup must accept only the first valid NEW-VIEW for a view. Otherwise it could prepare two requests for one sequence number.',
        ),
      replica('S4')
        .timeout()
        .viewChanges(1, 'S1', 'S3')
        .timeout()
        .newView(1)
        .row(
          'stale',
          'a NEW-VIEW for a view that the replica has left',
          'The replica must move to view 2. Its VIEW-CHANGE for that view promises to prepare nothing more in view 1.',
        ),
    ],
  });
  await table({
    rule: viewChangeRules.timer,
    rows: [
      replica('S3')
        .timeout()
        .newView(1)
        .viewChanges(1, 'S1', 'S2', 'S4')
        .row(
          'timer',
          'the quorum arrives after the NEW-VIEW',
          'The replica must enter the view. No request is waiting there, so a timer would depose a correct primary.',
        ),
    ],
  });
  await table({
    rule: viewChangeRules.leaving,
    rows: [
      replica('S3')
        .viewChanges(3, 'S4')
        .timeout()
        .newView(1)
        .viewChanges(3, 'S1')
        .row('kept', 'a message for a future view arrives early', joinReason),
    ],
  });
  await sample(anyEvents, 20);
});

test('starts its timer after 2f + 1 VIEW-CHANGEs and doubles the timeout', async () => {
  const because = 'During a view change, the timer runs once 2f + 1 replicas have reached or passed this view.';
  await table({
    rule: viewChangeRules.timer,
    rows: [
      replica('S3', seven)
        .timeout()
        .viewChanges(1, 'S4', 'S5', 'S6', 'S6', 'S3', 'S7', 'S7', 'S1')
        .row('timer', 'a quorum forms', because),
      replica('S3')
        .timeout()
        .viewChanges(1, 'S4')
        .viewChanges(3, 'S1')
        .row('timer', 'a replica has skipped the view', because),
      replica('S1')
        .timeout()
        .viewChanges(1, 'S3', 'S4')
        .timeout()
        .viewChanges(2, 'S2', 'S4')
        .timeout()
        .viewChanges(5, 'S2', 'S4')
        .viewChanges(6, 'S2', 'S4')
        .row('timer', 'several views fail in a row', {
          because: "The timeout doubles with each view change, so that it eventually exceeds the network's delays.",
          explains: ['no-backoff'],
        }),
      ...leavingRows(replica).map((row) => ({
        ...row,
        because:
          'A move stops the timer until 2f + 1 replicas have reached or passed the new view. In normal status, the node controls the timer.',
        explains: ['timer-running', 'timer-stopped'],
      })),
    ],
  });
  await sample(anyTimedMoves, 10);
});
