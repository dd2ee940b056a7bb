// Checks a replica in a generated row. It records the messages that the replica receives, and works out from them what
// the replica may and must have done.

import { canonicalText, differingFieldPath, digest, isSignedBy, plainProblem, wrong } from '#harness/suite';
import type { CheckResult, WrongFact } from '#harness/suite';
import type { NodeId, PbftCommit, PbftPrepare, PbftRequest, PbftState, PrePrepare, Signed } from '#tasks/task-17-pbft';
import { findWrongExecution, type Outcome } from './checks.ts';

export type Incoming = Signed<PbftRequest | PrePrepare | PbftPrepare | PbftCommit>;

const phaseTypes: readonly unknown[] = ['pre-prepare', 'prepare', 'commit'];

/** The replica under test and its cluster. Everything up to `low` has been executed. */
export interface Replica extends Pick<PbftState, 'view' | 'low' | 'high'> {
  readonly self: NodeId;
  readonly servers: readonly NodeId[];
  readonly primary: NodeId;
  readonly f: number;
  readonly byzantineIds: readonly NodeId[];
}

/**
 * Whether to test that the replica may act, or that it must act. The two differ because a design may ignore a Byzantine
 * replica's votes, and may wait for a prepare from the primary.
 */
type Strictness = 'may' | 'must';

/** Everything that the replica has received and done so far. */
interface History extends Replica {
  /** Only messages with a valid signature. */
  readonly received: Incoming[];
  readonly accepted: Map<number, PrePrepare>;
  readonly sent: { readonly to: NodeId; readonly message: Readonly<Record<string, unknown>> }[];
  readonly executed: { readonly index: number; readonly entry: PbftRequest; readonly result: unknown }[];
}

/**
 * Returns a check to call after each message, in delivery order. It fails if the replica has omitted an action that the
 * protocol requires, or has taken a forbidden action.
 */
export function createReplicaCheck(replica: Replica): (message: Incoming, outcome: Outcome) => CheckResult {
  const history: History = { ...replica, received: [], accepted: new Map(), sent: [], executed: [] };
  return (message, { effects, state }) => {
    receive(history, message);
    for (const effect of effects) {
      if (effect.kind === 'send') history.sent.push({ to: effect.to, message: { ...effect.message } });
      if (effect.kind === 'apply') history.executed.push(effect as unknown as History['executed'][number]);
    }
    return checkPhaseMessages(history) ?? checkExecution(history, state.lastExecuted) ?? checkReplies(history);
  };
}

/**
 * Records a validly signed message, and any pre-prepare that the replica must accept as a result. Assumes that a
 * primary gets each request once, after it has executed the previous request.
 */
function receive({ self, primary, view, low, high, received, accepted }: History, message: Incoming): void {
  if (!isSignedBy(message.signer, message)) return;
  received.push(message);
  const accept = (seq: number, request: Signed<PbftRequest>): void => {
    if (seq > low && seq <= high && !accepted.has(seq) && isSignedBy(request.client, request))
      accepted.set(seq, { type: 'pre-prepare', view, seq, digest: digest(request), request });
  };
  if (message.type === 'request' && self === primary) accept(low + accepted.size + 1, message);
  if (message.type !== 'pre-prepare' || message.signer !== primary || message.view !== view) return;
  if (message.digest === digest(message.request)) accept(message.seq, message.request);
}

/** Returns the replicas with a matching vote, including this one. */
function votersFor(
  history: History,
  type: 'prepare' | 'commit',
  slot: PrePrepare,
  strictness: Strictness,
): readonly NodeId[] {
  const signers = history.received
    .filter(
      (vote) => vote.type === type && vote.seq === slot.seq && vote.view === slot.view && vote.digest === slot.digest,
    )
    .map(({ signer }) => signer)
    .filter((id) => strictness === 'may' || !history.byzantineIds.includes(id));
  return history.servers.filter((id) => id === history.self || signers.includes(id));
}

function isPrepared(history: History, slot: PrePrepare, strictness: Strictness): boolean {
  const { primary, f } = history;
  const voters = votersFor(history, 'prepare', slot, strictness);
  return strictness === 'may' ? voters.filter((id) => id !== primary).length >= 2 * f : voters.length > 2 * f;
}

