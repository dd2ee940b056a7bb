import {
  attributeToCall,
  canonicalText,
  describeDifferences,
  differingFieldPath,
  digest,
  isSignedBy,
  pbftMessages,
  pbftRules,
  plainProblem,
  putOp,
  requestOf,
  sample,
  signedBy,
  table,
  tagged,
  test,
  wrong,
  type CallOutcome,
  type CheckResult,
  type Row,
  type WrongFact,
} from '#harness/suite';
import type {
  NodeId,
  PbftClientState,
  PbftReply,
  PbftRequest,
  PbftState,
  Plain,
  PrePrepare,
  Signed,
} from '#tasks/task-17-pbft';
import { clientTarget, fourReplicaTarget, replicaTarget } from './fuzz.ts';
import { findWrongExecution, type Executed } from './replica-judge.ts';

type Outcome = CallOutcome<PbftState>;
type ReplicaRow = Row<PbftState>;
type Call = Row['calls'][number];

const fourReplicas: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];
const sevenReplicas: readonly NodeId[] = [...fourReplicas, 'S5', 'S6', 'S7'];
/** f = 10, so a quorum is 21. */
const thirtyOneReplicas: readonly NodeId[] = Array.from({ length: 31 }, (_, i) => `S${i + 1}`);
const clients: readonly NodeId[] = ['C1', 'C2'];

/** Two competing requests for sequence number 1 of view 0. */
const [requestA, requestB] = [requestOf('C1', 1), requestOf('C2', 1)];
const [a, b] = [pbftMessages(requestA), pbftMessages(requestB)];

// The size of a quorum is the subject of step 6. Earlier rules and rows hold for both a majority and 2f + 1.
const preparedByQuorum = {
  ...pbftRules.prepared,
  name: 'A request is prepared once it has a pre-prepare and matching votes from a quorum',
};
const committedByQuorum = {
  ...pbftRules.committed,
  name: 'A request is committed once it is prepared and has matching commits from a quorum',
};

// Delivering messages and inspecting effects.

const deliverRequest = (message: unknown): Call => ({ call: 'onRequest', with: message });
const deliverPrePrepare = (message: unknown): Call => ({ call: 'onPrePrepare', with: message });
const deliverPrepare = (message: unknown): Call => ({ call: 'onPrepare', with: message });
const deliverCommit = (message: unknown): Call => ({ call: 'onCommit', with: message });

/** Lets the next call start while this one awaits. */
const overlapping = (call: Call): Call => ({ ...call, mayWait: true, defersWrites: true, timers: 0 });

interface Sent {
  readonly to: NodeId;
  readonly message: Signed<{
    readonly type: string;
    readonly view: number;
    readonly seq: number;
    readonly digest: string;
  }>;
}

const sentBy = (outcomes: readonly Outcome[], type: string): readonly Sent[] =>
  outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'send' && effect.message.type === type ? [effect as unknown as Sent] : [],
    ),
  );

interface Applied {
  readonly index: number;
  readonly entry: PbftRequest;
  readonly result: unknown;
}

const appliedBy = (outcomes: readonly Outcome[]): readonly Applied[] =>
  outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.kind === 'apply' ? [effect as unknown as Applied] : [])),
  );

interface Example {
  readonly name: string;
  readonly self?: NodeId;
  readonly servers?: readonly NodeId[];
  readonly state?: Partial<PbftState>;
  readonly calls: readonly Call[];
  readonly because: string;
  readonly explains?: readonly string[];
}

/** Builds a row for one replica, by default S2 in a cluster of four. */
function replicaRow(
  { self = 'S2', servers = fourReplicas, state = {}, ...row }: Example,
  check: NonNullable<ReplicaRow['check']>,
): ReplicaRow {
  return { ...row, self, servers, clients, state, check };
}

/** Requires the copies of one message to go to every other replica. */
function checkMulticast(
  { self = 'S2', servers = fourReplicas }: Pick<Example, 'self' | 'servers'>,
  copies: readonly Sent[],
): CheckResult {
  const { type, view, seq } = copies[0]?.message ?? {};
  const missed = servers.find((id) => id !== self && !copies.some(({ to }) => to === id));
  return (
    missed &&
    plainProblem(
      `it doesn't send its ${type} to ${missed}; expected a multicast to all other replicas`,
      wrong.missing('send', { type, view, seq, to: missed }),
    )
  );
}

// Requests.

const bothRequests = [requestA, requestB] as const;
const [request9, request10] = [requestOf('C1', 9), requestOf('C1', 10)];

/**
 * Delivers the votes that commit sequence number 1 at the primary. A primary may delay further requests until then
 * (Castro & Liskov 1999, §4.2).
 */
const backupVotes = (request: Signed<PbftRequest>): readonly Call[] =>
  ['S2', 'S3'].flatMap((id) => [
    deliverPrepare(pbftMessages(request).prepare(id)),
    deliverCommit(pbftMessages(request).commit(id)),
  ]);

/** States why `peer` got no pre-prepare with this number. The request may have got another one. */
function findMissingPrePrepare(outcomes: readonly Outcome[], peer: NodeId, { seq, request }: Executed): WrongFact {
  const sent = sentBy(outcomes, 'pre-prepare');
  const misnumbered = sent.find(({ to, message }) => to === peer && message.digest === digest(request));
  if (misnumbered) return wrong.effect(misnumbered, 'seq', outcomes);
  const isPartial = sent.some(({ message }) => message.seq === seq);
  return wrong.missing('send', { type: 'pre-prepare', seq, ...(isPartial && { to: peer }) });
}

/** Requires exactly these sequence numbers to be assigned, each with a signed pre-prepare to every backup. */
function assignmentRow(
  example: Example,
  assigned: readonly { readonly view?: number; readonly seq: number; readonly request: Signed<PbftRequest> }[],
): ReplicaRow {
  return replicaRow({ self: 'S1', explains: ['no-pre-prepare', 'extra-pre-prepare'], ...example }, (outcomes) => {
    const self = example.self ?? 'S1';
    const sent = sentBy(outcomes, 'pre-prepare');
    for (const { view = 0, seq, request } of assigned) {
      for (const peer of fourReplicas.filter((id) => id !== self)) {
        const found = sent.find(({ to, message }) => to === peer && message.seq === seq);
        if (!found)
          return {
            kind: 'no-pre-prepare',
            message: `it sent ${peer} no pre-prepare for sequence number ${seq}`,
            details: { seq },
            wrong: findMissingPrePrepare(outcomes, peer, { seq, request }),
          };
        const { message } = found;
        const actual = {
          view: message.view,
          digest: message.digest,
          request: (message as unknown as PrePrepare).request,
        };
        const required = { view, digest: digest(request), request };
        if (canonicalText(actual) !== canonicalText(required))
          return {
            kind: actual.view === view ? 'pre-prepare-request' : 'pre-prepare-view',
            message: `the pre-prepare for number ${seq} must have view ${view}, and request ${request.timestamp} of ${request.client} unchanged with its digest:\n${describeDifferences('message', actual, required)}`,
            wrong: wrong.effect(found, differingFieldPath(actual, required)[0], outcomes),
          };
        if (!isSignedBy(self, message))
          return plainProblem(
            `the pre-prepare for number ${seq} has no valid signature from ${self}`,
            wrong.effect(found, 'signature', outcomes),
          );
      }
    }
    const unexpected = sent.find(({ message }) => !assigned.some(({ seq }) => seq === message.seq));
    return (
      unexpected && {
        kind: 'extra-pre-prepare',
        message: `it assigned sequence number ${unexpected.message.seq} to ${canonicalText((unexpected.message as unknown as PrePrepare).request)}; expected no pre-prepare with that number`,
        wrong: wrong.effect(unexpected, undefined, outcomes),
      }
    );
  });
}

/** Requires only consecutive sequence numbers, because a repeated request may or may not get a second one. */
const checkNoGaps: NonNullable<ReplicaRow['check']> = (outcomes) => {
  const sent = sentBy(outcomes, 'pre-prepare');
  const assigned = [...new Set(sent.map(({ message }) => message.seq))];
  const missing = assigned.findIndex((seq, index) => seq !== index + 1);
  const first = sent.find(({ message }) => message.seq === assigned[missing]);
  return missing < 0
    ? undefined
    : {
        kind: 'sequence-gap',
        message: `it assigned sequence number ${assigned[missing]}; expected ${missing + 1} next`,
        details: { isAfterFirst: missing > 0 },
        wrong: first && wrong.effect(first, 'seq', outcomes),
      };
};

