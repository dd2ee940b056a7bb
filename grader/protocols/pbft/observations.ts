import { canonicalText, isRecord } from '../../harness/kernel/plain.ts';
import { isClient, type Message, type NodeEvent, type NodeId } from '../../harness/node/node.ts';
import { primaryOf } from './assemble.ts';
import { isEvidence, type Evidence } from './evidence.ts';
import { isPbftMessage, type PbftReply, type PbftRequest } from './messages.ts';
import { ballotIn, ownBallot, requestKey, type Ballot } from './accessors.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { readAll, TraceReader, type ObservationSite, type TestTrace } from '../../harness/protocol/observations.ts';
import {
  emissionOf,
  type BeginEvent,
  type Emission,
  type StepEvent,
  type TypedEffect,
  type TypedEvent,
} from '../../harness/trace/typed-events.ts';
import type { PbftTypes } from './trace-types.ts';

/**
 * Facts about correct replicas and clients, extracted from failing runs to diagnose mistakes. A slot is a view and
 * sequence number. All lists are empty for other protocols.
 */
export interface PbftObservations {
  /** Each replica's first commit for a slot and digest, which claims a prepared certificate. */
  readonly certificates: readonly PreparedCertificate[];
  /** Prepares that conflict with the same backup's earlier prepare for that slot. */
  readonly secondPrepares: readonly ObservationSite[];
  /** Requests executed by replicas. */
  readonly executions: readonly Execution[];
  /** Results accepted by clients. */
  readonly results: readonly AcceptedResult[];
  /** Evidence that replicas reported, each item once per replica. */
  readonly accusations: readonly Accusation[];
}

/** The prepares that a replica had when it sent a commit. Counts are of distinct replicas. */
export interface PreparedCertificate extends ObservationSite {
  /** Number of backup prepares required. */
  readonly needed: number;
  /** Number of backups, including this replica, that signed a prepare for this digest. */
  readonly backups: number;
  /** Like `backups`, but for any digest. */
  readonly ofAnyDigest: number;
  /** Like `backups`, but counting claimed senders instead of signers. */
  readonly byName: number;
  /** Whether the replica had a matching prepare from the primary. */
  readonly withPrimary: boolean;
  /** Number of digests for which the replica sent a pre-prepare or prepare in this slot. */
  readonly accepted: number;
}

export interface Execution extends ObservationSite {
  /** Whether the replica had sent its own commit. */
  readonly isPrepared: boolean;
  readonly needed: number;
  /**
   * Number of commit signers, including this replica, for the best-supported digest. `ofAnyDigest` ignores the digest;
   * `byName` counts claimed senders.
   */
  readonly commits: number;
  readonly ofAnyDigest: number;
  readonly byName: number;
  /** Whether the sequence number doesn't directly follow the last one executed. */
  readonly isEarly: boolean;
  /** Whether the replica had already executed this request or a later one from the same client. */
  readonly isRepeated: boolean;
}

export interface AcceptedResult extends ObservationSite {
  readonly needed: number;
  /**
   * Number of replicas that signed this result for this request. `ofAnyResult` ignores the result, `ofAnyRequest`
   * ignores the request, and `byName` counts claimed senders.
   */
  readonly equal: number;
  readonly ofAnyResult: number;
  readonly ofAnyRequest: number;
  readonly byName: number;
}

export interface Accusation extends ObservationSite {
  /** The accused replica. */
  readonly culprit: NodeId;
  /**
   * The field that invalidates the evidence: a different signer, kind or slot (`place`), or an equal digest. Signatures
   * are not checked.
   */
  readonly flaw: 'signer' | 'kind' | 'place' | 'digest' | 'none in its fields';
}

type Reply = Signed<PbftReply>;
type Vote = Signed<Exclude<Ballot, { type: 'pre-prepare' }>>;

export function observePbft(traces: readonly TestTrace[]): PbftObservations {
  return readAll<PbftObservations>(traces, PbftObserver);
}

