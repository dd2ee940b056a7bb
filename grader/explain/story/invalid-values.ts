import type { NodeId } from '../../harness/node/node.ts';
import { findForged } from '../../harness/protocol/find-forged.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { membersOf, presenceOf } from '../../harness/trace/subject.ts';
import { describeMessage } from '../transcript/describe.ts';
import type { StoryEvent } from './evidence.ts';
import type { Timeline } from './timeline.ts';
import { historyOf } from './value-history.ts';

/** Points out the first invalid signature in the message that a step receives, because descriptions omit signatures. */
export function forgeryIn(event: TraceEvent): readonly StoryEvent[] {
  if (event.kind !== 'step' || event.event.kind !== 'message') return [];
  const { message } = event.event;
  const forged = findForged(message);
  if (!forged) return [];
  const name = forged === (message as unknown) ? 'this message' : describeMessage(forged);
  return [{ event, note: `${name} is forged: its signature is invalid` }];
}

/** If some of the nodes have NaN in their final state, returns the step in which the first of them stored it. */
export function storedNaN(timeline: Timeline, nodes: readonly NodeId[]): readonly StoryEvent[] {
  const data = timeline.dataBefore();
  const affected = nodes.filter((node) => pathOfNaN(data.get(node)?.memory));
  if (affected.length === 0) return [];
  const history = historyOf(presenceOf(NaN), timeline.events);
  const lastStores = affected.map((id) => history.findLast(({ node }) => node === id));
  const event = history.find((change) => lastStores.includes(change))?.event;
  if (event?.kind !== 'step') return [];
  return [{ event, note: `${event.node} stores NaN in ${pathOfNaN(event.after)?.join('.')}`, showsMessage: true }];
}

function pathOfNaN(value: unknown): readonly unknown[] | undefined {
  if (Number.isNaN(value)) return [];
  for (const [i, [key = i, member]] of membersOf(value).entries()) {
    const path = pathOfNaN(member);
    if (path) return [key, ...path];
  }
  return undefined;
}
