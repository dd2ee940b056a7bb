import {
  ballots,
  canonicalText,
  mismatch,
  pbftRules,
  requestOf,
  sample,
  signedBy,
  table,
  tagged,
  test,
  type Call,
  type CallOutcome,
  type Row,
} from '#harness/suite';
import type { Candidate, Evidence, EvidenceState, NodeId, PbftBallot, Signed } from '#tasks/task-18-equivocation';
import { deliver, flawIn, reordered } from './evidence.ts';
import { certificates, observations, pairs } from './fuzz.ts';

type Outcome = CallOutcome<EvidenceState>;
type ReplicaRow = Row<EvidenceState>;
type Ballot = Signed<PbftBallot>;

const fourReplicas: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];
const sevenReplicas: readonly NodeId[] = [...fourReplicas, 'S5', 'S6', 'S7'];
const tenReplicas: readonly NodeId[] = [...sevenReplicas, 'S8', 'S9', 'S10'];

/** Competing requests for sequence number 1 of view 0. */
const [requestA, requestB] = [requestOf('C1', 1), requestOf('C2', 1)];
const [a, b, c] = [ballots(requestA), ballots(requestB), ballots(requestOf('C3', 1))];
const requestBAt = (position: { readonly view?: number; readonly seq?: number }) => ballots(requestB, position);

const observed = (ballot: unknown): Call => ({ call: 'observe', with: ballot });

const results = (outcomes: readonly Outcome[]): readonly unknown[] => outcomes.map(({ result }) => result);

const row = (
  name: string,
  calls: readonly Call[],
  because: string,
  judge: NonNullable<ReplicaRow['judge']>,
  servers = fourReplicas,
): ReplicaRow => ({ name, self: 'S2', servers, state: {}, calls, because, judge });

/** Requires the last `observe` call to return evidence against `culprit`. */
const detectsRow = (name: string, received: readonly unknown[], culprit: NodeId, because: string): ReplicaRow =>
  row(name, received.map(observed), because, (outcomes) => flawIn(results(outcomes).at(-1), culprit));

/** Requires that no `observe` call returns evidence. */
const noEvidenceRow = (name: string, received: readonly unknown[], because: string): ReplicaRow =>
  row(name, received.map(observed), because, (outcomes) => {
    const found = results(outcomes).find((result) => result !== null && result !== undefined) as Evidence | undefined;
    return found && mismatch('false-accusation', `it returned ${canonicalText(found)}; expected no evidence`);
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
      const list = results(outcomes).at(-1) as readonly Evidence[];
      const missing = culprits.find((culprit) => !list.some((one) => flawIn(one, culprit) === undefined));
      return missing && `its report has no valid evidence against ${missing}`;
    },
    sevenReplicas,
  );

test('takes two digests for one place as evidence', () =>
  table({
    rule: pbftRules.evidence,
    rows: [
      detectsRow(
        'two pre-prepares of the primary',
        [a.prePrepare(), b.prePrepare()],
        'S1',
        'S1 has given number 1 to two requests.',
      ),
      detectsRow(
        'two prepares',
        [a.prepare('S4'), b.prepare('S4')],
        'S4',
        'S4 has signed prepares for two requests, for one view and number.',
      ),
      detectsRow(
        'two commits',
        [a.commit('S4'), b.commit('S4')],
        'S4',
        'S4 has signed commits for two requests, for one view and number.',
      ),
      detectsRow(
        'at number 7',
        [ballots(requestA, { seq: 7 }).prepare('S4'), requestBAt({ seq: 7 }).prepare('S4')],
        'S4',
        'Equivocation must be detected at every sequence number.',
      ),
      detectsRow(
        'two prepares, and one carries its pre-prepare along',
        [signedBy('S4', { ...a.prepare('S4'), embeds: [a.prePrepare()] }), b.prepare('S4')],
        'S4',
        'Only the signer, type, view, sequence number and digest decide whether two messages conflict.',
      ),
      {
        ...detectsRow(
          'at a number that this replica has executed',
          [a.prePrepare(), b.prePrepare()],
          'S1',
          'A conflicting message is evidence even if it arrives after the request was executed.',
        ),
        state: { lastExecuted: 1 },
      },
      reportRow(
        'two replicas contradict themselves',
        [a.prepare('S6'), b.prepare('S6'), a.commit('S7'), b.commit('S7')],
        ['S6', 'S7'],
        'Two of the seven replicas equivocated, so the report needs evidence against both.',
      ),
      {
        ...row(
          'it holds elsewhere, too',
          [
            observed(a.prepare('S4')),
            observed(b.prepare('S4')),
            { call: 'verifyEvidence', resultOf: 1, stateless: true },
          ],
          'S4 signed both messages, so any replica can verify the evidence.',
          () => undefined,
        ),
        returns: true,
      },
    ],
  }));