/** Doesn't require a second pre-prepare, because a primary may wait until it has executed the first request. */
const checkNoReuse: NonNullable<ReplicaRow['check']> = (outcomes) => {
  const sent = sentBy(outcomes, 'pre-prepare');
  const rivalOf = ({ message: one }: Sent): Sent | undefined =>
    sent.find(({ message: other }) => other.seq === one.seq && other.digest !== one.digest);
  const reused = sent.map(rivalOf).find((rival) => rival !== undefined);
  return (
    reused &&
    plainProblem(
      `it assigned sequence number ${reused.message.seq} to two different requests`,
      wrong.effect(reused, 'seq', outcomes),
    )
  );
};

test('assigns a sequence number to each correctly signed client request', () =>
  table({
    rule: pbftRules.requests,
    rows: [
      tagged(
        'single-request',
        assignmentRow(
          {
            name: 'one request',
            calls: [deliverRequest(requestA)],
            because: 'The primary assigns sequence number 1 and sends a pre-prepare to every backup.',
          },
          [{ seq: 1, request: requestA }],
        ),
      ),
      assignmentRow(
        {
          name: 'S2 is the primary of view 1',
          self: 'S2',
          state: { view: 1 },
          calls: [deliverRequest(requestA)],
          because: "The pre-prepare must carry the primary's current view, which is view 1.",
          explains: ['pre-prepare-view'],
        },
        [{ view: 1, seq: 1, request: requestA }],
      ),
      assignmentRow(
        {
          name: 'eight numbers are already assigned and executed',
          state: { seq: 8, lastExecuted: 8, low: 8, high: 108 },
          calls: [deliverRequest(requestA)],
          because: 'The request gets the number after state.seq.',
        },
        [{ seq: 9, request: requestA }],
      ),
      replicaRow(
        {
          name: 'two clients send a request each',
          self: 'S1',
          calls: bothRequests.map(deliverRequest),
          because: 'Each request gets its own sequence number, without gaps.',
        },
        (outcomes) => checkNoReuse(outcomes) ?? checkNoGaps(outcomes),
      ),
      tagged(
        'other-signer',
        assignmentRow(
          {
            name: 'a request signed by a different client',
            calls: [deliverRequest({ ...signedBy('C2', requestA) })],
            because: 'C1 did not sign this request, so the primary must ignore it.',
          },
          [],
        ),
      ),
      assignmentRow(
        {
          name: 'a request that was changed in transit',
          calls: [deliverRequest({ ...requestA, op: putOp('x', 'other') })],
          because: 'The client has not signed this operation.',
        },
        [],
      ),
      tagged(
        'valid-after-tampered',
        assignmentRow(
          {
            name: 'a request that was changed in transit, then a valid request',
            calls: [{ ...requestA, op: putOp('x', 'other') }, requestB].map(deliverRequest),
            because:
              'A rejected request must not use up a sequence number, or the gap would block the next valid request.',
          },
          [{ seq: 1, request: requestB }],
        ),
      ),
      assignmentRow(
        {
          name: 'a request that was changed in transit, then the original request',
          calls: [{ ...requestA, op: putOp('x', 'other') }, requestA].map(deliverRequest),
          because: 'A forged request must not change any state, or a Byzantine node could block the real client.',
        },
        [{ seq: 1, request: requestA }],
      ),
      tagged(
        'client-retry',
        replicaRow(
          {
            name: 'a client retries its request, then another client sends a request',
            self: 'S1',
            calls: [requestA, requestA, requestB].map(deliverRequest),
            because:
              'The primary must send a pre-prepare for every sequence number that it uses. A gap would block all later requests.',
          },
          checkNoGaps,
        ),
      ),
      assignmentRow(
        {
          name: 'a backup receives a request',
          self: 'S3',
          calls: [deliverRequest(requestA)],
          because: 'Only the primary assigns sequence numbers.',
        },
        [],
      ),
      assignmentRow(
        {
          name: 'the primary has reached the high watermark',
          state: { high: 1 },
          calls: bothRequests.map(deliverRequest),
          because: 'No backup would accept a number above the high watermark.',
        },
        [{ seq: 1, request: requestA }],
      ),
      replicaRow(
        {
          name: 'one sequence number is left, and two requests arrive at once',
          self: 'S1',
          state: { high: 1 },
          calls: [overlapping(deliverRequest(requestA)), deliverRequest(requestB)],
          because: 'Only one request may get the last number, even if the other arrives during an await.',
        },
        (outcomes) => {
          const tooHigh = sentBy(outcomes, 'pre-prepare').find(({ message }) => message.seq > 1);
          return tooHigh
            ? plainProblem(
                'it assigned a sequence number above the high watermark',
                wrong.effect(tooHigh, undefined, outcomes),
              )
            : checkNoReuse(outcomes);
        },
      ),
    ],
  }));

// Pre-prepares.

interface PrePrepareExample extends Omit<Example, 'calls'> {
  readonly prePrepare: unknown;
  readonly before?: readonly Call[];
}

const preparedDigests = (outcomes: readonly Outcome[], view: number, seq: number): readonly string[] => [
  ...new Set(
    sentBy(outcomes, 'prepare')
      .filter(({ message }) => message.view === view && message.seq === seq)
      .map(({ message }) => message.digest),
  ),
];

/** States that a vote is missing, or that the last call sent it with a wrong field. */
function findMissingVote(
  outcomes: readonly Outcome[],
  type: string,
  expected: Pick<PrePrepare, 'view' | 'seq' | 'digest'>,
): WrongFact {
  const { view, seq } = expected;
  const flawed = sentBy(outcomes.slice(-1), type).find(
    ({ message }) =>
      Object.entries(expected).filter(([name, value]) => Reflect.get(message, name) !== value).length === 1,
  );
  return flawed
    ? wrong.effect(flawed, differingFieldPath(flawed.message, expected)[0], outcomes)
    : wrong.missing('send', { type, view, seq });
}

/** States that a vote has a wrong `replica` or signature. */
const wrongSender = (sent: Sent, self: NodeId, outcomes: readonly Outcome[]): WrongFact =>
  wrong.effect(sent, differingFieldPath(sent.message, { replica: self })[0] ?? 'signature', outcomes);

function acceptsRow({ prePrepare, before = [], ...example }: PrePrepareExample): ReplicaRow {
  const { view, seq, digest: proposedDigest } = prePrepare as PrePrepare;
  const self = example.self ?? 'S2';
  const calls = [...before, deliverPrePrepare(prePrepare)];
  return replicaRow({ ...example, calls, explains: ['not-accepted'] }, (outcomes) => {
    if (!preparedDigests(outcomes, view, seq).includes(proposedDigest))
      return {
        kind: 'not-accepted',
        message: `it sends no prepare for view ${view}, sequence number ${seq} and this digest`,
        wrong: findMissingVote(outcomes, 'prepare', { view, seq, digest: proposedDigest }),
      };
    const incorrect = sentBy(outcomes, 'prepare').find(
      ({ message }) =>
        !isSignedBy(self, message) || (message as unknown as { readonly replica: unknown }).replica !== self,
    );
    if (!incorrect) return checkMulticast(example, sentBy(outcomes, 'prepare'));
    return plainProblem(
      `its prepare is ${canonicalText(incorrect.message)}; expected replica ${self} and a valid signature from ${self}`,
      wrongSender(incorrect, self, outcomes),
    );
  });
}

function rejectsRow({ prePrepare, before = [], ...example }: PrePrepareExample): ReplicaRow {
  const { view, seq, digest: proposedDigest } = prePrepare as PrePrepare;
  return replicaRow({ ...example, calls: [...before, deliverPrePrepare(prePrepare)] }, (outcomes) => {
    const sent = sentBy(outcomes, 'prepare').find(
      ({ message }) => before.length === 0 || message.digest === proposedDigest,
    );
    return (
      sent && {
        kind: 'unexpected-prepare',
        message: `it sent a prepare; expected it to reject this pre-prepare for view ${view}, sequence number ${seq}`,
        wrong: wrong.effect(sent, undefined, outcomes),
      }
    );
  });
}

const messagesAt = (seq: number, view = 0) => pbftMessages(requestA, { seq, view });

