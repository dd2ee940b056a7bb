// Calls observe, onMessage, report, verifyEvidence and isCertified at S2. Two votes are evidence exactly if one replica
// signed both, with the same type, view and sequence number but different digests. A replica must report and forward
// such evidence, and a certificate always needs 2f + 1 votes. `a`, `b` and `c` build the votes for three requests that
// compete for sequence number 1, and S1 is the primary.

import { pbftMessages, pbftRules, plainProblem, requestOf, sample, signedBy, table, test, wrong } from '#harness/suite';
import { a, b, c, commitsOn, deliver, exposeCalls, observeCall, preparesOn, reordered } from './calls.ts';
import { requestA, requestBAt, sevenReplicas, tenReplicas, wrongSignature } from './calls.ts';
import { hasSentEvidence } from './checks.ts';
import { certificateTarget, directReportTarget, observeTarget, reportTarget, verifyTarget } from './fuzz.ts';
import { certificateRow, forgedAfterConflictRows, forwardingRow, observeRow } from './rows.ts';
import { relayedByS3, replicaRow, reportRow, verifyRow } from './rows.ts';

test('reports evidence and passes it on to all peers', async () => {
  // The report must cover every equivocator, whether its votes arrive directly or embedded in another vote.
  await table({
    rule: pbftRules.evidence,
    rows: [
      reportRow({
        name: 'one replica equivocates',
        tags: ['direct-conflict'],
        messages: [a.prepare('S6'), b.prepare('S6')],
        accuses: ['S6'],
        because: 'onMessage must observe each vote, and report must return the evidence.',
      }),
      reportRow({
        name: 'no message has arrived yet',
        messages: [],
        accuses: [],
        because: 'The node calls report after every event, also before the first call of onMessage.',
      }),
      reportRow({
        name: 'no replica equivocates',
        messages: [requestA, a.prePrepare(), a.prepare('S6'), b.prepare('S7')],
        accuses: [],
        because: 'Without evidence, the report is an empty list.',
      }),
      reportRow({
        name: "a prepare embeds the primary's conflicting pre-prepare",
        tags: ['embedded-in-prepare'],
        messages: [a.prePrepare(), signedBy('S7', { ...b.prepare('S7'), embeds: [b.prePrepare()] })],
        accuses: ['S1'],
        because: 'onMessage must observe every vote that ballotsIn lists.',
      }),
      reportRow({
        name: 'two replicas equivocate',
        messages: [a.prepare('S6'), b.prepare('S6'), a.commit('S7'), b.commit('S7')],
        accuses: ['S6', 'S7'],
        because: 'Two of the seven replicas equivocated, so the report needs evidence against both.',
      }),
      reportRow({
        name: "S7 equivocates, and then embeds the primary's conflicting pre-prepare in a commit",
        tags: ['embedded-by-accused'],
        messages: [
          a.prePrepare(),
          a.prepare('S7'),
          b.prepare('S7'),
          signedBy('S7', { ...b.commit('S7'), embeds: [b.prePrepare()] }),
        ],
        accuses: ['S7', 'S1'],
        because:
          "onMessage must observe every vote in a message, including the embedded votes. S1 signed both pre-prepares, so it doesn't matter which replica delivers them.",
      }),
      reportRow({
        name: 'one message has conflicting votes of both S7 and the primary',
        messages: [a.prePrepare(), a.prepare('S7'), signedBy('S7', { ...b.prepare('S7'), embeds: [b.prePrepare()] })],
        accuses: ['S7', 'S1'],
        because: 'onMessage must observe every vote in a message, even after one of them has produced evidence.',
      }),
      // A replica must go on verifying the votes of a replica that it has already reported.
      ...forgedAfterConflictRows('S4 is accused', [a.prepare('S4'), b.prepare('S4')].map(deliver)),
      replicaRow({
        name: 'another replica verifies the evidence',
        calls: [
          observeCall(a.prepare('S4')),
          observeCall(b.prepare('S4')),
          { call: 'verifyEvidence', resultOf: 1, stateless: true },
        ],
        returns: true,
        because: 'S4 signed both messages, so any replica can verify the evidence.',
      }),
    ],
  });
  // A design may spread evidence by notices or by gossip, so the next rows relay the solution's own messages.
  const conflict = [a.prepare('S6'), b.prepare('S6')];
  const relayed = await relayedByS3(conflict);
  const copies = Array.from({ length: 10 }, () => relayed).flat();
  // Evidence must go to the peers whether it was found or received, but not once more for every copy.
  await table({
    rule: pbftRules.detection,
    rows: [
      forwardingRow({
        name: 'S6 sends this replica two conflicting prepares',
        messages: conflict,
        forwards: { against: 'S6', to: ['S1', 'S3', 'S4', 'S5', 'S7'] },
      }),
      forwardingRow({
        name: 'S6 equivocates, and then S7 does',
        messages: [...conflict, a.commit('S7'), b.commit('S7')],
        forwards: { against: 'S7', to: ['S1', 'S3', 'S4', 'S5'] },
      }),
      reportRow({
        name: 'S3 has found evidence against S6, and its messages arrive',
        messages: relayed,
        accuses: ['S6'],
        because: 'A replica keeps the evidence that a peer sends it.',
      }),
      forwardingRow({
        name: "S3's evidence against S6 reaches only this replica",
        messages: relayed,
        forwards: { against: 'S6', to: ['S1', 'S4', 'S5', 'S7'] },
      }),
      replicaRow({
        name: 'the same evidence arrives again and again',
        servers: sevenReplicas,
        calls: [
          ...conflict.map(deliver),
          ...copies.map((message) => ({ call: 'onMessage', with: message, mayWait: true as const, timers: 0 })),
        ],
        check: (outcomes) =>
          copies.length > 0 &&
          outcomes.slice(conflict.length).every((outcome) => hasSentEvidence('S1', 'S6', [outcome]))
            ? plainProblem(
                'it sends the evidence again for every copy that arrives',
                wrong.action('send', { to: 'S1' }),
              )
            : undefined,
        because:
          'If each copy of a notice causes new ones, the notices circulate forever. Copies have equal contents, but are different objects.',
      }),
    ],
  });
  // Random votes, all sent directly. Every equivocator must be reported, and no correct replica.
  await sample(directReportTarget, 100);
  // One message can yield two pieces of evidence, and the replica must pass on both.
  const twoConflicts = [
    a.prePrepare(),
    a.prepare('S7'),
    signedBy('S7', { ...b.prepare('S7'), embeds: [b.prePrepare()] }),
  ];
  await table({
    rule: pbftRules.detection,
    rows: ['S7', 'S1'].map((culprit) =>
      forwardingRow({
        name: `one message exposes both S7 and S1, and the peers need the evidence against ${culprit}`,
        messages: twoConflicts,
        forwards: { against: culprit, to: ['S3', 'S4', 'S5', 'S6'] },
      }),
    ),
  });
});

