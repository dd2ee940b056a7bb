import type { NextStep } from '../harness/cluster/next-steps.ts';
import type { StepwiseRun } from '../harness/cluster/replay.ts';
import type { Choice, Schedule, ScheduleStep } from '../harness/cluster/schedule.ts';
import type { Parcel } from '../harness/cluster/fleet-environment.ts';
import { isClient, type NodeId } from '../harness/node/node.ts';
import type { RunEnding } from '../harness/suite/outcome.ts';
import { traceTail } from '../harness/suite/trace-tail.ts';
import { endingOf } from '../harness/suite/run-ending.ts';
import { formatTrigger } from '../harness/transcript/transcript.ts';
import { describeMessage, describeReply, describeRequest } from '../harness/transcript/describe.ts';
import type { Diagram } from '../results/diagram.ts';
import { diagramOfEvents } from '../report/diagram/diagram-of.ts';
import { labelOf, collectDigestNames, replyLabelOf, timerLabelOf } from '../report/diagram/labels.ts';
import { escapeText } from '../support/escape.ts';

/** The state of an interactive run: the steps so far and the possible next steps. */
export interface PlayPosition {
  readonly schedule: Schedule;
  /** Null if a malformed state or message prevents drawing. */
  readonly diagram: Diagram | null;
  /** Transcript lines for the latest step. */
  readonly lines: readonly string[];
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
  const nameOf = collectDigestNames(events);
  const nodes = events[0]?.kind === 'begin' ? Object.keys(events[0].states) : [];
  const formatShort: MessageFormatter = ({ message, reply, from }) =>
    `${reply ? replyLabelOf(message, reply.value) : labelOf(message, nameOf)} from ${from}`;
  const optionsAt = (node: NodeId, steps: readonly NextStep[]): readonly StepOption[] => {
    const options = steps.map((one) => ({ one, label: labelFor(one, formatShort) }));
    // Use the full description where two short labels would be identical.
    const isUnique = (label: string): boolean => options.filter((option) => option.label === label).length === 1;
    return options.map(({ one, label }) => ({
      step: one.step,
      node,
      label: isUnique(label) ? label : labelFor(one, formatFull),
    }));
  };
  const optionsIn = (steps: readonly NextStep[]): readonly StepOption[] =>
    nodes.flatMap((node) =>
      optionsAt(
        node,
        steps.filter((one) => one.node === node),
      ),
    );
  const diagram = diagramOfEvents(() => events, ending);
  // A step in which the code fails is not recorded in the trace.
  const { node, event } = run.error ?? {};
  return {
    schedule: run.schedule,
    diagram,
    lines:
      node !== undefined && event
        ? [escapeText(formatTrigger(node, event))]
        : linesAfter(run.schedule.at(-1)?.choice, diagram?.moments.at(-1)?.lines ?? []),
    ending,
    hash: run.trace.hash(),
    options: optionsIn(stepwiseRun.next()),
    faults: optionsIn(limitRedeliveries(stepwiseRun.faults())).map((one) =>
      one.step.choice.do === 'deliver' ? { ...one, label: `once more ${one.label}` } : one,
    ),
  };
}

/** Adjusts the last diagram row's transcript for choices that add no row of their own, such as arming a crash. */
function linesAfter(choice: Choice | undefined, lines: readonly string[]): readonly string[] {
  switch (choice?.do) {
    case 'lose':
      return lines.slice(-1);
    case 'cut':
      return [...lines, '  Messages in flight wait until the link is healed; new messages are lost.'];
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

type MessageFormatter = (payload: Pick<Parcel, 'message' | 'reply' | 'from'>) => string;

const formatFull: MessageFormatter = ({ message, reply, from }) =>
  `${reply ? describeReply(message, reply.value) : describeMessage(message)} from ${from}`;

function labelFor({ step: { choice }, node, parcel }: NextStep, format: MessageFormatter): string {
  const payload = parcel ? format(parcel) : '';
  switch (choice.do) {
    case 'deliver':
      return payload;
    case 'inject':
      return `${format(choice)}, a lie`;
    case 'lose':
      return `loses ${payload}`;
    case 'fire':
      return timerLabelOf(node, choice.timer);
    case 'give-up':
      return `no longer waits for ${choice.to}`;
    case 'written':
      return 'write reaches the disk';
    case 'ask':
      return `${isClient(node) ? '' : 'client asks: '}${describeRequest(choice.message)}`;
    case 'crash':
      return choice.afterEffects === undefined ? 'crash' : `crash ${afterEffects(choice.afterEffects)}`;
    case 'disarm':
      return 'cancel its crash';
    case 'cut':
      return choice.from === undefined ? 'cut off' : `cut off from ${choice.from}`;
    case 'heal':
      return 'heal its links';
    default:
      return choice.do;
  }
}

function afterEffects(count: number): string {
  return count === 1 ? 'after 1 more effect' : `after ${count} more effects`;
}