test('accepts a pre-prepare only if it passes every check', () =>
  table({
    rule: pbftRules.prePrepare,
    rows: [
      acceptsRow({
        name: 'a valid pre-prepare from the primary',
        prePrepare: a.prePrepare(),
        because: 'The pre-prepare is valid: this backup multicasts its prepare.',
      }),
      acceptsRow({
        name: 'the pre-prepare for sequence number 7 arrives first',
        prePrepare: messagesAt(7).prePrepare(),
        because: 'Pre-prepares may arrive in any order.',
      }),
      acceptsRow({
        name: 'the highest allowed sequence number',
        state: { high: 10 },
        prePrepare: messagesAt(10).prePrepare(),
        because: 'Sequence numbers up to and including the high watermark are allowed.',
      }),
      acceptsRow({
        name: 'the lowest allowed sequence number',
        state: { low: 5, high: 15 },
        prePrepare: messagesAt(6).prePrepare(),
        because: 'Numbers above the low watermark are allowed.',
      }),
      acceptsRow({
        name: 'sequence number 10, with a low watermark of 9',
        state: { low: 9, high: 19 },
        prePrepare: messagesAt(10).prePrepare(),
        because: 'Numbers above the low watermark are allowed.',
      }),
      acceptsRow({
        name: 'a pre-prepare from S2 in view 1',
        self: 'S3',
        state: { view: 1 },
        prePrepare: messagesAt(1, 1).prePrepare('S2'),
        because: 'S2 is the primary of view 1.',
      }),
      rejectsRow({
        name: 'a pre-prepare signed by S3',
        prePrepare: a.prePrepare('S3'),
        because: 'S3 is not the primary.',
      }),
      rejectsRow({
        name: 'the sequence number was changed after signing',
        prePrepare: { ...a.prePrepare(), seq: 2 },
        because: 'The signature covers a different sequence number.',
      }),
      rejectsRow({
        name: 'the pre-prepare names S1 as its signer, but S4 signed it',
        prePrepare: { ...a.prePrepare('S4'), signer: 'S1' },
        because: 'S1 did not sign this pre-prepare.',
      }),
      rejectsRow({
        name: 'a pre-prepare for view 1 arrives in view 0',
        self: 'S3',
        prePrepare: messagesAt(1, 1).prePrepare('S2'),
        because: 'This replica is in view 0.',
      }),
      rejectsRow({
        name: 'a pre-prepare for view 0 arrives in view 1',
        self: 'S3',
        state: { view: 1 },
        prePrepare: a.prePrepare(),
        because: 'This replica is in view 1.',
      }),
      rejectsRow({
        name: 'the primary of view 0 signs a pre-prepare for view 4',
        prePrepare: messagesAt(1, 4).prePrepare('S1'),
        because: 'This replica is in view 0.',
      }),
      rejectsRow({
        name: 'the digest belongs to a different request',
        prePrepare: signedBy('S1', { ...a.prePrepare(), digest: b.digest }),
        because: "The pre-prepare's digest does not match its request.",
      }),
      rejectsRow({
        name: 'the client has not signed the request',
        prePrepare: pbftMessages(signedBy('C2', requestA)).prePrepare(),
        because: "A backup must check the client's signature, so that the primary can't invent requests.",
      }),
      rejectsRow({
        name: 'the request was changed after the client had signed it',
        prePrepare: pbftMessages({ ...requestA, op: putOp('x', 'other') }).prePrepare(),
        because: "A backup must check the client's signature, so that the primary can't change requests.",
      }),
      rejectsRow({
        name: 'a sequence number equal to the low watermark',
        state: { low: 5, high: 15 },
        prePrepare: messagesAt(5).prePrepare(),
        because: 'Reject sequence numbers at or below the low watermark.',
      }),
      rejectsRow({
        name: 'a sequence number above the high watermark',
        state: { high: 10 },
        prePrepare: messagesAt(11).prePrepare(),
        because:
          "Reject sequence numbers above the high watermark, so that a faulty primary can't use up all sequence numbers.",
      }),
    ],
  }));

test('accepts only one pre-prepare per view and sequence number', () =>
  table({
    rule: pbftRules.prePrepare,
    rows: [
      acceptsRow({
        name: 'the same pre-prepare arrives twice',
        before: [deliverPrePrepare(a.prePrepare())],
        prePrepare: a.prePrepare(),
        because: 'The first copy is valid, so this backup multicasts its prepare.',
      }),
      tagged(
        'conflicting-pre-prepare',
        rejectsRow({
          name: 'a second request for the same sequence number',
          before: [deliverPrePrepare(a.prePrepare())],
          prePrepare: b.prePrepare(),
          because:
            'A backup must accept the first valid pre-prepare for a view and sequence number, and no other digest after that.',
        }),
      ),
      acceptsRow({
        name: 'a second request for the next sequence number',
        before: [deliverPrePrepare(a.prePrepare())],
        prePrepare: pbftMessages(requestB, { seq: 2 }).prePrepare(),
        because: 'Different sequence numbers may have different requests.',
      }),
      acceptsRow({
        name: 'a valid pre-prepare follows one signed by a backup',
        before: [deliverPrePrepare(b.prePrepare('S3'))],
        prePrepare: a.prePrepare(),
        because: 'S3 is not the primary, so its pre-prepare was not valid.',
      }),
      acceptsRow({
        name: 'a valid pre-prepare follows one with a wrong digest',
        before: [deliverPrePrepare(signedBy('S1', { ...a.prePrepare(), digest: b.digest }))],
        prePrepare: a.prePrepare(),
        because: 'The earlier pre-prepare is invalid, so it must leave this sequence number free.',
      }),
      acceptsRow({
        name: 'a valid pre-prepare follows one with a forged request',
        before: [deliverPrePrepare(pbftMessages(signedBy('S1', requestB)).prePrepare())],
        prePrepare: a.prePrepare(),
        because: 'The earlier pre-prepare is invalid, so it must leave this sequence number free.',
      }),
      tagged(
        'conflicting-pre-prepare',
        replicaRow(
          {
            name: 'two requests for the same sequence number arrive at once',
            calls: [overlapping(deliverPrePrepare(a.prePrepare())), deliverPrePrepare(b.prePrepare())],
            because: 'A backup must accept only one pre-prepare per slot, even if another arrives during an await.',
          },
          (outcomes) =>
            preparedDigests(outcomes, 0, 1).length > 1
              ? {
                  kind: 'unexpected-prepare',
                  message: 'it sent prepares for both requests',
                  wrong: wrong.action('send', { type: 'prepare' }),
                }
              : undefined,
        ),
      ),
    ],
  }));

// Prepared.

/** Requires a commit for `expectedDigest` at `seq` in the replica's view if and only if `isPrepared`. */
function isPreparedRow(
  { seq = 1, ...example }: Example & { readonly seq?: number },
  isPrepared: boolean,
  expectedDigest = a.digest,
): ReplicaRow {
  const self = example.self ?? 'S2';
  const view = example.state?.view ?? 0;
  return replicaRow({ ...example, explains: ['no-commit', 'unexpected-commit'] }, (outcomes) => {
    const commits = sentBy(outcomes, 'commit').filter(
      ({ message }) => message.view === view && message.seq === seq && message.digest === expectedDigest,
    );
    if (isPrepared && commits.length === 0)
      return {
        kind: 'no-commit',
        message: `it sends no commit for this request (view ${view}, sequence number ${seq}), although it is prepared`,
        wrong: findMissingVote(outcomes, 'commit', { view, seq, digest: expectedDigest }),
      };
    if (!isPrepared && commits.length > 0)
      return {
        kind: 'unexpected-commit',
        message: `it sends a commit for sequence number ${seq}, although that request is not prepared`,
        callNumber:
          outcomes.findIndex((outcome) => sentBy([outcome], 'commit').some((sent) => commits.includes(sent))) + 1,
        wrong: wrong.effect(commits[0] as Sent, undefined, outcomes),
      };
    const incorrect = commits.find(
      ({ message }) =>
        !isSignedBy(self, message) || (message as unknown as { readonly replica: unknown }).replica !== self,
    );
    if (!incorrect) return isPrepared ? checkMulticast(example, commits) : undefined;
    return plainProblem(
      `its commit is ${canonicalText(incorrect.message)}; expected replica ${self} and a valid signature from ${self}`,
      wrongSender(incorrect, self, outcomes),
    );
  });
}

const prePrepareA = deliverPrePrepare(a.prePrepare());
const preparesBy = (...replicas: readonly NodeId[]): readonly Call[] =>
  replicas.map((id) => deliverPrepare(a.prepare(id)));
const commitsBy = (...replicas: readonly NodeId[]): readonly Call[] =>
  replicas.map((id) => deliverCommit(a.commit(id)));

/** Delivers the pre-prepare of view 1, whose primary is S2, and then prepares from `replicas`. */
const viewOneCalls = (...replicas: readonly NodeId[]): readonly Call[] => [
  deliverPrePrepare(messagesAt(1, 1).prePrepare('S2')),
  ...replicas.map((id) => deliverPrepare(messagesAt(1, 1).prepare(id))),
];

