// Calls the handlers of one replica or one client. A replica must vote, execute and reply as soon as it has the
// required signed messages, in any order, and never before. A client must wait for f + 1 matching replies
// (Castro & Liskov 1999, §4.1, §4.2). By default, there are four replicas, and S1 is the primary. `a` and `b` build the
// messages for two requests that compete for sequence number 1.

import { allOf, overlapping, pbftMessages, pbftRules, plainProblem } from '#harness/suite';
import { sample, sentBy, signedBy, table, test, wrong } from '#harness/suite';
import type { PbftReply } from '#tasks/task-17-pbft';
import { a, b, backupVotes, bAtSeq2, commitCalls, commitsBy, deliverCommit, deliverPrepare } from './calls.ts';
import { deliverPrePrepare, deliverReply, deliverRequest, impersonatedVotes, messagesAt } from './calls.ts';
import { prepareCalls, preparesBy, preparesByAllPeers, prePrepareA, request10, request9, requestA } from './calls.ts';
import { requestB, sevenReplicas, tampered, tamperedReply, thirtyOneReplicas, victims, viewOneCalls } from './calls.ts';
import { checkNoGaps, checkNoReuse, checkReply, preparedDigests, type PhaseMessage } from './checks.ts';
import { clientTarget, fourReplicaTarget, replicaTarget } from './fuzz.ts';
import { backupRow, clientRow, executionRow, preparedRow, primaryRow, replicaRow } from './rows.ts';

// The size of a quorum is the subject of step 6. Earlier rules and rows hold for both a majority and 2f + 1.
const preparedByQuorum = {
  ...pbftRules.prepared,
  name: 'A request is prepared once it has a pre-prepare and matching votes from a quorum',
};
const committedByQuorum = {
  ...pbftRules.committed,
  name: 'A request is committed once it is prepared and has matching commits from a quorum',
};

test('assigns a sequence number to each correctly signed client request', () =>
  table({
    rule: pbftRules.requests,
    rows: [
      primaryRow({
        name: 'one request',
        tags: ['single-request'],
        calls: [deliverRequest(requestA)],
        assigns: [{ seq: 1, request: requestA }],
        because: 'The primary assigns sequence number 1 and sends a pre-prepare to every backup.',
      }),
      primaryRow({
        name: 'S2 is the primary of view 1',
        self: 'S2',
        state: { view: 1 },
        calls: [deliverRequest(requestA)],
        assigns: [{ view: 1, seq: 1, request: requestA }],
        explains: ['pre-prepare-view'],
        because: "The pre-prepare must carry the primary's current view, which is view 1.",
      }),
      primaryRow({
        name: 'eight numbers are already assigned and executed',
        state: { seq: 8, lastExecuted: 8, low: 8, high: 108 },
        calls: [deliverRequest(requestA)],
        assigns: [{ seq: 9, request: requestA }],
        because: 'The request gets the number after state.seq.',
      }),
      replicaRow({
        name: 'two clients send a request each',
        self: 'S1',
        calls: [requestA, requestB].map(deliverRequest),
        check: allOf(checkNoReuse, checkNoGaps),
        because: 'Each request gets its own sequence number, without gaps.',
      }),
      primaryRow({
        name: 'a request signed by a different client',
        tags: ['other-signer'],
        calls: [deliverRequest(signedBy('C2', requestA))],
        assigns: [],
        because: 'C1 did not sign this request, so the primary must ignore it.',
      }),
      primaryRow({
        name: 'a request that was changed in transit',
        calls: [deliverRequest(tampered(requestA))],
        assigns: [],
        because: 'The client has not signed this operation.',
      }),
      primaryRow({
        name: 'a request that was changed in transit, then a valid request',
        tags: ['valid-after-tampered'],
        calls: [tampered(requestA), requestB].map(deliverRequest),
        assigns: [{ seq: 1, request: requestB }],
        because: 'A rejected request must not use up a sequence number, or the gap would block the next valid request.',
      }),
      primaryRow({
        name: 'a request that was changed in transit, then the original request',
        calls: [tampered(requestA), requestA].map(deliverRequest),
        assigns: [{ seq: 1, request: requestA }],
        because: 'A forged request must not change any state, or a Byzantine node could block the real client.',
      }),
      replicaRow({
        name: 'a client retries its request, then another client sends a request',
        tags: ['client-retry'],
        self: 'S1',
        calls: [requestA, requestA, requestB].map(deliverRequest),
        check: checkNoGaps,
        because:
          'The primary must send a pre-prepare for every sequence number that it uses. A gap would block all later requests.',
      }),
      primaryRow({
        name: 'a backup receives a request',
        self: 'S3',
        calls: [deliverRequest(requestA)],
        assigns: [],
        because: 'Only the primary assigns sequence numbers.',
      }),
      primaryRow({
        name: 'the primary has reached the high watermark',
        state: { high: 1 },
        calls: [requestA, requestB].map(deliverRequest),
        assigns: [{ seq: 1, request: requestA }],
        because: 'No backup would accept a number above the high watermark.',
      }),
      replicaRow({
        name: 'one sequence number is left, and two requests arrive at once',
        self: 'S1',
        state: { high: 1 },
        calls: [overlapping(deliverRequest(requestA)), deliverRequest(requestB)],
        check: (outcomes) => {
          const tooHigh = sentBy<PhaseMessage>(outcomes, 'pre-prepare').find(({ message }) => message.seq > 1);
          return tooHigh
            ? plainProblem(
                'it assigned a sequence number above the high watermark',
                wrong.effect(tooHigh, undefined, outcomes),
              )
            : checkNoReuse(outcomes);
        },
        because: 'Only one request may get the last number, even if the other arrives during an await.',
      }),
    ],
  }));

