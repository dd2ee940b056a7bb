// Calls the learner's functions directly, in clusters of `four` and `seven` replicas. A VIEW-CHANGE must report and
// prove every prepared request, and a NEW-VIEW must propose exactly what follows from 2f + 1 of them (Castro & Liskov
// 1999, §4.4). The histories check when a replica leaves a view, enters one, and runs its timer (§4.5.2).

import { sample, table, test, viewChangeRules } from '#harness/suite';
import { A, B, C, certificate, four, quorumWith, seven } from './calls.ts';
import { proofDefects, proposalDefects, viewChangeDefects } from './defect-calls.ts';
import { anyEvents, anyMoves, anyNewView, anyPlan, anyTimedMoves, anyViewChange } from './fuzz.ts';
import { joinReason, leavingRows } from './leaving-rows.ts';
import { replica } from './replica-calls.ts';
import { acceptedRow, defectAfterValidRow, historyRow, makeViewChangeRow } from './rows.ts';
import { planRow, rejectedRow, supersededCertificateRow } from './rows.ts';

/** The state of a receiver whose view and checkpoint are later than the message's. */
const laterState = { view: 5, checkpoint: four.checkpoint(8), lastExecuted: 8 };

const newView = four.newView(2, quorumWith([[], [certificate(0, 1, A)], [certificate(1, 2, B)]]));
const newViewWithGap = four.newView(2, quorumWith([[], [], [certificate(0, 2, A)]]));

test('includes its checkpoint and every certificate in a VIEW-CHANGE', () =>
  table({
    rule: viewChangeRules.report,
    rows: [
      makeViewChangeRow({ name: 'no request is prepared', returns: four.viewChange('S3', 1) }),
      makeViewChangeRow({
        name: 'two requests with a gap',
        returns: four.viewChange('S3', 1, [certificate(0, 3, B), certificate(0, 1, A)]),
      }),
      makeViewChangeRow({
        name: 'a request that the replica has already executed',
        lastExecuted: 5,
        returns: four.viewChange('S3', 1, [certificate(0, 5, A)], 4),
      }),
      makeViewChangeRow({
        name: 'the replica skips two views',
        currentView: 0,
        returns: four.viewChange('S3', 3, [certificate(0, 1, A)]),
      }),
      makeViewChangeRow({
        name: 'certificates from several views',
        returns: four.viewChange('S3', 3, [certificate(0, 3, A), certificate(1, 1, null), certificate(2, 2, B)]),
      }),
    ],
  }));

test('accepts a VIEW-CHANGE only with valid signatures and certificates', async () => {
  const valid = four.viewChange('S4', 2, [certificate(1, 5, null, 3), certificate(0, 6, A)], 4);
  const validInSeven = seven.viewChange('S4', 3, [seven.certificate(1, 1, A)]);
  // Valid messages first, so that code that rejects everything fails. Each of the others has exactly one defect.
  await table({
    rule: viewChangeRules.proof,
    rows: [
      acceptedRow({ message: four.viewChange('S2', 1) }),
      acceptedRow({ message: valid }),
      acceptedRow({ state: laterState, message: valid }),
      acceptedRow({ cluster: seven, message: validInSeven }),
      ...viewChangeDefects.map((defect) => rejectedRow({ valid, defect })),
      // With f = 2, a count that happens to be right for f = 1 may be wrong.
      ...viewChangeDefects
        .filter(([tag]) => tag === 'count')
        .map((defect) => rejectedRow({ cluster: seven, valid: validInSeven, defect })),
      // Code that remembers what it has verified must not mistake the copy for the original.
      ...viewChangeDefects.map((defect) => defectAfterValidRow({ valid, defect })),
    ],
  });
  // Random certificates in clusters of 4, 7 and 10 replicas, with one defect or none.
  await sample(anyViewChange, 30);
  // The receiver's own certificates must not decide whether a message is valid.
  await table({
    rule: viewChangeRules.proof,
    rows: [supersededCertificateRow(four.viewChange('S4', 5, [certificate(3, 2, B)]))],
  });
});