test('sends a commit as soon as a quorum has voted', () =>
  table({
    rule: preparedByQuorum,
    rows: [
      isPreparedRow(
        {
          name: 'four replicas: the pre-prepare, and prepares from S2 and S3',
          calls: [prePrepareA, ...preparesBy('S1', 'S3')],
          because:
            "S2's own prepare counts too. With S3's and the pre-prepare, that makes three votes of four, so S2 must send a commit.",
        },
        true,
      ),
      isPreparedRow(
        {
          name: 'four replicas: S2 has only its own prepare',
          calls: [prePrepareA],
          because: 'Only the primary and S2 have voted, and two of four are not a quorum.',
        },
        false,
      ),
      isPreparedRow(
        {
          name: 'four replicas: prepares from S2 and the primary',
          calls: [prePrepareA, ...preparesBy('S1')],
          because: 'The primary counts once, even if it also sends a prepare. Two of four are not a quorum.',
        },
        false,
      ),
      isPreparedRow(
        {
          name: 'four replicas: S2 receives a copy of its own prepare',
          calls: [prePrepareA, ...preparesBy('S2', 'S2')],
          because: "S2's own prepare counts once, even if S2 also receives it.",
        },
        false,
      ),
      isPreparedRow(
        {
          name: "seven replicas: a prepare from S2, and four copies of S3's prepare",
          servers: sevenReplicas,
          calls: [prePrepareA, ...preparesBy('S3', 'S3', 'S1', 'S3', 'S3')],
          because: 'Each backup counts only once.',
        },
        false,
      ),
      isPreparedRow(
        {
          name: 'seven replicas: prepares from S2, S3, S4 and S5',
          servers: sevenReplicas,
          calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4', 'S5')],
          because: 'The primary and four backups have voted, and five of seven are a quorum.',
        },
        true,
      ),
      isPreparedRow(
        {
          name: '31 replicas: prepares from S2, S3 and S4',
          servers: thirtyOneReplicas,
          calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4')],
          because: 'Four of 31 replicas are not a quorum.',
        },
        false,
      ),
      tagged(
        'without-pre-prepare',
        isPreparedRow(
          {
            name: 'prepares from all others, but no pre-prepare',
            calls: preparesBy('S1', 'S3', 'S4'),
            because: 'A replica is not prepared until it has the pre-prepare, which carries the request.',
          },
          false,
        ),
      ),
      isPreparedRow(
        {
          name: 'the primary receives a prepare from S2',
          self: 'S1',
          calls: [deliverRequest(requestA), ...preparesBy('S2')],
          because: 'Only the primary and S2 have voted, and two of four are not a quorum.',
        },
        false,
      ),
      isPreparedRow(
        {
          name: 'the primary receives prepares from S2 and S3',
          self: 'S1',
          calls: [deliverRequest(requestA), ...preparesBy('S2', 'S3')],
          because: "The primary's own pre-prepare and the two prepares are a quorum, so the request is prepared.",
        },
        true,
      ),
      isPreparedRow(
        {
          name: "the primary receives S2's prepare twice",
          self: 'S1',
          calls: [deliverRequest(requestA), ...preparesBy('S2', 'S2')],
          because: 'Each backup counts only once.',
        },
        false,
      ),
      isPreparedRow(
        {
          name: 'view 1: prepares from S3 and from the primary, S2',
          self: 'S3',
          state: { view: 1 },
          calls: viewOneCalls('S2'),
          because: 'S2 is the primary of view 1, and counts only once. Two of four are not a quorum.',
        },
        false,
      ),
      isPreparedRow(
        {
          name: 'view 1, with S2 as primary: prepares from S3 and S1',
          self: 'S3',
          state: { view: 1 },
          calls: viewOneCalls('S2', 'S1'),
          because: 'S1 is a backup in this view, so its prepare counts. S1, S2 and S3 are a quorum.',
        },
        true,
      ),
      isPreparedRow(
        {
          name: 'the same prepare is forwarded several times',
          servers: sevenReplicas,
          calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S3', 'S3')],
          because: 'S3 signed this prepare, so it counts as one vote from S3, even if other replicas forward it.',
        },
        false,
      ),
      isPreparedRow(
        {
          name: 'sequence number 1 is prepared after 2',
          calls: [...prepareCalls(requestB, 2), ...prepareCalls(requestA, 1)],
          because: 'Each slot has its own votes and its own commit.',
        },
        true,
      ),
      isPreparedRow(
        {
          name: 'the highest allowed sequence number is prepared first',
          state: { high: 10 },
          seq: 10,
          calls: prepareCalls(requestA, 10),
          because: 'A replica sends its commit as soon as a slot is prepared, up to and including the high watermark.',
        },
        true,
      ),
      tagged(
        'early-votes',
        isPreparedRow(
          {
            name: 'prepares arrive before the pre-prepare',
            calls: [...preparesBy('S1', 'S3', 'S4'), prePrepareA],
            because: 'Messages can be reordered. Early prepares count as soon as the pre-prepare arrives.',
          },
          true,
        ),
      ),
    ],
  }));

const preparesByAllPeers = (view: number, seq: number): readonly Call[] =>
  ['S1', 'S3', 'S4'].map((id) => deliverPrepare(pbftMessages(requestA, { view, seq }).prepare(id)));

const impersonatedVotes = (signer: NodeId, replica: NodeId) => ({
  prepare: deliverPrepare(signedBy(signer, { ...a.prepare(replica) })),
  commit: deliverCommit(signedBy(signer, { ...a.commit(replica) })),
});

const victims: readonly NodeId[] = ['S3', 'S4', 'S5', 'S6'];

test('counts only signed prepares that match the first pre-prepare', async () => {
  await table({
    rule: pbftRules.votes,
    rows: [
      tagged(
        'mixed-digests',
        isPreparedRow(
          {
            name: "four replicas: S3's prepare has a different digest",
            calls: [prePrepareA, deliverPrepare(a.prepare('S1')), deliverPrepare(b.prepare('S3'))],
            because: 'S3 has voted for another request.',
          },
          false,
        ),
      ),
      isPreparedRow(
        {
          name: 'seven replicas: prepares arrive for digests A, B, A and A',
          servers: sevenReplicas,
          calls: [prePrepareA, ...preparesBy('S1', 'S3'), deliverPrepare(b.prepare('S4')), ...preparesBy('S5', 'S6')],
          because: "S2's own prepare counts too, and so does the pre-prepare. That makes five votes for this digest.",
        },
        true,
      ),
      isPreparedRow(
        {
          name: "the other replicas' prepares are for sequence number 2",
          calls: [prePrepareA, ...preparesByAllPeers(0, 2)],
          because: "A vote for a different view or sequence number doesn't count.",
        },
        false,
      ),
      isPreparedRow(
        {
          name: "the other replicas' prepares are for view 1",
          calls: [prePrepareA, ...preparesByAllPeers(1, 1)],
          because: "A vote for a different view or sequence number doesn't count.",
        },
        false,
      ),
      tagged(
        'mixed-digests',
        isPreparedRow(
          {
            name: "S3's prepare has a different digest, and arrives before the pre-prepare",
            calls: [deliverPrepare(b.prepare('S3')), prePrepareA, ...preparesBy('S1')],
            because: 'S3 has voted for another request.',
          },
          false,
        ),
      ),
      isPreparedRow(
        {
          name: 'a prepare for another digest arrives first, then the pre-prepare and matching prepares',
          calls: [deliverPrepare(b.prepare('S4')), prePrepareA, ...preparesBy('S1', 'S3')],
          because: 'The pre-prepare decides which digest counts. The primary, S2 and S3 have voted for it.',
        },
        true,
      ),
      ...[
        isPreparedRow(
          {
            name: 'the primary signs a prepare in the name of S3',
            calls: [prePrepareA, impersonatedVotes('S1', 'S3').prepare],
            because: "S1 signed this prepare, and a prepare from the primary doesn't count.",
          },
          false,
        ),
        isPreparedRow(
          {
            name: 'S7 signs prepares under the names of four replicas',
            servers: sevenReplicas,
            calls: [prePrepareA, ...preparesBy('S1'), ...victims.map((id) => impersonatedVotes('S7', id).prepare)],
            because: "One replica signed all these votes, so they can't count as votes from different replicas.",
          },
          false,
        ),
        isPreparedRow(
          {
            name: "prepares that carry another replica's signature",
            servers: sevenReplicas,
            calls: [
              prePrepareA,
              ...victims.map((id) => deliverPrepare({ ...a.prepare('S7'), replica: id, signer: id })),
            ],
            because: "These votes don't count, because each vote names a replica that did not sign it.",
          },
          false,
        ),
        isPreparedRow(
          {
            name: 'prepares whose sequence number was changed after signing',
            servers: sevenReplicas,
            calls: [
              prePrepareA,
              ...victims.map((id) => deliverPrepare({ ...messagesAt(2).prepare(id), seq: 1 })),
              ...preparesBy('S1'),
            ],
            because: "These votes don't count, because their signatures are for sequence number 2.",
          },
          false,
        ),
      ].map((row) => tagged('forged-vote', row)),
      tagged(
        'signed-by-client',
        isPreparedRow(
          {
            name: 'two clients sign prepares, in their own names',
            calls: [prePrepareA, ...preparesBy('C1', 'C2')],
            because: 'The signatures are valid, but the signers are not replicas.',
          },
          false,
        ),
      ),
      isPreparedRow(
        {
          name: "S4 forges S3's prepare for another request, and then S3's own prepare arrives",
          calls: [prePrepareA, deliverPrepare(signedBy('S4', b.prepare('S3'))), ...preparesBy('S1', 'S3')],
          because: 'The valid votes of the primary, S2 and S3 are a quorum. A forged vote must not cancel any of them.',
        },
        true,
      ),
    ],
  });
  await table({
    rule: pbftRules.prePrepare,
    rows: [
      tagged(
        'conflicting-pre-prepare',
        rejectsRow({
          name: 'a second request for the same sequence number, after prepares for the first',
          before: [deliverPrePrepare(a.prePrepare()), ...[a.prepare('S3'), a.prepare('S4')].map(deliverPrepare)],
          prePrepare: b.prePrepare(),
          because:
            'A backup must accept the first valid pre-prepare for a view and sequence number, and no other digest after that.',
        }),
      ),
      isPreparedRow(
        {
          name: 'two conflicting pre-prepares, then prepares for the first',
          calls: [a.prePrepare(), b.prePrepare()]
            .map(deliverPrePrepare)
            .concat([a.prepare('S1'), a.prepare('S3')].map(deliverPrepare)),
          because: 'The backup must keep the first pre-prepare, so the prepares that match it still count.',
        },
        true,
      ),
      isPreparedRow(
        {
          name: 'two conflicting pre-prepares, then all other replicas prepare the second',
          calls: [a.prePrepare(), b.prePrepare()]
            .map(deliverPrePrepare)
            .concat([b.prepare('S1'), b.prepare('S3'), b.prepare('S4')].map(deliverPrepare)),
          because: "The backup must reject the second pre-prepare, so that request can't become prepared here.",
        },
        false,
        b.digest,
      ),
    ],
  });
});