test('accepts a pre-prepare only if it passes every check', () =>
  table({
    rule: pbftRules.prePrepare,
    rows: [
      backupRow({
        name: 'a valid pre-prepare from the primary',
        prePrepare: a.prePrepare(),
        accepts: true,
        because: 'The pre-prepare is valid: this backup multicasts its prepare.',
      }),
      backupRow({
        name: 'the pre-prepare for sequence number 7 arrives first',
        prePrepare: messagesAt(7).prePrepare(),
        accepts: true,
        because: 'Pre-prepares may arrive in any order.',
      }),
      backupRow({
        name: 'the highest allowed sequence number',
        state: { high: 10 },
        prePrepare: messagesAt(10).prePrepare(),
        accepts: true,
        because: 'Sequence numbers up to and including the high watermark are allowed.',
      }),
      backupRow({
        name: 'the lowest allowed sequence number',
        state: { low: 5, high: 15 },
        prePrepare: messagesAt(6).prePrepare(),
        accepts: true,
        because: 'Numbers above the low watermark are allowed.',
      }),
      backupRow({
        name: 'sequence number 10, with a low watermark of 9',
        state: { low: 9, high: 19 },
        prePrepare: messagesAt(10).prePrepare(),
        accepts: true,
        because: 'Numbers above the low watermark are allowed.',
      }),
      backupRow({
        name: 'a pre-prepare from S2 in view 1',
        self: 'S3',
        state: { view: 1 },
        prePrepare: messagesAt(1, 1).prePrepare('S2'),
        accepts: true,
        because: 'S2 is the primary of view 1.',
      }),
      backupRow({
        name: 'a pre-prepare signed by S3',
        prePrepare: a.prePrepare('S3'),
        accepts: false,
        because: 'S3 is not the primary.',
      }),
      backupRow({
        name: 'the sequence number was changed after signing',
        prePrepare: { ...a.prePrepare(), seq: 2 },
        accepts: false,
        because: 'The signature covers a different sequence number.',
      }),
      backupRow({
        name: 'the pre-prepare names S1 as its signer, but S4 signed it',
        prePrepare: { ...a.prePrepare('S4'), signer: 'S1' },
        accepts: false,
        because: 'S1 did not sign this pre-prepare.',
      }),
      backupRow({
        name: 'a pre-prepare for view 1 arrives in view 0',
        self: 'S3',
        prePrepare: messagesAt(1, 1).prePrepare('S2'),
        accepts: false,
        because: 'This replica is in view 0.',
      }),
      backupRow({
        name: 'a pre-prepare for view 0 arrives in view 1',
        self: 'S3',
        state: { view: 1 },
        prePrepare: a.prePrepare(),
        accepts: false,
        because: 'This replica is in view 1.',
      }),
      backupRow({
        name: 'the primary of view 0 signs a pre-prepare for view 4',
        prePrepare: messagesAt(1, 4).prePrepare('S1'),
        accepts: false,
        because: 'This replica is in view 0.',
      }),
      backupRow({
        name: 'the digest belongs to a different request',
        prePrepare: signedBy('S1', { ...a.prePrepare(), digest: b.digest }),
        accepts: false,
        because: "The pre-prepare's digest does not match its request.",
      }),
      backupRow({
        name: 'the client has not signed the request',
        prePrepare: pbftMessages(signedBy('C2', requestA)).prePrepare(),
        accepts: false,
        because: "A backup must check the client's signature, so that the primary can't invent requests.",
      }),
      backupRow({
        name: 'the request was changed after the client had signed it',
        prePrepare: pbftMessages(tampered(requestA)).prePrepare(),
        accepts: false,
        because: "A backup must check the client's signature, so that the primary can't change requests.",
      }),
      backupRow({
        name: 'a sequence number equal to the low watermark',
        state: { low: 5, high: 15 },
        prePrepare: messagesAt(5).prePrepare(),
        accepts: false,
        because: 'Reject sequence numbers at or below the low watermark.',
      }),
      backupRow({
        name: 'a sequence number above the high watermark',
        state: { high: 10 },
        prePrepare: messagesAt(11).prePrepare(),
        accepts: false,
        because:
          "Reject sequence numbers above the high watermark, so that a faulty primary can't use up all sequence numbers.",
      }),
    ],
  }));

test('accepts only one pre-prepare per view and sequence number', () =>
  table({
    rule: pbftRules.prePrepare,
    rows: [
      backupRow({
        name: 'the same pre-prepare arrives twice',
        before: [deliverPrePrepare(a.prePrepare())],
        prePrepare: a.prePrepare(),
        accepts: true,
        because: 'The first copy is valid, so this backup multicasts its prepare.',
      }),
      backupRow({
        name: 'a second request for the same sequence number',
        tags: ['conflicting-pre-prepare'],
        before: [deliverPrePrepare(a.prePrepare())],
        prePrepare: b.prePrepare(),
        accepts: false,
        because:
          'A backup must accept the first valid pre-prepare for a view and sequence number, and no other digest after that.',
      }),
      backupRow({
        name: 'a second request for the next sequence number',
        before: [deliverPrePrepare(a.prePrepare())],
        prePrepare: pbftMessages(requestB, { seq: 2 }).prePrepare(),
        accepts: true,
        because: 'Different sequence numbers may have different requests.',
      }),
      backupRow({
        name: 'a valid pre-prepare follows one signed by a backup',
        before: [deliverPrePrepare(b.prePrepare('S3'))],
        prePrepare: a.prePrepare(),
        accepts: true,
        because: 'S3 is not the primary, so its pre-prepare was not valid.',
      }),
      backupRow({
        name: 'a valid pre-prepare follows one with a wrong digest',
        before: [deliverPrePrepare(signedBy('S1', { ...a.prePrepare(), digest: b.digest }))],
        prePrepare: a.prePrepare(),
        accepts: true,
        because: 'The earlier pre-prepare is invalid, so it must leave this sequence number free.',
      }),
      backupRow({
        name: 'a valid pre-prepare follows one with a forged request',
        before: [deliverPrePrepare(pbftMessages(signedBy('S1', requestB)).prePrepare())],
        prePrepare: a.prePrepare(),
        accepts: true,
        because: 'The earlier pre-prepare is invalid, so it must leave this sequence number free.',
      }),
      replicaRow({
        name: 'two requests for the same sequence number arrive at once',
        tags: ['conflicting-pre-prepare'],
        calls: [overlapping(deliverPrePrepare(a.prePrepare())), deliverPrePrepare(b.prePrepare())],
        check: (outcomes) =>
          preparedDigests(outcomes, 0, 1).length > 1
            ? {
                kind: 'unexpected-prepare',
                message: 'it sent prepares for both requests',
                wrong: wrong.action('send', { type: 'prepare' }),
              }
            : undefined,
        because: 'A backup must accept only one pre-prepare per slot, even if another arrives during an await.',
      }),
    ],
  }));