test('returns evidence only for two digests of one signer, type and slot', () =>
  table({
    rule: pbftRules.evidence,
    rows: [
      observeRow({
        name: 'two conflicting pre-prepares from the primary',
        tags: ['consecutive'],
        votes: [a.prePrepare(), b.prePrepare()],
        accuses: 'S1',
        because: 'S1 assigned sequence number 1 to two different requests.',
      }),
      observeRow({
        name: 'two conflicting prepares',
        tags: ['consecutive'],
        votes: [a.prepare('S4'), b.prepare('S4')],
        accuses: 'S4',
        because: 'S4 signed prepares for two requests with the same view and sequence number.',
      }),
      observeRow({
        name: 'two conflicting commits',
        tags: ['consecutive'],
        votes: [a.commit('S4'), b.commit('S4')],
        accuses: 'S4',
        because: 'S4 signed commits for two requests with the same view and sequence number.',
      }),
      observeRow({
        name: 'a conflict at sequence number 7',
        tags: ['consecutive'],
        votes: [pbftMessages(requestA, { seq: 7 }).prepare('S4'), requestBAt({ seq: 7 }).prepare('S4')],
        accuses: 'S4',
        because: 'Equivocation must be detected at every sequence number.',
      }),
      observeRow({
        name: 'two conflicting prepares, one with an embedded pre-prepare',
        tags: ['consecutive'],
        votes: [signedBy('S4', { ...a.prepare('S4'), embeds: [a.prePrepare()] }), b.prepare('S4')],
        accuses: 'S4',
        because: 'Only the signer, type, view, sequence number and digest decide whether two messages conflict.',
      }),
      observeRow({
        name: 'a conflict at a sequence number that this replica has executed',
        tags: ['consecutive'],
        state: { lastExecuted: 1 },
        votes: [a.prePrepare(), b.prePrepare()],
        accuses: 'S1',
        because: 'A conflicting message is evidence even if it arrives after the request was executed.',
      }),
      observeRow({
        name: 'a duplicate vote',
        tags: ['no-signed-conflict'],
        votes: [a.prepare('S4'), a.prepare('S4')],
        accuses: null,
        because: 'A duplicate message is not equivocation.',
      }),
      observeRow({
        name: 'votes for different sequence numbers',
        tags: ['different-slots'],
        votes: [a.prepare('S4'), requestBAt({ seq: 2 }).prepare('S4')],
        accuses: null,
        because: 'Different digests for different sequence numbers are not equivocation.',
      }),
      observeRow({
        name: 'votes for different views',
        tags: ['different-slots'],
        votes: [a.prepare('S4'), requestBAt({ view: 1 }).prepare('S4')],
        accuses: null,
        because: 'In a different view, the same sequence number may be assigned to a different request.',
      }),
      observeRow({
        name: "the primary's pre-prepares for different views",
        tags: ['different-slots'],
        votes: [a.prePrepare(), requestBAt({ view: 4 }).prePrepare()],
        accuses: null,
        because: 'S1 is the primary again in view 4, and may propose a different request in that view.',
      }),
      observeRow({
        name: 'view 1, number 11, and view 11, number 1',
        tags: ['different-slots'],
        votes: [
          pbftMessages(requestA, { view: 1, seq: 11 }).prepare('S4'),
          requestBAt({ view: 11, seq: 1 }).prepare('S4'),
        ],
        accuses: null,
        because: "These votes are for different views or sequence numbers, so they don't conflict.",
      }),
      observeRow({
        name: 'a prepare and a commit',
        tags: ['different-slots'],
        votes: [a.prepare('S4'), b.commit('S4')],
        accuses: null,
        because:
          'Evidence needs two votes of the same type. A prepare and a commit are not evidence, even if their digests differ.',
      }),
      observeRow({
        name: 'a pre-prepare and a prepare',
        tags: ['different-slots'],
        votes: [a.prePrepare('S1'), b.prepare('S1')],
        accuses: null,
        because: 'Evidence needs two messages of one kind.',
      }),
      observeRow({
        name: 'votes from different replicas',
        tags: ['no-signed-conflict'],
        votes: [a.prepare('S3'), b.prepare('S4')],
        accuses: null,
        because: 'S3 and S4 disagree with each other, but neither contradicts itself.',
      }),
      observeRow({
        name: 'the same vote with its fields in a different order',
        tags: ['no-signed-conflict'],
        votes: [a.prePrepare(), reordered(a.prePrepare())],
        accuses: null,
        because: 'A relayed copy with the same contents is not equivocation, even if it is encoded differently.',
      }),
      observeRow({
        name: 'two prepares with the same digest, one with an embedded pre-prepare',
        tags: ['no-signed-conflict'],
        votes: [a.prepare('S4'), signedBy('S4', { ...a.prepare('S4'), embeds: [a.prePrepare()] })],
        accuses: null,
        because: "Both messages have the same digest, so they don't conflict, even if they embed different requests.",
      }),
    ],
  }));