function checkPhaseMessages(history: History): CheckResult {
  const { self, primary, servers, accepted, sent } = history;
  const ownMessages = sent.filter(({ message }) => phaseTypes.includes(message['type']) && message['signer'] === self);
  for (const { to, message } of ownMessages) {
    const slot = accepted.get(Number(message['seq']));
    if (!slot || slot.digest !== message['digest'] || slot.view !== message['view'])
      return plainProblem(
        `it sent a ${String(message['type'])} for sequence number ${String(message['seq'])} of view ${String(message['view'])}, but it must not accept that request for this slot`,
        wrong.effect({ to, message }),
      );
  }
  for (const slot of accepted.values()) {
    const missingRecipients = (type: string): readonly NodeId[] => {
      const copies = ownMessages.filter(({ message }) => message['type'] === type && message['seq'] === slot.seq);
      return servers.filter((id) => id !== self && !copies.some(({ to }) => to === id));
    };
    const missingSend = (type: string): WrongFact => {
      const [to, ...others] = missingRecipients(type);
      const isPartial = others.length < servers.length - 2;
      return wrong.missing('send', { type, view: slot.view, seq: slot.seq, ...(isPartial && { to }) });
    };
    const firstPhase = self === primary ? 'pre-prepare' : 'prepare';
    if (missingRecipients(firstPhase).length > 0)
      return plainProblem(
        `it has a valid request for sequence number ${slot.seq}, but has sent no ${firstPhase} to ${missingRecipients(firstPhase).join(', ')}`,
        missingSend(firstPhase),
      );
    const withoutCommit = missingRecipients('commit');
    if (withoutCommit.length > 0 && isPrepared(history, slot, 'must'))
      return plainProblem(
        `sequence number ${slot.seq} is prepared, but the replica has sent no commit to ${withoutCommit.join(', ')}`,
        missingSend('commit'),
      );
    if (withoutCommit.length < servers.length - 1 && !isPrepared(history, slot, 'may'))
      return plainProblem(
        `it sent a commit for sequence number ${slot.seq} without matching prepares from ${2 * history.f} backups`,
        wrong.action('send', { type: 'commit', view: slot.view, seq: slot.seq }),
      );
  }
  return undefined;
}

/** Returns the committed slots before the first gap. */
function committedPrefix(history: History, strictness: Strictness): readonly PrePrepare[] {
  const slots: PrePrepare[] = [];
  for (let slot = history.accepted.get(history.low + 1); slot; slot = history.accepted.get(slot.seq + 1)) {
    if (
      !isPrepared(history, slot, strictness) ||
      votersFor(history, 'commit', slot, strictness).length <= 2 * history.f
    )
      break;
    slots.push(slot);
  }
  return slots;
}

function checkExecution(history: History, lastExecuted: number): CheckResult {
  const { low, executed } = history;
  const [required, allowed] = [committedPrefix(history, 'must'), committedPrefix(history, 'may')];
  if (lastExecuted < low + required.length)
    return plainProblem(
      `lastExecuted is ${lastExecuted}, although all sequence numbers up to ${low + required.length} are committed`,
      wrong.state('lastExecuted'),
    );
  if (lastExecuted > low + allowed.length)
    return plainProblem(
      `lastExecuted is ${lastExecuted}, although sequence number ${low + allowed.length + 1} is not committed`,
      wrong.state('lastExecuted'),
    );
  const isNew = ({ request: { client, timestamp } }: PrePrepare, i: number): boolean =>
    !allowed.slice(0, i).some(({ request }) => request.client === client && request.timestamp >= timestamp);
  const describe = (seq: number, { client, timestamp }: PbftRequest): string =>
    `${client}'s request ${timestamp} at number ${seq}`;
  const due = allowed.slice(0, lastExecuted - low).filter(isNew);
  const expected = due.map(({ seq, request }) => describe(seq, request)).join(', ');
  const actual = executed.map(({ index, entry }) => describe(index, entry)).join(', ');
  return actual === expected
    ? undefined
    : plainProblem(
        `it has executed ${actual || 'nothing'}; expected ${expected || 'nothing'}`,
        findWrongExecution(
          executed.map(({ index, entry }) => ({ seq: index, request: entry })),
          due,
        ),
      );
}

function checkReplies({ self, view, sent, executed }: History): CheckResult {
  const replies = sent.filter(({ message }) => message['type'] === 'reply');
  const describe = (to: NodeId, fields: Readonly<Record<string, unknown>>): string =>
    `${to} a reply with ${['view', 'timestamp', 'client', 'replica', 'result'].map((name) => `${name} ${canonicalText(fields[name])}`).join(', ')}`;
  const actual = replies.map(({ to, message }) => describe(to, message));
  const expected = executed.map(({ entry, result }) =>
    describe(entry.client, { view, replica: self, result, ...entry }),
  );
  const missing = expected.find((reply) => !actual.includes(reply));
  const unexpected = replies.find(({ to, message }) => !expected.includes(describe(to, message)));
  if (missing !== undefined) {
    const {
      entry: { client, timestamp },
      result,
    } = executed[expected.indexOf(missing)] as History['executed'][number];

    const [field = 'to'] = differingFieldPath(unexpected?.message, { view, timestamp, client, replica: self, result });
    return plainProblem(
      `it should have sent ${missing}`,
      unexpected ? wrong.effect(unexpected, field) : wrong.missing('send', { type: 'reply', to: client, timestamp }),
    );
  }

  return (
    unexpected &&
    plainProblem(
      `it sent ${describe(unexpected.to, unexpected.message)}, but it executed no matching request`,
      wrong.effect(unexpected),
    )
  );
}
