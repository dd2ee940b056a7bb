import type { Message, NodeId } from '../node/node.ts';
import type { Call } from './fixture.ts';
import type { CallOutcome } from './row.ts';

/** Lets the row's next call start while this one awaits a write or a timer. */
export function overlapping(call: Call): Call {
  return { ...call, mayWait: true, defersWrites: true, timers: 0 };
}

export interface SentMessage<Content> {
  readonly to: NodeId;
  readonly message: Content;
}

/** Returns what these calls sent, in order. With `type`, returns only the messages of that type. */
export function sentBy<Content = Message>(
  outcomes: readonly Pick<CallOutcome, 'effects'>[],
  type?: string,
): readonly SentMessage<Content>[] {
  return outcomes
    .flatMap(({ effects }) => effects)
    .filter((effect) => effect.kind === 'send')
    .filter(({ message }) => type === undefined || message.type === type)
    .map(({ to, message }) => ({ to, message: message as Content }));
}