test('identifies the sender by the signature and ignores forged messages', () =>
  table({
    rule: pbftRules.evidence,
    rows: [
      observeRow({
        name: 'S3 signs in the name of S4',
        votes: [a.prepare('S4'), signedBy('S3', { ...b.prepare('S4') })],
        accuses: null,
        because: 'S3 signed the second vote, although the vote names S4.',
      }),
      observeRow({
        name: 'S3 signs in the name of S4, and then S4 sends its own vote',
        votes: [signedBy('S3', { ...b.prepare('S4') }), a.prepare('S4')],
        accuses: null,
        because: 'S3 signed the first vote, although the vote names S4.',
      }),
      observeRow({
        name: 'the digest was changed after signing',
        votes: [a.prepare('S4'), { ...a.prepare('S4'), digest: b.digest }],
        accuses: null,
        because: "S4's signature is for another digest.",
      }),
      observeRow({
        name: 'a vote with a signature copied from another message',
        votes: [a.prepare('S4'), wrongSignature],
        accuses: null,
        because: "S4's signature was copied from a different message.",
      }),
      observeRow({
        name: "a vote names S4 as its signer, but has S3's signature",
        votes: [a.prepare('S4'), { ...b.prepare('S3'), signer: 'S4', replica: 'S4' }],
        accuses: null,
        because: 'S3 signed this vote, so it is not evidence against S4.',
      }),
      observeRow({
        name: 'a forged vote arrives before the real one',
        votes: [wrongSignature, a.prepare('S4')],
        accuses: null,
        because: "Ignore a forged vote. Don't store it as the first vote of the replica that it names.",
      }),
      observeRow({
        name: 'S4 signs its second prepare in the name of S3',
        votes: [a.prepare('S4'), signedBy('S4', { ...b.prepare('S3') })],
        accuses: 'S4',
        because: 'S4 signed both votes, regardless of the names in them.',
      }),
      observeRow({
        name: 'a forged vote, then two valid conflicting votes',
        votes: [{ ...a.prepare('S4'), digest: c.digest }, a.prepare('S4'), b.prepare('S4')],
        accuses: 'S4',
        because: 'S4 signed the last two votes, and they conflict.',
      }),
      // One real conflict does not make a later forgery in the same name evidence.
      ...forgedAfterConflictRows('S4 signs two prepares', [a.prepare('S4'), b.prepare('S4')].map(observeCall)),
    ],
  }));