/** The messages that one node has sent and received. */
interface NodeHistory {
  readonly votes: Vote[];
  readonly replies: Reply[];
  readonly certified: Set<string>;
  /** For each slot, the digests for which the node sent a pre-prepare or prepare. */
  readonly acceptedDigests: Map<string, Set<string>>;
  readonly executed: Map<NodeId, number>;
  lastSeq: number;
  request: Signed<PbftRequest> | undefined;
}

class PbftObserver extends TraceReader<PbftTypes> implements PbftObservations {
  readonly certificates: PreparedCertificate[] = [];
  readonly secondPrepares: ObservationSite[] = [];
  readonly executions: Execution[] = [];
  readonly results: AcceptedResult[] = [];
  readonly accusations: Accusation[] = [];
  readonly #histories = new Map<NodeId, NodeHistory>();
  #faulty: readonly NodeId[] = [];
  #replicas = 0;
  #quorum = 0;
  #f = 0;

  read(event: TypedEvent<PbftTypes>): void {
    if (event.kind === 'begin') this.#onBegin(event);
    else if ('node' in event && this.#faulty.includes(event.node)) return;
    else if (event.kind === 'step') this.#onStep(event);
    const emission = emissionOf(event);
    if (emission) this.#onEffect(emission);
  }

  #onBegin({ states, adversaries = {} }: BeginEvent): void {
    this.#faulty = Object.keys(adversaries);
    this.#replicas = Object.keys(states).filter((id) => !isClient(id)).length;
    const config = Object.values(states)
      .map((state) => state['config'])
      .find(isRecord);
    this.#quorum = Number(config?.['quorum']);
    this.#f = Number(config?.['f']);
  }

