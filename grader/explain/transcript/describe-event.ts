import { capitalize } from '../../base/text/grammar.ts';
import { isClient, type Message, type NodeEvent, type NodeId } from '../../harness/node/node.ts';
import { action, fieldChange, type StateChange } from '../../harness/protocol/state-change.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import type { EmittedEffect, Link, StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import { describeNote } from '../../harness/trace/notes.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import {
  describeApplied,
  describeClientReply,
  describeDecision,
  describeDisk,
  describeMessage,
  describeOutcome,
  describeReply,
  describeReplyAfter,
  describeRequest,
  describeBehaviour,
} from './describe.ts';
import {
  clientReplyLead,
  internalTimerOpening,
  requestOpening,
  RPC_TIMEOUT_OPENING,
  WRITE_OPENING,
  type Opening,
} from './opening.ts';

/** The words for one event. Transcripts, summaries, diagrams and stories select from them. */
export interface EventDescription {
  /** The event in a line of its own. */
  readonly headline: string;
  /** The event in two or three words, without its node. An arrival has none, because its arrow has the label. */
  readonly label?: string;
  readonly opening: Opening;
  readonly changes?: readonly StateChange[];
  /** A line for each print of the learner's code. */
  readonly prints?: readonly string[];
}

type LabelledDescription = EventDescription & { readonly label: string };

const networkFaults = { lost: 'lost', cut: 'link cut', doubled: 'duplicated', held: 'held back' } as const;

const WRITE_COMPLETION = { label: 'written', opening: WRITE_OPENING } as const;

export function descriptionOf(event: TraceEvent): EventDescription {
  switch (event.kind) {
    case 'begin':
      return statement('The run starts', event.after ? `after ${event.after.events} events` : 'the run starts');
    case 'step':
      return {
        ...describeTrigger(event.node, event.event),
        ...timeoutOpeningOf(event),
        changes: changesOf(event),
        prints: describePrints(event),
      };
    case 'leave': {
      const label = effectLabel(event.departure);
      const headline = `${event.node} ${describeEffect(event.node, event.departure)}`;
      return { headline, label, opening: { kind: 'fallback', text: label } };
    }
    case 'written':
      return { headline: `${event.node}'s disk: ${describeDisk(event.disk)}`, ...WRITE_COMPLETION };
    case 'network': {
      const { from, message, to, what } = event;
      const label = `${message} from ${from} to ${to} is lost`;
      return {
        headline: `${from} ──${message}──✕ ${to}   (${networkFaults[what]})`,
        label,
        opening: { kind: 'statement', text: label },
      };
    }
    case 'crash':
      return phrase(
        event.node,
        'crashes',
        event.unsent > 0 ? `, losing ${event.unsent} pending effect${event.unsent === 1 ? '' : 's'}` : '',
      );
    case 'restart':
      return adapterOf(event.state).isDiskless
        ? phrase(event.node, 'restarts with an empty memory')
        : phrase(event.node, 'restarts from its disk', `: ${describeDisk(event.state)}`);
    case 'pause':
      return phrase(event.node, 'pauses');
    case 'resume':
      return phrase(event.node, 'resumes');
    case 'links':
      return statement(describeLinks(event.cut, event.up));
    case 'note':
      return statement(`— ${describeNote(event.text)}`, describeNote(event.text));
  }
}

function phrase(node: NodeId, label: string, detail = ''): LabelledDescription {
  return { headline: `${node} ${label}${detail}`, label, opening: { kind: 'phrase', text: label } };
}

function statement(headline: string, label = headline): LabelledDescription {
  return { headline, label, opening: { kind: 'statement', text: capitalize(label) } };
}

export function formatTrigger(node: NodeId, event: NodeEvent): string {
  return describeTrigger(node, event).headline;
}

function describeTrigger(node: NodeId, event: NodeEvent): EventDescription {
  switch (event.kind) {
    case 'message':
    case 'reply': {
      const content =
        event.kind === 'message' ? describeMessage(event.message) : describeReply(event.request, event.reply);
      return { headline: `${event.from} ──${content}──▶ ${node}`, opening: { kind: 'arrival' } };
    }
    case 'timer':
      return describeTimer(node, event.name);
    case 'client': {
      const request = describeRequest(event.message);
      return {
        headline: `client ──${request}──▶ ${node}`,
        label: isClient(node) ? request : `client: ${request}`,
        opening: requestOpening(request),
      };
    }
    case 'start':
      return phrase(node, 'starts');
    case 'durable':
      return { headline: `${node}: its write completes`, ...WRITE_COMPLETION };
  }
}