test("remembers a replica's first vote when other votes arrive", async () => {
  // A vote of another slot, type or signer must not displace the stored one.
  await table({
    rule: pbftRules.evidence,
    rows: [
      observeRow({
        name: 'a vote for another sequence number arrives between the conflicting votes',
        votes: [a.prepare('S4'), pbftMessages(requestA, { seq: 2 }).prepare('S4'), b.prepare('S4')],
        accuses: 'S4',
        because: "S4's first vote for number 1 must still be stored.",
      }),
      observeRow({
        name: 'a vote for another view arrives between the conflicting votes',
        votes: [a.prepare('S4'), pbftMessages(requestA, { view: 1 }).prepare('S4'), b.prepare('S4')],
        accuses: 'S4',
        because: "S4's first vote for view 0 must still be stored.",
      }),
      observeRow({
        name: 'a vote for another view arrives before the conflicting votes',
        votes: [pbftMessages(requestOf('C3', 1), { view: 1 }).prepare('S4'), a.prepare('S4'), b.prepare('S4')],
        accuses: 'S4',
        because: "S4's votes for view 0 and view 1 must be stored separately.",
      }),
      observeRow({
        name: 'a vote of another kind arrives between the conflicting votes',
        votes: [a.prepare('S4'), a.commit('S4'), b.prepare('S4')],
        accuses: 'S4',
        because: "S4's prepare must still be stored.",
      }),
      observeRow({
        name: "other replicas' votes arrive between the conflicting votes",
        votes: [a.prepare('S4'), b.prepare('S3'), b.prepare('S1'), b.prepare('S4')],
        accuses: 'S4',
        because: "S4's first vote must still be stored.",
      }),
      observeRow({
        name: 'a duplicate of the first vote arrives before the conflicting vote',
        votes: [a.prepare('S4'), a.prepare('S4'), b.prepare('S4')],
        accuses: 'S4',
        because: 'A duplicate message must not prevent detecting the conflict.',
      }),
      observeRow({
        name: 'a conflict at sequence number 1, after commits for 1 to 9',
        votes: [
          ...[1, 2, 3, 4, 5, 6, 7, 8, 9].map((seq) => pbftMessages(requestA, { seq }).commit('S4')),
          b.commit('S4'),
        ],
        accuses: 'S4',
        because: "S4's first vote for number 1 must still be stored.",
      }),
    ],
  });
  // Random conflicts and near misses, in sequences of up to about 180 votes.
  await sample(observeTarget, 10);
});

