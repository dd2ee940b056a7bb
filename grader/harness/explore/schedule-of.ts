import type { Choice, MessageRef, Schedule, ScheduleStep } from '../cluster/schedule.ts';
import type { Milliseconds, NodeId } from '../node/node.ts';
import type { NodeInput, Move, Envelope } from './local-state.ts';
import type { LocalStateGraph } from './local-state-graph.ts';

/**
 * Converts a path found by the model checker to a schedule that can be replayed on real nodes. A move is one node's
 * transition, caused by an input event. The steps are spaced 10 ms apart.
 */
export function scheduleOf(moves: readonly number[], locals: LocalStateGraph): Schedule {
  const steps: ScheduleStep[] = [];
  /** Maps each message id to its most recent send: the step, the recipient and its position. */
  const names = new Map<number, MessageRef>();
  const add = (choice: Choice, now: Milliseconds): void =>
    void steps.push({ id: steps.length + 1, at: now + 10 * steps.length, choice });
  for (const moveId of moves) {
    const move = locals.moves[moveId] as Move;
    const input = locals.inputs.item(move.inputId);
    const { nodeIndex, now } = locals.states.item(move.from);
    const node = locals.nodes[nodeIndex] as NodeId;
    // A mid-step crash must be scheduled before the step.
    if (move.afterEffects !== undefined) add({ do: 'crash', node, afterEffects: move.afterEffects }, now);
    add(choiceOf(input, node, names, locals), now);
    const recipients: NodeId[] = [];
    for (const messageId of move.messageIds) {
      const { to } = locals.envelopes.item(messageId);
      names.set(messageId, { cause: steps.length, to, nth: recipients.filter((other) => other === to).length });
      recipients.push(to);
    }
  }
  return steps;
}

function choiceOf(
  input: NodeInput,
  node: NodeId,
  names: ReadonlyMap<number, MessageRef>,
  locals: LocalStateGraph,
): Choice {
  switch (input.kind) {
    case 'start':
    case 'crash':
    case 'restart':
      return { do: input.kind, node };
    case 'fire':
      return { do: 'fire', node, timer: input.timer };
    case 'arrive':
      return arrivalOf(locals.envelopes.item(input.messageId), names.get(input.messageId));
  }
}

function arrivalOf(envelope: Envelope, name: MessageRef | undefined): Choice {
  if (envelope.kind === 'client') return { do: 'ask', node: envelope.to, message: envelope.message };
  if (name) return { do: 'deliver', ...name };
  const { from, to, message } = envelope;
  return { do: 'inject', from, to, message };
}
