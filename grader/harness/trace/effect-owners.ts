import type { NodeId } from '../node/node.ts';
import type { TraceEvent } from './events.ts';
import type { StepEvent } from './typed-events.ts';

interface NodeRecord<Owner> {
  emittedCount: number;
  /** The steps whose effects may still follow, with the number of the first effect that each can have. */
  readonly pending: { readonly first: number; readonly owner: Owner }[];
  writer?: Owner | undefined;
}

/** Reads a trace in order, and links each effect to its step, even if other steps came between them during a write. */
export class EffectOwners<Owner> {
  readonly #records = new Map<NodeId, NodeRecord<Owner>>();

  /** Records that the step's effects belong to `owner`. */
  addStep({ node, effectsAhead = 0 }: StepEvent, owner: Owner): void {
    const record = this.#recordOf(node);
    record.pending.push({ first: record.emittedCount + effectsAhead, owner });
  }

  /** Returns the owner of a node's next effect. Call it once for each. */
  take({ node, departure }: Extract<TraceEvent, { kind: 'leave' }>): Owner | undefined {
    const record = this.#recordOf(node);
    const at = record.pending.findLastIndex(({ first }) => first <= record.emittedCount);
    const owner = record.pending[at]?.owner;
    record.pending.splice(0, at);
    record.emittedCount++;
    if (departure.kind === 'persist') record.writer = owner;
    return owner;
  }

  /** Returns the owner of the write that the node began last. */
  writerOf(node: NodeId): Owner | undefined {
    return this.#recordOf(node).writer;
  }

  #recordOf(node: NodeId): NodeRecord<Owner> {
    return this.#records.getOrInsertComputed(node, () => ({ emittedCount: 0, pending: [] }));
  }
}