test('accepts valid evidence and rejects invalid evidence', async () => {
  // Pairs of votes that prove a conflict, and pairs that only resemble one.
  await table({
    rule: pbftRules.evidence,
    rows: [
      verifyRow({
        name: 'two conflicting prepares',
        evidence: { first: a.prepare('S4'), second: b.prepare('S4') },
        returns: true,
        because: 'S4 signed both votes, and they conflict.',
      }),
      verifyRow({
        name: 'two conflicting pre-prepares with their fields in different orders',
        evidence: { first: reordered(a.prePrepare()), second: b.prePrepare() },
        returns: true,
        because: "S1 signed both messages. The order of their fields doesn't matter.",
      }),
      verifyRow({
        name: 'two conflicting commits',
        evidence: { first: b.commit('S2'), second: a.commit('S2') },
        returns: true,
        because: 'Two conflicting votes are valid evidence even if this replica signed them itself.',
      }),
      verifyRow({
        name: 'one replica signs under two names',
        evidence: { first: a.prepare('S4'), second: signedBy('S4', { ...b.prepare('S3') }) },
        returns: true,
        because: 'S4 signed both votes, regardless of the names in them.',
      }),
      verifyRow({
        name: 'the same vote twice',
        tags: ['no-signed-conflict'],
        evidence: { first: a.prepare('S4'), second: reordered(a.prepare('S4')) },
        returns: false,
        because: "Both messages have the same digest, so they don't conflict.",
      }),
      verifyRow({
        name: 'two prepares with the same digest, one with an embedded pre-prepare',
        tags: ['no-signed-conflict'],
        evidence: { first: a.prepare('S4'), second: signedBy('S4', { ...a.prepare('S4'), embeds: [a.prePrepare()] }) },
        returns: false,
        because: "Both messages have the same digest, so they don't conflict.",
      }),
      verifyRow({
        name: 'votes for two sequence numbers',
        tags: ['different-slots'],
        evidence: { first: a.prepare('S4'), second: requestBAt({ seq: 2 }).prepare('S4') },
        returns: false,
        because: 'Different digests for different sequence numbers are not equivocation.',
      }),
      verifyRow({
        name: 'votes for two views',
        tags: ['different-slots'],
        evidence: { first: a.prepare('S4'), second: requestBAt({ view: 1 }).prepare('S4') },
        returns: false,
        because: 'In a different view, the same sequence number may be assigned to a different request.',
      }),
      verifyRow({
        name: 'votes of two kinds',
        tags: ['different-slots'],
        evidence: { first: a.prepare('S4'), second: b.commit('S4') },
        returns: false,
        because: 'Evidence needs two messages of one kind.',
      }),
      verifyRow({
        name: 'votes from two signers',
        tags: ['no-signed-conflict'],
        evidence: { first: a.prepare('S3'), second: b.prepare('S4') },
        returns: false,
        because: 'The messages have different signers, so neither replica contradicts itself.',
      }),
      verifyRow({
        name: 'two replicas sign under the same name',
        tags: ['no-signed-conflict'],
        evidence: { first: a.prepare('S4'), second: signedBy('S3', { ...b.prepare('S4') }) },
        returns: false,
        because: 'S3 signed the second vote, so the two votes have different signers.',
      }),
      verifyRow({
        name: 'the first vote is forged',
        tags: ['no-signed-conflict'],
        evidence: { first: { ...b.prepare('S4'), digest: c.digest }, second: a.prepare('S4') },
        returns: false,
        because: 'S4 signed only one of the two votes.',
      }),
      verifyRow({
        name: 'the second vote is forged',
        tags: ['no-signed-conflict'],
        evidence: { first: a.prepare('S4'), second: wrongSignature },
        returns: false,
        because: 'S4 signed only one of the two votes.',
      }),
      verifyRow({
        name: 'both votes are forged',
        tags: ['no-signed-conflict'],
        evidence: { first: { ...a.prepare('S3'), signer: 'S4' }, second: { ...b.prepare('S3'), signer: 'S4' } },
        returns: false,
        because: 'S4 signed neither vote.',
      }),
    ],
  });
  // Random pairs of both kinds, in either order.
  await sample(verifyTarget, 100);
  // Random votes, and also notices, gossip and embedded votes, which must not get a correct replica accused.
  await sample(reportTarget, 6);
});

