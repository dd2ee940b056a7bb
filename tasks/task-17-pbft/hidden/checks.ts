import { attributeToCall, canonicalText, describeDifferences, differingFieldPath } from '#harness/suite';
import { digest, isSignedBy, plainProblem, sentBy, wrong } from '#harness/suite';
import type { CallOutcome, Check, CheckResult, WrongFact } from '#harness/suite';
import type { NodeId, PbftClientState, PbftReply, PbftRequest } from '#tasks/task-17-pbft';
import type { PbftState, Plain, PrePrepare, Signed } from '#tasks/task-17-pbft';
import { fourReplicas } from './calls.ts';

export type Outcome = CallOutcome<PbftState>;

/** The fields that pre-prepares, prepares and commits share. */
export type PhaseMessage = Signed<{
  readonly type: string;
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
}>;

interface Sent {
  readonly to: NodeId;
  readonly message: PhaseMessage;
}

/** The replica under test, and all replicas of its cluster. */
interface Member {
  readonly self: NodeId;
  readonly servers: readonly NodeId[];
}

/** A sequence number that the primary gives to a request. `view` defaults to 0. */
export interface Assignment {
  readonly view?: number;
  readonly seq: number;
  readonly request: Signed<PbftRequest>;
}

interface Applied {
  readonly index: number;
  readonly entry: PbftRequest;
  readonly result: unknown;
}

export interface Executed {
  readonly seq: number;
  readonly request: PbftRequest;
}

const appliedBy = (outcomes: readonly Outcome[]): readonly Applied[] =>
  outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.kind === 'apply' ? [effect as unknown as Applied] : [])),
  );

