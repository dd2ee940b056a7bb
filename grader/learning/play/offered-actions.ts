import type { Envelope } from '../../harness/cluster/fleet-environment.ts';
import { messageKey, type NextStep } from '../../harness/cluster/next-steps.ts';
import type { StepwiseRun } from '../../harness/cluster/replay.ts';
import type { Choice } from '../../harness/cluster/schedule.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { describeMessage, describeReply, describeRequest } from '../../explain/transcript/describe.ts';
import { describeTimer } from '../../explain/transcript/describe-event.ts';
import { labelOf, replyLabelOf } from '../../explain/diagram/labels.ts';
import type { ValueNames } from '../../explain/diagram/value-names.ts';
import { plural } from '../../base/text/grammar.ts';
import { DELAY_MS, type MessageInFlight, type MessagesInFlight } from './messages-in-flight.ts';

/** How many past messages per node are offered for another delivery. */
const REDELIVERIES_MAX = 6;
/** The actions that a node always has come first, so that their buttons keep their places. */
const COMMON_ORDER: readonly Choice['do'][] = [
  'crash',
  'restart',
  'ask',
  'fire',
  'heal',
  'disarm',
  'give-up',
  'written',
  'deliver',
];

/** What the learner can do to a played run. Delaying and duplicating take no step; they only change the autopilot's deliveries. */
export type Action =
  | { readonly do: 'choose'; readonly choices: readonly Choice[]; readonly arrow?: number }
  | { readonly do: 'request' }
  | { readonly do: 'crash-next-proposer' }
  | { readonly do: 'delay' | 'duplicate'; readonly arrow: number };

export interface OfferedAction {
  /** The button's text. */
  readonly label: string;
  readonly action: Action;
  /** Set for the less common actions, which stay folded away. */
  readonly isRare: boolean;
}

type Payload = Pick<Envelope, 'message' | 'reply' | 'from'>;

/** Lists what can be done next to one node, link or message of a played run. */
export class OfferedActions {
  readonly #run: StepwiseRun;
  readonly #messages: MessagesInFlight;
  readonly #names: ValueNames;

  constructor(run: StepwiseRun, messages: MessagesInFlight, names: ValueNames) {
    this.#run = run;
    this.#messages = messages;
    this.#names = names;
  }

