import {
  attributeToCall,
  ballotsIn,
  canonicalText,
  pbftMessages,
  pbftRules,
  plainProblem,
  requestOf,
  results,
  sample,
  signedBy,
  table,
  tagged,
  test,
  wrong,
  type Call,
  type CallOutcome,
  type Row,
} from '#harness/suite';
import type {
  Candidate,
  Evidence,
  EvidenceState,
  Gossip,
  NodeId,
  PbftBallot,
  Signed,
} from '#tasks/task-18-equivocation';
import { checkEvidence, deliver, reordered } from './evidence.ts';
import {
  certificateTarget,
  culpritsIn,
  directReportTarget,
  observeTarget,
  reportTarget,
  verifyTarget,
} from './fuzz.ts';

type Outcome = CallOutcome<EvidenceState>;
type ReplicaRow = Row<EvidenceState>;
type Ballot = Signed<PbftBallot>;

const fourReplicas: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];
const sevenReplicas: readonly NodeId[] = [...fourReplicas, 'S5', 'S6', 'S7'];
const tenReplicas: readonly NodeId[] = [...sevenReplicas, 'S8', 'S9', 'S10'];

/** Competing requests for sequence number 1 of view 0. */
const [requestA, requestB] = [requestOf('C1', 1), requestOf('C2', 1)];
const [a, b, c] = [pbftMessages(requestA), pbftMessages(requestB), pbftMessages(requestOf('C3', 1))];
const requestBAt = (position: { readonly view?: number; readonly seq?: number }) => pbftMessages(requestB, position);

const observeCall = (ballot: unknown): Call => ({ call: 'observe', with: ballot });

const resultsOf = (outcomes: readonly Outcome[]): readonly unknown[] => outcomes.map(({ result }) => result);

const row = (
  name: string,
  calls: readonly Call[],
  because: string,
  check: NonNullable<ReplicaRow['check']>,
  servers = fourReplicas,
): ReplicaRow => ({ name, self: 'S2', servers, state: {}, calls, because, check });

/** Requires the last `observe` call to return evidence against `culprit`. */
const detectsRow = (name: string, received: readonly unknown[], culprit: NodeId, because: string): ReplicaRow => ({
  ...row(name, received.map(observeCall), because, (outcomes) => {
    const problem = checkEvidence(resultsOf(outcomes).at(-1), culprit);
    if (!problem) return undefined;
    const { signature } = received[0] as Ballot;
    const holdsFirst = outcomes.map(({ state }) => canonicalText(state).includes(signature));
    return { ...problem, details: { dropsFirst: holdsFirst[0] && !holdsFirst.at(-1) } };
  }),
  explains: ['no-evidence'],
});

/** Requires that no `observe` call returns evidence. */
const noEvidenceRow = (name: string, received: readonly unknown[], because: string): ReplicaRow =>
  row(name, received.map(observeCall), because, (outcomes) => {
    const found = resultsOf(outcomes).find((result) => result !== null && result !== undefined) as Evidence | undefined;
    return (
      found && {
        kind: 'false-accusation',
        message: `it returned ${canonicalText(found)}; expected no evidence`,
        callNumber: resultsOf(outcomes).indexOf(found) + 1,
        wrong: attributeToCall(resultsOf(outcomes).indexOf(found), wrong.result()),
      }
    );
  });

/** Requires the final report to contain evidence against each culprit. */
const reportRow = (
  name: string,
  messages: readonly unknown[],
  culprits: readonly NodeId[],
  because: string,
): ReplicaRow =>
  row(
    name,
    [...messages.map(deliver), { call: 'report' }],
    because,
    (outcomes) => {
      const list = resultsOf(outcomes).at(-1);
      if (!Array.isArray(list))
        return plainProblem(`report returned ${canonicalText(list)}; expected a list`, wrong.result());
      if (culprits.length === 0 && list.length > 0)
        return plainProblem(`report returned ${canonicalText(list)}; expected an empty list`, wrong.result());
      const missing = culprits.find(
        (culprit) => !list.some((evidence) => checkEvidence(evidence, culprit) === undefined),
      );
      return missing && plainProblem(`its report has no valid evidence against ${missing}`, wrong.result());
    },
    sevenReplicas,
  );

