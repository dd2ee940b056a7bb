import type { NextStep } from '../harness/cluster/next-steps.ts';
import type { OpenRun } from '../harness/cluster/replay.ts';
import type { Choice, Schedule, ScheduleStep } from '../harness/cluster/schedule.ts';
import type { Parcel } from '../harness/cluster/surroundings.ts';
import { isClient, type NodeId } from '../harness/node/node.ts';
import type { RunEnding } from '../harness/suite/outcome.ts';
import { endOfRun } from '../harness/suite/end-of-run.ts';
import { endingOf } from '../harness/suite/run-ending.ts';
import { tellCause } from '../harness/telling/transcript.ts';
import { describeMessage, describeReply, describeRequest } from '../harness/telling/describe.ts';
import type { Diagram } from '../results/diagram.ts';
import { diagramOfEvents } from '../report/diagram/diagram-of.ts';
import { labelOf, namesIn, replyLabelOf, timerLabelOf } from '../report/diagram/labels.ts';
import { escapeText } from '../support/escape.ts';

/** Where somebody who plays by hand stands: what has happened, and what can be chosen next. */
export interface Position {
  readonly schedule: Schedule;
  /** Null for a run that can't be drawn, since a state or message has lost its shape. */
  readonly diagram: Diagram | null;
  /** What happened last, as a transcript tells it. */
  readonly lines: readonly string[];
  readonly ending: RunEnding | undefined;
  /** Of the trace, as `grade replay` tells it. */
  readonly hash: string;
  /** Node by node. */
  readonly options: readonly Option[];
  /** The same, of what seldom goes wrong. */
  readonly faults: readonly Option[];
}

/** So many messages that have arrived at a node are offered once more. */
const MOST_REPEATED = 6;
/** Of a long run the last events are drawn, so many or up to twice as many: each click draws them anew. */
const SEEN = 500;

export interface Option {
  readonly step: ScheduleStep;
  readonly node: NodeId;
  /** What would happen there, in a few words. */
  readonly label: string;
}

export function positionIn(open: OpenRun): Position {
  const { run } = open;
  const all = run.trace.events;
  const events = endOfRun(all, SEEN + (all.length % SEEN));
  const ending = endingOf(run);
  const nameOf = namesIn(events);
  const nodes = events[0]?.kind === 'begin' ? Object.keys(events[0].states) : [];
  const inShort: TellCarried = ({ message, reply, from }) =>
    `${reply ? replyLabelOf(message, reply.value) : labelOf(message, nameOf)} from ${from}`;
  const optionsAt = (node: NodeId, steps: readonly NextStep[]): readonly Option[] => {
    const options = steps.map((one) => ({ one, label: labelFor(one, inShort) }));
    // Who chooses between two messages has to see how they differ.
    const isAlone = (label: string): boolean => options.filter((option) => option.label === label).length === 1;
    return options.map(({ one, label }) => ({
      step: one.step,
      node,
      label: isAlone(label) ? label : labelFor(one, inFull),
    }));
  };
  const optionsIn = (steps: readonly NextStep[]): readonly Option[] =>
    nodes.flatMap((node) =>
      optionsAt(
        node,
        steps.filter((one) => one.node === node),
      ),
    );
  const diagram = diagramOfEvents(() => events, ending);
  // What the code fails at is not in the trace.
  const { node, event } = run.error ?? {};
  return {
    schedule: run.schedule,
    diagram,
    lines:
      node !== undefined && event
        ? [escapeText(tellCause(node, event))]
        : linesAfter(run.schedule.at(-1)?.choice, diagram?.moments.at(-1)?.lines ?? []),
    ending,
    hash: run.trace.hash(),
    options: optionsIn(open.next()),
    faults: optionsIn(withFewRepeated(open.faults())).map((one) =>
      one.step.choice.do === 'deliver' ? { ...one, label: `once more ${one.label}` } : one,
    ),
  };
}

/** What is told of the last moment, which is older than the step where that did nothing to any server. */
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

/** Of what has arrived, the latest that says something different: there is more with every step. */
function withFewRepeated(faults: readonly NextStep[]): readonly NextStep[] {
  const repeated = new Map<NodeId, Set<string>>();
  const isKept = (one: NextStep): boolean => {
    if (one.step.choice.do !== 'deliver') return true;
    const labels = repeated.get(one.node) ?? new Set();
    repeated.set(one.node, labels);
    return labels.size < MOST_REPEATED && labels.size < labels.add(labelFor(one, inFull)).size;
  };
  return faults.toReversed().filter(isKept).reverse();
}

type TellCarried = (carried: Pick<Parcel, 'message' | 'reply' | 'from'>) => string;

const inFull: TellCarried = ({ message, reply, from }) =>
  `${reply ? describeReply(message, reply.value) : describeMessage(message)} from ${from}`;

function labelFor({ step: { choice }, node, parcel }: NextStep, told: TellCarried): string {
  const carried = parcel ? told(parcel) : '';
  switch (choice.do) {
    case 'deliver':
      return carried;
    case 'inject':
      return `${told(choice)}, a lie`;
    case 'lose':
      return `loses ${carried}`;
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