test('requires 2f + 1 votes for a certificate, not just the most votes', () =>
  table({
    rule: pbftRules.certificate,
    rows: [
      certificateRow({
        name: 'three of four replicas have committed',
        votes: commitsOn(a, 'S1', 'S2', 'S3'),
        returns: true,
        because: 'Three votes reach the quorum of 2f + 1.',
      }),
      certificateRow({
        name: 'votes from the primary and two backups',
        phase: 'prepared',
        votes: [a.prePrepare(), ...preparesOn(a, 'S2', 'S3')],
        returns: true,
        because: "Including the primary's pre-prepare, the votes reach the quorum of 2f + 1.",
      }),
      certificateRow({
        name: 'all replicas vote for the digest, and S4 also votes for another',
        votes: [...commitsOn(a, 'S1', 'S2', 'S3', 'S4'), ...commitsOn(b, 'S4')],
        returns: true,
        because: "The votes of S1, S2 and S3 reach the quorum of 2f + 1, even without S4's vote.",
      }),
      certificateRow({
        name: 'two of four replicas vote for the digest, and one votes for another',
        votes: [...commitsOn(a, 'S1', 'S2'), ...commitsOn(b, 'S3')],
        returns: false,
        because: 'Having the most votes is not enough: two votes are fewer than 2f + 1.',
      }),
      certificateRow({
        name: 'two of four replicas vote for the digest, and there are no other votes',
        votes: commitsOn(a, 'S1', 'S2'),
        returns: false,
        because: 'Two votes are fewer than the quorum of 2f + 1.',
      }),
      certificateRow({
        name: 'two votes to prepare the digest, and one vote for another digest',
        phase: 'prepared',
        votes: [a.prePrepare(), ...preparesOn(a, 'S2'), ...preparesOn(b, 'S3', 'S4')],
        returns: false,
        because: 'Including the primary, only two replicas have voted, fewer than 2f + 1.',
      }),
      certificateRow({
        name: 'only the primary has voted',
        phase: 'prepared',
        votes: [a.prePrepare()],
        returns: false,
        because: 'One vote is fewer than the quorum of 2f + 1.',
      }),
      certificateRow({
        name: 'three votes, split between two digests',
        votes: [...commitsOn(a, 'S1', 'S2'), ...commitsOn(b, 'S4')],
        returns: false,
        because: "Votes for another digest don't count for this one.",
      }),
      certificateRow({
        name: 'four of seven replicas vote for the digest, and three vote for another',
        servers: sevenReplicas,
        votes: [...commitsOn(a, 'S1', 'S2', 'S3', 'S4'), ...commitsOn(b, 'S5', 'S6', 'S7')],
        returns: false,
        because: 'Four out of seven is a majority, but a certificate requires 2f + 1 = 5.',
      }),
      certificateRow({
        name: 'five of seven replicas vote for the digest',
        servers: sevenReplicas,
        votes: commitsOn(a, 'S1', 'S2', 'S3', 'S4', 'S5'),
        returns: true,
        because: 'The replica has the required 2f + 1 = 5 commits.',
      }),
      certificateRow({
        name: 'all ten replicas vote for the digest',
        servers: tenReplicas,
        votes: commitsOn(a, ...tenReplicas),
        returns: true,
        because: 'A certificate requires at least 2f + 1 = 7 votes, so ten are enough.',
      }),
    ],
  }));

