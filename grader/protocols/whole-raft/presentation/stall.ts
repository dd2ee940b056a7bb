import { isClient } from '../../../harness/node/node.ts';
import {
  sinceRestart,
  type FinalNode,
  type StalledRun,
  type StuckNode,
  type TimedDelivery,
} from '../../../harness/protocol/stall.ts';
import { describeDisk, describeRequest } from '../../../harness/transcript/describe.ts';
import { describeKvReply } from '../../../harness/transcript/narrate-kv.ts';
import type { WholeRaftTypes } from '../trace-types.ts';
import { leaderOf } from '../view.ts';
import { countOf, formatValue } from './format-value.ts';

type Node = FinalNode<WholeRaftTypes>;

const NEGLECT_MS = 1000;

/** States what the server that must act next reported, stored, received and sent. */
export function explainWholeRaftStall({ waiting, reachable }: StalledRun<WholeRaftTypes>): StuckNode | undefined {
  const leader = leaderAmong(reachable);
  const node = leader ? (isClient(waiting.id) ? leader : waiting) : furthestAmong(reachable, waiting);
  if (!node) return undefined;
  const request = node === leader ? node.received.findLast(({ from }) => isClient(from)) : undefined;
  const delivery = node.received.findLast(({ from }) => !isClient(from));
  return {
    node: node.id,
    situation: [
      describeStatus(node),
      ...(request ? describeRequestHandling(node, request.content) : [describeLastTimer(node)]),
      describeLastReceived(node, delivery),
      leader && leader !== node ? describeLeaderContact(leader, node) : describeLastSent(node),
      ...(node === leader ? describeNeglectedFollower(leader, reachable) : []),
    ],
    ...(node.state.$durable?.length && { values: `Persistent fields: ${describeDisk(node.state)}` }),
    evidence: [delivery ?? [], request ?? []].flat(),
  };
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

/** Names the reachable server to which the leader has sent nothing for longest, if that is much longer than a heartbeat. */
function describeNeglectedFollower({ id, emitted }: Node, reachable: readonly Node[]): readonly string[] {
  const lastSentAt = (to: string): number =>
    emitted.findLast(({ effect }) => effect.kind === 'send' && effect.to === to)?.at ?? 0;
  const contacts = reachable
    .filter((other) => other.id !== id)
    .map((other) => ({ to: other.id, at: lastSentAt(other.id) }))
    .sort((a, b) => a.at - b.at);
  const [oldest, newest] = [contacts[0], contacts.at(-1)];
  return oldest && newest && newest.at - oldest.at > NEGLECT_MS
    ? [`It has sent ${oldest.to} no request since ${oldest.at} ms.`]
    : [];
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

function describeRequestHandling({ emitted, state }: Node, request: unknown): readonly string[] {
  const text = describeRequest(request);
  const effect = emitted
    .map(({ effect }) => effect)
    .findLast((one) => one.kind === 'reply' && describeRequest(one.request) === text);
  const handling =
    effect?.kind === 'reply'
      ? `It answered ${text} with ${describeKvReply(effect.reply) ?? formatValue(effect.reply)}.`
      : `It has not answered ${text}.`;
  return state.$status?.lastApplied === 0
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