/** Requires the copies of one message to go to every other replica. */
function checkMulticast({ self, servers }: Member, copies: readonly Sent[]): CheckResult {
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

/** States why `peer` got no pre-prepare with this number. The request may have got another one. */
function findMissingPrePrepare(outcomes: readonly Outcome[], peer: NodeId, { seq, request }: Executed): WrongFact {
  const sent = sentBy<PhaseMessage>(outcomes, 'pre-prepare');
  const misnumbered = sent.find(({ to, message }) => to === peer && message.digest === digest(request));
  if (misnumbered) return wrong.effect(misnumbered, 'seq', outcomes);
  const isPartial = sent.some(({ message }) => message.seq === seq);
  return wrong.missing('send', { type: 'pre-prepare', seq, ...(isPartial && { to: peer }) });
}

/** Requires exactly these sequence numbers to be assigned, each with a signed pre-prepare to every backup. */
export function checkAssigned(self: NodeId, assigned: readonly Assignment[]): Check<PbftState> {
  return (outcomes) => {
    const sent = sentBy<PhaseMessage>(outcomes, 'pre-prepare');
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
  };
}

/** Requires only consecutive sequence numbers, because a repeated request may or may not get a second one. */
export const checkNoGaps: Check<PbftState> = (outcomes) => {
  const sent = sentBy<PhaseMessage>(outcomes, 'pre-prepare');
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
export const checkNoReuse: Check<PbftState> = (outcomes) => {
  const sent = sentBy<PhaseMessage>(outcomes, 'pre-prepare');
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

export const preparedDigests = (outcomes: readonly Outcome[], view: number, seq: number): readonly string[] => [
  ...new Set(
    sentBy<PhaseMessage>(outcomes, 'prepare')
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
  const flawed = sentBy<PhaseMessage>(outcomes.slice(-1), type).find(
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

/** Requires a signed prepare that matches the pre-prepare to go to all other replicas. */
export function checkAccepted(member: Member, { view, seq, digest: proposedDigest }: PrePrepare): Check<PbftState> {
  const { self } = member;
  return (outcomes) => {
    if (!preparedDigests(outcomes, view, seq).includes(proposedDigest))
      return {
        kind: 'not-accepted',
        message: `it sends no prepare for view ${view}, sequence number ${seq} and this digest`,
        wrong: findMissingVote(outcomes, 'prepare', { view, seq, digest: proposedDigest }),
      };
    const incorrect = sentBy<PhaseMessage>(outcomes, 'prepare').find(
      ({ message }) =>
        !isSignedBy(self, message) || (message as unknown as { readonly replica: unknown }).replica !== self,
    );
    if (!incorrect) return checkMulticast(member, sentBy<PhaseMessage>(outcomes, 'prepare'));
    return plainProblem(
      `its prepare is ${canonicalText(incorrect.message)}; expected replica ${self} and a valid signature from ${self}`,
      wrongSender(incorrect, self, outcomes),
    );
  };
}

/**
 * Forbids a prepare with the pre-prepare's digest. If the pre-prepare is the row's only message, forbids any prepare.
 */
export function checkRejected(
  { view, seq, digest: proposedDigest }: PrePrepare,
  isOnlyMessage: boolean,
): Check<PbftState> {
  return (outcomes) => {
    const sent = sentBy<PhaseMessage>(outcomes, 'prepare').find(
      ({ message }) => isOnlyMessage || message.digest === proposedDigest,
    );
    return (
      sent && {
        kind: 'unexpected-prepare',
        message: `it sent a prepare; expected it to reject this pre-prepare for view ${view}, sequence number ${seq}`,
        wrong: wrong.effect(sent, undefined, outcomes),
      }
    );
  };
}

/**
 * Requires a signed commit with these fields to go to all other replicas if `isPrepared`, and forbids one otherwise.
 */
export function checkCommit(
  member: Member,
  { view, seq, digest: expectedDigest }: Pick<PrePrepare, 'view' | 'seq' | 'digest'>,
  isPrepared: boolean,
): Check<PbftState> {
  const { self } = member;
  const commitsIn = (outcomes: readonly Outcome[]): readonly Sent[] =>
    sentBy<PhaseMessage>(outcomes, 'commit').filter(
      ({ message }) => message.view === view && message.seq === seq && message.digest === expectedDigest,
    );
  return (outcomes) => {
    const commits = commitsIn(outcomes);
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
        callNumber: outcomes.findIndex((outcome) => commitsIn([outcome]).length > 0) + 1,
        wrong: wrong.effect(commits[0] as Sent, undefined, outcomes),
      };
    const incorrect = commits.find(
      ({ message }) =>
        !isSignedBy(self, message) || (message as unknown as { readonly replica: unknown }).replica !== self,
    );
    if (!incorrect) return isPrepared ? checkMulticast(member, commits) : undefined;
    return plainProblem(
      `its commit is ${canonicalText(incorrect.message)}; expected replica ${self} and a valid signature from ${self}`,
      wrongSender(incorrect, self, outcomes),
    );
  };
}

const formatExecuted = (list: readonly Executed[]): string =>
  list
    .map(({ seq, request: { client, timestamp } }) => `${client}'s request ${timestamp} at sequence number ${seq}`)
    .join(', then ') || 'nothing';

/** Finds the first difference between the executions that happened and those that were due. */
export function findWrongExecution(executed: readonly Executed[], due: readonly Executed[]): WrongFact {
  const isSameRequest = ({ request }: Executed, other: Executed | undefined): boolean =>
    request.client === other?.request.client && request.timestamp === other.request.timestamp;
  const index = executed.findIndex((one, i) => one.seq !== due[i]?.seq || !isSameRequest(one, due[i]));
  const [actual, expected] = [executed[index], due[index]];
  if (!actual) return wrong.missing('execute', { index: due[executed.length]?.seq });
  if (isSameRequest(actual, expected)) return wrong.action('execute', { index: actual.seq }, 'index');
  return wrong.action('execute', { index: actual.seq }, actual.seq === expected?.seq ? 'entry' : undefined);
}

/** Requires exactly these requests to be executed, in order. */
export function checkExecuted(expected: readonly Executed[]): Check<PbftState> {
  return (outcomes) => {
    const executed = appliedBy(outcomes).map(({ index, entry }) => ({ seq: index, request: entry }));
    const actual = formatExecuted(executed);
    if (actual === formatExecuted(expected)) return undefined;
    return {
      kind: executed.length === 0 ? 'no-execution' : 'wrong-execution',
      message: `it executes ${actual}; expected ${formatExecuted(expected)}`,
      details: {
        count: executed.length,
        isFirstCorrect: formatExecuted(executed.slice(0, 1)) === formatExecuted(expected.slice(0, 1)),
      },
      wrong: findWrongExecution(executed, expected),
    };
  };
}

/** Requires S2 to send C1 a signed reply to request A, with S2's view and the result of the execution. */
export const checkReply: Check<PbftState> = (outcomes) => {
  const found = sentBy<Signed<PbftReply>>(outcomes, 'reply').filter(({ to }) => to === 'C1');
  const [first] = found;
  if (!first) {
    const [misaddressed] = sentBy<Signed<PbftReply>>(outcomes, 'reply');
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

/** Requires the client's last call to return `expected`, and every earlier call to return undefined. */
export function checkClientResult(expected: { readonly result: Plain } | undefined): Check<PbftClientState> {
  return (outcomes) => {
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
      return plainProblem(`it returned ${canonicalText(actual)}; expected ${canonicalText(expected)}`, wrong.result());
    return canonicalText(actual.result) === canonicalText(expected.result)
      ? undefined
      : {
          kind: 'wrong-result',
          message: `it returned the result ${canonicalText(actual.result)}; expected ${canonicalText(expected.result)}`,
          wrong: wrong.result('result'),
        };
  };
}
