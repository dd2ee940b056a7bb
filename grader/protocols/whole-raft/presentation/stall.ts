import { isClient } from '../../../harness/node/node.ts';
import {
  sinceRestart,
  type FinalNode,
  type StalledRun,
  type StuckNode,
  type TimedDelivery,
} from '../../../harness/protocol/stall.ts';
import { describeRequest } from '../../../harness/transcript/describe.ts';
import { describeKvReply } from '../../../harness/transcript/narrate-kv.ts';
import type { WholeRaftTypes } from '../trace-types.ts';
import { leaderOf } from '../view.ts';
import { formatValue } from './format-value.ts';

type Node = FinalNode<WholeRaftTypes>;

/** States what the waiting server reported, received and sent. For a client, the server is the leader, if any. */
export function explainWholeRaftStall({ waiting, reachable }: StalledRun<WholeRaftTypes>): StuckNode | undefined {
  const node = isClient(waiting.id) ? leaderAmong(reachable) : waiting;
  if (!node) return undefined;
  const request = node.state.$status?.isLeader ? node.received.findLast(({ from }) => isClient(from)) : undefined;
  const delivery = node.received.findLast(({ from }) => !isClient(from));
  return {
    node: node.id,
    situation: [
      describeStatus(node),
      ...(request ? describeRequestHandling(node, request.content) : [describeLastTimer(node)]),
      describeLastReceived(node, delivery),
      describeLastSent(node),
    ],
    evidence: [delivery ?? [], request ?? []].flat(),
  };
}

function leaderAmong(servers: readonly Node[]): Node | undefined {
  const leader = leaderOf(new Map(servers.map(({ id, state }) => [id, state])));
  return servers.find(({ id }) => id === leader);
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

function describeLastTimer({ lastTimerAt, hasRestarted }: Node): string {
  return lastTimerAt === undefined
    ? `No timer of its own has fired${sinceRestart(hasRestarted)}.`
    : `Its last timer fired at ${lastTimerAt} ms.`;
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
