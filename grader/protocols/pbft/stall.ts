import { short } from '../../harness/kernel/abridged-text.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import {
  describeReceived,
  describeSent,
  withoutRepeats,
  type Content,
  type Delivery,
  type FinalNode,
  type StalledRun,
  type StuckNode,
} from '../../harness/protocol/stall.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { simulatedSigner } from '../../harness/signing/simulated-crypto.ts';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { digestText, requestKey } from './accessors.ts';
import { primaryOf } from './assemble.ts';
import { isPbftMessage, type PbftRequest } from './messages.ts';
import type { PbftClientState, PbftState } from './state.ts';

type ReplicaFields = Pick<PbftState, 'config' | 'view' | 'lastExecuted'>;

const BALLOT_TYPES: readonly unknown[] = ['pre-prepare', 'prepare', 'commit'];

/** Returns the deliveries that have a valid signature, each with its signer as the sender. */
export function authenticated(node: NodeId, deliveries: readonly Delivery[]): readonly Delivery[] {
  const signer = simulatedSigner(node);
  return deliveries
    .filter(({ content }) => signer.verify(content))
    .map((delivery) => ({ ...delivery, from: String(delivery.content['signer']) }));
}

/**
 * Follows a client's pending request to the first node that has not passed it on: the primary, a replica that has not
 * replied, or the client itself.
 */
export function explainPbftStall(run: StalledRun): StuckNode | undefined {
  const stuck = findStuckNode(run);
  // A script may wait for something other than progress, such as evidence.
  return run.field === undefined || run.field === 'lastExecuted' ? stuck : stuck && { ...stuck, wrong: undefined };
}

function findStuckNode({ waiting, reachable }: StalledRun): StuckNode | undefined {
  if (!isClient(waiting.id)) return describeReplica(waiting);
  const { request, config } = waiting.state as unknown as PbftClientState;
  if (!request) return undefined;
  const isOfRequest = (message: unknown): boolean =>
    isPbftMessage(message) &&
    'client' in message &&
    message.client === request.client &&
    message.timestamp === request.timestamp;
  const silent = reachable.filter(({ sent }) => !sent.some((one) => one['type'] === 'reply' && isOfRequest(one)));
  if (silent.length === 0 || reachable.length - silent.length > config.f)
    return describeClient(waiting, request, config.f, isOfRequest);
  const view = Math.max(...reachable.map((replica) => fieldsOf(replica).view));
  const primary = silent.find(({ id }) => id === primaryOf(view, config.n));
  const isProposed = ({ sent }: FinalNode): boolean => sent.some((message) => isOfRequest(message['request']));
  if (primary && !reachable.some(isProposed) && !primary.sent.some(({ type }) => type === 'new-view'))
    return describePrimary(primary, request, isOfRequest);
  // A replica that is far behind may only have lost messages. One that has sent its commit waits for the others.
  const [next] = silent.toSorted(
    (a, b) =>
      fieldsOf(b).lastExecuted - fieldsOf(a).lastExecuted || Number(hasSentCommit(a)) - Number(hasSentCommit(b)),
  );
  if (!next) return undefined;
  const stuck = describeReplica(next);
  const hasExecuted = next.emitted.some(({ effect }) => effect.kind === 'apply' && isOfRequest(effect.entry));
  return {
    ...stuck,
    situation: [...stuck.situation, `It has not replied to ${requestKey(request)}.`],
    ...(hasExecuted && {
      wrong: wrong.missing('send', { type: 'reply', to: request.client, timestamp: request.timestamp }),
    }),
  };
}

function fieldsOf({ state }: FinalNode): ReplicaFields {
  return state as unknown as ReplicaFields;
}

function isOfNextSlot(replica: FinalNode, message: Content): boolean {
  const { view, lastExecuted } = fieldsOf(replica);
  return BALLOT_TYPES.includes(message['type']) && message['view'] === view && message['seq'] === lastExecuted + 1;
}

function hasSentCommit(replica: FinalNode): boolean {
  return replica.sent.some((message) => message['type'] === 'commit' && isOfNextSlot(replica, message));
}

function isPrimary(replica: FinalNode): boolean {
  const { view, config } = fieldsOf(replica);
  return replica.id === primaryOf(view, config.n);
}