test('sends a commit as soon as a quorum has voted', () =>
  table({
    rule: preparedByQuorum,
    rows: [
      preparedRow({
        name: 'four replicas: the pre-prepare, and prepares from S2 and S3',
        calls: [prePrepareA, ...preparesBy('S1', 'S3')],
        isPrepared: true,
        because:
          "S2's own prepare counts too. With S3's and the pre-prepare, that makes three votes of four, so S2 must send a commit.",
      }),
      preparedRow({
        name: 'four replicas: S2 has only its own prepare',
        calls: [prePrepareA],
        isPrepared: false,
        because: 'Only the primary and S2 have voted, and two of four are not a quorum.',
      }),
      preparedRow({
        name: 'four replicas: prepares from S2 and the primary',
        calls: [prePrepareA, ...preparesBy('S1')],
        isPrepared: false,
        because: 'The primary counts once, even if it also sends a prepare. Two of four are not a quorum.',
      }),
      preparedRow({
        name: 'four replicas: S2 receives a copy of its own prepare',
        calls: [prePrepareA, ...preparesBy('S2', 'S2')],
        isPrepared: false,
        because: "S2's own prepare counts once, even if S2 also receives it.",
      }),
      preparedRow({
        name: "seven replicas: a prepare from S2, and four copies of S3's prepare",
        servers: sevenReplicas,
        calls: [prePrepareA, ...preparesBy('S3', 'S3', 'S1', 'S3', 'S3')],
        isPrepared: false,
        because: 'Each backup counts only once.',
      }),
      preparedRow({
        name: 'seven replicas: prepares from S2, S3, S4 and S5',
        servers: sevenReplicas,
        calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4', 'S5')],
        isPrepared: true,
        because: 'The primary and four backups have voted, and five of seven are a quorum.',
      }),
      preparedRow({
        name: '31 replicas: prepares from S2, S3 and S4',
        servers: thirtyOneReplicas,
        calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4')],
        isPrepared: false,
        because: 'Four of 31 replicas are not a quorum.',
      }),
      preparedRow({
        name: 'prepares from all others, but no pre-prepare',
        tags: ['without-pre-prepare'],
        calls: preparesBy('S1', 'S3', 'S4'),
        isPrepared: false,
        because: 'A replica is not prepared until it has the pre-prepare, which carries the request.',
      }),
      preparedRow({
        name: 'the primary receives a prepare from S2',
        self: 'S1',
        calls: [deliverRequest(requestA), ...preparesBy('S2')],
        isPrepared: false,
        because: 'Only the primary and S2 have voted, and two of four are not a quorum.',
      }),
      preparedRow({
        name: 'the primary receives prepares from S2 and S3',
        self: 'S1',
        calls: [deliverRequest(requestA), ...preparesBy('S2', 'S3')],
        isPrepared: true,
        because: "The primary's own pre-prepare and the two prepares are a quorum, so the request is prepared.",
      }),
      preparedRow({
        name: "the primary receives S2's prepare twice",
        self: 'S1',
        calls: [deliverRequest(requestA), ...preparesBy('S2', 'S2')],
        isPrepared: false,
        because: 'Each backup counts only once.',
      }),
      preparedRow({
        name: 'view 1: prepares from S3 and from the primary, S2',
        self: 'S3',
        state: { view: 1 },
        calls: viewOneCalls('S2'),
        isPrepared: false,
        because: 'S2 is the primary of view 1, and counts only once. Two of four are not a quorum.',
      }),
      preparedRow({
        name: 'view 1, with S2 as primary: prepares from S3 and S1',
        self: 'S3',
        state: { view: 1 },
        calls: viewOneCalls('S2', 'S1'),
        isPrepared: true,
        because: 'S1 is a backup in this view, so its prepare counts. S1, S2 and S3 are a quorum.',
      }),
      preparedRow({
        name: 'the same prepare is forwarded several times',
        servers: sevenReplicas,
        calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S3', 'S3')],
        isPrepared: false,
        because: 'S3 signed this prepare, so it counts as one vote from S3, even if other replicas forward it.',
      }),
      preparedRow({
        name: 'sequence number 1 is prepared after 2',
        calls: [...prepareCalls(requestB, 2), ...prepareCalls(requestA, 1)],
        isPrepared: true,
        because: 'Each slot has its own votes and its own commit.',
      }),
      preparedRow({
        name: 'the highest allowed sequence number is prepared first',
        state: { high: 10 },
        seq: 10,
        calls: prepareCalls(requestA, 10),
        isPrepared: true,
        because: 'A replica sends its commit as soon as a slot is prepared, up to and including the high watermark.',
      }),
      preparedRow({
        name: 'prepares arrive before the pre-prepare',
        tags: ['early-votes'],
        calls: [...preparesBy('S1', 'S3', 'S4'), prePrepareA],
        isPrepared: true,
        because: 'Messages can be reordered. Early prepares count as soon as the pre-prepare arrives.',
      }),
    ],
  }));