// Committed.

const formatExecuted = (list: readonly Executed[]): string =>
  list
    .map(({ seq, request: { client, timestamp } }) => `${client}'s request ${timestamp} at sequence number ${seq}`)
    .join(', then ') || 'nothing';

/** Requires exactly these requests to be executed, in order. */
function executedRow(
  example: Example,
  expected: readonly Executed[],
  extraCheck: NonNullable<ReplicaRow['check']> = () => undefined,
): ReplicaRow {
  return replicaRow(example, (outcomes) => {
    const executed = appliedBy(outcomes).map(({ index, entry }) => ({ seq: index, request: entry }));
    const actual = formatExecuted(executed);
    if (actual === formatExecuted(expected)) return extraCheck(outcomes);
    return {
      kind: executed.length === 0 ? 'no-execution' : 'wrong-execution',
      message: `it executes ${actual}; expected ${formatExecuted(expected)}`,
      details: {
        count: executed.length,
        isFirstCorrect: formatExecuted(executed.slice(0, 1)) === formatExecuted(expected.slice(0, 1)),
      },
      wrong: findWrongExecution(executed, expected),
    };
  });
}

const executedAtSeq1: readonly Executed[] = [{ seq: 1, request: requestA }];
const bAtSeq2 = pbftMessages(requestB, { seq: 2 });

test('executes a prepared request on a quorum of commits, in any order', async () => {
  await table({
    rule: committedByQuorum,
    rows: [
      tagged(
        ['one-commit-short', 'four-replicas'],
        executedRow(
          {
            name: 'four replicas: prepared, with commits from S2 and S3',
            calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3')],
            because: 'Including its own, the replica has two commits, but needs three.',
          },
          [],
        ),
      ),
      tagged(
        'four-replicas',
        executedRow(
          {
            name: 'four replicas: prepared, with commits from S2, S3 and S4',
            calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3', 'S4')],
            because: "The replica's own commit counts too, and three of four are a quorum.",
          },
          executedAtSeq1,
        ),
      ),
      tagged(
        'four-replicas',
        executedRow(
          {
            name: 'four replicas: prepared, with commits from S1, S2 and S3',
            calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3', 'S1')],
            because: "The primary's commit counts like any other.",
          },
          executedAtSeq1,
        ),
      ),
      tagged(
        ['one-commit-short', 'four-replicas'],
        executedRow(
          {
            name: "four replicas: prepared, and S3's commit arrives three times",
            calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3', 'S3', 'S3')],
            because: 'Each replica counts only once.',
          },
          [],
        ),
      ),
      tagged(
        ['one-commit-short', 'four-replicas'],
        executedRow(
          {
            name: 'four replicas: prepared, and S2 receives a copy of its own commit',
            calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S2', 'S3')],
            because:
              "The replica's own commit counts once. With S3's commit, the replica has two commits, but needs three.",
          },
          [],
        ),
      ),
      tagged(
        'not-prepared',
        executedRow(
          {
            name: 'commits from all others, but the request is not prepared',
            calls: [prePrepareA, ...commitsBy('S1', 'S3', 'S4')],
            because: 'A replica must be prepared before it executes a request, and this replica has too few prepares.',
          },
          [],
        ),
      ),
      tagged(
        'not-prepared',
        executedRow(
          {
            name: 'sequence number 1 is committed; 2 has commits from all others, but is not prepared',
            calls: [
              ...commitCalls(requestA, 1),
              deliverPrePrepare(bAtSeq2.prePrepare()),
              ...['S1', 'S3', 'S4'].map((id) => deliverCommit(bAtSeq2.commit(id))),
            ],
            because:
              'Each sequence number must be prepared separately, and this replica has too few prepares for sequence number 2.',
          },
          executedAtSeq1,
        ),
      ),
      tagged(
        'not-prepared',
        executedRow(
          {
            name: 'commits from all others, but no pre-prepare',
            calls: [...preparesBy('S1', 'S3', 'S4'), ...commitsBy('S1', 'S3', 'S4')],
            because: 'Without the pre-prepare, the replica has no request to execute.',
          },
          [],
        ),
      ),
      executedRow(
        {
          name: 'seven replicas: prepared, and five commits',
          servers: sevenReplicas,
          calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4', 'S5'), ...commitsBy('S3', 'S4', 'S5', 'S1')],
          because: "The replica's own commit counts too, and five of seven are a quorum.",
        },
        executedAtSeq1,
      ),
      executedRow(
        {
          name: '31 replicas: prepared, and three commits',
          servers: thirtyOneReplicas,
          calls: [prePrepareA, ...preparesBy('S1', ...thirtyOneReplicas.slice(2, 21)), ...commitsBy('S3', 'S4')],
          because: 'Three of 31 replicas are not a quorum.',
        },
        [],
      ),
      executedRow(
        {
          name: 'the primary receives enough prepares and commits',
          self: 'S1',
          calls: [deliverRequest(requestA), ...preparesBy('S2', 'S3'), ...commitsBy('S2', 'S3')],
          because: 'The primary commits and executes requests like any other replica.',
        },
        executedAtSeq1,
      ),
      isPreparedRow(
        {
          name: 'sequence number 1 is prepared after 2 is committed',
          calls: [...commitCalls(requestB, 2), prePrepareA, ...preparesBy('S1', 'S3')],
          because:
            'Messages can be reordered. The replica must send a commit for sequence number 1, even after its commit for sequence number 2.',
        },
        true,
      ),
      ...[
        executedRow(
          {
            name: 'commits arrive before the prepares',
            calls: [prePrepareA, ...commitsBy('S1', 'S3', 'S4'), ...preparesBy('S1', 'S3')],
            because: 'Commits that arrived early count as soon as the request is prepared.',
          },
          executedAtSeq1,
        ),
        executedRow(
          {
            name: 'two commits arrive before the prepares',
            calls: [prePrepareA, ...commitsBy('S3', 'S4'), ...preparesBy('S1', 'S3')],
            because: "Once the request is prepared, the replica's own commit completes the quorum of three.",
          },
          executedAtSeq1,
        ),
        executedRow(
          {
            name: 'all prepares and commits arrive before the pre-prepare',
            calls: [...commitsBy('S1', 'S3', 'S4'), ...preparesBy('S1', 'S3', 'S4'), prePrepareA],
            because:
              'The votes arrived early, so the replica must execute the request as soon as the pre-prepare arrives.',
          },
          executedAtSeq1,
        ),
        executedRow(
          {
            name: 'one commit arrives early, and another arrives late',
            calls: [...commitsBy('S4'), prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('S3')],
            because: 'Votes that arrive early count together with those that arrive later.',
          },
          executedAtSeq1,
        ),
      ].map((row) => tagged('early-votes', row)),
    ],
  });
  await table({
    rule: committedByQuorum,
    rows: [
      executedRow(
        {
          name: 'the primary receives two commits before the prepares',
          self: 'S1',
          calls: [deliverRequest(requestA), ...commitsBy('S2', 'S3'), ...preparesBy('S2', 'S3')],
          because: "Once the request is prepared, the primary's own commit completes the quorum of three.",
        },
        executedAtSeq1,
      ),
      executedRow(
        {
          name: 'two commits and the prepares arrive before the pre-prepare',
          calls: [...commitsBy('S3', 'S4'), ...preparesBy('S1', 'S3'), prePrepareA],
          because: "The replica's own prepare completes one quorum, and its own commit then completes the other.",
        },
        executedAtSeq1,
      ),
    ],
  });
  await table({
    rule: preparedByQuorum,
    rows: Object.entries({
      'the prepares': [prePrepareA, ...commitsBy('S1', 'S3', 'S4'), ...preparesBy('S1', 'S3')],
      'the pre-prepare': [...commitsBy('S1', 'S3', 'S4'), ...preparesBy('S1', 'S3'), prePrepareA],
    }).map(([last, calls]) =>
      isPreparedRow(
        {
          name: `the commits of all other replicas arrive before ${last}`,
          calls,
          because:
            'A replica must send its commit even if it can execute at once. Another replica may need that commit for its quorum.',
        },
        true,
      ),
    ),
  });
});