test('proposes the latest prepared requests, and null requests for gaps', async () => {
  const [old, newer] = [[certificate(0, 1, A)], [certificate(1, 1, B)]];
  // A plain merge first, then conflicts between views, gaps, and different checkpoints.
  await table({
    rule: viewChangeRules.plan,
    rows: [
      planRow({ name: 'no request is prepared', tags: ['simple'], viewChanges: quorumWith([]) }),
      planRow({
        name: 'only one replica has a certificate for a request',
        tags: ['simple'],
        viewChanges: quorumWith([[], [], old]),
      }),
      planRow({
        name: 'each replica has a certificate for a different request',
        tags: ['simple'],
        viewChanges: quorumWith([[certificate(0, 3, C)], old, [certificate(0, 2, B)]]),
      }),
      planRow({
        name: 'two old certificates and a newer one',
        tags: ['conflict'],
        viewChanges: quorumWith([old, newer, old]),
      }),
      planRow({
        name: 'the newest certificate is for a null request',
        tags: ['conflict'],
        viewChanges: quorumWith([old, [certificate(1, 1, null)], old]),
      }),
      planRow({
        name: 'a gap between requests',
        tags: ['gap'],
        viewChanges: quorumWith([old, [certificate(0, 4, B)]]),
      }),
      planRow({
        name: 'a gap before the first request',
        tags: ['gap'],
        viewChanges: quorumWith([[certificate(0, 2, A)]]),
      }),
      planRow({
        name: 'different checkpoints',
        tags: ['checkpoints'],
        viewChanges: quorumWith([[certificate(0, 4, A), certificate(0, 5, B)]], [0, 4]),
      }),
      planRow({
        name: 'a checkpoint above all certificates',
        tags: ['checkpoints'],
        viewChanges: quorumWith([old], [0, 12, 8]),
      }),
    ],
  });
  // Random quorums in any order, with different checkpoints and conflicting certificates.
  await sample(anyPlan, 30);
});

test('accepts a NEW-VIEW only if a correct primary could have sent it', async () => {
  // Each NEW-VIEW has its primary's signature and a quorum, but only the first has the right pre-prepares.
  await table({
    rule: viewChangeRules.verification,
    rows: [
      acceptedRow({ message: newView }),
      ...proposalDefects.map((defect) => rejectedRow({ valid: newView, defect })),
      rejectedRow({
        valid: newView,
        defect: [
          'proposals',
          'the NEW-VIEW replaces a prepared request with a null request',
          () =>
            four.newView(2, newView.viewChanges, [
              { seq: 1, request: null },
              { seq: 2, request: B },
            ]),
        ],
      }),
      rejectedRow({
        valid: newViewWithGap,
        defect: [
          'proposals',
          "the NEW-VIEW fills a gap with a client's request",
          () =>
            four.newView(2, newViewWithGap.viewChanges, [
              { seq: 1, request: C },
              { seq: 2, request: A },
            ]),
        ],
      }),
    ],
  });
  // Random NEW-VIEWs, with no defect or one in the signature, the quorum or the proposals.
  await sample(anyNewView, 30);
  // The receiver's own certificates must not decide whether a message is valid.
  const viewChanges = four.quorumOf(5).map((id) => four.viewChange(id, 5, [certificate(3, 2, B)]));
  await table({ rule: viewChangeRules.verification, rows: [supersededCertificateRow(four.newView(5, viewChanges))] });
});

