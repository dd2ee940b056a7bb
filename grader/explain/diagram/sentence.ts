import { isClient } from '../../harness/node/node.ts';
import { clientReplyLead } from '../transcript/opening.ts';
import type { DiagramRow } from './diagram.ts';
import type { DiagramIndex } from './diagram-index.ts';

const SENDS_NAMED_MAX = 2;
const RECEIVERS_NAMED_MAX = 2;

/**
 * Describes one row in a sentence: the event, what the node did, and what it sent. `title` follows the node's name, as
 * in `S1, leader of term 2, crashes.` If the row `isCutOff` at its last message, not all of its receivers are known.
 */
export function sentenceOf(index: DiagramIndex, rowIndex: number, title?: string, isCutOff = false): string {
  const { rows, nodes } = index.diagram;
  const row = rows[rowIndex];
  if (!row) return '';
  const { opening, outcomes, effect = '', effectKind } = row;
  const trigger = opening.kind === 'arrival' ? describeArrival(index, rowIndex, row) : opening.text;
  const name = nodes[row.node ?? -1]?.id;
  if (name === undefined) {
    const text = describePartition(index, rowIndex) ?? trigger;
    return text.endsWith('?') ? text : `${text}.`;
  }
  const aside = outcomes || !effectKind || effectKind === 'action' || effect === '' ? '' : ` (${effect})`;
  const request = opening.kind === 'phrase' && !isClient(name) ? opening.request : undefined;
  const actions = [...changesOf(row, request), ...describeSends(index, rowIndex, isCutOff)];
  const subject = title === undefined ? name : `${name}, ${title},`;
  if (request !== undefined) return describeRequestAt(name, subject, request, actions, aside);
  if (opening.kind === 'timer' || opening.kind === 'timeout') {
    const verb = opening.kind === 'timer' ? 'fires' : 'expires';
    const owner = title === undefined ? `${name}'s` : `At ${subject} the`;
    return `${owner} ${trigger} ${verb}${actions.length === 0 ? '' : `, so it ${joinWithAnd(actions)}`}${aside}.`;
  }
  const isImplied = opening.kind === 'fallback' && actions.length > 0 && aside === '';
  return `${subject} ${joinWithAnd(isImplied ? actions : [trigger + aside, ...actions])}.`;
}

/** How to tell a row that only sets the scene. */
export interface Brevity {
  readonly lengthMax: number;
  /** Whether what the node sent says more than its changes, as a vote does. */
  readonly prefersSends: boolean;
}

/** Describes a row in the fullest sentence that is short enough. A client's request is never left out. */
export function briefSentenceOf(
  index: DiagramIndex,
  rowIndex: number,
  { lengthMax, prefersSends }: Brevity,
  title?: string,
): string {
  const whole = sentenceOf(index, rowIndex, title);
  const { rows, nodes } = index.diagram;
  const row = rows[rowIndex];
  const name = nodes[row?.node ?? -1]?.id;
  if (!row || name === undefined) return whole;
  const { opening } = row;
  const [changes, sends] = [changesOf(row), describeSends(index, rowIndex)];
  const main = sends.length > 0 && (prefersSends || changes.length === 0) ? sends : changes;
  // An answer says little without its question.
  if (main.length === 0 || (opening.kind === 'arrival' && changes.length === 0 && !prefersSends)) return whole;
  const say = (phrases: readonly string[], ending = '', subject = title ? `${name}, ${title},` : name): string =>
    `${subject} ${joinWithAnd(phrases)}${ending}.`;
  const trigger = opening.kind === 'arrival' ? [describeArrival(index, rowIndex, row)] : [];
  const firstFitting = (...sentences: readonly string[]): string | undefined =>
    [whole, ...sentences].find(({ length }) => length <= lengthMax);
  if (opening.kind === 'phrase' && opening.request !== undefined) {
    const actions = main === sends ? sends : changesOf(row, opening.request);
    const asked = isClient(name)
      ? say([opening.text, ...main])
      : describeRequestAt(name, title ? `${name}, ${title},` : name, opening.request, actions);
    const ending = main.join().includes(opening.request) ? '' : ` for “${opening.request}”`;
    return firstFitting(asked, say(main, ending), say(main, ending, name)) ?? asked;
  }
  if (isClient(nodes[index.arrivalsAt(rowIndex)[0]?.sender ?? -1]?.id ?? ''))
    return firstFitting(say([...trigger, ...changes]), say([...trigger, ...sends])) ?? say([...trigger, ...main]);
  return firstFitting(say([...trigger, ...main]), say([...changes, ...sends]), say(main)) ?? say(main);
}