test('counts only signed prepares that match the first pre-prepare', async () => {
  // A prepare must not count if it is for another request or slot, is forged, or comes from a client.
  await table({
    rule: pbftRules.votes,
    rows: [
      preparedRow({
        name: "four replicas: S3's prepare has a different digest",
        tags: ['mixed-digests'],
        calls: [prePrepareA, deliverPrepare(a.prepare('S1')), deliverPrepare(b.prepare('S3'))],
        isPrepared: false,
        because: 'S3 has voted for another request.',
      }),
      preparedRow({
        name: 'seven replicas: prepares arrive for digests A, B, A and A',
        servers: sevenReplicas,
        calls: [prePrepareA, ...preparesBy('S1', 'S3'), deliverPrepare(b.prepare('S4')), ...preparesBy('S5', 'S6')],
        isPrepared: true,
        because: "S2's own prepare counts too, and so does the pre-prepare. That makes five votes for this digest.",
      }),
      preparedRow({
        name: "the other replicas' prepares are for sequence number 2",
        calls: [prePrepareA, ...preparesByAllPeers(0, 2)],
        isPrepared: false,
        because: "A vote for a different view or sequence number doesn't count.",
      }),
      preparedRow({
        name: "the other replicas' prepares are for view 1",
        calls: [prePrepareA, ...preparesByAllPeers(1, 1)],
        isPrepared: false,
        because: "A vote for a different view or sequence number doesn't count.",
      }),
      preparedRow({
        name: "S3's prepare has a different digest, and arrives before the pre-prepare",
        tags: ['mixed-digests'],
        calls: [deliverPrepare(b.prepare('S3')), prePrepareA, ...preparesBy('S1')],
        isPrepared: false,
        because: 'S3 has voted for another request.',
      }),
      preparedRow({
        name: 'a prepare for another digest arrives first, then the pre-prepare and matching prepares',
        calls: [deliverPrepare(b.prepare('S4')), prePrepareA, ...preparesBy('S1', 'S3')],
        isPrepared: true,
        because: 'The pre-prepare decides which digest counts. The primary, S2 and S3 have voted for it.',
      }),
      preparedRow({
        name: 'the primary signs a prepare in the name of S3',
        tags: ['forged-vote'],
        calls: [prePrepareA, impersonatedVotes('S1', 'S3').prepare],
        isPrepared: false,
        because: "S1 signed this prepare, and a prepare from the primary doesn't count.",
      }),
      preparedRow({
        name: 'S7 signs prepares under the names of four replicas',
        tags: ['forged-vote'],
        servers: sevenReplicas,
        calls: [prePrepareA, ...preparesBy('S1'), ...victims.map((id) => impersonatedVotes('S7', id).prepare)],
        isPrepared: false,
        because: "One replica signed all these votes, so they can't count as votes from different replicas.",
      }),
      preparedRow({
        name: "prepares that carry another replica's signature",
        tags: ['forged-vote'],
        servers: sevenReplicas,
        calls: [prePrepareA, ...victims.map((id) => deliverPrepare({ ...a.prepare('S7'), replica: id, signer: id }))],
        isPrepared: false,
        because: "These votes don't count, because each vote names a replica that did not sign it.",
      }),
      preparedRow({
        name: 'prepares whose sequence number was changed after signing',
        tags: ['forged-vote'],
        servers: sevenReplicas,
        calls: [
          prePrepareA,
          ...victims.map((id) => deliverPrepare({ ...messagesAt(2).prepare(id), seq: 1 })),
          ...preparesBy('S1'),
        ],
        isPrepared: false,
        because: "These votes don't count, because their signatures are for sequence number 2.",
      }),
      preparedRow({
        name: 'two clients sign prepares, in their own names',
        tags: ['signed-by-client'],
        calls: [prePrepareA, ...preparesBy('C1', 'C2')],
        isPrepared: false,
        because: 'The signatures are valid, but the signers are not replicas.',
      }),
      preparedRow({
        name: "S4 forges S3's prepare for another request, and then S3's own prepare arrives",
        calls: [prePrepareA, deliverPrepare(signedBy('S4', b.prepare('S3'))), ...preparesBy('S1', 'S3')],
        isPrepared: true,
        because: 'The valid votes of the primary, S2 and S3 are a quorum. A forged vote must not cancel any of them.',
      }),
    ],
  });
  // A second pre-prepare must not replace the first, whichever of them the prepares match.
  await table({
    rule: pbftRules.prePrepare,
    rows: [
      backupRow({
        name: 'a second request for the same sequence number, after prepares for the first',
        tags: ['conflicting-pre-prepare'],
        before: [deliverPrePrepare(a.prePrepare()), ...[a.prepare('S3'), a.prepare('S4')].map(deliverPrepare)],
        prePrepare: b.prePrepare(),
        accepts: false,
        because:
          'A backup must accept the first valid pre-prepare for a view and sequence number, and no other digest after that.',
      }),
      preparedRow({
        name: 'two conflicting pre-prepares, then prepares for the first',
        calls: [a.prePrepare(), b.prePrepare()]
          .map(deliverPrePrepare)
          .concat([a.prepare('S1'), a.prepare('S3')].map(deliverPrepare)),
        isPrepared: true,
        because: 'The backup must keep the first pre-prepare, so the prepares that match it still count.',
      }),
      preparedRow({
        name: 'two conflicting pre-prepares, then all other replicas prepare the second',
        calls: [a.prePrepare(), b.prePrepare()]
          .map(deliverPrePrepare)
          .concat([b.prepare('S1'), b.prepare('S3'), b.prepare('S4')].map(deliverPrepare)),
        request: requestB,
        isPrepared: false,
        because: "The backup must reject the second pre-prepare, so that request can't become prepared here.",
      }),
    ],
  });
});