test('accuses nobody who has given one word a place', () =>
  table({
    rule: pbftRules.evidence,
    rows: [
      tagged(
        'no-signed-conflict',
        noEvidenceRow('the same again', [a.prepare('S4'), a.prepare('S4')], 'A duplicate message is not equivocation.'),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'another number',
          [a.prepare('S4'), requestBAt({ seq: 2 }).prepare('S4')],
          'Different digests for different sequence numbers are not equivocation.',
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'another view',
          [a.prepare('S4'), requestBAt({ view: 1 }).prepare('S4')],
          'In a different view, the same sequence number may be assigned to a different request.',
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'another view, and the primary’s word',
          [a.prePrepare(), requestBAt({ view: 4 }).prePrepare()],
          'S1 leads view 4 again, and may propose another request there.',
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'view 1, number 11, and view 11, number 1',
          [ballots(requestA, { view: 1, seq: 11 }).prepare('S4'), requestBAt({ view: 11, seq: 1 }).prepare('S4')],
          'These are for different views or numbers.',
        ),
      ),
      tagged(
        'different-slots',
        noEvidenceRow(
          'another kind',
          [a.prepare('S4'), b.commit('S4')],
          'A correct replica signs both a prepare and a commit. Evidence needs two messages of one kind.',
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
          'another replica',
          [a.prepare('S3'), b.prepare('S4')],
          'S3 and S4 disagree with each other, but neither contradicts itself.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        noEvidenceRow(
          'the same, its fields in another order',
          [a.prePrepare(), reordered(a.prePrepare())],
          'A relayed copy with the same contents is not equivocation, even if it is encoded differently.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        noEvidenceRow(
          'the same digest, and something else besides',
          [a.prepare('S4'), signedBy('S4', { ...a.prepare('S4'), embeds: [a.prePrepare()] })],
          'Both messages have the same digest, so they don’t conflict, whatever requests they embed.',
        ),
      ),
    ],
  }));

const wrongSignature = { ...b.prepare('S4'), signature: a.prepare('S4').signature };

test('believes signatures, and nothing else', () =>
  table({
    rule: pbftRules.evidence,
    rows: [
      noEvidenceRow(
        'S3 signs in the name of S4',
        [a.prepare('S4'), signedBy('S3', { ...b.prepare('S4') })],
        'S3 has signed the second, whatever name is in it.',
      ),
      noEvidenceRow(
        'S3 signs in the name of S4, and S4 speaks later',
        [signedBy('S3', { ...b.prepare('S4') }), a.prepare('S4')],
        'S3 has signed the first, whatever name is in it.',
      ),
      noEvidenceRow(
        'a digest that was changed',
        [a.prepare('S4'), { ...a.prepare('S4'), digest: b.digest }],
        'S4’s signature is for another digest.',
      ),
      noEvidenceRow(
        'another’s signature',
        [a.prepare('S4'), wrongSignature],
        'S4’s signature was copied from a different message.',
      ),
      noEvidenceRow(
        'another’s name over S3’s signature',
        [a.prepare('S4'), { ...b.prepare('S3'), signer: 'S4', replica: 'S4' }],
        'S3 has signed this.',
      ),
      noEvidenceRow(
        'a forgery first',
        [wrongSignature, a.prepare('S4')],
        'Ignore a forgery: it must not be stored as somebody’s first vote.',
      ),
      detectsRow(
        'S4 signs its second prepare in the name of S3',
        [a.prepare('S4'), signedBy('S4', { ...b.prepare('S3') })],
        'S4',
        'S4 has signed both, whatever names are in them.',
      ),
      detectsRow(
        'a forgery first, and then the truth twice',
        [{ ...a.prepare('S4'), digest: c.digest }, a.prepare('S4'), b.prepare('S4')],
        'S4',
        'S4 has signed the last two.',
      ),
    ],
  }));

