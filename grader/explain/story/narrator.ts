import { sentenceOfEvents } from '../diagram/excerpt.ts';
import { voteOf } from '../diagram/labels.ts';
import { outcomesOf } from '../diagram/node-state.ts';
import { drawPicture } from '../diagram/picture.ts';
import { ValueNames, messageIn } from '../diagram/value-names.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { presentationOfTrace } from '../../harness/protocol/registry.ts';
import { isNumberedEvent, type TraceEvent } from '../../harness/trace/events.ts';
import { describeBehaviour } from '../transcript/describe.ts';
import type { CondensedEvent } from '../transcript/condense-trace.ts';
import { withStory, type EventLog, type KeyEvent } from '../transcript/event-log.ts';
import type { Story } from '../findings.ts';
import { notesIn, printsOf, withoutOtherEntries } from './describe-evidence.ts';
import { type StoryEvent, evidenceOf } from './evidence.ts';
import { startsLeading, leadingTitleOf } from './leading-title.ts';
import { isFreeForm, markedDetails, messageLine, namedChanges, describeLateWrite } from './step-details.ts';
import type { Timeline } from './timeline.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';

// Events are selected and told beside the suites, because a result keeps only the end of a long trace.

/** An event that only sets the scene should fit on one line of a terminal, beside its number. */
const SCENE_LENGTH_MAX = 72;

/** A selected event, with the evidence that concerns it or its effects. */
export interface SelectedEvent {
  readonly event: TraceEvent;
  readonly evidence: readonly StoryEvent[];
  /** Whether it is the faulty or the last event, or one whose values the code frame shows. */
  readonly isRequired: boolean;
  readonly condensed: CondensedEvent;
}

/**
 * Adds a story to a run's log, in the cluster view's sentences. Only the `marked` event shows all its fields, and beside
 * it the others are brief.
 */
export function tellStory(
  timeline: Timeline,
  log: EventLog,
  selected: readonly SelectedEvent[],
  marked: TraceEvent | undefined,
): Story {
  const run = timeline.events;
  const names = new ValueNames(run);
  const narrator = new Narrator(timeline, selected, names, marked);
  const told = selected.map((one) => ({
    position: timeline.positionInRun(one.event),
    at: one.event.at,
    story: narrator.tell(one),
  }));
  const picture = drawPicture(
    run,
    selected.flatMap(({ event }) => [event, ...timeline.consequencesOf(event)]),
    names,
  );
  const words = new Set(told.flatMap(({ story }) => story.sentence.split(/\W+/)));
  const aliases = names.aliases
    .filter(({ name }) => words.has(name))
    .map(({ name, value }) => `${name} stands for “${value}”.`);
  const premises = [...describeFaultyNodes(run[0]), ...explainExcessFaults(run), ...aliases];
  return {
    eventLog: withStory(log, told),
    hasStory: true,
    ...(premises.length > 0 && { premises }),
    ...(picture && { picture }),
    ...(names.stored.length > 0 && { valueNames: names.stored }),
  };
}

function describeFaultyNodes(begin: TraceEvent | undefined): readonly string[] {
  const nodesByBehaviour = new Map<string, readonly NodeId[]>();
  for (const [node, behaviour] of Object.entries((begin?.kind === 'begin' && begin.adversaries) || {})) {
    const text = describeBehaviour(behaviour);
    nodesByBehaviour.set(text, [...(nodesByBehaviour.get(text) ?? []), node]);
  }
  return [...nodesByBehaviour].map(
    ([text, nodes]) => `${nodes.length > 1 ? 'Each of ' : ''}${nodes.join(', ')} is faulty: ${text}.`,
  );
}

function explainExcessFaults(run: readonly TraceEvent[]): readonly string[] {
  const [begin] = run;
  if (begin?.kind !== 'begin' || !begin.adversaries) return [];
  return [presentationOfTrace(run).explainExcessFaults?.(begin) ?? []].flat();
}