/** A real commit of S4, and a forged one that conflicts with it. */
const [realCommit, forgedCommit] = [a.commit('S4'), { ...a.commit('S4'), digest: c.digest }];

/** Observes S4's real and forged commits in both orders, after the `exposing` calls have shown that S4 equivocates. */
const forgedAfterConflictRows = (situation: string, exposing: readonly Call[]): readonly ReplicaRow[] =>
  Object.entries({ after: [realCommit, forgedCommit], before: [forgedCommit, realCommit] }).map(([order, received]) =>
    row(
      `${situation}, and a forged commit in its name arrives ${order} its real one`,
      [...exposing, ...received.map(observeCall)],
      'Verify every vote, even if its signer has equivocated. Other replicas reject evidence with a forged vote.',
      (outcomes) => {
        for (const [i, result] of resultsOf(outcomes).entries()) {
          if (i < exposing.length || result === null || result === undefined) continue;
          // The earlier evidence against S4 is still valid.
          const problem = checkEvidence(result, 'S4');
          if (problem) return { ...problem, wrong: attributeToCall(i, problem.wrong ?? wrong.result()) };
        }
        return undefined;
      },
    ),
  );

const messagesTo = (peer: NodeId, outcomes: readonly Outcome[]): readonly unknown[] =>
  outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.kind === 'send' && effect.to === peer ? [effect.message] : [])),
  );

const hasSentEvidence = (peer: NodeId, culprit: NodeId, outcomes: readonly Outcome[]): boolean =>
  culpritsIn(messagesTo(peer, outcomes).flatMap((message) => ballotsIn(message as Gossip))).includes(culprit);

/** A design may wait for one timer to find a conflict, and for others to send it. */
const waitForTimers: Call = { call: 'report', thenMs: 15_000 };

/** Requires evidence against `culprit` to go to every peer that can't have it yet. */
const forwardsRow = (
  name: string,
  messages: readonly unknown[],
  culprit: NodeId,
  peers: readonly NodeId[],
): ReplicaRow =>
  row(
    name,
    [...messages.map(deliver), waitForTimers],
    'A replica passes evidence on to all peers, whether it has found or adopted it.',
    (outcomes) => {
      const missed = peers.find((peer) => !hasSentEvidence(peer, culprit, outcomes));
      return (
        missed && {
          kind: 'not-forwarded',
          message: `it has not sent ${missed} the evidence against ${culprit}`,
          wrong: wrong.missing('send', { to: missed }),
        }
      );
    },
    sevenReplicas,
  );

/** Relays the solution's own messages, because a design may use notices or gossip. */
async function spreadingRows(): Promise<readonly ReplicaRow[]> {
  const conflict = [a.prepare('S6'), b.prepare('S6')];
  const atS3 = await results<EvidenceState>({
    rule: pbftRules.detection,
    self: 'S3',
    servers: sevenReplicas,
    state: {},
    calls: [...conflict.map(deliver), waitForTimers],
  });
  const relayed = [...new Map(messagesTo('S2', atS3).map((message) => [canonicalText(message), message])).values()];
  const copies = Array.from({ length: 10 }, () => relayed).flat();
  return [
    forwardsRow('S6 sends this replica two conflicting prepares', conflict, 'S6', ['S1', 'S3', 'S4', 'S5', 'S7']),
    forwardsRow('S6 equivocates, and then S7 does', [...conflict, a.commit('S7'), b.commit('S7')], 'S7', [
      'S1',
      'S3',
      'S4',
      'S5',
    ]),
    reportRow(
      'S3 has found evidence against S6, and its messages arrive',
      relayed,
      ['S6'],
      'A replica keeps the evidence that a peer sends it.',
    ),
    forwardsRow("S3's evidence against S6 reaches only this replica", relayed, 'S6', ['S1', 'S4', 'S5', 'S7']),
    row(
      'the same evidence arrives again and again',
      [
        ...conflict.map(deliver),
        ...copies.map((message) => ({ call: 'onMessage', with: message, mayWait: true as const, timers: 0 })),
      ],
      'If each copy of a notice causes new ones, the notices circulate forever. Copies have equal contents, but are different objects.',
      (outcomes) =>
        copies.length > 0 && outcomes.slice(conflict.length).every((outcome) => hasSentEvidence('S1', 'S6', [outcome]))
          ? plainProblem('it sends the evidence again for every copy that arrives', wrong.action('send', { to: 'S1' }))
          : undefined,
      sevenReplicas,
    ),
  ];
}