test('counts only signed commits that match the pre-prepare', () =>
  table({
    rule: pbftRules.votes,
    rows: [
      tagged(
        ['mixed-digests', 'mixed-commit-digests'],
        executedRow(
          {
            name: 'two commits are for another digest',
            calls: [
              prePrepareA,
              ...preparesBy('S1', 'S3'),
              deliverCommit(b.commit('S1')),
              deliverCommit(a.commit('S3')),
              deliverCommit(b.commit('S4')),
            ],
            because: 'Only S2 and S3 sent commits for this digest, but three are required.',
          },
          [],
        ),
      ),
      executedRow(
        {
          name: 'the commits are for sequence number 2',
          calls: [
            prePrepareA,
            ...preparesBy('S1', 'S3'),
            ...['S1', 'S3', 'S4'].map((id) => deliverCommit(messagesAt(2).commit(id))),
          ],
          because: "A vote for a different view or sequence number doesn't count.",
        },
        [],
      ),
      executedRow(
        {
          name: 'the commits are for view 1',
          calls: [
            prePrepareA,
            ...preparesBy('S1', 'S3'),
            ...['S1', 'S3', 'S4'].map((id) => deliverCommit(messagesAt(1, 1).commit(id))),
          ],
          because: "A vote for a different view or sequence number doesn't count.",
        },
        [],
      ),
      ...[
        executedRow(
          {
            name: "S4 signs commits under all replicas' names",
            calls: [
              prePrepareA,
              ...preparesBy('S1', 'S3'),
              ...['S1', 'S3', 'S4'].map((id) => impersonatedVotes('S4', id).commit),
            ],
            because: 'Only S2 and S4 have signed a commit, but three signers are required.',
          },
          [],
        ),
        executedRow(
          {
            name: 'valid prepares, then copies with the type changed to commit',
            calls: [
              prePrepareA,
              ...preparesBy('S3', 'S4'),
              ...['S3', 'S4'].map((id) => deliverCommit({ ...a.prepare(id), type: 'commit' })),
            ],
            because: 'A signature copied from a different message is invalid.',
          },
          [],
        ),
        executedRow(
          {
            name: 'commits that were changed after they were signed',
            calls: [
              prePrepareA,
              ...preparesBy('S1', 'S3'),
              ...['S1', 'S3', 'S4'].map((id) => deliverCommit({ ...b.commit(id), digest: a.digest })),
            ],
            because: "These votes don't count, because their signatures are for a different digest.",
          },
          [],
        ),
      ].map((row) => tagged('forged-vote', row)),
      tagged(
        'signed-by-client',
        executedRow(
          {
            name: 'two clients sign commits, in their own names',
            calls: [prePrepareA, ...preparesBy('S1', 'S3'), ...commitsBy('C1', 'C2')],
            because: 'The signatures are valid, but the signers are not replicas.',
          },
          [],
        ),
      ),
      executedRow(
        {
          name: "S4 forges S3's commit for another request, and then valid commits arrive",
          calls: [
            prePrepareA,
            ...preparesBy('S1', 'S3'),
            deliverCommit(signedBy('S4', b.commit('S3'))),
            ...commitsBy('S1', 'S3'),
          ],
          because: 'The valid commits of S1, S2 and S3 are a quorum. A forged vote must not cancel any of them.',
        },
        executedAtSeq1,
      ),
    ],
  }));

// Execution.

/** Delivers all messages that S2 needs to prepare `request` at `seq`. S1 must be the view's primary. */
function prepareCalls(request: Signed<PbftRequest>, seq: number, view = 0): readonly Call[] {
  const messages = pbftMessages(request, { seq, view });
  return [
    deliverPrePrepare(messages.prePrepare('S1')),
    ...['S1', 'S3'].map((id) => deliverPrepare(messages.prepare(id))),
  ];
}

/** Delivers all messages that S2 needs to commit `request` at `seq`. */
function commitCalls(request: Signed<PbftRequest>, seq: number, view = 0): readonly Call[] {
  const messages = pbftMessages(request, { seq, view });
  return [...prepareCalls(request, seq, view), ...['S1', 'S3', 'S4'].map((id) => deliverCommit(messages.commit(id)))];
}

test('executes requests in sequence number order', async () => {
  await table({
    rule: pbftRules.order,
    rows: [
      tagged(
        'gap-before-commit',
        executedRow(
          {
            name: 'sequence number 2 is committed, but 1 is not',
            calls: commitCalls(requestB, 2),
            because: 'No later request may be executed before sequence number 1.',
          },
          [],
        ),
      ),
      tagged(
        ['committed-out-of-order', 'first-committed-last'],
        executedRow(
          {
            name: 'sequence number 2 is committed before 1',
            calls: [...commitCalls(requestB, 2), ...commitCalls(requestA, 1)],
            because: 'Sequence number 2 must wait until 1 is committed. Then the replica must execute both, in order.',
          },
          [...executedAtSeq1, { seq: 2, request: requestB }],
        ),
      ),
      tagged(
        ['committed-out-of-order', 'first-committed-last'],
        executedRow(
          {
            name: 'sequence numbers 3, 2 and 1 are committed in this order',
            calls: [...commitCalls(request9, 3), ...commitCalls(requestB, 2), ...commitCalls(requestA, 1)],
            because: 'The replica must execute all three as soon as sequence number 1 is committed.',
          },
          [...executedAtSeq1, { seq: 2, request: requestB }, { seq: 3, request: request9 }],
        ),
      ),
      executedRow(
        {
          name: 'sequence number 2 has commits but is not prepared; then 1 is committed',
          calls: [...commitCalls(requestB, 2).filter(({ call }) => call !== 'onPrepare'), ...commitCalls(requestA, 1)],
          because: 'Sequence number 2 is next, but this replica must prepare it before executing it.',
        },
        executedAtSeq1,
      ),
      executedRow(
        {
          name: 'two requests are already executed',
          state: { lastExecuted: 2 },
          calls: commitCalls(request9, 3),
          because: 'Requests are executed in order, and sequence number 3 is next.',
        },
        [{ seq: 3, request: request9 }],
      ),
      executedRow(
        {
          name: 'the highest allowed sequence number',
          state: { high: 1 },
          calls: commitCalls(requestA, 1),
          because: 'The high watermark itself is allowed, so votes for it count, too.',
        },
        executedAtSeq1,
      ),
      executedRow(
        {
          name: 'nine requests are already executed and covered by the low watermark',
          state: { lastExecuted: 9, low: 9, high: 19 },
          calls: commitCalls(request9, 10),
          because: 'Requests are executed in order, and sequence number 10 is next.',
        },
        [{ seq: 10, request: request9 }],
      ),
      tagged(
        'committed-out-of-order',
        executedRow(
          {
            name: 'eight requests are already executed; sequence number 10 is committed before 9',
            state: { lastExecuted: 8, low: 8, high: 18 },
            // Omits the last commit, which exceeds the quorum and would give the solution a second chance to execute.
            calls: [...commitCalls(requestB, 10), ...commitCalls(requestA, 9).slice(0, -1)],
            because: 'The replica must execute sequence number 9 as soon as it is committed, and 10 right after it.',
          },
          [
            { seq: 9, request: requestA },
            { seq: 10, request: requestB },
          ],
        ),
      ),
      {
        ...executedRow(
          {
            name: 'sequence numbers 1 and 2 are committed',
            calls: [...commitCalls(requestA, 1), ...commitCalls(requestB, 2)],
            because: 'lastExecuted is the sequence number up to which everything has been executed.',
            explains: ['state'],
          },
          [...executedAtSeq1, { seq: 2, request: requestB }],
        ),
        leaves: { lastExecuted: 2 },
      },
    ],
  });
  await table({
    rule: pbftRules.requests,
    rows: [
      assignmentRow(
        {
          name: 'two requests',
          calls: [...bothRequests.map(deliverRequest), ...backupVotes(requestA)],
          because: 'The second request gets the next sequence number.',
        },
        [
          { seq: 1, request: requestA },
          { seq: 2, request: requestB },
        ],
      ),
      assignmentRow(
        {
          name: 'a client sends request 10 after the backups have voted for its request 9',
          calls: [deliverRequest(request9), ...backupVotes(request9), deliverRequest(request10)],
          because: 'Timestamp 10 is later than timestamp 9, so this is a new request.',
        },
        [
          { seq: 1, request: request9 },
          { seq: 2, request: request10 },
        ],
      ),
    ],
  });
  await table({
    rule: pbftRules.prePrepare,
    rows: [
      tagged(
        'conflicting-pre-prepare',
        rejectsRow({
          name: 'a second request for the same sequence number, after prepares and commits for the first',
          before: commitCalls(requestA, 1),
          prePrepare: b.prePrepare(),
          because:
            'A backup must accept the first valid pre-prepare for a view and sequence number, and no other digest after that.',
        }),
      ),
    ],
  });
  await table({
    rule: pbftRules.order,
    rows: Object.entries({
      'a prepare': [prePrepareA, ...commitsBy('S3', 'S4'), ...preparesBy('S1', 'S3')],
      'its pre-prepare': [...commitsBy('S3', 'S4'), ...preparesBy('S1', 'S3'), prePrepareA],
    }).map(([last, calls]) =>
      executedRow(
        {
          name: `sequence number 2 is committed; the last message for 1 is ${last}`,
          calls: [...commitCalls(requestB, 2), ...calls],
          because:
            'Whichever message completes sequence number 1, the replica must then execute both requests, in order.',
        },
        [...executedAtSeq1, { seq: 2, request: requestB }],
      ),
    ),
  });
});

