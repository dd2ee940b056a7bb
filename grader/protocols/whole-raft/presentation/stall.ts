import { isObject } from '../../../harness/kernel/plain.ts';
import { isClient } from '../../../harness/node/node.ts';
import {
  lastUnanswered,
  sinceRestart,
  type ClientRequest,
  type FinalNode,
  type StalledRun,
  type StuckNode,
  type TimedDelivery,
} from '../../../harness/protocol/stall.ts';
import { describeDisk, describeRequest } from '../../../explain/transcript/describe.ts';
import { describeKvReply } from '../../../explain/transcript/describe-kv.ts';
import { wrong, type WrongFact } from '../../../harness/trace/wrong-fact.ts';
import { nodeFieldNames, wrongStatus, type WholeRaftTypes } from '../trace-types.ts';
import { leaderOf } from '../view.ts';
import { countOf, formatValue } from './format-value.ts';

type Node = FinalNode<WholeRaftTypes>;

const NEGLECT_MS = 1000;
/** About three lines of the report. */
const VOLATILE_LENGTH_MAX = 170;

/** States what the server that must act next reported, stored, received and sent. */
export function explainWholeRaftStall({
  waiting,
  reachable,
  serverCount,
  requests = [],
}: StalledRun<WholeRaftTypes>): StuckNode | undefined {
  const leader = leaderAmong(reachable);
  const node = leader ? (isClient(waiting.id) ? leader : waiting) : furthestAmong(reachable, waiting);
  if (!node) return undefined;
  // A server rightly refuses the requests that arrive before its election.
  const whileLeading = requests.filter(
    ({ server, state: { $status } }) =>
      node === leader && server === node.id && $status?.isLeader && $status.term === node.state.$status?.term,
  );
  const unanswered = lastUnanswered(whileLeading);
  const request = unanswered ?? whileLeading.at(-1);
  const delivery = node.received.findLast(({ from }) => !isClient(from));
  const contacts = [
    describeLastReceived(node, delivery),
    leader && leader !== node ? describeLeaderContact(leader, node) : describeLastSent(node),
  ];
  const values = [
    ...describeVolatileFields(node),
    ...(node.state.$durable?.length ? [`Persistent fields: ${describeDisk(node.state)}`] : []),
  ];
  return {
    node: node.id,
    situation: [
      describeStatus(node),
      ...(request ? describeRequestHandling(node, request) : [describeLastTimer(node)]),
      ...(serverCount > 1 ? contacts : ['It is the only server, so it is a majority by itself.']),
      ...(node === leader ? describeNeglectedFollower(leader, reachable) : []),
    ],
    ...(values.length > 0 && { values: values.join('\n') }),
    evidence: [delivery ?? [], request ?? []].flat(),
    unanswered,
    wrong: findOwed(node, leader, reachable, unanswered !== undefined),
  };
}

/** Lists as many as fit. Single values, such as a role or an index, come first. */
function describeVolatileFields({ state }: Node): readonly string[] {
  const texts = Object.entries(state)
    .filter(([field]) => !nodeFieldNames.includes(field) && !state.$durable?.includes(field))
    .sort(([, a], [, b]) => Number(isObject(a)) - Number(isObject(b)))
    .map(([field, value]) => `${field} ${formatValue(value)}`);
  const shown = texts.filter((_, i) => texts.slice(0, i + 1).join(', ').length <= VOLATILE_LENGTH_MAX);
  return shown.length === 0 ? [] : [`Volatile fields: ${shown.join(', ')}${shown.length < texts.length ? ', …' : ''}`];
}

function leaderAmong(servers: readonly Node[]): Node | undefined {
  const leader = leaderOf(new Map(servers.map(({ id, state }) => [id, state])));
  return servers.find(({ id }) => id === leader);
}

/** Without a leader, the server with the highest term began the last election. Ties go to the waiting one. */
function furthestAmong(servers: readonly Node[], waiting: Node): Node | undefined {
  const termOf = ({ state }: Node): number => state.$status?.term ?? 0;
  return [...(isClient(waiting.id) ? [] : [waiting]), ...servers].sort((a, b) => termOf(b) - termOf(a))[0];
}

function describeNeglectedFollower(leader: Node, reachable: readonly Node[]): readonly string[] {
  const neglected = findNeglectedFollower(leader, reachable);
  return neglected ? [`It has sent ${neglected.to} no request since ${neglected.at} ms.`] : [];
}