test('reports evidence and passes it on to all peers', async () => {
  await table({
    rule: pbftRules.evidence,
    rows: [
      tagged(
        'direct-conflict',
        reportRow(
          'one replica equivocates',
          [a.prepare('S6'), b.prepare('S6')],
          ['S6'],
          'onMessage must observe each vote, and report must return the evidence.',
        ),
      ),
      reportRow(
        'no message has arrived yet',
        [],
        [],
        'The node calls report after every event, also before the first call of onMessage.',
      ),
      reportRow(
        'no replica equivocates',
        [requestA, a.prePrepare(), a.prepare('S6'), b.prepare('S7')],
        [],
        'Without evidence, the report is an empty list.',
      ),
      tagged(
        'embedded-in-prepare',
        reportRow(
          "a prepare embeds the primary's conflicting pre-prepare",
          [a.prePrepare(), signedBy('S7', { ...b.prepare('S7'), embeds: [b.prePrepare()] })],
          ['S1'],
          'onMessage must observe every vote that ballotsIn lists.',
        ),
      ),
      reportRow(
        'two replicas equivocate',
        [a.prepare('S6'), b.prepare('S6'), a.commit('S7'), b.commit('S7')],
        ['S6', 'S7'],
        'Two of the seven replicas equivocated, so the report needs evidence against both.',
      ),
      tagged(
        'embedded-by-accused',
        reportRow(
          "S7 equivocates, and then embeds the primary's conflicting pre-prepare in a commit",
          [
            a.prePrepare(),
            a.prepare('S7'),
            b.prepare('S7'),
            signedBy('S7', { ...b.commit('S7'), embeds: [b.prePrepare()] }),
          ],
          ['S7', 'S1'],
          "onMessage must observe every vote in a message, including the embedded votes. S1 signed both pre-prepares, so it doesn't matter which replica delivers them.",
        ),
      ),
      reportRow(
        'one message has conflicting votes of both S7 and the primary',
        [a.prePrepare(), a.prepare('S7'), signedBy('S7', { ...b.prepare('S7'), embeds: [b.prePrepare()] })],
        ['S7', 'S1'],
        'onMessage must observe every vote in a message, even after one of them has produced evidence.',
      ),
      ...forgedAfterConflictRows('S4 is accused', [a.prepare('S4'), b.prepare('S4')].map(deliver)),
      {
        ...row(
          'another replica verifies the evidence',
          [
            observeCall(a.prepare('S4')),
            observeCall(b.prepare('S4')),
            { call: 'verifyEvidence', resultOf: 1, stateless: true },
          ],
          'S4 signed both messages, so any replica can verify the evidence.',
          () => undefined,
        ),
        returns: true,
      },
    ],
  });
  await table({ rule: pbftRules.detection, rows: await spreadingRows() });
  await sample(directReportTarget, 6);
  const twoConflicts = [
    a.prePrepare(),
    a.prepare('S7'),
    signedBy('S7', { ...b.prepare('S7'), embeds: [b.prePrepare()] }),
  ];
  await table({
    rule: pbftRules.detection,
    rows: ['S7', 'S1'].map((culprit) =>
      forwardsRow(
        `one message exposes both S7 and S1, and the peers need the evidence against ${culprit}`,
        twoConflicts,
        culprit,
        ['S3', 'S4', 'S5', 'S6'],
      ),
    ),
  });
});

