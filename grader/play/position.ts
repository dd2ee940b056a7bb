import type { NextStep } from '../harness/cluster/next-steps.ts';
import type { StepwiseRun } from '../harness/cluster/replay.ts';
import type { Choice, Schedule, ScheduleStep } from '../harness/cluster/schedule.ts';
import type { Envelope } from '../harness/cluster/fleet-environment.ts';
import { canonicalText } from '../harness/kernel/plain.ts';
import type { StateCopy, TraceEvent } from '../harness/trace/events.ts';
import { isClient, type NodeId } from '../harness/node/node.ts';
import type { RunEnding } from '../harness/suite/outcome.ts';
import { traceTail } from '../harness/transcript/trace-tail.ts';
import { endingOf } from '../harness/suite/run-ending.ts';
import { formatTrigger } from '../harness/transcript/transcript.ts';
import { describeMessage, describeReply, describeRequest, formatterOf } from '../harness/transcript/describe.ts';
import type { Diagram } from '../results/diagram.ts';
import { diagramOfEvents, renameEnding } from '../report/diagram/diagram-of.ts';
import { labelOf, replyLabelOf, timerLabelOf } from '../report/diagram/labels.ts';
import { isRawLine } from '../report/diagram/raw-lines.ts';
import { ValueNames } from '../report/diagram/value-names.ts';
import { escapeText } from '../support/escape.ts';

/** The state of an interactive run: the steps so far and the possible next steps. */
export interface PlayPosition {
  readonly schedule: Schedule;
  /** Null if a malformed state or message prevents drawing. */
  readonly diagram: Diagram | null;
  /** Transcript lines for the latest step. */
  readonly lines: readonly string[];
  /** Explains each short value name, as in `A = block 1 of S1, round 0`. */
  readonly aliases: readonly string[];
  /** Every field in each node's memory, in full. */
  readonly states: readonly { readonly node: NodeId; readonly fields: readonly string[] }[];
  readonly ending: RunEnding | undefined;
  /** The trace hash, as printed by `grade replay`. */
  readonly hash: string;
  /** The ordinary next steps, ordered by node. */
  readonly options: readonly StepOption[];
  /** The faults that can be injected next, ordered by node. */
  readonly faults: readonly StepOption[];
}

/** How many delivered messages per node are offered for duplicate delivery. */
const REDELIVERIES_MAX = 6;
/** Every click redraws the diagram, so a long run shows only its last events: between this number and twice as many. */
const DRAWN_EVENTS = 500;

export interface StepOption {
  readonly step: ScheduleStep;
  readonly node: NodeId;
  /** The button's text. */
  readonly label: string;
}

/** Builds the data that the `grade play` page displays for a run in progress. */
export function positionOf(stepwiseRun: StepwiseRun): PlayPosition {
  const { run } = stepwiseRun;
  const all = run.trace.events;
  const events = traceTail(all, DRAWN_EVENTS + (all.length % DRAWN_EVENTS));
  const ending = endingOf(run);
  // Name the values of the whole run, so that the names don't change when old rows are dropped.
  const names = new ValueNames(all);
  const { nameOf, rename } = names;
  const nodes = events[0]?.kind === 'begin' ? Object.keys(events[0].states) : [];
  const formatShort: MessageFormatter = ({ message, reply, from }) =>
    `${reply ? replyLabelOf(message, reply.value) : labelOf(message, nameOf)} from ${from}`;
  const optionsAt = (node: NodeId, steps: readonly NextStep[]): readonly StepOption[] => {
    const options = steps.map((one) => ({ one, label: labelFor(one, formatShort), full: labelFor(one, formatFull) }));
    return options.map(({ one, label, full }) => {
      // Use the full description where two different messages have the same short label.
      const isAmbiguous = options.some((other) => other.label === label && other.full !== full);
      return { step: one.step, node, label: rename(isAmbiguous ? full : label) };
    });
  };
  const optionsIn = (steps: readonly NextStep[]): readonly StepOption[] =>
    nodes.flatMap((node) =>
      optionsAt(
        node,
        steps.filter((one) => one.node === node),
      ),
    );
  const diagram = diagramOfEvents(() => events, ending, undefined, names);
  // A step in which the code fails is not recorded in the trace.
  const { node, event } = run.error ?? {};
  return {
    schedule: run.schedule,
    diagram,
    lines:
      node !== undefined && event
        ? [escapeText(rename(formatTrigger(node, event)))]
        : linesAfter(
            run.schedule.at(-1)?.choice,
            diagram?.moments.at(-1)?.lines.filter((line) => !isRawLine(line)) ?? [],
          ),
    aliases: names.aliases.map(({ name, value }) => escapeText(`${name} = ${value}`)),
    states: statesAfter(events),
    ending: ending && renameEnding(ending, names),
    hash: run.trace.hash(),
    options: optionsIn(stepwiseRun.next()),
    faults: optionsIn(limitRedeliveries(stepwiseRun.faults())).map((one) =>
      one.step.choice.do === 'deliver' ? { ...one, label: `duplicate ${one.label}` } : one,
    ),
  };
}

