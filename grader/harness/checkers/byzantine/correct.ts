import type { NodeId } from '../../node/node.ts';
import { Broken, type Checker } from '../../trace/checker.ts';
import type { TraceEvent } from '../../trace/events.ts';
import type { BeginEvent } from '../../trace/typed-events.ts';

/** The wrapping checker's state. `inner` is the state of the wrapped checker. */
interface Memory<Inner> {
  readonly faulty: readonly NodeId[];
  readonly inner: Inner;
}

/** Restricts a checker to correct nodes by hiding the events of faulty ones. Clients count as correct. */
export function ofCorrect<Inner>(checker: Checker<Inner>): Checker<Memory<Inner>> {
  return {
    ...checker,
    // The wrapper needs the `begin` event, which identifies the faulty nodes.
    ...(checker.hears && { hears: ['begin', ...checker.hears] }),
    start: { faulty: [], inner: checker.start },
    step(memory, event) {
      if ('node' in event && memory.faulty.includes(event.node)) return memory;
      const faulty = event.kind === 'begin' ? Object.keys(event.adversaries ?? {}) : memory.faulty;
      const inner = checker.step(memory.inner, event.kind === 'begin' ? omitFaultyNodes(event, faulty) : event);
      if (inner instanceof Broken) return inner;
      return inner === memory.inner && faulty === memory.faulty ? memory : { faulty, inner };
    },
  };
}

function omitFaultyNodes(begin: BeginEvent, faulty: readonly NodeId[]): TraceEvent {
  const omitFaulty = <T>(byNode: Readonly<Record<NodeId, T>>): Readonly<Record<NodeId, T>> =>
    Object.fromEntries(Object.entries(byNode).filter(([id]) => !faulty.includes(id)));
  return { ...begin, states: omitFaulty(begin.states), disks: omitFaulty(begin.disks) };
}