test('returns evidence only for two digests of one signer, type and slot', () =>
  table({
    rule: pbftRules.evidence,
    rows: [
      ...[
        detectsRow(
          'two conflicting pre-prepares from the primary',
          [a.prePrepare(), b.prePrepare()],
          'S1',
          'S1 assigned sequence number 1 to two different requests.',
        ),
        detectsRow(
          'two conflicting prepares',
          [a.prepare('S4'), b.prepare('S4')],
          'S4',
          'S4 signed prepares for two requests with the same view and sequence number.',
        ),
        detectsRow(
          'two conflicting commits',
          [a.commit('S4'), b.commit('S4')],
          'S4',
          'S4 signed commits for two requests with the same view and sequence number.',
        ),
        detectsRow(
          'a conflict at sequence number 7',
          [pbftMessages(requestA, { seq: 7 }).prepare('S4'), requestBAt({ seq: 7 }).prepare('S4')],
          'S4',
          'Equivocation must be detected at every sequence number.',
        ),
        detectsRow(
          'two conflicting prepares, one with an embedded pre-prepare',
          [signedBy('S4', { ...a.prepare('S4'), embeds: [a.prePrepare()] }), b.prepare('S4')],
          'S4',
          'Only the signer, type, view, sequence number and digest decide whether two messages conflict.',
        ),
        {
          ...detectsRow(
            'a conflict at a sequence number that this replica has executed',
            [a.prePrepare(), b.prePrepare()],
            'S1',
            'A conflicting message is evidence even if it arrives after the request was executed.',
          ),
          state: { lastExecuted: 1 },
        },
      ].map((conflict) => tagged('consecutive', conflict)),
      tagged(
        'no-signed-conflict',
        noEvidenceRow(
          'a duplicate vote',
          [a.prepare('S4'), a.prepare('S4')],
          'A duplicate message is not equivocation.',
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'votes for different sequence numbers',
          [a.prepare('S4'), requestBAt({ seq: 2 }).prepare('S4')],
          'Different digests for different sequence numbers are not equivocation.',
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'votes for different views',
          [a.prepare('S4'), requestBAt({ view: 1 }).prepare('S4')],
          'In a different view, the same sequence number may be assigned to a different request.',
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          "the primary's pre-prepares for different views",
          [a.prePrepare(), requestBAt({ view: 4 }).prePrepare()],
          'S1 is the primary again in view 4, and may propose a different request in that view.',
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'view 1, number 11, and view 11, number 1',
          [pbftMessages(requestA, { view: 1, seq: 11 }).prepare('S4'), requestBAt({ view: 11, seq: 1 }).prepare('S4')],
          "These votes are for different views or sequence numbers, so they don't conflict.",
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'a prepare and a commit',
          [a.prepare('S4'), b.commit('S4')],
          'Evidence needs two votes of the same type. A prepare and a commit are not evidence, even if their digests differ.',
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'a pre-prepare and a prepare',
          [a.prePrepare('S1'), b.prepare('S1')],
          'Evidence needs two messages of one kind.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        noEvidenceRow(
          'votes from different replicas',
          [a.prepare('S3'), b.prepare('S4')],
          'S3 and S4 disagree with each other, but neither contradicts itself.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        noEvidenceRow(
          'the same vote with its fields in a different order',
          [a.prePrepare(), reordered(a.prePrepare())],
          'A relayed copy with the same contents is not equivocation, even if it is encoded differently.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        noEvidenceRow(
          'two prepares with the same digest, one with an embedded pre-prepare',
          [a.prepare('S4'), signedBy('S4', { ...a.prepare('S4'), embeds: [a.prePrepare()] })],
          "Both messages have the same digest, so they don't conflict, even if they embed different requests.",
        ),
      ),
    ],
  }));