  ofNode(node: NodeId, hasPassiveServers: boolean): readonly OfferedAction[] {
    const keysInFlight = new Set(this.#messages.all.map(({ envelope }) => messageKey(envelope.name)));
    const isPastMessage = ({ step: { choice } }: NextStep): boolean =>
      choice.do === 'inject' || (choice.do === 'deliver' && !keysInFlight.has(messageKey(choice)));
    const next = this.#run.next().filter((one) => one.node === node);
    // A message has its own actions, and the links' are added below.
    const isListed = ({ step: { choice } }: NextStep): boolean =>
      choice.do !== 'lose' && (choice.do !== 'cut' || (choice.from === undefined && !hasPassiveServers));
    const faults = this.#run.faults().filter((one) => one.node === node && isListed(one));
    const rank = ({ step }: NextStep): number => COMMON_ORDER.indexOf(step.choice.do);
    const common = next.filter((one) => !isPastMessage(one)).sort((a, b) => rank(a) - rank(b));
    const forgeries = latestDistinct(next.filter(({ step }) => step.choice.do === 'inject'));
    const redeliveries = latestDistinct([...next, ...faults].filter((one) => one.envelope && isPastMessage(one)));
    const rare = [...faults.filter(({ envelope }) => !envelope), ...redeliveries];
    const steps = [...common, ...forgeries, ...rare];
    const labels = steps.map((one) => this.#labelsOf(one, redeliveries.includes(one)));
    const actions = steps.map((one, i) => {
      const { short, full } = labels[i] as { short: string; full: string };
      // Two different messages may have the same short label.
      const isAmbiguous = labels.some((other) => other.short === short && other.full !== full);
      return { label: isAmbiguous ? full : short, action: choose(one.step.choice), isRare: rare.includes(one) };
    });
    const isLinked = (other: NodeId): boolean =>
      hasPassiveServers ? isClient(other) !== isClient(node) : other !== node && !isClient(other) && !isClient(node);
    const linkActions = [...this.#run.fleet.nodes.keys()]
      .filter(isLinked)
      .flatMap((other) =>
        this.ofLink(node, other).map((one) => ({ ...one, label: `${one.label} to ${other}`, isRare: true })),
      );
    return [...actions, ...linkActions];
  }

  ofLink(node: NodeId, from: NodeId): readonly OfferedAction[] {
    if (this.#run.fleet.hasStopped()) return [];
    return [
      this.#run.isCut(node, from)
        ? { label: 'Reconnect', action: choose({ do: 'heal', node, from }), isRare: false }
        : { label: 'Cut the link', action: choose({ do: 'cut', node, from }), isRare: false },
    ];
  }

  /** Without a clock, a message waits anyway, and its receiver offers to deliver it again. */
  ofMessage({ arrow, envelope }: MessageInFlight, hasClock: boolean): readonly OfferedAction[] {
    const { fleet } = this.#run;
    if (fleet.hasStopped()) return [];
    const { name, from, to } = envelope;
    const canArrive = fleet.isAwaited({ kind: 'envelope', envelope }) && !this.#run.isCut(from, to);
    // The network never duplicates a client's request.
    const canDuplicate = hasClock && !isClient(from) && this.#messages.copiesOf(name).length === 1;
    const actions: readonly (readonly [isOffered: boolean, label: string, action: Action])[] = [
      [canArrive, 'Deliver now', { do: 'choose', choices: [{ do: 'deliver', ...name }], arrow }],
      [true, 'Drop', { do: 'choose', choices: [{ do: 'lose', ...name }], arrow }],
      [hasClock, `Delay by ${DELAY_MS} ms`, { do: 'delay', arrow }],
      [canDuplicate, 'Duplicate', { do: 'duplicate', arrow }],
    ];
    return actions.flatMap(([isOffered, label, action]) => (isOffered ? [{ label, action, isRare: false }] : []));
  }

  #labelsOf(step: NextStep, isRedelivery: boolean): { readonly short: string; readonly full: string } {
    const { nameOf, rename } = this.#names;
    const formatShort = ({ message, reply, from }: Payload): string =>
      `${reply ? replyLabelOf(message, reply.value) : labelOf(message, nameOf)} from ${from}`;
    return {
      short: rename(labelFor(step, formatShort, isRedelivery)),
      full: rename(labelFor(step, formatFull, isRedelivery)),
    };
  }
}

export function formatFull({ message, reply, from }: Payload): string {
  return `${reply ? describeReply(message, reply.value) : describeMessage(message)} from ${from}`;
}

function choose(choice: Choice): Action {
  return { do: 'choose', choices: [choice] };
}

/** Keeps the latest distinct messages. Otherwise the list would grow with every step. */
function latestDistinct(steps: readonly NextStep[]): readonly NextStep[] {
  const byText = new Map<string, NextStep>();
  for (const one of steps.toReversed()) {
    if (byText.size === REDELIVERIES_MAX) break;
    const text = labelFor(one, formatFull, true);
    if (!byText.has(text)) byText.set(text, one);
  }
  return [...byText.values()].reverse();
}

function labelFor(
  { step: { choice }, node, envelope }: NextStep,
  format: (payload: Payload) => string,
  isRedelivery: boolean,
): string {
  switch (choice.do) {
    case 'deliver':
      return `Deliver ${isRedelivery ? 'a copy of ' : ''}${envelope ? format(envelope) : ''}`;
    case 'inject':
      return `Deliver a forged ${format(choice)}`;
    case 'fire':
      return timerActionLabel(node, choice.timer);
    case 'give-up':
      return `Time out the RPC to ${choice.to}`;
    case 'written':
      return 'Finish the disk write';
    case 'ask':
      return `${isClient(node) ? 'Start' : 'Request'}: ${describeRequest(choice.message)}`;
    case 'crash':
      return choice.afterEffects === undefined ? 'Crash' : `Crash ${formatEffectCount(choice.afterEffects)}`;
    case 'disarm':
      return 'Cancel the crash';
    case 'cut':
      return 'Cut all links';
    case 'heal':
      return 'Reconnect';
    case 'restart':
      return 'Restart';
    default:
      return choice.do;
  }
}

/** The timers behind `ctx.after` and `ctx.work` are labelled by what happens, as in `delay ends`. */
function timerActionLabel(node: string, timer: string): string {
  const { label, opening } = describeTimer(node, timer);
  return opening.kind === 'timer' ? `Fire the ${label}` : `Continue: ${label}`;
}

export function formatEffectCount(count: number): string {
  return `after ${plural(count, 'more effect')}`;
}
