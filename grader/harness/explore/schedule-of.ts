import type { Choice, MessageRef, Schedule, ScheduleStep } from '../cluster/schedule.ts';
import type { Milliseconds, NodeId } from '../node/node.ts';
import type { MessageId, TransitionId } from './ids.ts';
import type { NodeInput, Envelope } from './local-state.ts';
import type { LocalStateGraph } from './local-state-graph.ts';

/**
 * Converts a path found by the model checker to a schedule that can be replayed on real nodes. The steps are spaced
 * 10 ms apart.
 */
export function scheduleOf(transitionIds: readonly TransitionId[], graph: LocalStateGraph): Schedule {
  const steps: ScheduleStep[] = [];
  /** Maps each message id to its most recent send: the step, the recipient and its position. */
  const messageRefs = new Map<MessageId, MessageRef>();
  const add = (choice: Choice, now: Milliseconds): void =>
    void steps.push({ id: steps.length + 1, at: now + 10 * steps.length, choice });
  for (const transitionId of transitionIds) {
    const transition = graph.transition(transitionId);
    const input = graph.inputs.item(transition.inputId);
    const { nodeIndex, now } = graph.states.item(transition.from);
    const node = graph.nodeAt(nodeIndex);
    // A mid-step crash must be scheduled before the step.
    if (transition.afterEffects !== undefined) add({ do: 'crash', node, afterEffects: transition.afterEffects }, now);
    add(choiceOf(input, node, messageRefs, graph), now);
    const recipients: NodeId[] = [];
    for (const messageId of transition.messageIds) {
      const { to } = graph.envelopes.item(messageId);
      messageRefs.set(messageId, { cause: steps.length, to, nth: recipients.filter((other) => other === to).length });
      recipients.push(to);
    }
  }
  return steps;
}

function choiceOf(
  input: NodeInput,
  node: NodeId,
  messageRefs: ReadonlyMap<MessageId, MessageRef>,
  graph: LocalStateGraph,
): Choice {
  switch (input.kind) {
    case 'start':
    case 'crash':
    case 'restart':
      return { do: input.kind, node };
    case 'fire':
      return { do: 'fire', node, timer: input.timer };
    case 'arrive':
      return arrivalOf(graph.envelopes.item(input.messageId), messageRefs.get(input.messageId));
  }
}

function arrivalOf(envelope: Envelope, messageRef: MessageRef | undefined): Choice {
  if (envelope.kind === 'client') return { do: 'ask', node: envelope.to, message: envelope.message };
  if (messageRef) return { do: 'deliver', ...messageRef };
  const { from, to, message } = envelope;
  return { do: 'inject', from, to, message };
}