/** Tells a client's request, and then what the server does. */
function describeRequestAt(
  name: string,
  subject: string,
  request: string,
  actions: readonly string[],
  aside = '',
): string {
  const asked = `A client asks ${subject} to ${request}${aside}.`;
  return actions.length === 0 ? asked : `${asked} ${name} ${joinWithAnd(actions)}.`;
}

/** A reply doesn't repeat a request that the sentence has `named`. */
function changesOf({ outcomes, effect = '', effectKind }: DiagramRow, named?: string): readonly string[] {
  if (!outcomes) return effectKind === 'action' ? [effect] : [];
  return outcomes.map((outcome) => {
    if (typeof outcome === 'string') return outcome;
    const { request, reply } = outcome;
    return request === named ? `replies with ${reply}` : clientReplyLead(request) + reply;
  });
}

function describeArrival(index: DiagramIndex, rowIndex: number, { label }: DiagramRow): string {
  const [arrow] = index.arrivalsAt(rowIndex);
  const sender = index.diagram.nodes[arrow?.sender ?? -1]?.id;
  return `receives ${arrow?.phrase ?? label}${sender === undefined ? '' : ` from ${sender}`}`;
}

function describeSends(index: DiagramIndex, rowIndex: number, isCutOff = false): readonly string[] {
  const receiversByLabel = new Map<string, Set<string>>();
  let lastLabel: string | undefined;
  for (const { label, phrase = label, receiver, to } of index.sendsAt(rowIndex)) {
    // A message that a test injected arrives in the row in which it starts.
    if (to === rowIndex) continue;
    // A diagram leaves out the clients that do nothing in its part of the run.
    const id = index.diagram.nodes[receiver]?.id ?? 'a client';
    receiversByLabel.set(phrase, (receiversByLabel.get(phrase) ?? new Set<string>()).add(id));
    lastLabel = phrase;
  }
  if (!isCutOff || lastLabel === undefined) return describeReceivers(index, rowIndex, receiversByLabel);
  receiversByLabel.delete(lastLabel);
  return [...describeReceivers(index, rowIndex, receiversByLabel), `sends ${lastLabel}`];
}

function describeReceivers(
  index: DiagramIndex,
  rowIndex: number,
  receiversByLabel: ReadonlyMap<string, ReadonlySet<string>>,
): readonly string[] {
  const { nodes, rows } = index.diagram;
  const others = nodes.filter(({ id }, node) => !isClient(id) && node !== rows[rowIndex]?.node);
  const nameAll = (receivers: ReadonlySet<string>): string =>
    receivers.size > RECEIVERS_NAMED_MAX &&
    receivers.size === others.length &&
    others.every(({ id }) => receivers.has(id))
      ? 'all'
      : [...receivers].join(', ');
  if (receiversByLabel.size > SENDS_NAMED_MAX) {
    const types = new Set([...receiversByLabel.keys()].map((label) => label.replace(/[(, ].*/, '')));
    const all = new Set([...receiversByLabel.values()].flatMap((receivers) => [...receivers]));
    return [`sends ${joinWithAnd([...types])} messages to ${nameAll(all)}`];
  }
  const [shared, ...different] = new Set([...receiversByLabel.values()].map(nameAll));
  if (shared !== undefined && different.length === 0)
    return [`sends ${joinWithAnd([...receiversByLabel.keys()])} to ${shared}`];
  const sends = [...receiversByLabel].map(([label, receivers]) => `${label} to ${nameAll(receivers)}`);
  return sends.length === 0 ? [] : [`sends ${joinWithAnd(sends)}`];
}

function describePartition(index: DiagramIndex, rowIndex: number): string | undefined {
  const { nodes, partitions } = index.diagram;
  const { groups } = partitions.find(({ from }) => from === rowIndex) ?? {};
  if (!groups) return undefined;
  const sides = [...new Set(groups)].map((group) =>
    groups.flatMap((other, node) => (other === group ? [nodes[node]?.id ?? ''] : [])).join(' '),
  );
  return `The network is split into ${joinWithAnd(sides.map((side) => `{${side}}`))}`;
}

function joinWithAnd(phrases: readonly string[]): string {
  return phrases.length <= 2
    ? phrases.join(' and ')
    : `${phrases.slice(0, -1).join(', ')}, and ${phrases.at(-1) ?? ''}`;
}