/** If the learner has designed the state, a sentence can't say what a step means, so it needs all its parts. */
function setsScene({ event, evidence, isRequired }: SelectedEvent): boolean {
  if (event.kind !== 'step' || isRequired || isFreeForm(event)) return false;
  return !evidence.some(({ isSuspect, showsMessage }) => isSuspect ?? showsMessage);
}

class Narrator {
  readonly #timeline: Timeline;
  readonly #names: ValueNames;
  readonly #nodes: readonly NodeId[];
  readonly #events: readonly TraceEvent[];
  readonly #marked: TraceEvent | undefined;
  readonly #cutOffSend: TraceEvent | undefined;
  /** The leading role that the reader last saw each node in. */
  readonly #titles = new Map<NodeId, string | undefined>();

  constructor(
    timeline: Timeline,
    selected: readonly SelectedEvent[],
    names: ValueNames,
    marked: TraceEvent | undefined,
  ) {
    this.#timeline = timeline;
    this.#marked = marked;
    this.#names = names;
    this.#cutOffSend = selected.flatMap(({ evidence }) => evidence).find(({ isCutOff }) => isCutOff)?.event;
    this.#events = selected.map(({ event }) => event);
    const [begin] = timeline.events;
    this.#nodes = Object.keys(begin?.kind === 'begin' ? begin.states : {});
  }