function timeoutOpeningOf({ event, before }: StepEvent): Pick<EventDescription, 'opening'> | undefined {
  const text = event.kind === 'timer' ? adapterOf(before).timeout?.(event.name, before) : undefined;
  return text === undefined ? undefined : { opening: { kind: 'timeout', text } };
}

/** Also describes the harness's internal timers behind `ctx.work`, `ctx.after` and `ctx.rpc`. */
export function describeTimer(node: NodeId, name: string): LabelledDescription {
  const internal = (subject: string, label: string): LabelledDescription => ({
    headline: `${subject} ${label}`,
    label,
    opening: internalTimerOpening(label),
  });
  if (name.startsWith('work ')) return internal(`${node}'s`, 'state machine finishes');
  if (name.startsWith('soon ')) return internal(node, 'continues immediately');
  if (name.startsWith('after ')) return internal(`${node}'s`, 'delay ends');
  if (name === 'rpc timeout') return { ...internal(`${node}'s`, 'RPC times out'), opening: RPC_TIMEOUT_OPENING };
  const label = `${name} timer`;
  return { headline: `${node}: its ${label} fires`, label, opening: { kind: 'timer', text: label } };
}

/** Falls back to the raw fields if the submission left the state malformed. */
export function changesOf(step: StepEvent): readonly StateChange[] {
  try {
    return adapterOf(step.before).changes(step);
  } catch {
    const fields = step.changed.map((field) => `${field} ${inlineValue(step.after[field])}`);
    return [action(`has a malformed state: ${fields.join(', ')}`)];
  }
}

/** Lists the changed fields that the protocol hasn't `described`, with their raw values. */
export function rawChangesOf(step: StepEvent, described: readonly StateChange[] = []): readonly StateChange[] {
  const { before, after, changed } = step;
  const { toldFields, rawChanges } = adapterOf(before);
  if (rawChanges) return rawChanges(step);
  return changed
    .filter((field) => !toldFields.includes(field))
    .map((field) => fieldChange(field, formatField(before, field), formatField(after, field)))
    .filter(({ text }) => !described.some((change) => change.text === text));
}

function formatField(state: StateCopy, field: string): string {
  return field in state ? inlineValue(state[field]) : '(none)';
}

export function describePrints({ node, output }: Pick<StepEvent, 'node' | 'output'>): readonly string[] {
  return output.map((line) => `${node} prints: ${line}`);
}

/** Returns a phrase that follows the node's name. A reply doesn't repeat the message `shown`. */
export function describeEffect(node: NodeId, effect: EmittedEffect, shown?: Message): string {
  switch (effect.kind) {
    case 'send':
      return `sends ${describeMessage(effect.message)} to ${effect.to}`;
    case 'reply':
      return `replies ${describeReplyAfter(shown, effect.request, effect.reply)} to ${effect.to}`;
    case 'answer':
      return isClient(node)
        ? `finishes ${describeRequest(effect.request)}: ${describeOutcome(effect.reply) ?? describeClientReply(effect.reply)}`
        : clientReplyLead(describeRequest(effect.request)) + describeClientReply(effect.reply);
    case 'persist':
      return 'begins to write';
    default:
      return effectLabel(effect);
  }
}

export function effectLabel(effect: EmittedEffect): string {
  switch (effect.kind) {
    case 'answer':
      return `returns ${describeOutcome(effect.reply) ?? describeClientReply(effect.reply)}`;
    case 'apply':
      return describeApplied(effect);
    case 'decide':
      return describeDecision(effect);
    case 'persist':
      return 'writes';
    default:
      return 'sends';
  }
}

export function describeAdversaries({ adversaries = {} }: Extract<TraceEvent, { kind: 'begin' }>): string[] {
  return Object.entries(adversaries).map(([id, behaviour]) => `${id} is faulty: ${describeBehaviour(behaviour)}`);
}

/** Lists the cut links or the working ones, whichever are fewer. */
function describeLinks(cut: readonly Link[], up: readonly Link[]): string {
  if (cut.length === 0) return 'all links are up';
  // `up` lists only the links between servers.
  if (cut.some((link) => link.some(isClient))) return `links cut: ${listLinks(cut)}`;
  if (up.length === 0) return 'all links are cut';
  return cut.length < up.length ? `links cut: ${listLinks(cut)}` : `only these links are up: ${listLinks(up)}`;
}

export function listLinks(links: readonly Link[]): string {
  const isBidirectional = ([from, to]: Link): boolean => links.some(([a, b]) => a === to && b === from);
  const shown = links.filter((link) => !isBidirectional(link) || link[0] < link[1]);
  return shown.map((link) => `${link[0]}${isBidirectional(link) ? '↔' : '→'}${link[1]}`).join(' ');
}
