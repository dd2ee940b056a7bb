import { findForged } from '../../harness/protocol/find-forged.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { describeMessage } from '../transcript/describe.ts';
import type { StoryEvent } from './evidence.ts';

/** Points out the first invalid signature in the message that a step receives, because descriptions omit signatures. */
export function forgeryIn(event: TraceEvent): readonly StoryEvent[] {
  if (event.kind !== 'step' || event.event.kind !== 'message') return [];
  const { message } = event.event;
  const forged = findForged(message);
  if (!forged) return [];
  const name = forged === (message as unknown) ? 'this message' : describeMessage(forged);
  return [{ event, note: `${name} is forged: its signature is invalid` }];
}