/** Finds the reachable server to which the leader has sent nothing for longest, if that is much longer than a heartbeat. */
function findNeglectedFollower(
  { id, emitted }: Node,
  reachable: readonly Node[],
): { readonly to: string; readonly at: number } | undefined {
  const lastSentAt = (to: string): number =>
    emitted.findLast(({ effect }) => effect.kind === 'send' && effect.to === to)?.at ?? 0;
  const contacts = reachable
    .filter((other) => other.id !== id)
    .map((other) => ({ to: other.id, at: lastSentAt(other.id) }))
    .sort((a, b) => a.at - b.at);
  const [oldest, newest] = [contacts[0], contacts.at(-1)];
  return oldest && newest && newest.at - oldest.at > NEGLECT_MS ? oldest : undefined;
}

function describeLeaderContact({ id, state, emitted, hasRestarted }: Node, follower: Node): string {
  const last = emitted.findLast(({ effect }) => effect.kind === 'send' && effect.to === follower.id);
  const leader = `${id}, which leads term ${state.$status?.term},`;
  return last?.effect.kind === 'send'
    ? `${leader} sent it its last request at ${last.at} ms: ${last.effect.message.type}.`
    : `${leader} has sent it no request${sinceRestart(hasRestarted)}.`;
}

function describeStatus({ id, state: { $status } }: Node): string {
  if (!$status) return `${id} has reported no status.`;
  const { isLeader, term, lastApplied } = $status;
  return `${id} ${isLeader ? 'leads' : 'is in'} term ${term}, with lastApplied ${lastApplied}.`;
}

function describeRequestHandling({ state, hasRestarted }: Node, { content, answer }: ClientRequest): readonly string[] {
  const text = describeRequest(content);
  const handling = answer
    ? `It answered ${text} with ${describeKvReply(answer.reply) ?? formatValue(answer.reply)}.`
    : `It has not answered ${text}.`;
  return state.$status?.lastApplied === 0 && !hasRestarted
    ? [handling, 'A leader must replicate a request, apply it and then reply.']
    : [handling];
}

function describeLastTimer({ lastTimerAt, hasRestarted, received }: Node): string {
  const requestCount = received.filter(({ from, at }) => isClient(from) && at > (lastTimerAt ?? -1)).length;
  const requests = countOf(requestCount, 'request');
  return lastTimerAt === undefined
    ? `No timer of its own has fired${sinceRestart(hasRestarted)}${requestCount > 0 ? `, while it got ${requests} from clients` : ''}.`
    : `Its last timer fired at ${lastTimerAt} ms${requestCount > 1 ? `, and since then it got ${requests} from clients` : ''}.`;
}

function describeLastReceived({ hasRestarted }: Node, last: TimedDelivery | undefined): string {
  if (!last) return `It has heard from no server${sinceRestart(hasRestarted)}.`;
  return `It last heard from ${last.from} at ${last.at} ms.`;
}

function describeLastSent({ emitted, hasRestarted }: Node): string {
  const last = emitted.findLast(({ effect }) => 'to' in effect && !isClient(effect.to));
  if (last?.effect.kind === 'send')
    return `It last sent ${last.effect.message.type} to ${last.effect.to} at ${last.at} ms.`;
  if (last?.effect.kind === 'reply')
    return `It last sent a reply to ${last.effect.to}'s ${last.effect.request.type} at ${last.at} ms.`;
  return `It has sent nothing to a server${sinceRestart(hasRestarted)}.`;
}

/** Returns what the stuck node owes, as far as statuses and messages show it. */
function findOwed(node: Node, leader: Node | undefined, reachable: readonly Node[], owesReply: boolean): WrongFact {
  if (!leader) return node.sent.length > 0 || reachable.length === 1 ? wrongStatus('isLeader') : wrong.missing('send');
  const termOf = ({ state }: Node): number => state.$status?.term ?? 0;
  if (reachable.some((other) => termOf(other) > termOf(leader))) return { ...wrongStatus('isLeader'), node: leader.id };
  const neglected = findNeglectedFollower(leader, reachable);
  if (neglected) return { ...wrong.missing('send', { to: neglected.to }), node: leader.id };
  if (node !== leader) return termOf(node) === termOf(leader) ? wrong.missing('apply') : wrongStatus('term');
  if (owesReply) return wrong.missing(leader.state.$status?.lastApplied === 0 ? 'apply' : 'reply');
  const lagging = reachable.find((other) => termOf(other) < termOf(leader));
  return lagging ? wrong.missing('send', { to: lagging.id }) : wrong.missing('apply');
}