const repliesIn = (
  outcomes: readonly Outcome[],
): readonly { readonly to: NodeId; readonly message: Signed<PbftReply> }[] =>
  sentBy(outcomes, 'reply') as unknown as readonly { readonly to: NodeId; readonly message: Signed<PbftReply> }[];

const checkReply: NonNullable<ReplicaRow['check']> = (outcomes) => {
  const found = repliesIn(outcomes).filter(({ to }) => to === 'C1');
  const [first] = found;
  if (!first) {
    const [misaddressed] = repliesIn(outcomes);
    return {
      kind: 'client-reply',
      message: 'it sent no reply to C1',
      wrong: misaddressed
        ? wrong.effect(misaddressed, 'to', outcomes)
        : wrong.missing('send', { type: 'reply', to: 'C1' }),
    };
  }
  const expected = {
    type: 'reply',
    view: outcomes[0]?.state.view,
    timestamp: 1,
    client: 'C1',
    replica: 'S2',
    result: appliedBy(outcomes)[0]?.result,
  };
  const incorrect = found.find(
    ({ message }) =>
      !isSignedBy('S2', message) ||
      Object.entries(expected).some(
        ([field, value]) => canonicalText(message[field as keyof PbftReply]) !== canonicalText(value),
      ),
  );
  if (!incorrect) return undefined;
  const fields = Object.keys(expected).map((field) => [field, incorrect.message[field as keyof PbftReply]]);
  return {
    kind: 'client-reply',
    message:
      describeDifferences('reply', Object.fromEntries(fields), expected) ||
      'its reply to C1 has no valid signature from S2',
    wrong: wrong.effect(incorrect, differingFieldPath(incorrect.message, expected)[0] ?? 'signature', outcomes),
  };
};

test('executes each request once and replies to its client', async () => {
  await table({
    rule: pbftRules.order,
    rows: [
      executedRow(
        {
          name: 'one committed request',
          calls: commitCalls(requestA, 1),
          because: 'The client gets the result, signed by this replica.',
          explains: ['client-reply'],
        },
        executedAtSeq1,
        checkReply,
      ),
      executedRow(
        {
          name: 'a request on a state machine that already holds data',
          state: { machine: { x: 'before' } },
          calls: commitCalls(requestA, 1),
          because: 'The reply must carry the result of executing the request.',
          explains: ['client-reply'],
        },
        executedAtSeq1,
        checkReply,
      ),
      executedRow(
        {
          name: 'a request whose result is 0',
          state: { machine: { x: 0 } },
          calls: commitCalls(requestA, 1),
          because: 'The reply must carry the result of executing the request.',
          explains: ['client-reply'],
        },
        executedAtSeq1,
        checkReply,
      ),
      executedRow(
        {
          name: 'a request in view 4',
          state: { view: 4 },
          calls: commitCalls(requestA, 1, 4),
          because: 'The replica must execute the request, and reply with its current view.',
        },
        executedAtSeq1,
        checkReply,
      ),
      tagged(
        'duplicate-request',
        executedRow(
          {
            name: 'one request is committed at two sequence numbers',
            calls: [...commitCalls(requestA, 1), ...commitCalls(requestA, 2)],
            because: 'A request is executed once, even if it is committed at two sequence numbers.',
          },
          executedAtSeq1,
        ),
      ),
      executedRow(
        {
          name: 'one request is committed at sequence numbers 1 and 2, and another at 3',
          calls: [...commitCalls(requestA, 1), ...commitCalls(requestA, 2), ...commitCalls(request9, 3)],
          because: 'The replica must skip the duplicate at sequence number 2, and continue with 3.',
        },
        [...executedAtSeq1, { seq: 3, request: request9 }],
      ),
      tagged(
        'behind-duplicate',
        executedRow(
          {
            name: 'sequence number 3 waits for a request that is committed at both 1 and 2',
            // Omits the last commit, which exceeds the quorum and would give the solution a second chance to execute.
            calls: [...commitCalls(request9, 3), ...commitCalls(requestA, 2), ...commitCalls(requestA, 1).slice(0, -1)],
            because:
              'The replica must execute 1, skip the duplicate at 2, and execute 3 in the same call, because no further message may arrive.',
          },
          [...executedAtSeq1, { seq: 3, request: request9 }],
        ),
      ),
      tagged(
        'duplicate-request',
        executedRow(
          {
            name: 'an older request from the same client',
            calls: [...commitCalls(request10, 1), ...commitCalls(request9, 2)],
            because: "The replica must execute request 10, and must then skip the same client's older request.",
          },
          [{ seq: 1, request: request10 }],
        ),
      ),
      tagged(
        'duplicate-request',
        executedRow(
          {
            name: 'an older request is committed between a request and its duplicate',
            calls: [...commitCalls(request10, 1), ...commitCalls(request9, 2), ...commitCalls(request10, 3)],
            because: 'The replica must execute request 10 once. Skipping request 9 must not make it forget request 10.',
          },
          [{ seq: 1, request: request10 }],
        ),
      ),
      executedRow(
        {
          name: 'two clients use the same timestamp',
          calls: [...commitCalls(requestA, 1), ...commitCalls(requestB, 2)],
          because: 'Timestamps are per client.',
        },
        [...executedAtSeq1, { seq: 2, request: requestB }],
      ),
      executedRow(
        {
          name: 'the client retries a committed request',
          calls: [...commitCalls(requestA, 1), deliverRequest(requestA), deliverRequest(requestA)],
          because: 'The replica must execute the request once and reply. After a retry, it may only resend the reply.',
        },
        executedAtSeq1,
        checkReply,
      ),
      executedRow(
        {
          name: 'duplicate commits arrive after the request is committed',
          calls: [...commitCalls(requestA, 1), ...commitsBy('S1', 'S3', 'S4')],
          because: 'The replica must execute a committed request exactly once.',
        },
        executedAtSeq1,
      ),
    ],
  });
  await sample(fourReplicaTarget, 6);
});

// The client.

type ReplySpec = Partial<PbftReply> & { readonly by: NodeId; readonly result: Plain };

const reply = ({ by: signer, ...fields }: ReplySpec): Call => ({
  call: 'onReply',
  with: signedBy(signer, { type: 'reply', view: 0, timestamp: 3, client: 'C1', replica: signer, ...fields }),
});

