import { isClient } from '../node/node.ts';
import type { DiagramRow } from './diagram.ts';
import type { DiagramIndex } from './diagram-index.ts';

const SENDS_NAMED_MAX = 2;
const RECEIVERS_NAMED_MAX = 2;
const RPC_TIMEOUT = 'RPC times out';

/** Describes one row in a sentence: the event, what the node did, and what it sent. */
export function sentenceOf(index: DiagramIndex, rowIndex: number): string {
  const { moments, nodes } = index.diagram;
  const row = moments[rowIndex];
  if (!row) return '';
  const name = nodes[row.node ?? -1]?.id;
  if (name === undefined) {
    const text = capitalize(row.mark === 'links' ? describeLinks(index, rowIndex) : row.label);
    return text.endsWith('?') ? text : `${text}.`;
  }
  const trigger = describeTrigger(index, rowIndex, row, name);
  const { outcomes = [], effect = '', mark, label } = row;
  // Without outcomes, there is only the diagram's label for the change, which may be a phrase or a field's new value.
  const change = row.outcomes || effect.startsWith('sends ') ? '' : effect;
  const isPhrase = /^[a-z]+s [^→]*$/.test(change);
  const aside = change === '' || isPhrase ? '' : ` (${change})`;
  const actions = [...outcomes, ...(isPhrase ? [change] : []), ...describeSends(index, rowIndex)];
  if (mark === 'timer' && label.endsWith(' timer'))
    return `${name}’s ${label} fires${actions.length === 0 ? '' : `, so it ${joinWithAnd(actions)}`}${aside}.`;
  const isImplied =
    actions.length > 0 &&
    aside === '' &&
    (mark === 'timer' ? label !== RPC_TIMEOUT : mark === 'other' && label !== 'starts');
  return `${name} ${joinWithAnd(isImplied ? actions : [trigger + aside, ...actions])}.`;
}

function describeTrigger(index: DiagramIndex, rowIndex: number, { mark, label }: DiagramRow, name: string): string {
  switch (mark) {
    case 'message': {
      const [arrow] = index.arrivalsAt(rowIndex);
      const sender = index.diagram.nodes[arrow?.sender ?? -1]?.id;
      return `receives ${arrow?.phrase ?? label}${sender === undefined ? '' : ` from ${sender}`}`;
    }
    case 'timer':
      return label === RPC_TIMEOUT ? 'gives up waiting for a reply' : `continues (${label})`;
    case 'client':
      return isClient(name) ? `is asked to ${label}` : `is asked by a client to ${label.replace(/^client: /, '')}`;
    case 'write':
      return 'finishes writing to its disk';
    default:
      return label;
  }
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

function describeLinks(index: DiagramIndex, rowIndex: number): string {
  const { nodes, partitions, moments } = index.diagram;
  const { groups } = partitions.find(({ from }) => from === rowIndex) ?? {};
  if (!groups) return moments[rowIndex]?.label ?? '';
  const sides = [...new Set(groups)].map((group) =>
    groups.flatMap((other, node) => (other === group ? [nodes[node]?.id ?? ''] : [])).join(' '),
  );
  return `the network is split into ${joinWithAnd(sides.map((side) => `{${side}}`))}`;
}

function joinWithAnd(phrases: readonly string[]): string {
  return phrases.length <= 2
    ? phrases.join(' and ')
    : `${phrases.slice(0, -1).join(', ')}, and ${phrases.at(-1) ?? ''}`;
}

/** Leaves a message type or another name from code as it is. */
function capitalize(text: string): string {
  return /^(?:the|all|only|links|after|plan)\b/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}
