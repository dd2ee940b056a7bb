import { isClient } from '../../harness/node/node.ts';
import {
  describeReceived,
  describeSent,
  labelByType,
  type Content,
  type FinalNode,
  type StalledRun,
  type StuckNode,
} from '../../harness/protocol/stall.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { primaryOf } from '../pbft/assemble.ts';
import { configFor } from '../pbft/state.ts';
import { authenticated, explainPbftStall } from '../pbft/stall.ts';
import { isViewChangeOrNewView } from './messages.ts';
import { describeView } from './presentation.ts';

const viewOf = ({ state }: FinalNode): number => Number(state['view']);
const isChanging = ({ state }: FinalNode): boolean => state['status'] === 'changing';

/** Describes an unfinished view change: at the new primary until it enters the view, and then at the waiting backup. */
export function explainViewChangeStall(run: StalledRun): StuckNode | undefined {
  const { waiting, field, reachable, serverCount } = run;
  const changing = reachable.filter(isChanging);
  // Up to f replicas may leave a view that the others continue to use.
  const [replica] = isClient(waiting.id) ? (changing.length > configFor(serverCount).f ? changing : []) : [waiting];
  if (!replica) return explainPbftStall(run);
  if (!isChanging(replica))
    return field === 'view' || field === 'status'
      ? describeChange(replica, viewOf(replica) + 1, serverCount)
      : explainPbftStall(run);
  const view = viewOf(replica);
  const primary = reachable.find(({ id }) => id === primaryOf(view, serverCount));
  const isPrimaryBehind = primary && (viewOf(primary) < view || (viewOf(primary) === view && isChanging(primary)));
  return describeChange(isPrimaryBehind ? primary : replica, view, serverCount);
}

function describeChange(replica: FinalNode, view: number, serverCount: number): StuckNode {
  const isOfView = (message: Content): boolean => message['view'] === view && isViewChangeOrNewView(message);
  const ofView = replica.received.filter(({ content }) => isOfView(content));
  const messages = labelByType(authenticated(replica.id, ofView));
  const primary = primaryOf(view, serverCount);
  const isPrimary = primary === replica.id;
  const { f, quorum } = configFor(serverCount);
  const senders = messages.filter(({ label, from }) => label === 'view-change' && from !== replica.id).length;
  const owed = [
    ...(senders > f || (isChanging(replica) && viewOf(replica) === view) ? ['view-change'] : []),
    ...(isPrimary && senders + 1 >= quorum ? ['new-view'] : []),
  ].find((type) => !replica.sent.some((message) => message['type'] === type && message['view'] === view));
  return {
    node: replica.id,
    situation: [
      `${replica.id} is ${describeView(replica.state)}, and ${isPrimary ? 'it' : primary} is the primary of view ${view}.`,
      describeReceived(replica, `the change to view ${view}`, messages),
      describeSent(replica, ['view-change', ...(isPrimary ? ['new-view'] : [])], replica.sent.filter(isOfView)),
    ],
    wrong: owed ? wrong.missing('send', { type: owed, view }) : wrong.state(viewOf(replica) < view ? 'view' : 'status'),
    evidence: messages,
  };
}