const wrongSignature = { ...b.prepare('S4'), signature: a.prepare('S4').signature };

test('identifies the sender by the signature and ignores forged messages', () =>
  table({
    rule: pbftRules.evidence,
    rows: [
      noEvidenceRow(
        'S3 signs in the name of S4',
        [a.prepare('S4'), signedBy('S3', { ...b.prepare('S4') })],
        'S3 signed the second vote, although the vote names S4.',
      ),
      noEvidenceRow(
        'S3 signs in the name of S4, and then S4 sends its own vote',
        [signedBy('S3', { ...b.prepare('S4') }), a.prepare('S4')],
        'S3 signed the first vote, although the vote names S4.',
      ),
      noEvidenceRow(
        'the digest was changed after signing',
        [a.prepare('S4'), { ...a.prepare('S4'), digest: b.digest }],
        "S4's signature is for another digest.",
      ),
      noEvidenceRow(
        'a vote with a signature copied from another message',
        [a.prepare('S4'), wrongSignature],
        "S4's signature was copied from a different message.",
      ),
      noEvidenceRow(
        "a vote names S4 as its signer, but has S3's signature",
        [a.prepare('S4'), { ...b.prepare('S3'), signer: 'S4', replica: 'S4' }],
        'S3 signed this vote, so it is not evidence against S4.',
      ),
      noEvidenceRow(
        'a forged vote arrives before the real one',
        [wrongSignature, a.prepare('S4')],
        "Ignore a forged vote. Don't store it as the first vote of the replica that it names.",
      ),
      detectsRow(
        'S4 signs its second prepare in the name of S3',
        [a.prepare('S4'), signedBy('S4', { ...b.prepare('S3') })],
        'S4',
        'S4 signed both votes, regardless of the names in them.',
      ),
      detectsRow(
        'a forged vote, then two valid conflicting votes',
        [{ ...a.prepare('S4'), digest: c.digest }, a.prepare('S4'), b.prepare('S4')],
        'S4',
        'S4 signed the last two votes, and they conflict.',
      ),
      ...forgedAfterConflictRows('S4 signs two prepares', [a.prepare('S4'), b.prepare('S4')].map(observeCall)),
    ],
  }));

test("remembers a replica's first vote when other votes arrive", async () => {
  await table({
    rule: pbftRules.evidence,
    rows: [
      detectsRow(
        'a vote for another sequence number arrives between the conflicting votes',
        [a.prepare('S4'), pbftMessages(requestA, { seq: 2 }).prepare('S4'), b.prepare('S4')],
        'S4',
        "S4's first vote for number 1 must still be stored.",
      ),
      detectsRow(
        'a vote for another view arrives between the conflicting votes',
        [a.prepare('S4'), pbftMessages(requestA, { view: 1 }).prepare('S4'), b.prepare('S4')],
        'S4',
        "S4's first vote for view 0 must still be stored.",
      ),
      detectsRow(
        'a vote for another view arrives before the conflicting votes',
        [pbftMessages(requestOf('C3', 1), { view: 1 }).prepare('S4'), a.prepare('S4'), b.prepare('S4')],
        'S4',
        "S4's votes for view 0 and view 1 must be stored separately.",
      ),
      detectsRow(
        'a vote of another kind arrives between the conflicting votes',
        [a.prepare('S4'), a.commit('S4'), b.prepare('S4')],
        'S4',
        "S4's prepare must still be stored.",
      ),
      detectsRow(
        "other replicas' votes arrive between the conflicting votes",
        [a.prepare('S4'), b.prepare('S3'), b.prepare('S1'), b.prepare('S4')],
        'S4',
        "S4's first vote must still be stored.",
      ),
      detectsRow(
        'a duplicate of the first vote arrives before the conflicting vote',
        [a.prepare('S4'), a.prepare('S4'), b.prepare('S4')],
        'S4',
        'A duplicate message must not prevent detecting the conflict.',
      ),
      detectsRow(
        'a conflict at sequence number 1, after commits for 1 to 9',
        [...[1, 2, 3, 4, 5, 6, 7, 8, 9].map((seq) => pbftMessages(requestA, { seq }).commit('S4')), b.commit('S4')],
        'S4',
        "S4's first vote for number 1 must still be stored.",
      ),
    ],
  });
  await sample(observeTarget, 10);
});