function statesAfter(events: readonly TraceEvent[]): PlayPosition['states'] {
  const states: Record<NodeId, StateCopy> = {};
  for (const event of events) {
    if (event.kind === 'begin') Object.assign(states, event.states);
    if (event.kind === 'step') states[event.node] = event.after;
    if (event.kind === 'restart') states[event.node] = event.state;
    if (event.kind === 'crash') states[event.node] = {};
  }
  return Object.entries(states).map(([node, state]) => ({
    node,
    fields: Object.entries(state)
      .filter(([field]) => !formatterOf(state).hiddenFields?.includes(field))
      .map(([field, value]) => escapeText(`${field}: ${canonicalText(value)}`)),
  }));
}

/** Adjusts the last diagram row's transcript for choices that add no row of their own, such as arming a crash. */
function linesAfter(choice: Choice | undefined, lines: readonly string[]): readonly string[] {
  switch (choice?.do) {
    case 'lose':
      return lines.slice(-1);
    case 'cut':
      return [...lines, '  Messages in flight wait until you reconnect the link. New messages are lost.'];
    case 'crash':
      return choice.afterEffects === undefined
        ? lines
        : [
            `${choice.node} will crash ${afterEffects(choice.afterEffects)}.`,
            '  It emits effects one at a time: messages, replies, disk writes and applied commands.',
          ];
    case 'disarm':
      return [`The scheduled crash of ${choice.node} is cancelled.`];
    default:
      return lines;
  }
}

/**
 * Limits duplicate deliveries to each node's latest distinct messages. Otherwise the list would grow with every step.
 */
function limitRedeliveries(faults: readonly NextStep[]): readonly NextStep[] {
  const labelsByNode = new Map<NodeId, Set<string>>();
  const isKept = (one: NextStep): boolean => {
    if (one.step.choice.do !== 'deliver') return true;
    const labels = labelsByNode.get(one.node) ?? new Set();
    labelsByNode.set(one.node, labels);
    return labels.size < REDELIVERIES_MAX && labels.size < labels.add(labelFor(one, formatFull)).size;
  };
  return faults.toReversed().filter(isKept).reverse();
}

type MessageFormatter = (payload: Pick<Envelope, 'message' | 'reply' | 'from'>) => string;

const formatFull: MessageFormatter = ({ message, reply, from }) =>
  `${reply ? describeReply(message, reply.value) : describeMessage(message)} from ${from}`;

function labelFor({ step: { choice }, node, envelope }: NextStep, format: MessageFormatter): string {
  const payload = envelope ? format(envelope) : '';
  switch (choice.do) {
    case 'deliver':
      return payload;
    case 'inject':
      return `${format(choice)} (Byzantine)`;
    case 'lose':
      return `drop ${payload}`;
    case 'fire':
      return timerLabelOf(node, choice.timer);
    case 'give-up':
      return `RPC to ${choice.to} times out`;
    case 'written':
      return 'write completes';
    case 'ask':
      return `${isClient(node) ? '' : 'client request: '}${describeRequest(choice.message)}`;
    case 'crash':
      return choice.afterEffects === undefined ? 'crash' : `crash ${afterEffects(choice.afterEffects)}`;
    case 'disarm':
      return 'cancel crash';
    case 'cut':
      return choice.from === undefined ? 'disconnect' : `disconnect from ${choice.from}`;
    case 'heal':
      return 'reconnect';
    case 'restart':
      return isClient(node) ? 'restart client' : 'restart server';
    default:
      return choice.do;
  }
}

function afterEffects(count: number): string {
  return count === 1 ? 'after 1 more effect' : `after ${count} more effects`;
}