  /** Call it for each event in order. */
  tell(selected: SelectedEvent): KeyEvent {
    const { event, evidence, condensed } = selected;
    const isMarked = event === this.#marked;
    const effects = this.#effectsOf(selected, isMarked);
    const arrival = this.#describeArrival(event);
    const isBrief = !isMarked && setsScene(selected) && !arrival?.isNeeded && this.#mayBeBrief(event);
    const told = [event, ...(isBrief ? this.#withoutOtherMessages(effects) : effects)];
    const brevity = { lengthMax: SCENE_LENGTH_MAX, prefersSends: effects.some((one) => voteOf(one, String)) };
    const title = this.#untoldTitle(event);
    const isCutOff = told.some((one) => one === this.#cutOffSend);
    const sentence = sentenceOfEvents(this.#nodes, told, this.#names, title, isBrief ? brevity : undefined, isCutOff);
    const fields =
      event.kind === 'step'
        ? this.#detailsOf(event, selected, sentence, isMarked)
        : condensed.more.map(this.#names.rename);
    const prints = event.kind === 'step' && selected.isRequired ? printsOf(event) : [];
    const notes = [...(arrival && !isBrief ? [arrival.note] : []), ...notesIn(evidence)].map(this.#names.rename);
    return {
      ...(condensed.number !== undefined && { number: condensed.number }),
      ...(event.kind === 'step' && condensed.changed && { node: event.node }),
      sentence,
      details: [...fields, ...prints],
      notes,
    };
  }

  /** The step of a marked restart needs its whole sentence, and so does a delivery that a duplicate's note refers to. */
  #mayBeBrief(event: TraceEvent): boolean {
    const timeline = this.#timeline;
    if (!this.#marked) return false;
    if (!isNumberedEvent(event)) return timeline.countBefore(event) !== timeline.countBefore(this.#marked) + 1;
    const emission = timeline.emissionOf(event);
    return !emission || !this.#events.some((other) => other !== event && timeline.emissionOf(other) === emission);
  }

  /** Of a step that is told for its changes, keeps only the effects that the story depends on. */
  #effectsOf({ event, evidence }: SelectedEvent, isMarked: boolean): readonly TraceEvent[] {
    if (event.kind !== 'step') return [];
    const delivered = evidenceOf(this.#events.map((other) => this.#timeline.emissionOf(other)));
    const effects = withoutOtherEntries(this.#timeline.consequencesOf(event), [...evidence, ...delivered]);
    if (outcomesOf(event).length === 0) return effects;
    const needed = [...evidence, ...delivered].map((one) => one.event).filter((one) => effects.includes(one));
    const neededTypes = needed.map((one) => messageIn(one)?.type);
    const messageCount = effects.filter(messageIn).length;
    return effects.filter((effect) => {
      const kind = effect.kind === 'leave' && effect.departure.kind;
      // A whole node reports an election as a decision, which the sentence already has.
      if (kind === 'decide') return !startsLeading(event);
      if (kind === 'apply')
        return (
          isMarked || needed.includes(effect) || evidence.some(({ names, omitsEffects }) => names && !omitsEffects)
        );
      if (kind !== 'send' || (isMarked && !startsLeading(event))) return true;
      // A single message is usually an answer.
      return messageCount === 1 || neededTypes.includes(messageIn(effect)?.type) || voteOf(effect, String);
    });
  }

  /** If the story delivers one of a step's messages, keeps only its copies and the votes. */
  #withoutOtherMessages(effects: readonly TraceEvent[]): readonly TraceEvent[] {
    const delivered = effects.filter((one) => this.#events.some((other) => this.#timeline.emissionOf(other) === one));
    const isKept = (effect: TraceEvent): boolean =>
      !messageIn(effect) ||
      voteOf(effect, String) !== undefined ||
      delivered.some((one) => isEqual(messageIn(one), messageIn(effect)));
    return delivered.length > 0 ? effects.filter(isKept) : effects;
  }

  /** Points out a duplicate, and a message that is older than the last thing that the story says of its sender. */
  #describeArrival(event: TraceEvent): { readonly note: string; readonly isNeeded: boolean } | undefined {
    const timeline = this.#timeline;
    const [emission, origin] = [timeline.emissionOf(event), timeline.originOf(event)];
    if (!emission || !origin) return undefined;
    const numberOf = (told: TraceEvent): string => `#${timeline.countBefore(told) + 1}`;
    const earlier = this.#events.slice(0, this.#events.indexOf(event)).filter(isNumberedEvent);
    const original = earlier.find((other) => timeline.emissionOf(other) === emission);
    if (original) return { note: `the same message as in ${numberOf(original)}`, isNeeded: true };
    const overtaking = earlier.find(
      (other) =>
        'node' in other && other.node === origin.node && timeline.positionOf(other) > timeline.positionOf(emission),
    );
    if (!overtaking) return undefined;
    const sentIn = earlier.includes(origin) ? ` in ${numberOf(origin)},` : '';
    return {
      note: `${origin.node} sent this${sentIn} before ${numberOf(overtaking)}`,
      isNeeded: overtaking === this.#marked,
    };
  }

  #detailsOf(step: StepEvent, { evidence }: SelectedEvent, sentence: string, isMarked: boolean): readonly string[] {
    const names = evidence.flatMap((one) => one.names ?? []);
    const told = { timeline: this.#timeline, step, names, sentence, rename: this.#names.rename };
    const crashesLater = this.#events
      .slice(this.#events.indexOf(step))
      .some((event) => event.kind === 'crash' && event.node === step.node);
    return [
      ...(!isMarked && evidence.some(({ showsMessage }) => showsMessage) ? messageLine(told) : []),
      ...(isMarked ? markedDetails(told) : namedChanges(told)),
      ...(crashesLater ? describeLateWrite(told, isMarked) : []),
    ];
  }

  /** Returns a leading role that the node has gained or lost in events that the story leaves out. */
  #untoldTitle(event: TraceEvent): string | undefined {
    if (event.kind === 'crash') this.#titles.delete(event.node);
    if (event.kind !== 'step') return undefined;
    const { node, before, after } = event;
    const [told, title] = [this.#titles.get(node), leadingTitleOf(before, node)];
    this.#titles.set(node, leadingTitleOf(after, node));
    return title === told || startsLeading(event) ? undefined : (title ?? `no longer ${told}`);
  }
}
