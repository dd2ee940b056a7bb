import { isClient } from '../node/node.ts';
import type { DiagramRow } from './diagram.ts';
import type { DiagramIndex } from './diagram-index.ts';

const SENDS_NAMED_MAX = 2;
const RECEIVERS_NAMED_MAX = 2;

/**
 * Describes one row in a sentence: the event, what the node did, and what it sent. `title` follows the node's name, as
 * in `S1, leader of term 2, crashes.`
 */
export function sentenceOf(index: DiagramIndex, rowIndex: number, title?: string): string {
  const { moments, nodes } = index.diagram;
  const row = moments[rowIndex];
  if (!row?.opening) return '';
  const { opening, outcomes, effect = '', effectKind } = row;
  const trigger = opening.kind === 'arrival' ? describeArrival(index, rowIndex, row) : opening.text;
  const name = nodes[row.node ?? -1]?.id;
  if (name === undefined) {
    const text = describePartition(index, rowIndex) ?? trigger;
    return text.endsWith('?') ? text : `${text}.`;
  }
  const aside = outcomes || !effectKind || effectKind === 'action' || effect === '' ? '' : ` (${effect})`;
  const actions = [...(outcomes ?? (effectKind === 'action' ? [effect] : [])), ...describeSends(index, rowIndex)];
  const subject = title === undefined ? name : `${name}, ${title},`;
  if (opening.kind === 'timer') {
    const owner = title === undefined ? `${name}’s` : `At ${subject} the`;
    return `${owner} ${trigger} fires${actions.length === 0 ? '' : `, so it ${joinWithAnd(actions)}`}${aside}.`;
  }
  const isImplied = opening.kind === 'fallback' && actions.length > 0 && aside === '';
  return `${subject} ${joinWithAnd(isImplied ? actions : [trigger + aside, ...actions])}.`;
}

function describeArrival(index: DiagramIndex, rowIndex: number, { label }: DiagramRow): string {
  const [arrow] = index.arrivalsAt(rowIndex);
  const sender = index.diagram.nodes[arrow?.sender ?? -1]?.id;
  return `receives ${arrow?.phrase ?? label}${sender === undefined ? '' : ` from ${sender}`}`;
}

function describeSends(index: DiagramIndex, rowIndex: number): readonly string[] {
  const receiversByLabel = new Map<string, Set<string>>();
  for (const { label, phrase = label, receiver, to } of index.sendsAt(rowIndex)) {
    // A message that a test injected arrives in the row in which it starts.
    if (to === rowIndex) continue;
    // A diagram leaves out the clients that do nothing in its part of the run.
    const id = index.diagram.nodes[receiver]?.id ?? 'a client';
    receiversByLabel.set(phrase, (receiversByLabel.get(phrase) ?? new Set<string>()).add(id));
  }
  const { nodes, moments } = index.diagram;
  const others = nodes.filter(({ id }, node) => !isClient(id) && node !== moments[rowIndex]?.node);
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