/** Calls `verifyEvidence` without any replica state. */
const verifyRow = (
  name: string,
  evidence: { readonly first: unknown; readonly second: unknown },
  isValid: boolean,
  because: string,
): ReplicaRow => ({
  ...row(name, [{ call: 'verifyEvidence', with: evidence, stateless: true }], because, () => undefined),
  returns: isValid,
});

const pair = (first: unknown, second: unknown) => ({ first, second });

test('accepts valid evidence and rejects invalid evidence', async () => {
  await table({
    rule: pbftRules.evidence,
    rows: [
      verifyRow(
        'two conflicting prepares',
        pair(a.prepare('S4'), b.prepare('S4')),
        true,
        'S4 signed both votes, and they conflict.',
      ),
      verifyRow(
        'two conflicting pre-prepares with their fields in different orders',
        pair(reordered(a.prePrepare()), b.prePrepare()),
        true,
        "S1 signed both messages. The order of their fields doesn't matter.",
      ),
      verifyRow(
        'two conflicting commits',
        pair(b.commit('S2'), a.commit('S2')),
        true,
        'Two conflicting votes are valid evidence even if this replica signed them itself.',
      ),
      verifyRow(
        'one replica signs under two names',
        pair(a.prepare('S4'), signedBy('S4', { ...b.prepare('S3') })),
        true,
        'S4 signed both votes, regardless of the names in them.',
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'the same vote twice',
          pair(a.prepare('S4'), reordered(a.prepare('S4'))),
          false,
          "Both messages have the same digest, so they don't conflict.",
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'two prepares with the same digest, one with an embedded pre-prepare',
          pair(a.prepare('S4'), signedBy('S4', { ...a.prepare('S4'), embeds: [a.prePrepare()] })),
          false,
          "Both messages have the same digest, so they don't conflict.",
        ),
      ),
      tagged(
        'different-slots',
        verifyRow(
          'votes for two sequence numbers',
          pair(a.prepare('S4'), requestBAt({ seq: 2 }).prepare('S4')),
          false,
          'Different digests for different sequence numbers are not equivocation.',
        ),
      ),
      tagged(
        'different-slots',
        verifyRow(
          'votes for two views',
          pair(a.prepare('S4'), requestBAt({ view: 1 }).prepare('S4')),
          false,
          'In a different view, the same sequence number may be assigned to a different request.',
        ),
      ),
      tagged(
        'different-slots',
        verifyRow(
          'votes of two kinds',
          pair(a.prepare('S4'), b.commit('S4')),
          false,
          'Evidence needs two messages of one kind.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'votes from two signers',
          pair(a.prepare('S3'), b.prepare('S4')),
          false,
          'The messages have different signers, so neither replica contradicts itself.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'two replicas sign under the same name',
          pair(a.prepare('S4'), signedBy('S3', { ...b.prepare('S4') })),
          false,
          'S3 signed the second vote, so the two votes have different signers.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'the first vote is forged',
          pair({ ...b.prepare('S4'), digest: c.digest }, a.prepare('S4')),
          false,
          'S4 signed only one of the two votes.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'the second vote is forged',
          pair(a.prepare('S4'), wrongSignature),
          false,
          'S4 signed only one of the two votes.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'both votes are forged',
          pair({ ...a.prepare('S3'), signer: 'S4' }, { ...b.prepare('S3'), signer: 'S4' }),
          false,
          'S4 signed neither vote.',
        ),
      ),
    ],
  });
  await sample(verifyTarget, 40);
  await sample(reportTarget, 6);
});

