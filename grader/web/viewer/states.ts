import type { DiagramValue } from '../../harness/protocol/diagram-adapter.ts';
import { html } from './elements.ts';
import { eraClass, type Layout } from './sequence-diagram.ts';
import type { NodeState, DiagramIndex } from '../cluster/diagram-index.ts';

/**
 * Renders every node's state after one row of a sequence diagram, aligned with the diagram's columns. Changed fields
 * are highlighted.
 */
export function renderStateTable(run: DiagramIndex, rowIndex: number, { gutter, column }: Layout): HTMLTableElement {
  const { nodes, moments } = run.diagram;
  const nodeStates = nodes.map((_, node) => run.at(node, rowIndex));
  const names = [
    ...new Set([...nodeStates.map(({ state }) => state), ...nodeStates.map(({ disk }) => disk)].flatMap(Object.keys)),
  ];
  const changes = moments[rowIndex]?.changes ?? [];
  const isChanged = (node: number, name: string): boolean =>
    rowIndex > 0 && name in (changes.find((one) => one.node === node)?.state ?? {});
  const rows = names.map((name) =>
    html('tr', {}, [
      html('th', { scope: 'row' }, name),
      ...nodeStates.map((one, node) => renderCell(one, name, isChanged(node, name))),
    ]),
  );
  const widths = [gutter, ...nodes.map(() => column)];
  const headers = ['Field', ...nodes.map(({ id }) => id)].map((text) =>
    html('th', { scope: 'col' }, html('span', { class: 'unseen' }, text)),
  );
  return html('table', { class: 'states', translate: 'no', style: `width: ${gutter + column * nodes.length}px` }, [
    html('caption', {}, html('span', { class: 'unseen' }, 'State of each node after this step')),
    html(
      'colgroup',
      {},
      widths.map((width) => html('col', { style: `width: ${width}px` })),
    ),
    html('thead', {}, html('tr', {}, headers)),
    html('tbody', {}, rows),
  ]);
}

function renderCell({ state, disk, condition }: NodeState, name: string, isChanged: boolean): HTMLTableCellElement {
  const [value, onDisk] = [state[name], disk[name]];
  const differs = onDisk !== undefined && JSON.stringify(onDisk) !== JSON.stringify(value);
  return html('td', { class: isChanged ? 'new' : undefined }, [
    ...(value === undefined || condition === 'down' ? [] : renderValue(value)),
    ...(differs ? [html('span', { class: 'on-disk' }, ['on disk ', ...renderValue(onDisk)])] : []),
  ]);
}

/** Renders text, or a list of entries coloured by their term, ballot, view or round (`era`). */
function renderValue(value: DiagramValue): readonly (string | Node)[] {
  if (typeof value === 'string') return [value];
  return value.flatMap(({ text, era }) => [html('span', { class: `entry ${eraClass(era)}` }, text), ' ']);
}
