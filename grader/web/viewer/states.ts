import type { Value } from '../../harness/protocol/look.ts';
import { html } from './elements.ts';
import { eraClass, type Layout } from './picture.ts';
import type { NodeState, Run } from './run.ts';

/** What every node has at a moment, a column a node as in the picture above it; what the moment changed is marked. */
export function statesAt(run: Run, moment: number, { gutter, column }: Layout): HTMLTableElement {
  const { nodes, moments } = run.diagram;
  const now = nodes.map((_, node) => run.at(node, moment));
  const names = [...new Set([...now.map(({ state }) => state), ...now.map(({ disk }) => disk)].flatMap(Object.keys))];
  const changes = moments[moment]?.changes ?? [];
  const isNew = (node: number, name: string): boolean =>
    moment > 0 && name in (changes.find((one) => one.node === node)?.state ?? {});
  const rows = names.map((name) =>
    html('tr', {}, [
      html('th', { scope: 'row' }, name),
      ...now.map((one, node) => cellOf(one, name, isNew(node, name))),
    ]),
  );
  const widths = [gutter, ...nodes.map(() => column)];
  const heads = ['Field', ...nodes.map(({ id }) => id)].map((text) =>
    html('th', { scope: 'col' }, html('span', { class: 'unseen' }, text)),
  );
  return html('table', { class: 'states', style: `width: ${gutter + column * nodes.length}px` }, [
    html('caption', {}, html('span', { class: 'unseen' }, 'State of each node after this step')),
    html(
      'colgroup',
      {},
      widths.map((width) => html('col', { style: `width: ${width}px` })),
    ),
    html('thead', {}, html('tr', {}, heads)),
    html('tbody', {}, rows),
  ]);
}

function cellOf({ state, disk, condition }: NodeState, name: string, isNew: boolean): HTMLTableCellElement {
  const [value, written] = [state[name], disk[name]];
  const differs = written !== undefined && JSON.stringify(written) !== JSON.stringify(value);
  return html('td', { class: isNew ? 'new' : undefined }, [
    ...(value === undefined || condition === 'down' ? [] : valueOf(value)),
    ...(differs ? [html('span', { class: 'on-disk' }, ['on disk ', ...valueOf(written)])] : []),
  ]);
}

function valueOf(value: Value): readonly (string | Node)[] {
  if (typeof value === 'string') return [value];
  return value.flatMap(({ text, era }) => [html('span', { class: `entry ${eraClass(era)}` }, text), ' ']);
}