function clientRow(
  name: string,
  replies: readonly (ReplySpec | Call)[],
  expected: { readonly result: Plain } | undefined,
  because: string,
  servers = fourReplicas,
): Row<PbftClientState> {
  return {
    name,
    self: 'C1',
    servers,
    state: { request: requestOf('C1', 3), timestamp: 3 },
    calls: replies.map((item) => ('call' in item ? item : reply(item))),
    check: (outcomes) => {
      const results = outcomes.map((outcome) => outcome.result);
      const actual = results.at(-1);
      const early = results.slice(0, -1).find((item) => item !== undefined);
      if (early !== undefined)
        return {
          kind: 'wrong-result',
          message: `it returned ${canonicalText(early)} before it had f + 1 valid matching replies; expected undefined`,
          callNumber: results.indexOf(early) + 1,
          wrong: attributeToCall(results.indexOf(early), wrong.result()),
        };
      if (expected === undefined)
        return actual === undefined
          ? undefined
          : {
              kind: 'wrong-result',
              message: `it returned ${canonicalText(actual)} without f + 1 valid matching replies; expected undefined`,
              wrong: wrong.result(),
            };
      if (typeof actual !== 'object' || actual === null || !('result' in actual))
        return plainProblem(
          `it returned ${canonicalText(actual)}; expected ${canonicalText(expected)}`,
          wrong.result(),
        );
      return canonicalText(actual.result) === canonicalText(expected.result)
        ? undefined
        : {
            kind: 'wrong-result',
            message: `it returned the result ${canonicalText(actual.result)}; expected ${canonicalText(expected.result)}`,
            wrong: wrong.result('result'),
          };
    },
    because,
  };
}

const overlappingRepliesRow: Row<PbftClientState> = {
  ...clientRow(
    'a matching reply arrives while the first one is being handled',
    [overlapping(reply({ by: 'S1', result: 'ok' })), { ...reply({ by: 'S3', result: 'ok' }), thenMs: 1000 }],
    { result: 'ok' },
    'Both replies count. Other replies are handled during an await, so read and change state.replies together.',
  ),
  // Either call may be the one that returns the result.
  check: (outcomes) =>
    outcomes
      .flatMap(({ effects }) => effects)
      .some((effect) => effect.kind === 'answer' && (effect.reply as Partial<PbftReply> | undefined)?.result === 'ok')
      ? undefined
      : plainProblem('neither call returned the result "ok", although f + 1 replicas have sent it', wrong.result()),
};

const tamperedReply: Call = {
  call: 'onReply',
  with: { ...(reply({ by: 'S2', result: 'no' }).with as object), result: 'ok' },
};

test('makes the client wait for f + 1 matching replies', async () => {
  await table({
    rule: pbftRules.replies,
    rows: [
      tagged(
        ['single-supporter', 'too-few-replies'],
        clientRow(
          'one reply',
          [{ by: 'S1', result: 'ok' }],
          undefined,
          'One reply is not enough, because that replica may be Byzantine.',
        ),
      ),
      clientRow(
        'two matching replies',
        [
          { by: 'S1', result: 'ok' },
          { by: 'S3', result: 'ok' },
        ],
        { result: 'ok' },
        'Any f + 1 replicas include at least one correct replica.',
      ),
      tagged(
        'too-few-replies',
        clientRow(
          'a Byzantine replica replies first',
          [
            { by: 'S4', result: 'a lie' },
            { by: 'S1', result: 'ok' },
            { by: 'S3', result: 'ok' },
          ],
          { result: 'ok' },
          "Two replicas (f + 1) report the same result, so the differing reply doesn't matter.",
        ),
      ),
      tagged(
        ['single-supporter', 'too-few-replies'],
        clientRow(
          'two different replies',
          [
            { by: 'S4', result: 'a lie' },
            { by: 'S1', result: 'ok' },
          ],
          undefined,
          "The two replies differ, and the client can't tell which one is correct.",
        ),
      ),
      tagged(
        ['single-supporter', 'too-few-replies'],
        clientRow(
          'one replica replies twice',
          [
            { by: 'S4', result: 'a lie' },
            { by: 'S4', result: 'a lie' },
          ],
          undefined,
          'Repeated replies from one replica count once.',
        ),
      ),
      tagged(
        'forged-reply',
        clientRow(
          'one replica signs replies under two names',
          [
            { by: 'S4', result: 'a lie' },
            { by: 'S4', replica: 'S3', result: 'a lie' },
          ],
          undefined,
          'The same replica signed both replies, so they count once.',
        ),
      ),
      tagged(
        'signed-by-client',
        clientRow(
          'another client replies',
          [
            { by: 'S4', result: 'a lie' },
            { by: 'C2', result: 'a lie' },
          ],
          undefined,
          'C2 is not a replica, so only one of the replies counts.',
        ),
      ),
      tagged(
        'forged-reply',
        clientRow(
          'a reply that was changed in transit',
          [{ by: 'S1', result: 'ok' }, tamperedReply],
          undefined,
          'S2 has not signed this result.',
        ),
      ),
      tagged(
        'too-few-replies',
        clientRow(
          'a reply to an older request',
          [
            { by: 'S1', result: 'ok' },
            { by: 'S3', timestamp: 2, result: 'ok' },
          ],
          undefined,
          "A reply to a different request doesn't count.",
        ),
      ),
      tagged(
        'too-few-replies',
        clientRow(
          'a reply to another client',
          [
            { by: 'S1', result: 'ok' },
            { by: 'S3', client: 'C2', result: 'ok' },
          ],
          undefined,
          "A reply to a different request doesn't count.",
        ),
      ),
      clientRow(
        'two matching replies with the result null',
        [
          { by: 'S1', result: null },
          { by: 'S3', result: null },
        ],
        { result: null },
        'Null is a result like any other.',
      ),
      clientRow(
        'results that contain arrays and objects',
        [
          { by: 'S1', result: { a: 1, b: [2] } },
          { by: 'S3', result: { b: [2], a: 1 } },
        ],
        { result: { a: 1, b: [2] } },
        'Results are equal regardless of the order of their keys.',
      ),
      tagged(
        'too-few-replies',
        clientRow(
          'seven replicas, two matching replies',
          [
            { by: 'S1', result: 'ok' },
            { by: 'S3', result: 'ok' },
          ],
          undefined,
          'With f = 2, two matching replies may both come from Byzantine replicas.',
          sevenReplicas,
        ),
      ),
      clientRow(
        'seven replicas, three matching replies',
        [
          { by: 'S1', result: 'ok' },
          { by: 'S7', result: 'a lie' },
          { by: 'S3', result: 'ok' },
          { by: 'S4', result: 'ok' },
        ],
        { result: 'ok' },
        'With f = 2, at least one of three matching replies comes from a correct replica.',
        sevenReplicas,
      ),
      clientRow(
        'ten replicas, four matching replies',
        ['S10', 'S1', 'S2', 'S3'].map((by) => ({ by, result: 'ok' })),
        { result: 'ok' },
        'With f = 3, at least one of four matching replies comes from a correct replica.',
        thirtyOneReplicas.slice(0, 10),
      ),
      clientRow(
        '31 replicas, two matching replies',
        [
          { by: 'S1', result: 'ok' },
          { by: 'S3', result: 'ok' },
        ],
        undefined,
        'With f = 10, ten matching replies may all come from Byzantine replicas.',
        thirtyOneReplicas,
      ),
      clientRow(
        'one result is a number, and the other is a similar string',
        [
          { by: 'S1', result: 1 },
          { by: 'S4', result: '1' },
        ],
        undefined,
        'A number and a string are different results.',
      ),
      overlappingRepliesRow,
    ],
  });
  await sample(clientTarget, 20);
});

// The size of a quorum.

test('requires 2f + 1 votes in both phases', async () => {
  await table({
    rule: pbftRules.prepared,
    rows: [
      tagged(
        'one-prepare-short',
        isPreparedRow(
          {
            name: 'seven replicas: prepares from S2, S3, S4 and the primary',
            servers: sevenReplicas,
            calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4')],
            because:
              "Only 2f − 1 backups have sent a prepare, but 2f are required. A prepare from the primary doesn't count.",
          },
          false,
        ),
      ),
      tagged(
        'mixed-digests',
        isPreparedRow(
          {
            name: 'seven replicas: prepares arrive for digests A, B and A',
            servers: sevenReplicas,
            calls: [prePrepareA, ...preparesBy('S1', 'S3'), deliverPrepare(b.prepare('S4')), ...preparesBy('S5')],
            because: 'Including S2, three backups have prepared this digest, but 2f = 4 are required.',
          },
          false,
        ),
      ),
    ],
  });
  await table({
    rule: pbftRules.committed,
    rows: [
      tagged(
        'one-commit-short',
        executedRow(
          {
            name: 'seven replicas: prepared, and four commits',
            servers: sevenReplicas,
            calls: [prePrepareA, ...preparesBy('S1', 'S3', 'S4', 'S5'), ...commitsBy('S3', 'S4', 'S5')],
            because: 'Including its own, the replica has four commits, but needs 2f + 1 = 5.',
          },
          [],
        ),
      ),
    ],
  });
  await sample(replicaTarget, 14);
});
