import { isRecord } from '../../harness/kernel/plain.ts';
import { short } from '../../harness/kernel/abridged-text.ts';
import {
  describeReceived,
  describeSent,
  labelByType,
  withoutRepeats,
  type Content,
  type Delivery,
  type FinalNode,
  type StalledRun,
  type StuckNode,
} from '../../harness/protocol/stall.ts';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { primaryOf } from '../pbft/assemble.ts';
import { isActivePrimary } from './normal-operation.ts';
import { describeStatus } from './presentation.ts';
import type { VrTypes } from './state.ts';

type Replica = FinalNode<VrTypes>;

/** Describes the primary if the waiting replica has done its part of a view change, and otherwise that replica. */
export function explainVrStall({ waiting, field, reachable }: StalledRun<VrTypes>): StuckNode {
  const { status, view, replicas } = waiting.state;
  if (status === 'recovering') return describeRecovery(waiting, reachable);
  if (status === 'normal') return describeNormalOperation(waiting, field);
  const primary = reachable.find(({ id }) => id === primaryOf(view, replicas));
  const hasReported = waiting.sent.some((message) => message['type'] === 'DoViewChange' && message['view'] === view);
  if (!primary || !hasReported) return describeViewChange(waiting, view);
  const { state } = primary;
  if (state.status === 'recovering') return describeRecovery(primary, reachable);
  const isBehind = state.view < view || (state.view === view && state.status === 'view-change');
  return describeViewChange(isBehind ? primary : waiting, view);
}

/** Leaves out the messages that a peer sent before a restart that this replica knows of, because they don't count. */
function currentDeliveries({ received, state }: Replica): readonly Delivery[] {
  return received.filter(
    ({ from, content: { crashVector } }) =>
      isRecord(crashVector) && Number(crashVector[from] ?? 0) >= (state.crashVector[from] ?? 0),
  );
}

function quorumOf({ state }: Replica): string {
  return `f + 1 = ${(state.replicas >> 1) + 1}`;
}

function describeViewChange(replica: Replica, view: number): StuckNode {
  const { id, state, sent } = replica;
  const isOfView = (message: Content): boolean => message['view'] === view;
  const messages = labelByType(currentDeliveries(replica).filter(({ content }) => isOfView(content)));
  const primary = primaryOf(view, state.replicas);
  const received = describeReceived(replica, `view ${view}`, messages);
  const joined = messages.filter(({ label }) => label === 'StartViewChange').length;
  const owed = ['StartViewChange', ...(primary !== id && joined >= state.replicas >> 1 ? ['DoViewChange'] : [])].find(
    (type) => !sent.some((message) => message['type'] === type && isOfView(message)),
  );
  const fact = owed ? wrong.missing('send', { type: owed, view }) : wrong.state('status');
  return {
    node: id,
    situation:
      primary === id
        ? [
            `${id}, the primary of view ${view}, has not started that view.`,
            received,
            `It needs ${quorumOf(replica)} DoViewChange messages, and its own counts.`,
          ]
        : [
            `${id} is still ${describeStatus(state)}, whose primary is ${primary}.`,
            received,
            describeSent(replica, ['StartViewChange', 'DoViewChange'], sent.filter(isOfView)),
          ],
    wrong: state.view < view ? wrong.state('view') : fact,
    evidence: messages,
  };
}

/** Returns the message that a recovery lacks: the replica's request, or the response of a peer that has received it. */
function findOwedRecoveryMessage(
  { id, state: { nonce }, sent }: Replica,
  reachable: readonly Replica[],
): WrongFact | undefined {
  if (!sent.some((message) => message['type'] === 'Recovery')) return wrong.missing('send', { type: 'Recovery' });
  const silent = reachable.find(
    ({ state, received, emitted }) =>
      state.status === 'normal' &&
      received.some(
        ({ from, content }) => from === id && content['type'] === 'Recovery' && content['nonce'] === nonce,
      ) &&
      !emitted.some(
        ({ effect }) => effect.kind === 'send' && effect.to === id && effect.message.type === 'RecoveryResponse',
      ),
  );
  return silent && { ...wrong.missing('send', { type: 'RecoveryResponse', to: id, nonce }), node: silent.id };
}

function describeRecovery(replica: Replica, reachable: readonly Replica[]): StuckNode {
  const { id, state, sent } = replica;
  const isCurrent = ({ nonce }: Content): boolean => nonce === state.nonce;
  const all = currentDeliveries(replica)
    .filter(({ content }) => content['type'] === 'RecoveryResponse' && isCurrent(content))
    .map(({ number, from, content: { view, log } }) => ({
      number,
      from,
      label: `a response of view ${short(view)}${log === undefined ? '' : ' with a log'}`,
    }));
  const latest = new Map(withoutRepeats(all).map((response) => [response.from, response]));
  const responses = [...latest.values()];
  return {
    node: id,
    situation: [
      `${id} is still recovering.`,
      describeReceived(replica, `its nonce ${short(state.nonce)}`, responses),
      responses.length === 0
        ? describeSent(replica, ['Recovery'], sent.filter(isCurrent))
        : `It needs ${quorumOf(replica)} responses, including one from the primary of the latest view.`,
    ],
    wrong: findOwedRecoveryMessage(replica, reachable) ?? wrong.state('status'),
    evidence: responses,
  };
}

function describeNormalOperation({ id, state, received }: Replica, field: string | undefined): StuckNode {
  const { view, log, commitNumber } = state;
  const standing = isActivePrimary(state, id) ? 'the primary of' : 'a backup in';
  const later = received.findLast(({ content }) => typeof content['view'] === 'number' && content['view'] > view);
  return {
    node: id,
    situation: [
      `${id}, ${standing} view ${short(view)}, has log length ${log.length} and commitNumber ${short(commitNumber)}.`,
      ...(later
        ? [
            `It has received ${short(later.content['type'])} of view ${short(later.content['view'])} from ${later.from}.`,
          ]
        : []),
    ],
    wrong: later || field === undefined ? wrong.state(later ? 'view' : 'commitNumber') : undefined,
    evidence: later ? [later] : [],
  };
}