function describeProgress(replica: FinalNode): string {
  const { view, lastExecuted } = fieldsOf(replica);
  const standing = isPrimary(replica) ? 'the primary of' : 'a backup in';
  return `${replica.id}, ${standing} view ${short(view)}, has lastExecuted ${short(lastExecuted)}.`;
}

function describeReplica(replica: FinalNode): StuckNode {
  const ballots = authenticated(
    replica.id,
    replica.received.filter(({ content }) => isOfNextSlot(replica, content)),
  );
  const hasRivals = new Set(ballots.map(({ content }) => content['digest'])).size > 1;
  const messages = withoutRepeats(
    ballots.map(({ number, from, content: { type, digest } }) => ({
      number,
      from,
      label: hasRivals ? `${short(type)} ${digestText(short(digest))}` : short(type),
    })),
  );
  const sent = replica.sent.filter((message) => isOfNextSlot(replica, message) && message['signer'] === replica.id);
  return {
    node: replica.id,
    situation: [
      describeProgress(replica),
      describeReceived(replica, `sequence number ${fieldsOf(replica).lastExecuted + 1}`, messages),
      describeSent(replica, [isPrimary(replica) ? 'pre-prepare' : 'prepare', 'commit'], sent),
    ],
    wrong: findOwedAction(replica, ballots, sent) ?? wrong.state('lastExecuted'),
    evidence: messages,
  };
}

/** Returns the first action for the next sequence number that the replica omits although it has the votes for it. */
function findOwedAction(
  replica: FinalNode,
  ballots: readonly Delivery[],
  sent: readonly Content[],
): WrongFact | undefined {
  const { config, view, lastExecuted } = fieldsOf(replica);
  const [seq, primary] = [lastExecuted + 1, primaryOf(view, config.n)];
  const [vote] = sent;
  if (!vote) {
    const isProposed = ballots.some(({ from, content }) => from === primary && content['type'] === 'pre-prepare');
    return isProposed && !isPrimary(replica) ? wrong.missing('send', { type: 'prepare', view, seq }) : undefined;
  }
  const hasQuorum = (type: string, ...implied: readonly NodeId[]): boolean => {
    const matching = ballots.filter(({ content }) => content['type'] === type && content['digest'] === vote['digest']);
    return new Set([...implied, ...matching.map(({ from }) => from)]).size >= config.quorum;
  };
  if (!hasSentCommit(replica))
    return hasQuorum('prepare', replica.id, primary) ? wrong.missing('send', { type: 'commit', view, seq }) : undefined;
  const isExecuted = replica.emitted.some(({ effect }) => effect.kind === 'apply' && effect.index === seq);
  return hasQuorum('commit', replica.id) && !isExecuted ? wrong.missing('execute', { index: seq }) : undefined;
}

function describePrimary(primary: FinalNode, request: PbftRequest, isOfRequest: (one: unknown) => boolean): StuckNode {
  const arrival = primary.received.find(({ content }) => content['type'] === 'request' && isOfRequest(content));
  return {
    node: primary.id,
    situation: [
      describeProgress(primary),
      arrival
        ? `It has received ${requestKey(request)}, but has sent no pre-prepare for it.`
        : `It has not received ${requestKey(request)}.`,
    ],
    wrong: arrival
      ? wrong.missing('send', { type: 'pre-prepare', view: fieldsOf(primary).view })
      : wrong.state('lastExecuted'),
    evidence: arrival ? [arrival] : [],
    unanswered: arrival,
  };
}

function describeClient(
  client: FinalNode,
  request: PbftRequest,
  f: number,
  isOfRequest: (message: unknown) => boolean,
): StuckNode {
  const replies = withoutRepeats(
    authenticated(
      client.id,
      client.received.filter(({ content }) => content['type'] === 'reply' && isOfRequest(content)),
    ).map(({ number, from, content }) => ({ number, from, label: `the result ${inlineValue(content['result'])}` })),
  );
  return {
    node: client.id,
    situation: [
      `${client.id} needs f + 1 = ${f + 1} matching replies.`,
      describeReceived(client, `its request ${request.timestamp}`, replies),
    ],
    wrong: wrong.missing('reply'),
    evidence: replies,
  };
}