test('still requires 2f + 1 votes after a replica is accused', async () => {
  // An accusation must neither lower the quorum nor cost a correct replica its vote.
  await table({
    rule: pbftRules.certificate,
    rows: [
      certificateRow({
        name: 'S4 has equivocated, and two have committed',
        before: exposeCalls('S4'),
        votes: commitsOn(a, 'S1', 'S2'),
        returns: false,
        because:
          'A certificate still requires 2f + 1 = 3 votes. The remaining replica may be slow, and may have received a different request.',
      }),
      certificateRow({
        name: 'S4 has equivocated, and the primary and one backup have prepared',
        before: exposeCalls('S4'),
        phase: 'prepared',
        votes: [a.prePrepare(), ...preparesOn(a, 'S2')],
        returns: false,
        because: 'A certificate still requires 2f + 1 = 3 votes.',
      }),
      certificateRow({
        name: 'S4 has equivocated, and the other three have committed',
        before: exposeCalls('S4'),
        votes: commitsOn(a, 'S1', 'S2', 'S3'),
        returns: true,
        because: 'Three votes reach the quorum of 2f + 1.',
      }),
      certificateRow({
        name: 'S4 has prepared two digests in the name of S3, and the other three have committed',
        before: [a, b].map((messages) => deliver(signedBy('S4', { ...messages.prepare('S3') }))),
        votes: commitsOn(a, 'S1', 'S2', 'S3'),
        returns: true,
        because:
          "S4 signed both prepares, so S4 is the equivocator. S3's vote still counts, so the request has 2f + 1 = 3 votes.",
      }),
      certificateRow({
        name: 'seven replicas; S7 has equivocated, and four have committed',
        servers: sevenReplicas,
        before: exposeCalls('S7'),
        votes: commitsOn(a, 'S1', 'S2', 'S3', 'S4'),
        returns: false,
        because: 'A certificate still requires 2f + 1 = 5 votes.',
      }),
      certificateRow({
        name: 'seven replicas; S6 and S7 have equivocated, and four have committed',
        servers: sevenReplicas,
        before: [...exposeCalls('S6'), ...exposeCalls('S7')],
        votes: commitsOn(a, 'S1', 'S2', 'S3', 'S4'),
        returns: false,
        because: 'A certificate still requires 2f + 1 = 5 votes.',
      }),
      certificateRow({
        name: 'seven replicas; S6 and S7 have equivocated, and the others have committed',
        servers: sevenReplicas,
        before: [...exposeCalls('S6'), ...exposeCalls('S7')],
        votes: commitsOn(a, 'S1', 'S2', 'S3', 'S4', 'S5'),
        returns: true,
        because: 'The replica has the required 2f + 1 = 5 commits.',
      }),
    ],
  });
  // Random numbers of votes close to the quorum, with up to 13 replicas and up to f accused.
  await sample(certificateTarget, 100);
});