test('executes a prepared request on a quorum of commits, in any order', async () => {
  // A request needs its pre-prepare, a quorum of prepares and a quorum of commits, whichever arrives last.
  await table({
    rule: committedByQuorum,
    rows: [
      executionRow({
        name: 'four replicas: prepared, with commits from S2 and S3',
        tags: ['one-commit-short', 'four-replicas'],
        calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3')],
        executes: [],
        because: 'Including its own, the replica has two commits, but needs three.',
      }),
      executionRow({
        name: 'four replicas: prepared, with commits from S2, S3 and S4',
        tags: ['four-replicas'],
        calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3', 'S4')],
        executes: [{ seq: 1, request: requestA }],
        because: "The replica's own commit counts too, and three of four are a quorum.",
      }),
      executionRow({
        name: 'four replicas: prepared, with commits from S1, S2 and S3',
        tags: ['four-replicas'],
        calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3', 'S1')],
        executes: [{ seq: 1, request: requestA }],
        because: "The primary's commit counts like any other.",
      }),
      executionRow({
        name: "four replicas: prepared, and S3's commit arrives three times",
        tags: ['one-commit-short', 'four-replicas'],
        calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3', 'S3', 'S3')],
        executes: [],
        because: 'Each replica counts only once.',
      }),
      executionRow({
        name: 'four replicas: prepared, and S2 receives a copy of its own commit',
        tags: ['one-commit-short', 'four-replicas'],
        calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S2', 'S3')],
        executes: [],
        because:
          "The replica's own commit counts once. With S3's commit, the replica has two commits, but needs three.",
      }),
      executionRow({
        name: 'commits from all others, but the request is not prepared',
        tags: ['not-prepared'],
        calls: [prePrepareA, ...commitsBy('S1', 'S3', 'S4')],
        executes: [],
        because: 'A replica must be prepared before it executes a request, and this replica has too few prepares.',
      }),
      executionRow({
        name: 'sequence number 1 is committed; 2 has commits from all others, but is not prepared',
        tags: ['not-prepared'],
        calls: [
          ...commitCalls(requestA, 1),
          deliverPrePrepare(bAtSeq2.prePrepare()),
          ...['S1', 'S3', 'S4'].map((id) => deliverCommit(bAtSeq2.commit(id))),
        ],
        executes: [{ seq: 1, request: requestA }],
        because:
          'Each sequence number must be prepared separately, and this replica has too few prepares for sequence number 2.',
      }),
      executionRow({
        name: 'commits from all others, but no pre-prepare',
        tags: ['not-prepared'],
        calls: [...preparesBy('S1', 'S3', 'S4'), ...commitsBy('S1', 'S3', 'S4')],
        executes: [],
        because: 'Without the pre-prepare, the replica has no request to execute.',
      }),
      executionRow({
        name: 'seven replicas: prepared, and five commits',
        servers: sevenReplicas,
        calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4', 'S5'), ...commitsBy('S3', 'S4', 'S5', 'S1')],
        executes: [{ seq: 1, request: requestA }],
        because: "The replica's own commit counts too, and five of seven are a quorum.",
      }),
      executionRow({
        name: '31 replicas: prepared, and three commits',
        servers: thirtyOneReplicas,
        calls: [prePrepareA, ...preparesBy('S1', ...thirtyOneReplicas.slice(2, 21)), ...commitsBy('S3', 'S4')],
        executes: [],
        because: 'Three of 31 replicas are not a quorum.',
      }),
      executionRow({
        name: 'the primary receives enough prepares and commits',
        self: 'S1',
        calls: [deliverRequest(requestA), ...preparesBy('S2', 'S3'), ...commitsBy('S2', 'S3')],
        executes: [{ seq: 1, request: requestA }],
        because: 'The primary commits and executes requests like any other replica.',
      }),
      preparedRow({
        name: 'sequence number 1 is prepared after 2 is committed',
        calls: [...commitCalls(requestB, 2), prePrepareA, ...preparesBy('S1', 'S3')],
        isPrepared: true,
        because:
          'Messages can be reordered. The replica must send a commit for sequence number 1, even after its commit for sequence number 2.',
      }),
      executionRow({
        name: 'commits arrive before the prepares',
        tags: ['early-votes'],
        calls: [prePrepareA, ...commitsBy('S1', 'S3', 'S4'), ...preparesBy('S1', 'S3')],
        executes: [{ seq: 1, request: requestA }],
        because: 'Commits that arrived early count as soon as the request is prepared.',
      }),
      executionRow({
        name: 'two commits arrive before the prepares',
        tags: ['early-votes'],
        calls: [prePrepareA, ...commitsBy('S3', 'S4'), ...preparesBy('S1', 'S3')],
        executes: [{ seq: 1, request: requestA }],
        because: "Once the request is prepared, the replica's own commit completes the quorum of three.",
      }),
      executionRow({
        name: 'all prepares and commits arrive before the pre-prepare',
        tags: ['early-votes'],
        calls: [...commitsBy('S1', 'S3', 'S4'), ...preparesBy('S1', 'S3', 'S4'), prePrepareA],
        executes: [{ seq: 1, request: requestA }],
        because: 'The votes arrived early, so the replica must execute the request as soon as the pre-prepare arrives.',
      }),
      executionRow({
        name: 'one commit arrives early, and another arrives late',
        tags: ['early-votes'],
        calls: [...commitsBy('S4'), prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3')],
        executes: [{ seq: 1, request: requestA }],
        because: 'Votes that arrive early count together with those that arrive later.',
      }),
    ],
  });
  // The replica's own commit completes the quorum, so it must execute without waiting for another commit.
  await table({
    rule: committedByQuorum,
    rows: [
      executionRow({
        name: 'the primary receives two commits before the prepares',
        self: 'S1',
        calls: [deliverRequest(requestA), ...commitsBy('S2', 'S3'), ...preparesBy('S2', 'S3')],
        executes: [{ seq: 1, request: requestA }],
        because: "Once the request is prepared, the primary's own commit completes the quorum of three.",
      }),
      executionRow({
        name: 'two commits and the prepares arrive before the pre-prepare',
        calls: [...commitsBy('S3', 'S4'), ...preparesBy('S1', 'S3'), prePrepareA],
        executes: [{ seq: 1, request: requestA }],
        because: "The replica's own prepare completes one quorum, and its own commit then completes the other.",
      }),
    ],
  });
  // The request is committed as soon as it is prepared, and the replica must still send its own commit.
  await table({
    rule: preparedByQuorum,
    rows: Object.entries({
      'the prepares': [prePrepareA, ...commitsBy('S1', 'S3', 'S4'), ...preparesBy('S1', 'S3')],
      'the pre-prepare': [...commitsBy('S1', 'S3', 'S4'), ...preparesBy('S1', 'S3'), prePrepareA],
    }).map(([last, calls]) =>
      preparedRow({
        name: `the commits of all other replicas arrive before ${last}`,
        calls,
        isPrepared: true,
        because:
          'A replica must send its commit even if it can execute at once. Another replica may need that commit for its quorum.',
      }),
    ),
  });
});

test('counts only signed commits that match the pre-prepare', () =>
  table({
    rule: pbftRules.votes,
    rows: [
      executionRow({
        name: 'two commits are for another digest',
        tags: ['mixed-digests', 'mixed-commit-digests'],
        calls: [
          prePrepareA,
          ...preparesBy('S1', 'S3'),
          deliverCommit(b.commit('S1')),
          deliverCommit(a.commit('S3')),
          deliverCommit(b.commit('S4')),
        ],
        executes: [],
        because: 'Only S2 and S3 sent commits for this digest, but three are required.',
      }),
      executionRow({
        name: 'the commits are for sequence number 2',
        calls: [
          prePrepareA,
          ...preparesBy('S1', 'S3'),
          ...['S1', 'S3', 'S4'].map((id) => deliverCommit(messagesAt(2).commit(id))),
        ],
        executes: [],
        because: "A vote for a different view or sequence number doesn't count.",
      }),
      executionRow({
        name: 'the commits are for view 1',
        calls: [
          prePrepareA,
          ...preparesBy('S1', 'S3'),
          ...['S1', 'S3', 'S4'].map((id) => deliverCommit(messagesAt(1, 1).commit(id))),
        ],
        executes: [],
        because: "A vote for a different view or sequence number doesn't count.",
      }),
      executionRow({
        name: "S4 signs commits under all replicas' names",
        tags: ['forged-vote'],
        calls: [
          prePrepareA,
          ...preparesBy('S1', 'S3'),
          ...['S1', 'S3', 'S4'].map((id) => impersonatedVotes('S4', id).commit),
        ],
        executes: [],
        because: 'Only S2 and S4 have signed a commit, but three signers are required.',
      }),
      executionRow({
        name: 'valid prepares, then copies with the type changed to commit',
        tags: ['forged-vote'],
        calls: [
          prePrepareA,
          ...preparesBy('S3', 'S4'),
          ...['S3', 'S4'].map((id) => deliverCommit({ ...a.prepare(id), type: 'commit' })),
        ],
        executes: [],
        because: 'A signature copied from a different message is invalid.',
      }),
      executionRow({
        name: 'commits that were changed after they were signed',
        tags: ['forged-vote'],
        calls: [
          prePrepareA,
          ...preparesBy('S1', 'S3'),
          ...['S1', 'S3', 'S4'].map((id) => deliverCommit({ ...b.commit(id), digest: a.digest })),
        ],
        executes: [],
        because: "These votes don't count, because their signatures are for a different digest.",
      }),
      executionRow({
        name: 'two clients sign commits, in their own names',
        tags: ['signed-by-client'],
        calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('C1', 'C2')],
        executes: [],
        because: 'The signatures are valid, but the signers are not replicas.',
      }),
      executionRow({
        name: "S4 forges S3's commit for another request, and then valid commits arrive",
        calls: [
          prePrepareA,
          ...preparesBy('S1', 'S3'),
          deliverCommit(signedBy('S4', b.commit('S3'))),
          ...commitsBy('S1', 'S3'),
        ],
        executes: [{ seq: 1, request: requestA }],
        because: 'The valid commits of S1, S2 and S3 are a quorum. A forged vote must not cancel any of them.',
      }),
    ],
  }));

