import type { Milliseconds, NodeId } from '../harness/node/node.ts';
import { TraceReader } from '../harness/protocol/observations.ts';
import type { Emission, ProtocolTypes, StepEvent, TypedEffect, TypedEvent } from '../harness/trace/typed-events.ts';

/** A reader that tracks the time, and each node's state and disk. Its handlers see them as they are after the event. */
export abstract class ClusterObserver<Types extends ProtocolTypes> extends TraceReader<Types> {
  // These are private, because `readAll` takes every other field for a list of observations.
  readonly #states = new Map<NodeId, Types['state']>();
  readonly #disks = new Map<NodeId, Types['disk']>();
  #nowMs: Milliseconds = 0;

  protected get states(): ReadonlyMap<NodeId, Types['state']> {
    return this.#states;
  }

  protected get disks(): ReadonlyMap<NodeId, Types['disk']> {
    return this.#disks;
  }

  protected get nowMs(): Milliseconds {
    return this.#nowMs;
  }

  protected abstract onStep(step: StepEvent<Types>): void;
  protected abstract onEffect(emission: Emission<TypedEffect<Types>>): void;
  protected onBegin?(): void;
  protected onWritten?(node: NodeId, diskBefore: Types['disk'] | undefined): void;
  protected onCrash?(node: NodeId): void;
  protected onRestart?(node: NodeId, state: Types['state']): void;
  /** A node's pause began or ended. */
  protected onPause?(node: NodeId, isPaused: boolean): void;

  read(event: TypedEvent<Types>): void {
    this.#nowMs = event.at;
    switch (event.kind) {
      case 'begin':
        for (const [node, state] of Object.entries(event.states)) this.#states.set(node, state);
        for (const [node, disk] of Object.entries(event.disks)) this.#disks.set(node, disk);
        return this.onBegin?.();
      case 'step':
        this.#states.set(event.node, event.after);
        return this.onStep(event);
      case 'leave':
        return this.onEffect({ node: event.node, at: event.at, effect: event.departure });
      case 'written': {
        const diskBefore = this.#disks.get(event.node);
        this.#disks.set(event.node, event.disk);
        return this.onWritten?.(event.node, diskBefore);
      }
      case 'crash':
        return this.onCrash?.(event.node);
      case 'restart':
        this.#states.set(event.node, event.state);
        return this.onRestart?.(event.node, event.state);
      case 'pause':
      case 'resume':
        return this.onPause?.(event.node, event.kind === 'pause');
      default:
        return;
    }
  }
}