// Certificates.

interface CertificateExample {
  readonly name: string;
  readonly before?: readonly Call[];
  readonly phase?: Candidate['phase'];
  readonly votes: readonly Ballot[];
  readonly servers?: readonly NodeId[];
  readonly because: string;
}

/** Checks whether `isCertified` considers request A prepared or committed at sequence number 1. */
const certificateRow = (
  expected: boolean,
  { name, before = [], phase = 'committed', votes, servers, because }: CertificateExample,
): ReplicaRow => ({
  ...row(
    name,
    [...before, { call: 'isCertified', with: { phase, view: 0, seq: 1, digest: a.digest, votes } satisfies Candidate }],
    because,
    (outcomes) => {
      const actual = resultsOf(outcomes).at(-1);
      return actual === expected
        ? undefined
        : typeof actual === 'boolean'
          ? {
              kind: expected ? 'certificate-missed' : 'false-certificate',
              message: `isCertified returned ${actual} for request A and phase "${phase}"; expected ${expected}`,
              wrong: wrong.result(),
            }
          : plainProblem(`isCertified returned ${canonicalText(actual)}; expected ${expected}`, wrong.result());
    },
    servers,
  ),
  explains: ['certificate-missed', 'false-certificate'],
});

const commits = (factory: typeof a, ...replicas: readonly NodeId[]): readonly Ballot[] =>
  replicas.map((id) => factory.commit(id));
const prepares = (factory: typeof a, ...replicas: readonly NodeId[]): readonly Ballot[] =>
  replicas.map((id) => factory.prepare(id));

test('requires 2f + 1 votes for a certificate, not just the most votes', () =>
  table({
    rule: pbftRules.certificate,
    rows: [
      certificateRow(true, {
        name: 'three of four replicas have committed',
        votes: commits(a, 'S1', 'S2', 'S3'),
        because: 'Three votes reach the quorum of 2f + 1.',
      }),
      certificateRow(true, {
        name: 'votes from the primary and two backups',
        phase: 'prepared',
        votes: [a.prePrepare(), ...prepares(a, 'S2', 'S3')],
        because: "Including the primary's pre-prepare, the votes reach the quorum of 2f + 1.",
      }),
      certificateRow(true, {
        name: 'all replicas vote for the digest, and S4 also votes for another',
        votes: [...commits(a, 'S1', 'S2', 'S3', 'S4'), ...commits(b, 'S4')],
        because: "The votes of S1, S2 and S3 reach the quorum of 2f + 1, even without S4's vote.",
      }),
      certificateRow(false, {
        name: 'two of four replicas vote for the digest, and one votes for another',
        votes: [...commits(a, 'S1', 'S2'), ...commits(b, 'S3')],
        because: 'Having the most votes is not enough: two votes are fewer than 2f + 1.',
      }),
      certificateRow(false, {
        name: 'two of four replicas vote for the digest, and there are no other votes',
        votes: commits(a, 'S1', 'S2'),
        because: 'Two votes are fewer than the quorum of 2f + 1.',
      }),
      certificateRow(false, {
        name: 'two votes to prepare the digest, and one vote for another digest',
        phase: 'prepared',
        votes: [a.prePrepare(), ...prepares(a, 'S2'), ...prepares(b, 'S3', 'S4')],
        because: 'Including the primary, only two replicas have voted, fewer than 2f + 1.',
      }),
      certificateRow(false, {
        name: 'only the primary has voted',
        phase: 'prepared',
        votes: [a.prePrepare()],
        because: 'One vote is fewer than the quorum of 2f + 1.',
      }),
      certificateRow(false, {
        name: 'three votes, split between two digests',
        votes: [...commits(a, 'S1', 'S2'), ...commits(b, 'S4')],
        because: "Votes for another digest don't count for this one.",
      }),
      certificateRow(false, {
        name: 'four of seven replicas vote for the digest, and three vote for another',
        servers: sevenReplicas,
        votes: [...commits(a, 'S1', 'S2', 'S3', 'S4'), ...commits(b, 'S5', 'S6', 'S7')],
        because: 'Four out of seven is a majority, but a certificate requires 2f + 1 = 5.',
      }),
      certificateRow(true, {
        name: 'five of seven replicas vote for the digest',
        servers: sevenReplicas,
        votes: commits(a, 'S1', 'S2', 'S3', 'S4', 'S5'),
        because: 'The replica has the required 2f + 1 = 5 commits.',
      }),
      certificateRow(true, {
        name: 'all ten replicas vote for the digest',
        servers: tenReplicas,
        votes: commits(a, ...tenReplicas),
        because: 'A certificate requires at least 2f + 1 = 7 votes, so ten are enough.',
      }),
    ],
  }));