test('keeps the first ballot, whatever comes after it', async () => {
  await table({
    rule: pbftRules.evidence,
    rows: [
      detectsRow(
        'another number in between',
        [a.prepare('S4'), ballots(requestA, { seq: 2 }).prepare('S4'), b.prepare('S4')],
        'S4',
        'S4’s first vote for number 1 must still be stored.',
      ),
      detectsRow(
        'another view in between',
        [a.prepare('S4'), ballots(requestA, { view: 1 }).prepare('S4'), b.prepare('S4')],
        'S4',
        'S4’s first vote for view 0 must still be stored.',
      ),
      detectsRow(
        'another view before both',
        [ballots(requestOf('C3', 1), { view: 1 }).prepare('S4'), a.prepare('S4'), b.prepare('S4')],
        'S4',
        'S4’s vote for view 1 doesn’t take the place of its first one for view 0.',
      ),
      detectsRow(
        'another kind in between',
        [a.prepare('S4'), a.commit('S4'), b.prepare('S4')],
        'S4',
        'S4’s prepare must still be stored.',
      ),
      detectsRow(
        'others in between',
        [a.prepare('S4'), b.prepare('S3'), b.prepare('S1'), b.prepare('S4')],
        'S4',
        'S4’s first vote must still be stored.',
      ),
      detectsRow(
        'the first again, and then the second',
        [a.prepare('S4'), a.prepare('S4'), b.prepare('S4')],
        'S4',
        'A duplicate message must not prevent detecting the conflict.',
      ),
      detectsRow(
        'the first of many numbers',
        [...[1, 2, 3, 4, 5, 6, 7, 8, 9].map((seq) => ballots(requestA, { seq }).commit('S4')), b.commit('S4')],
        'S4',
        'S4’s first vote for number 1 must still be stored.',
      ),
    ],
  });
  await sample(observations, 10);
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

test('judges evidence by itself', async () => {
  await table({
    rule: pbftRules.evidence,
    rows: [
      verifyRow('two prepares', pair(a.prepare('S4'), b.prepare('S4')), true, 'S4 has signed both.'),
      verifyRow(
        'two pre-prepares, written otherwise',
        pair(reordered(a.prePrepare()), b.prePrepare()),
        true,
        'S1 signed both messages. The order of their fields doesn’t matter.',
      ),
      verifyRow(
        'two commits',
        pair(b.commit('S2'), a.commit('S2')),
        true,
        'This replica has signed both, and that is evidence against it, too.',
      ),
      verifyRow(
        'one signer under two names',
        pair(a.prepare('S4'), signedBy('S4', { ...b.prepare('S3') })),
        true,
        'S4 has signed both, whatever name it has put in them.',
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'one ballot twice',
          pair(a.prepare('S4'), reordered(a.prepare('S4'))),
          false,
          'Both messages have the same digest, so they don’t conflict.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'one digest, and something else besides',
          pair(a.prepare('S4'), signedBy('S4', { ...a.prepare('S4'), embeds: [a.prePrepare()] })),
          false,
          'Both messages have the same digest, so they don’t conflict.',
        ),
      ),
      tagged(
        'different-slots',
        verifyRow(
          'two numbers',
          pair(a.prepare('S4'), requestBAt({ seq: 2 }).prepare('S4')),
          false,
          'Different digests for different sequence numbers are not equivocation.',
        ),
      ),
      tagged(
        'different-slots',
        verifyRow(
          'two views',
          pair(a.prepare('S4'), requestBAt({ view: 1 }).prepare('S4')),
          false,
          'In a different view, the same sequence number may be assigned to a different request.',
        ),
      ),
      tagged(
        'different-slots',
        verifyRow(
          'two kinds',
          pair(a.prepare('S4'), b.commit('S4')),
          false,
          'Evidence needs two messages of one kind.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'two signers',
          pair(a.prepare('S3'), b.prepare('S4')),
          false,
          'The messages have different signers, so neither replica contradicts itself.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'two signers under one name',
          pair(a.prepare('S4'), signedBy('S3', { ...b.prepare('S4') })),
          false,
          'S3 has signed the second.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'the first is forged',
          pair({ ...b.prepare('S4'), digest: c.digest }, a.prepare('S4')),
          false,
          'S4 has signed one of them only.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'the second is forged',
          pair(a.prepare('S4'), wrongSignature),
          false,
          'S4 has signed one of them only.',
        ),
      ),
      tagged(
        'no-signed-conflict',
        verifyRow(
          'both are forged',
          pair({ ...a.prepare('S3'), signer: 'S4' }, { ...b.prepare('S3'), signer: 'S4' }),
          false,
          'S4 has signed neither.',
        ),
      ),
    ],
  });
  await sample(pairs, 40);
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
): ReplicaRow =>
  row(
    name,
    [...before, { call: 'isCertified', with: { phase, view: 0, seq: 1, digest: a.digest, votes } satisfies Candidate }],
    because,
    (outcomes) => {
      const got = results(outcomes).at(-1);
      return got === expected
        ? undefined
        : typeof got === 'boolean'
          ? mismatch(
              expected ? 'certificate-missed' : 'false-certificate',
              `isCertified returned ${got} for request A and phase "${phase}"; expected ${expected}`,
            )
          : `isCertified returned ${canonicalText(got)}; expected ${expected}`;
    },
    servers,
  );

const commits = (factory: typeof a, ...replicas: readonly NodeId[]): readonly Ballot[] =>
  replicas.map((id) => factory.commit(id));
const prepares = (factory: typeof a, ...replicas: readonly NodeId[]): readonly Ballot[] =>
  replicas.map((id) => factory.prepare(id));

test('lets certificates decide, and no plurality', () =>
  table({
    rule: pbftRules.certificate,
    rows: [
      certificateRow(true, {
        name: 'three of four have committed',
        votes: commits(a, 'S1', 'S2', 'S3'),
        because: 'Three votes reach the quorum of 2f + 1.',
      }),
      certificateRow(true, {
        name: 'the primary, and two backups',
        phase: 'prepared',
        votes: [a.prePrepare(), ...prepares(a, 'S2', 'S3')],
        because: 'Including the primary’s pre-prepare, the votes reach the quorum of 2f + 1.',
      }),
      certificateRow(true, {
        name: 'all for it, and one also for another',
        votes: [...commits(a, 'S1', 'S2', 'S3', 'S4'), ...commits(b, 'S4')],
        because: 'S1, S2 and S3 are 2f + 1 replicas, whether or not S4’s vote counts.',
      }),
      certificateRow(false, {
        name: 'two of four, and one for another digest',
        votes: [...commits(a, 'S1', 'S2'), ...commits(b, 'S3')],
        because: 'Having the most votes is not enough: two votes are fewer than 2f + 1.',
      }),
      certificateRow(false, {
        name: 'two of four, and no other',
        votes: commits(a, 'S1', 'S2'),
        because: 'Two votes are fewer than the quorum of 2f + 1.',
      }),
      certificateRow(false, {
        name: 'two prepared, and one for another digest',
        phase: 'prepared',
        votes: [a.prePrepare(), ...prepares(a, 'S2'), ...prepares(b, 'S3', 'S4')],
        because: 'Including the primary, only two replicas have voted, fewer than 2f + 1.',
      }),
      certificateRow(false, {
        name: 'the primary alone, and nobody against it',
        phase: 'prepared',
        votes: [a.prePrepare()],
        because: 'One vote is fewer than the quorum of 2f + 1.',
      }),
      certificateRow(false, {
        name: 'three votes, of two digests',
        votes: [...commits(a, 'S1', 'S2'), ...commits(b, 'S4')],
        because: 'Votes for another digest don’t count for this one.',
      }),
      certificateRow(false, {
        name: 'four of seven, and three for another digest',
        servers: sevenReplicas,
        votes: [...commits(a, 'S1', 'S2', 'S3', 'S4'), ...commits(b, 'S5', 'S6', 'S7')],
        because: 'Four out of seven is a majority, but a certificate requires 2f + 1 = 5.',
      }),
      certificateRow(true, {
        name: 'five of seven',
        servers: sevenReplicas,
        votes: commits(a, 'S1', 'S2', 'S3', 'S4', 'S5'),
        because: 'The replica has the required 2f + 1 = 5 commits.',
      }),
      certificateRow(true, {
        name: 'all of ten',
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

test('counts as before when somebody is accused', async () => {
  await table({
    rule: pbftRules.certificate,
    rows: [
      certificateRow(false, {
        name: 'S4 is accused, and two have committed',
        before: exposeCulprit('S4'),
        votes: commits(a, 'S1', 'S2'),
        because:
          'A certificate still requires 2f + 1 = 3 votes. The remaining replica may be slow, and may have received a different request.',
      }),
      certificateRow(false, {
        name: 'S4 is accused, and the primary and one backup have prepared',
        phase: 'prepared',
        before: exposeCulprit('S4'),
        votes: [a.prePrepare(), ...prepares(a, 'S2')],
        because: 'A certificate still requires 2f + 1 = 3 votes.',
      }),
      certificateRow(true, {
        name: 'S4 is accused, and the other three have committed',
        before: exposeCulprit('S4'),
        votes: commits(a, 'S1', 'S2', 'S3'),
        because: 'Three votes reach the quorum of 2f + 1.',
      }),
      certificateRow(true, {
        name: 'S4 has prepared two digests in the name of S3, and the other three have committed',
        before: [a, b].map((factory) => deliver(signedBy('S4', { ...factory.prepare('S3') }))),
        votes: commits(a, 'S1', 'S2', 'S3'),
        because: 'S4 has signed both, so S4 is the culprit. The vote of S3 counts, and three are 2f + 1.',
      }),
      certificateRow(false, {
        name: 'seven replicas; S7 is accused, and four have committed',
        servers: sevenReplicas,
        before: exposeCulprit('S7'),
        votes: commits(a, 'S1', 'S2', 'S3', 'S4'),
        because: 'A certificate still requires 2f + 1 = 5 votes.',
      }),
      certificateRow(false, {
        name: 'seven replicas; S6 and S7 are accused, and four have committed',
        servers: sevenReplicas,
        before: [...exposeCulprit('S6'), ...exposeCulprit('S7')],
        votes: commits(a, 'S1', 'S2', 'S3', 'S4'),
        because: 'A certificate still requires 2f + 1 = 5 votes.',
      }),
      certificateRow(true, {
        name: 'seven replicas; S6 and S7 are accused, and the others have committed',
        servers: sevenReplicas,
        before: [...exposeCulprit('S6'), ...exposeCulprit('S7')],
        votes: commits(a, 'S1', 'S2', 'S3', 'S4', 'S5'),
        because: 'The replica has the required 2f + 1 = 5 commits.',
      }),
    ],
  });
  await sample(certificates, 12);
});
