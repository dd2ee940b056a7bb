import { outcomesOf } from '../diagram/node-state.ts';
import { messageIn } from '../diagram/value-names.ts';
import { isClient } from '../../harness/node/node.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import type { StateChange } from '../../harness/protocol/state-change.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { describeMessageFrom, describeReply } from '../transcript/describe.ts';
import { briefChangesOf } from './describe-evidence.ts';
import { startsLeading } from './leading-title.ts';
import type { Timeline } from './timeline.ts';

/** A step of a story. The lines below its sentence leave out what the sentence says. */
export interface ToldStep {
  readonly timeline: Timeline;
  readonly step: StepEvent;
  /** The fields and keys whose changes matter. */
  readonly names: readonly string[];
  readonly sentence: string;
  readonly rename: (text: string) => string;
}

/** A longer message is left to `grade replay`. */
const MESSAGE_LENGTH_MAX = 150;

/** Returns the marked step's message in full, and its changes. */
export function markedDetails(told: ToldStep): readonly string[] {
  const { step } = told;
  // An outcome repeats a change in other words, unless the change shows the old value.
  const mayRepeat = !isFreeForm(step) && outcomesOf(step).length > 0;
  return [
    ...(isClient(step.node) ? [] : messageLine(told)),
    ...changesLine(told, ({ kind }) => !mayRepeat || kind === 'field'),
    ...(doesNothing(told.timeline, step) ? ['its state stays the same, and it sends nothing'] : []),
  ];
}

/** Returns another step's changes of the failure's subject, if no sentence can describe them. */
export function namedChanges(told: ToldStep): readonly string[] {
  const { step, names } = told;
  if (!isFreeForm(step) || startsLeading(step)) return [];
  const stated = adapterOf(step.before).fieldInOutcomes?.(step);
  const untold = names.filter((name) => name !== stated);
  return changesLine(told, ({ text }) => untold.some((name) => text.includes(name)));
}

/** Mentions a write that never completes or, in the marked step, follows other effects. */
export function describeLateWrite({ timeline, step }: ToldStep, isMarked: boolean): readonly string[] {
  const effects = timeline.consequencesOf(step);
  const writeAt = effects.findIndex((effect) => effect.kind === 'leave' && effect.departure.kind === 'persist');
  if (writeAt < 0) return [];
  if (!effects.some(({ kind }) => kind === 'written')) return ['its write to disk has only begun'];
  const isLast = !effects
    .slice(writeAt)
    .some((effect) => effect.kind === 'leave' && effect.departure.kind !== 'persist');
  return isMarked && writeAt > 0 && isLast ? ['it writes to disk only afterwards'] : [];
}

/** Whether the learner has designed the state, so that the meaning of its fields is unknown. */
export function isFreeForm({ before }: StepEvent): boolean {
  return adapterOf(before).briefChanges !== undefined;
}

function changesLine(
  { step, names, sentence, rename }: ToldStep,
  isWanted: (change: StateChange) => boolean,
): readonly string[] {
  const changes = briefChangesOf(step, names)
    .map((change) => ({ ...change, text: rename(change.text) }))
    .filter((change) => !sentence.includes(change.text) && isWanted(change));
  return changes.length > 0 ? [changes.map(({ text }) => text).join('; ')] : [];
}

/** Shows the message that the step received, or those that its timer made it send. */
export function messageLine({ timeline, step, sentence, rename }: ToldStep): readonly string[] {
  const { event, node } = step;
  const line = (label: string, texts: readonly string[]): readonly string[] => {
    const text = [...new Set(texts.map(rename))].filter((one) => !sentence.includes(one)).join(' and ');
    return text === '' || text.length > MESSAGE_LENGTH_MAX ? [] : [`${label}: ${text}`];
  };
  if (event.kind === 'message') return line('received', [describeMessageFrom(event.message, event.from)]);
  if (event.kind === 'reply') return line('received', [describeReply(event.request, event.reply)]);
  const sent = event.kind === 'timer' ? timeline.consequencesOf(step).flatMap((effect) => messageIn(effect) ?? []) : [];
  return line(
    'sent',
    sent.map((message) => describeMessageFrom(message, node)),
  );
}

export function doesNothing(timeline: Timeline, step: StepEvent): boolean {
  const next = timeline.events[timeline.positionOf(step) + 1];
  // A completed write's effects are attributed to the step that began it.
  if (next?.kind === 'leave' && next.node === step.node) return false;
  // The trace may lack the effects of its last step, and those that wait for a write.
  const isComplete = next !== undefined && !step.effectsAhead;
  return isComplete && step.changed.length === 0 && timeline.consequencesOf(step).length === 0;
}