test('leaves a view on a timeout or after f + 1 VIEW-CHANGEs', async () => {
  // A replica must stay if at most f others ask for a later view, and must join f + 1. The timer belongs to step 5.
  await table({
    rule: viewChangeRules.leaving,
    rows: leavingRows((self, cluster) => replica(self, cluster).ignoringTimer()),
  });
  // Random timeouts and VIEW-CHANGEs, of which some are late or invalid.
  await sample(anyMoves, 30);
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
  // The new primary must start its view, and a backup must check a NEW-VIEW's signature and quorum before it enters.
  await table({
    rule: viewChangeRules.entering,
    rows: [
      historyRow({
        name: 'the new primary collects a quorum',
        tags: ['primary'],
        history: replica('S2').timeout().viewChanges(1, 'S3', 'S3', 'S2', 'S4', 'S1'),
        ...primaryReason,
      }),
      historyRow({
        name: "the primary's own VIEW-CHANGE completes the quorum",
        tags: ['primary'],
        history: replica('S2').viewChanges(1, 'S3', 'S4'),
        ...primaryReason,
      }),
      historyRow({
        name: 'another VIEW-CHANGE arrives after the quorum',
        tags: ['one-new-view'],
        history: replica('S2').viewChanges(1, 'S3', 'S4', 'S1'),
        because:
          'The primary must enter its view once, and sign only one NEW-VIEW for it. Otherwise it could propose two requests for one sequence number.',
        explains: ['view-too-high', 'view-too-low', 'status-normal', 'status-changing', 'entered-again'],
      }),
      historyRow({
        name: 'one message is for a later view',
        tags: ['primary'],
        history: replica('S2').timeout().viewChanges(2, 'S3').viewChanges(1, 'S4', 'S1'),
        ...primaryReason,
      }),
      historyRow({
        name: 'the new primary in a cluster of seven',
        tags: ['primary'],
        history: replica('S2', seven).viewChanges(8, 'S1', 'S3', 'S4', 'S5', 'S6'),
        ...primaryReason,
      }),
      acceptedRow({ message: newView }),
      acceptedRow({ message: newViewWithGap }),
      acceptedRow({ state: laterState, message: newView }),
      acceptedRow({ message: four.newView(2, quorumWith([])) }),
      acceptedRow({
        message: four.newView(2, [...newView.viewChanges, four.viewChange('S2', 2, [certificate(0, 3, C)])]),
      }),
      acceptedRow({ cluster: seven, message: newViewInSeven }),
      ...proofDefects.map((defect) => rejectedRow({ valid: newView, defect })),
      ...proofDefects
        .filter(([tag]) => tag === 'quorum')
        .map((defect) => rejectedRow({ cluster: seven, valid: newViewInSeven, defect })),
      historyRow({
        name: 'a NEW-VIEW for the view that the replica is changing to',
        tags: ['backup'],
        history: replica('S3').timeout().newView(1),
        ...backupReason,
      }),
      historyRow({
        name: 'a NEW-VIEW for a later view',
        tags: ['backup'],
        history: replica('S3').newView(3).timeout().newView(5),
        ...backupReason,
      }),
      historyRow({
        name: 'a NEW-VIEW without VIEW-CHANGEs',
        tags: ['unverified'],
        history: replica('S3').timeout().newView(1, 'invalid').newView(3, 'invalid').newView(1),
        ...backupReason,
      }),
      historyRow({
        name: 'two NEW-VIEWs for one view',
        tags: ['stale'],
        history: replica('S3').newView(1).newView(1, 'second'),
        because:
          'A backup must accept only the first valid NEW-VIEW for a view. Otherwise it could prepare two requests for one sequence number.',
      }),
      historyRow({
        name: 'a NEW-VIEW for a view that the replica has left',
        tags: ['stale'],
        history: replica('S4').timeout().viewChanges(1, 'S1', 'S3').timeout().newView(1),
        because:
          'The replica must move to view 2. Its VIEW-CHANGE for that view promises to prepare nothing more in view 1.',
      }),
    ],
  });
  // A late quorum must not start the timer in a view that has begun.
  await table({
    rule: viewChangeRules.timer,
    rows: [
      historyRow({
        name: 'the quorum arrives after the NEW-VIEW',
        tags: ['timer'],
        history: replica('S3').timeout().newView(1).viewChanges(1, 'S1', 'S2', 'S4'),
        because:
          'The replica must enter the view. No request is waiting there, so a timer would depose a correct primary.',
      }),
    ],
  });
  // Entering view 1 must not discard a VIEW-CHANGE for view 3.
  await table({
    rule: viewChangeRules.leaving,
    rows: [
      historyRow({
        name: 'a message for a future view arrives early',
        tags: ['kept'],
        history: replica('S3').viewChanges(3, 'S4').timeout().newView(1).viewChanges(3, 'S1'),
        ...joinReason,
      }),
    ],
  });
  // Random timeouts, VIEW-CHANGEs and NEW-VIEWs.
  await sample(anyEvents, 20);
});

test('starts its timer after 2f + 1 VIEW-CHANGEs and doubles the timeout', async () => {
  const because = 'During a view change, the timer runs once 2f + 1 replicas have reached or passed this view.';
  // The timer must start with the quorum, and no later VIEW-CHANGE for that view may restart it.
  await table({
    rule: viewChangeRules.timer,
    rows: [
      historyRow({
        name: 'a quorum forms',
        tags: ['timer'],
        history: replica('S3', seven).timeout().viewChanges(1, 'S4', 'S5', 'S6', 'S6', 'S3', 'S7', 'S7', 'S1'),
        because,
      }),
      historyRow({
        name: 'a replica has skipped the view',
        tags: ['timer'],
        history: replica('S3').timeout().viewChanges(1, 'S4').viewChanges(3, 'S1'),
        because,
      }),
      historyRow({
        name: 'several views fail in a row',
        tags: ['timer'],
        history: replica('S1')
          .timeout()
          .viewChanges(1, 'S3', 'S4')
          .timeout()
          .viewChanges(2, 'S2', 'S4')
          .timeout()
          .viewChanges(5, 'S2', 'S4')
          .viewChanges(6, 'S2', 'S4'),
        because: "The timeout doubles with each view change, so that it eventually exceeds the network's delays.",
        explains: ['no-backoff'],
      }),
      // The rows of step 4 again, with their timers checked.
      ...leavingRows(replica).map((row) => ({
        ...row,
        because:
          'A move stops the timer until 2f + 1 replicas have reached or passed the new view. In normal status, the node controls the timer.',
        explains: ['timer-running', 'timer-stopped'],
      })),
    ],
  });
  // Random timeouts and VIEW-CHANGEs, with the timer checked after each.
  await sample(anyTimedMoves, 30);
});