  #onStep({ node, event, before, after }: StepEvent): void {
    this.#onReceive(node, event);
    if (after['reported'] === before['reported']) return;
    const known = new Set(evidenceIn(before['reported']).map(canonicalText));
    for (const evidence of evidenceIn(after['reported']))
      if (!known.has(canonicalText(evidence)))
        this.accusations.push({ ...this.at(node), culprit: evidence.first.signer, flaw: findFlaw(evidence) });
  }

  #historyOf(node: NodeId): NodeHistory {
    return this.#histories.getOrInsertComputed(node, () => ({
      votes: [],
      replies: [],
      certified: new Set(),
      acceptedDigests: new Map(),
      executed: new Map(),
      lastSeq: 0,
      request: undefined,
    }));
  }

  #onReceive(node: NodeId, event: NodeEvent): void {
    if (event.kind !== 'message') return;
    const { message } = event;
    const ballot = ballotIn(message);
    if (ballot && ballot.type !== 'pre-prepare') this.#historyOf(node).votes.push(ballot);
    if (isReply(message)) this.#historyOf(node).replies.push(message);
  }

  #onEffect({ node, effect }: Emission<TypedEffect<PbftTypes>>): void {
    if (effect.kind === 'apply') return this.#recordExecution(node, effect.index, effect.entry);
    if (effect.kind === 'answer' && isClient(node)) return this.#recordResult(node, effect.reply);
    if (effect.kind !== 'send') return;
    const { message } = effect;
    if (isClient(node) && isPbftMessage(message) && message.type === 'request') this.#historyOf(node).request = message;
    const ballot = ownBallot(message, node);
    if (!ballot) return;
    const history = this.#historyOf(node);
    const slot = `${ballot.view}/${ballot.seq}`;
    const acceptedDigests = history.acceptedDigests.get(slot) ?? new Set();
    if (
      ballot.type === 'prepare' &&
      acceptedDigests.size > 0 &&
      !acceptedDigests.has(ballot.digest) &&
      node !== primaryOf(ballot.view, this.#replicas)
    )
      this.secondPrepares.push(this.at(node));
    if (ballot.type !== 'commit') history.acceptedDigests.set(slot, new Set(acceptedDigests).add(ballot.digest));
    if (ballot.type === 'commit') this.#recordCertificate(node, ballot);
    if (ballot.type !== 'pre-prepare') history.votes.push(ballot);
  }

  #recordCertificate(node: NodeId, { view, seq, digest }: Ballot): void {
    const { votes, certified, acceptedDigests } = this.#historyOf(node);
    const key = `${view}/${seq}/${digest}`;
    if (certified.has(key)) return;
    certified.add(key);
    const slotVotes = votes.filter((vote) => vote.type === 'prepare' && vote.view === view && vote.seq === seq);
    const matching = slotVotes.filter((vote) => vote.digest === digest);
    const primary = primaryOf(view, this.#replicas);
    const backups = (list: readonly Vote[], by: 'signer' | 'replica'): number =>
      new Set(list.map((vote) => vote[by]).filter((id) => id !== primary)).size;
    this.certificates.push({
      ...this.at(node),
      needed: this.#quorum - 1,
      backups: backups(matching, 'signer'),
      ofAnyDigest: backups(slotVotes, 'signer'),
      byName: backups(matching, 'replica'),
      withPrimary: matching.some(({ signer }) => signer === primary),
      accepted: acceptedDigests.get(`${view}/${seq}`)?.size ?? 0,
    });
  }

  #recordExecution(node: NodeId, seq: number, { client, timestamp }: PbftRequest): void {
    const history = this.#historyOf(node);
    const slotVotes = history.votes.filter((vote) => vote.type === 'commit' && vote.seq === seq);
    const digests = [...new Set(slotVotes.map(({ digest }) => digest))];
    const count = (list: readonly Vote[], by: 'signer' | 'replica'): number =>
      new Set(list.map((vote) => vote[by])).size;
    // The trace doesn't record the executed digest, so assume the one with the most commits.
    const maxVotes = (by: 'signer' | 'replica'): number =>
      Math.max(
        0,
        ...digests.map((digest) =>
          count(
            slotVotes.filter((vote) => vote.digest === digest),
            by,
          ),
        ),
      );
    this.executions.push({
      ...this.at(node),
      isPrepared: slotVotes.some(({ signer }) => signer === node),
      needed: this.#quorum,
      commits: maxVotes('signer'),
      ofAnyDigest: count(slotVotes, 'signer'),
      byName: maxVotes('replica'),
      isEarly: seq !== history.lastSeq + 1,
      isRepeated: (history.executed.get(client) ?? 0) >= timestamp,
    });
    history.lastSeq = seq;
    history.executed.set(client, Math.max(timestamp, history.executed.get(client) ?? 0));
  }

  #recordResult(node: NodeId, answer: unknown): void {
    const { request, replies } = this.#historyOf(node);
    if (!request || !isRecord(answer)) return;
    const result = canonicalText(answer['result']);
    const clientReplies = replies.filter(({ client }) => client === node);
    const requestReplies = clientReplies.filter((reply) => requestKey(reply) === requestKey(request));
    const isEqual = (reply: Reply): boolean => canonicalText(reply.result) === result;
    const count = (list: readonly Reply[], by: 'signer' | 'replica' = 'signer'): number =>
      new Set(list.map((reply) => reply[by])).size;
    this.results.push({
      ...this.at(node),
      needed: this.#f + 1,
      equal: count(requestReplies.filter(isEqual)),
      ofAnyResult: count(requestReplies),
      ofAnyRequest: count(clientReplies.filter(isEqual)),
      byName: count(requestReplies.filter(isEqual), 'replica'),
    });
  }
}

function evidenceIn(reported: unknown): readonly Evidence[] {
  return Array.isArray(reported) ? reported.filter(isEvidence) : [];
}

function findFlaw({ first, second }: Evidence): Accusation['flaw'] {
  if (first.signer !== second.signer) return 'signer';
  if (first.type !== second.type) return 'kind';
  if (first.view !== second.view || first.seq !== second.seq) return 'place';
  return first.digest === second.digest ? 'digest' : 'none in its fields';
}

function isReply(message: Message): message is Reply {
  return isPbftMessage(message) && message.type === 'reply';
}