test('executes requests in sequence number order', async () => {
  // A committed request must wait for all lower sequence numbers, and no longer.
  await table({
    rule: pbftRules.order,
    rows: [
      executionRow({
        name: 'sequence number 2 is committed, but 1 is not',
        tags: ['gap-before-commit'],
        calls: commitCalls(requestB, 2),
        executes: [],
        because: 'No later request may be executed before sequence number 1.',
      }),
      executionRow({
        name: 'sequence number 2 is committed before 1',
        tags: ['committed-out-of-order', 'first-committed-last'],
        calls: [...commitCalls(requestB, 2), ...commitCalls(requestA, 1)],
        executes: [
          { seq: 1, request: requestA },
          { seq: 2, request: requestB },
        ],
        because: 'Sequence number 2 must wait until 1 is committed. Then the replica must execute both, in order.',
      }),
      executionRow({
        name: 'sequence numbers 3, 2 and 1 are committed in this order',
        tags: ['committed-out-of-order', 'first-committed-last'],
        calls: [...commitCalls(request9, 3), ...commitCalls(requestB, 2), ...commitCalls(requestA, 1)],
        executes: [
          { seq: 1, request: requestA },
          { seq: 2, request: requestB },
          { seq: 3, request: request9 },
        ],
        because: 'The replica must execute all three as soon as sequence number 1 is committed.',
      }),
      executionRow({
        name: 'sequence number 2 has commits but is not prepared; then 1 is committed',
        calls: [...commitCalls(requestB, 2).filter(({ call }) => call !== 'onPrepare'), ...commitCalls(requestA, 1)],
        executes: [{ seq: 1, request: requestA }],
        because: 'Sequence number 2 is next, but this replica must prepare it before executing it.',
      }),
      executionRow({
        name: 'two requests are already executed',
        state: { lastExecuted: 2 },
        calls: commitCalls(request9, 3),
        executes: [{ seq: 3, request: request9 }],
        because: 'Requests are executed in order, and sequence number 3 is next.',
      }),
      executionRow({
        name: 'the highest allowed sequence number',
        state: { high: 1 },
        calls: commitCalls(requestA, 1),
        executes: [{ seq: 1, request: requestA }],
        because: 'The high watermark itself is allowed, so votes for it count, too.',
      }),
      executionRow({
        name: 'nine requests are already executed and covered by the low watermark',
        state: { lastExecuted: 9, low: 9, high: 19 },
        calls: commitCalls(request9, 10),
        executes: [{ seq: 10, request: request9 }],
        because: 'Requests are executed in order, and sequence number 10 is next.',
      }),
      executionRow({
        name: 'eight requests are already executed; sequence number 10 is committed before 9',
        tags: ['committed-out-of-order'],
        state: { lastExecuted: 8, low: 8, high: 18 },
        // Omits the last commit, which exceeds the quorum and would give the solution a second chance to execute.
        calls: [...commitCalls(requestB, 10), ...commitCalls(requestA, 9).slice(0, -1)],
        executes: [
          { seq: 9, request: requestA },
          { seq: 10, request: requestB },
        ],
        because: 'The replica must execute sequence number 9 as soon as it is committed, and 10 right after it.',
      }),
      executionRow({
        name: 'sequence numbers 1 and 2 are committed',
        calls: [...commitCalls(requestA, 1), ...commitCalls(requestB, 2)],
        executes: [
          { seq: 1, request: requestA },
          { seq: 2, request: requestB },
        ],
        leaves: { lastExecuted: 2 },
        explains: ['state'],
        because: 'lastExecuted is the sequence number up to which everything has been executed.',
      }),
    ],
  });
  // A primary may hold a request back until it has executed the previous one, so these rows also deliver votes.
  await table({
    rule: pbftRules.requests,
    rows: [
      primaryRow({
        name: 'two requests',
        calls: [...[requestA, requestB].map(deliverRequest), ...backupVotes(requestA)],
        assigns: [
          { seq: 1, request: requestA },
          { seq: 2, request: requestB },
        ],
        because: 'The second request gets the next sequence number.',
      }),
      primaryRow({
        name: 'a client sends request 10 after the backups have voted for its request 9',
        calls: [deliverRequest(request9), ...backupVotes(request9), deliverRequest(request10)],
        assigns: [
          { seq: 1, request: request9 },
          { seq: 2, request: request10 },
        ],
        because: 'Timestamp 10 is later than timestamp 9, so this is a new request.',
      }),
    ],
  });
  // A sequence number stays taken after its request is executed.
  await table({
    rule: pbftRules.prePrepare,
    rows: [
      backupRow({
        name: 'a second request for the same sequence number, after prepares and commits for the first',
        tags: ['conflicting-pre-prepare'],
        before: commitCalls(requestA, 1),
        prePrepare: b.prePrepare(),
        accepts: false,
        because:
          'A backup must accept the first valid pre-prepare for a view and sequence number, and no other digest after that.',
      }),
    ],
  });
  // A prepare or a pre-prepare can close the gap too, so onCommit is not the only handler that must execute.
  await table({
    rule: pbftRules.order,
    rows: Object.entries({
      'a prepare': [prePrepareA, ...commitsBy('S3', 'S4'), ...preparesBy('S1', 'S3')],
      'its pre-prepare': [...commitsBy('S3', 'S4'), ...preparesBy('S1', 'S3'), prePrepareA],
    }).map(([last, calls]) =>
      executionRow({
        name: `sequence number 2 is committed; the last message for 1 is ${last}`,
        calls: [...commitCalls(requestB, 2), ...calls],
        executes: [
          { seq: 1, request: requestA },
          { seq: 2, request: requestB },
        ],
        because:
          'Whichever message completes sequence number 1, the replica must then execute both requests, in order.',
      }),
    ),
  });
});

