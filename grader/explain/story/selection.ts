import type { TraceEvent } from '../../harness/trace/events.ts';
import { describeEvent, notesIn, type Detail } from './describe-evidence.ts';
import type { StoryEvent } from './evidence.ts';
import type { SelectedEvent } from './narrator.ts';
import type { Timeline } from './timeline.ts';

/** The selected events, each with the evidence that concerns it or its effects. */
export class Selection {
  readonly #timeline: Timeline;
  readonly #evidence = new Map<TraceEvent, readonly StoryEvent[]>();
  /** The events that are shown with their prints. */
  readonly #required: ReadonlySet<TraceEvent>;

  constructor(timeline: Timeline, required: readonly StoryEvent[]) {
    this.#timeline = timeline;
    for (const evidence of required) this.add(evidence, true);
    this.#required = new Set(this.#evidence.keys());
  }

  get size(): number {
    return this.#evidence.size;
  }

  get latest(): TraceEvent | undefined {
    return this.inOrder().at(-1);
  }

  get lengthWithoutPrints(): number {
    return this.describe('effects')
      .flatMap(({ condensed: { text, more }, evidence }) => [text, ...more, ...notesIn(evidence)])
      .join('').length;
  }

  has(event: TraceEvent): boolean {
    return this.#evidence.has(event);
  }

  /** Evidence for an event that is already selected needs no room. */
  add(evidence: StoryEvent, hasRoom: boolean): void {
    const owner = this.#timeline.ownerOf(evidence.event);
    const known = this.#evidence.get(owner);
    if (known || hasRoom) this.#evidence.set(owner, [...(known ?? []), evidence]);
  }

  describe(detailOfRequired: Detail = 'prints'): readonly SelectedEvent[] {
    const events = this.inOrder();
    // A crash makes the order of writes and sends matter.
    const hasCrash = events.some(({ kind }) => kind === 'crash');
    return events.flatMap((event) => {
      const evidence = this.#evidence.get(event) ?? [];
      const needsEffects = hasCrash || evidence.some(({ omitsEffects }) => !omitsEffects);
      const isRequired = this.#required.has(event);
      const detail = isRequired ? detailOfRequired : needsEffects ? 'effects' : 'changes';
      const condensed = describeEvent(this.#timeline, event, evidence, detail);
      return condensed ? { event, evidence, isRequired, condensed } : [];
    });
  }

  inOrder(): readonly TraceEvent[] {
    return [...this.#evidence.keys()].sort((a, b) => this.#timeline.positionOf(a) - this.#timeline.positionOf(b));
  }
}