/** Delivers two conflicting prepares signed by `id`, followed by the evidence built from them. */
const exposeCulprit = (id: NodeId): readonly Call[] => [
  ...[a.prepare(id), b.prepare(id)].map(deliver),
  deliver({ type: 'evidence', evidence: { first: a.prepare(id), second: b.prepare(id) } }),
];

test('still requires 2f + 1 votes after a replica is accused', async () => {
  await table({
    rule: pbftRules.certificate,
    rows: [
      certificateRow(false, {
        name: 'S4 has equivocated, and two have committed',
        before: exposeCulprit('S4'),
        votes: commits(a, 'S1', 'S2'),
        because:
          'A certificate still requires 2f + 1 = 3 votes. The remaining replica may be slow, and may have received a different request.',
      }),
      certificateRow(false, {
        name: 'S4 has equivocated, and the primary and one backup have prepared',
        phase: 'prepared',
        before: exposeCulprit('S4'),
        votes: [a.prePrepare(), ...prepares(a, 'S2')],
        because: 'A certificate still requires 2f + 1 = 3 votes.',
      }),
      certificateRow(true, {
        name: 'S4 has equivocated, and the other three have committed',
        before: exposeCulprit('S4'),
        votes: commits(a, 'S1', 'S2', 'S3'),
        because: 'Three votes reach the quorum of 2f + 1.',
      }),
      certificateRow(true, {
        name: 'S4 has prepared two digests in the name of S3, and the other three have committed',
        before: [a, b].map((factory) => deliver(signedBy('S4', { ...factory.prepare('S3') }))),
        votes: commits(a, 'S1', 'S2', 'S3'),
        because:
          "S4 signed both prepares, so S4 is the equivocator. S3's vote still counts, so the request has 2f + 1 = 3 votes.",
      }),
      certificateRow(false, {
        name: 'seven replicas; S7 has equivocated, and four have committed',
        servers: sevenReplicas,
        before: exposeCulprit('S7'),
        votes: commits(a, 'S1', 'S2', 'S3', 'S4'),
        because: 'A certificate still requires 2f + 1 = 5 votes.',
      }),
      certificateRow(false, {
        name: 'seven replicas; S6 and S7 have equivocated, and four have committed',
        servers: sevenReplicas,
        before: [...exposeCulprit('S6'), ...exposeCulprit('S7')],
        votes: commits(a, 'S1', 'S2', 'S3', 'S4'),
        because: 'A certificate still requires 2f + 1 = 5 votes.',
      }),
      certificateRow(true, {
        name: 'seven replicas; S6 and S7 have equivocated, and the others have committed',
        servers: sevenReplicas,
        before: [...exposeCulprit('S6'), ...exposeCulprit('S7')],
        votes: commits(a, 'S1', 'S2', 'S3', 'S4', 'S5'),
        because: 'The replica has the required 2f + 1 = 5 commits.',
      }),
    ],
  });
  await sample(certificateTarget, 12);
});