test('executes each request once and replies to its client', async () => {
  // The contents of the reply, and requests that are repeated or are older than their client's last one.
  await table({
    rule: pbftRules.order,
    rows: [
      executionRow({
        name: 'one committed request',
        calls: commitCalls(requestA, 1),
        executes: [{ seq: 1, request: requestA }],
        check: checkReply,
        explains: ['client-reply'],
        because: 'The client gets the result, signed by this replica.',
      }),
      executionRow({
        name: 'a request on a state machine that already holds data',
        state: { machine: { x: 'before' } },
        calls: commitCalls(requestA, 1),
        executes: [{ seq: 1, request: requestA }],
        check: checkReply,
        explains: ['client-reply'],
        because: 'The reply must carry the result of executing the request.',
      }),
      executionRow({
        name: 'a request whose result is 0',
        state: { machine: { x: 0 } },
        calls: commitCalls(requestA, 1),
        executes: [{ seq: 1, request: requestA }],
        check: checkReply,
        explains: ['client-reply'],
        because: 'The reply must carry the result of executing the request.',
      }),
      executionRow({
        name: 'a request in view 4',
        state: { view: 4 },
        calls: commitCalls(requestA, 1, 4),
        executes: [{ seq: 1, request: requestA }],
        check: checkReply,
        because: 'The replica must execute the request, and reply with its current view.',
      }),
      executionRow({
        name: 'one request is committed at two sequence numbers',
        tags: ['duplicate-request'],
        calls: [...commitCalls(requestA, 1), ...commitCalls(requestA, 2)],
        executes: [{ seq: 1, request: requestA }],
        because: 'A request is executed once, even if it is committed at two sequence numbers.',
      }),
      executionRow({
        name: 'one request is committed at sequence numbers 1 and 2, and another at 3',
        calls: [...commitCalls(requestA, 1), ...commitCalls(requestA, 2), ...commitCalls(request9, 3)],
        executes: [
          { seq: 1, request: requestA },
          { seq: 3, request: request9 },
        ],
        because: 'The replica must skip the duplicate at sequence number 2, and continue with 3.',
      }),
      executionRow({
        name: 'sequence number 3 waits for a request that is committed at both 1 and 2',
        tags: ['behind-duplicate'],
        // Omits the last commit, which exceeds the quorum and would give the solution a second chance to execute.
        calls: [...commitCalls(request9, 3), ...commitCalls(requestA, 2), ...commitCalls(requestA, 1).slice(0, -1)],
        executes: [
          { seq: 1, request: requestA },
          { seq: 3, request: request9 },
        ],
        because:
          'The replica must execute 1, skip the duplicate at 2, and execute 3 in the same call, because no further message may arrive.',
      }),
      executionRow({
        name: 'an older request from the same client',
        tags: ['duplicate-request'],
        calls: [...commitCalls(request10, 1), ...commitCalls(request9, 2)],
        executes: [{ seq: 1, request: request10 }],
        because: "The replica must execute request 10, and must then skip the same client's older request.",
      }),
      executionRow({
        name: 'an older request is committed between a request and its duplicate',
        tags: ['duplicate-request'],
        calls: [...commitCalls(request10, 1), ...commitCalls(request9, 2), ...commitCalls(request10, 3)],
        executes: [{ seq: 1, request: request10 }],
        because: 'The replica must execute request 10 once. Skipping request 9 must not make it forget request 10.',
      }),
      executionRow({
        name: 'two clients use the same timestamp',
        calls: [...commitCalls(requestA, 1), ...commitCalls(requestB, 2)],
        executes: [
          { seq: 1, request: requestA },
          { seq: 2, request: requestB },
        ],
        because: 'Timestamps are per client.',
      }),
      executionRow({
        name: 'the client retries a committed request',
        calls: [...commitCalls(requestA, 1), deliverRequest(requestA), deliverRequest(requestA)],
        executes: [{ seq: 1, request: requestA }],
        check: checkReply,
        because: 'The replica must execute the request once and reply. After a retry, it may only resend the reply.',
      }),
      executionRow({
        name: 'duplicate commits arrive after the request is committed',
        calls: [...commitCalls(requestA, 1), ...commitsBy('S1', 'S3', 'S4')],
        executes: [{ seq: 1, request: requestA }],
        because: 'The replica must execute a committed request exactly once.',
      }),
    ],
  });
  // Random valid and Byzantine messages at one of four replicas, with a check after each message.
  await sample(fourReplicaTarget, 6);
});

