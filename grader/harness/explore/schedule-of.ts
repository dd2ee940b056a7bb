import type { Choice, ParcelName, Schedule, ScheduleStep } from '../cluster/schedule.ts';
import type { Milliseconds, NodeId } from '../node/node.ts';
import type { Happening, Move, Parcel } from './local-state.ts';
import type { LocalStateGraph } from './local-state-graph.ts';

/**
 * Converts a path found by the model checker to a schedule that can be replayed on real nodes. A move is one node's
 * transition, caused by an input event (`happening`). The steps are spaced 10 ms apart.
 */
export function scheduleOf(moves: readonly number[], locals: LocalStateGraph): Schedule {
  const steps: ScheduleStep[] = [];
  /** Maps each message id (`parcel`) to its most recent send: the step, the recipient and its position. */
  const names = new Map<number, ParcelName>();
  const add = (choice: Choice, now: Milliseconds): void =>
    void steps.push({ id: steps.length + 1, at: now + 10 * steps.length, choice });
  for (const moveId of moves) {
    const move = locals.moves[moveId] as Move;
    const happening = locals.happenings.item(move.happening);
    const { nodeIndex, now } = locals.states.item(move.from);
    const node = locals.nodes[nodeIndex] as NodeId;
    // A mid-step crash must be scheduled before the step.
    if (move.afterEffects !== undefined) add({ do: 'crash', node, afterEffects: move.afterEffects }, now);
    add(choiceOf(happening, node, names, locals), now);
    const recipients: NodeId[] = [];
    for (const parcel of move.parcels) {
      const { to } = locals.parcels.item(parcel);
      names.set(parcel, { cause: steps.length, to, nth: recipients.filter((other) => other === to).length });
      recipients.push(to);
    }
  }
  return steps;
}

function choiceOf(
  happening: Happening,
  node: NodeId,
  names: ReadonlyMap<number, ParcelName>,
  locals: LocalStateGraph,
): Choice {
  switch (happening.kind) {
    case 'start':
    case 'crash':
    case 'restart':
      return { do: happening.kind, node };
    case 'fire':
      return { do: 'fire', node, timer: happening.timer };
    case 'arrive':
      return arrivalOf(locals.parcels.item(happening.parcel), names.get(happening.parcel));
  }
}

function arrivalOf(parcel: Parcel, name: ParcelName | undefined): Choice {
  if (parcel.kind === 'client') return { do: 'ask', node: parcel.to, message: parcel.message };
  if (name) return { do: 'deliver', ...name };
  const { from, to, message } = parcel;
  return { do: 'inject', from, to, message };
}