test('makes the client wait for f + 1 matching replies', async () => {
  // Only equal results count together, once per replica, and only if they are signed for the pending request.
  await table({
    rule: pbftRules.replies,
    rows: [
      clientRow({
        name: 'one reply',
        tags: ['single-supporter', 'too-few-replies'],
        replies: [{ by: 'S1', result: 'ok' }],
        returns: undefined,
        because: 'One reply is not enough, because that replica may be Byzantine.',
      }),
      clientRow({
        name: 'two matching replies',
        replies: [
          { by: 'S1', result: 'ok' },
          { by: 'S3', result: 'ok' },
        ],
        returns: { result: 'ok' },
        because: 'Any f + 1 replicas include at least one correct replica.',
      }),
      clientRow({
        name: 'a Byzantine replica replies first',
        tags: ['too-few-replies'],
        replies: [
          { by: 'S4', result: 'a lie' },
          { by: 'S1', result: 'ok' },
          { by: 'S3', result: 'ok' },
        ],
        returns: { result: 'ok' },
        because: "Two replicas (f + 1) report the same result, so the differing reply doesn't matter.",
      }),
      clientRow({
        name: 'two different replies',
        tags: ['single-supporter', 'too-few-replies'],
        replies: [
          { by: 'S4', result: 'a lie' },
          { by: 'S1', result: 'ok' },
        ],
        returns: undefined,
        because: "The two replies differ, and the client can't tell which one is correct.",
      }),
      clientRow({
        name: 'one replica replies twice',
        tags: ['single-supporter', 'too-few-replies'],
        replies: [
          { by: 'S4', result: 'a lie' },
          { by: 'S4', result: 'a lie' },
        ],
        returns: undefined,
        because: 'Repeated replies from one replica count once.',
      }),
      clientRow({
        name: 'one replica signs replies under two names',
        tags: ['forged-reply'],
        replies: [
          { by: 'S4', result: 'a lie' },
          { by: 'S4', replica: 'S3', result: 'a lie' },
        ],
        returns: undefined,
        because: 'The same replica signed both replies, so they count once.',
      }),
      clientRow({
        name: 'another client replies',
        tags: ['signed-by-client'],
        replies: [
          { by: 'S4', result: 'a lie' },
          { by: 'C2', result: 'a lie' },
        ],
        returns: undefined,
        because: 'C2 is not a replica, so only one of the replies counts.',
      }),
      clientRow({
        name: 'a reply that was changed in transit',
        tags: ['forged-reply'],
        replies: [{ by: 'S1', result: 'ok' }, tamperedReply],
        returns: undefined,
        because: 'S2 has not signed this result.',
      }),
      clientRow({
        name: 'a reply to an older request',
        tags: ['too-few-replies'],
        replies: [
          { by: 'S1', result: 'ok' },
          { by: 'S3', timestamp: 2, result: 'ok' },
        ],
        returns: undefined,
        because: "A reply to a different request doesn't count.",
      }),
      clientRow({
        name: 'a reply to another client',
        tags: ['too-few-replies'],
        replies: [
          { by: 'S1', result: 'ok' },
          { by: 'S3', client: 'C2', result: 'ok' },
        ],
        returns: undefined,
        because: "A reply to a different request doesn't count.",
      }),
      clientRow({
        name: 'two matching replies with the result null',
        replies: [
          { by: 'S1', result: null },
          { by: 'S3', result: null },
        ],
        returns: { result: null },
        because: 'Null is a result like any other.',
      }),
      clientRow({
        name: 'results that contain arrays and objects',
        replies: [
          { by: 'S1', result: { a: 1, b: [2] } },
          { by: 'S3', result: { b: [2], a: 1 } },
        ],
        returns: { result: { a: 1, b: [2] } },
        because: 'Results are equal regardless of the order of their keys.',
      }),
      clientRow({
        name: 'seven replicas, two matching replies',
        tags: ['too-few-replies'],
        servers: sevenReplicas,
        replies: [
          { by: 'S1', result: 'ok' },
          { by: 'S3', result: 'ok' },
        ],
        returns: undefined,
        because: 'With f = 2, two matching replies may both come from Byzantine replicas.',
      }),
      clientRow({
        name: 'seven replicas, three matching replies',
        servers: sevenReplicas,
        replies: [
          { by: 'S1', result: 'ok' },
          { by: 'S7', result: 'a lie' },
          { by: 'S3', result: 'ok' },
          { by: 'S4', result: 'ok' },
        ],
        returns: { result: 'ok' },
        because: 'With f = 2, at least one of three matching replies comes from a correct replica.',
      }),
      clientRow({
        name: 'ten replicas, four matching replies',
        servers: thirtyOneReplicas.slice(0, 10),
        replies: ['S10', 'S1', 'S2', 'S3'].map((by) => ({ by, result: 'ok' })),
        returns: { result: 'ok' },
        because: 'With f = 3, at least one of four matching replies comes from a correct replica.',
      }),
      clientRow({
        name: '31 replicas, two matching replies',
        servers: thirtyOneReplicas,
        replies: [
          { by: 'S1', result: 'ok' },
          { by: 'S3', result: 'ok' },
        ],
        returns: undefined,
        because: 'With f = 10, ten matching replies may all come from Byzantine replicas.',
      }),
      clientRow({
        name: 'one result is a number, and the other is a similar string',
        replies: [
          { by: 'S1', result: 1 },
          { by: 'S4', result: '1' },
        ],
        returns: undefined,
        because: 'A number and a string are different results.',
      }),
      clientRow({
        name: 'a matching reply arrives while the first one is being handled',
        replies: [
          overlapping(deliverReply({ by: 'S1', result: 'ok' })),
          { ...deliverReply({ by: 'S3', result: 'ok' }), thenMs: 1000 },
        ],
        // Either call may be the one that returns the result.
        check: (outcomes) =>
          outcomes
            .flatMap(({ effects }) => effects)
            .some(
              (effect) => effect.kind === 'answer' && (effect.reply as Partial<PbftReply> | undefined)?.result === 'ok',
            )
            ? undefined
            : plainProblem(
                'neither call returned the result "ok", although f + 1 replicas have sent it',
                wrong.result(),
              ),
        because:
          'Both replies count. Other replies are handled during an await, so read and change state.replies together.',
      }),
    ],
  });
  // Random valid and false replies from up to 13 replicas. Only the last one completes f + 1 matching replies.
  // In half of the cases, the client has completed a previous request, whose replies must no longer count.
  await sample(clientTarget, 100);
});

test('requires 2f + 1 votes in both phases', async () => {
  // Four of seven votes are a majority, but too few to prepare a request.
  await table({
    rule: pbftRules.prepared,
    rows: [
      preparedRow({
        name: 'seven replicas: prepares from S2, S3, S4 and the primary',
        tags: ['one-prepare-short'],
        servers: sevenReplicas,
        calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4')],
        isPrepared: false,
        because:
          "Only 2f − 1 backups have sent a prepare, but 2f are required. A prepare from the primary doesn't count.",
      }),
      preparedRow({
        name: 'seven replicas: prepares arrive for digests A, B and A',
        tags: ['mixed-digests'],
        servers: sevenReplicas,
        calls: [prePrepareA, ...preparesBy('S1', 'S3'), deliverPrepare(b.prepare('S4')), ...preparesBy('S5')],
        isPrepared: false,
        because: 'Including S2, three backups have prepared this digest, but 2f = 4 are required.',
      }),
    ],
  });
  // Four of seven commits are too few to execute it.
  await table({
    rule: pbftRules.committed,
    rows: [
      executionRow({
        name: 'seven replicas: prepared, and four commits',
        tags: ['one-commit-short'],
        servers: sevenReplicas,
        calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4', 'S5'), ...commitsBy('S3', 'S4', 'S5')],
        executes: [],
        because: 'Including its own, the replica has four commits, but needs 2f + 1 = 5.',
      }),
    ],
  });
  // Random valid and Byzantine messages in clusters of 4 to 13 replicas.
  await sample(replicaTarget, 14);
});
