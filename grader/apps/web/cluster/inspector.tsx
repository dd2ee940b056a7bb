import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import type { Frame } from './frame.ts';
import { Value } from './values.tsx';

/** An object in the ring. Nodes and arrows are indexes into the diagram. */
export type Selection =
  | { readonly kind: 'node'; readonly node: number }
  | { readonly kind: 'link'; readonly nodes: readonly [number, number] }
  | { readonly kind: 'message'; readonly arrow: number };

/** What can be done to the selected object. */
export interface SelectionMenu {
  readonly commands: readonly { readonly label: string; readonly isRare: boolean; readonly run: () => void }[];
  /** Every field in a node's memory, or a message in full. */
  readonly details: readonly string[];
}

interface InspectorProps {
  readonly index: DiagramIndex;
  readonly row: number;
  readonly frame: Frame;
  readonly selection: Selection;
  /** Undefined while it is being fetched. */
  readonly menu: SelectionMenu | undefined;
  /** Whether the run goes on when the inspector is closed. */
  readonly pausesRun: boolean;
  readonly onClose: () => void;
}

/** Shows the selected node, link or message, and what can be done to it. */
export function Inspector({ index, row, frame, selection, menu, pausesRun, onClose }: InspectorProps): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // No button gets the focus, because Space or a repeated Enter would press it, and the first one is Crash.
    if (!element.current?.contains(document.activeElement)) element.current?.focus({ preventScroll: true });
    // A moving message is selected before the tap ends, and scrolling could put a button under the finger.
    if (selection.kind !== 'message') element.current?.scrollIntoView({ block: 'nearest' });
  }, [selection, menu === undefined]);
  const [title, status] = describe(index, frame, selection);
  const { commands = [], details = [] } = menu ?? {};
  const buttons = (areRare: boolean): JSX.Element => (
    <div class="inspector-actions">
      {commands
        .filter(({ isRare }) => isRare === areRare)
        .map(({ label, run }) => (
          <button
            type="button"
            translate={false}
            onClick={() => {
              onClose();
              run();
            }}
          >
            {label}
          </button>
        ))}
    </div>
  );
  return (
    <div ref={element} class="inspector" role="dialog" aria-label={title} aria-busy={menu === undefined} tabIndex={0}>
      <div class="inspector-title">
        <p translate={false}>
          <b>{title}</b> {status}
        </p>
        {pausesRun && <p class="inspector-pause">Paused until you close this</p>}
        <button type="button" aria-label="Close" title="Close (Escape)" onClick={onClose}>
          ✕
        </button>
      </div>
      {selection.kind === 'message' && details.map((line) => <p translate={false}>{line}</p>)}
      {buttons(false)}
      {commands.some(({ isRare }) => isRare) && (
        <details>
          <summary>More faults</summary>
          {buttons(true)}
        </details>
      )}
      {selection.kind === 'node' && <NodeFields index={index} node={selection.node} row={row} />}
      {selection.kind === 'node' && details.length > 0 && (
        <details>
          <summary>Full state</summary>
          <pre translate={false}>{details.join('\n')}</pre>
        </details>
      )}
    </div>
  );
}

function describe(
  { diagram }: DiagramIndex,
  { nodes, cutLinks, messages }: Frame,
  selection: Selection,
): readonly [title: string, status: string] {
  const nameOf = (node: number | undefined): string => nodes[node ?? -1]?.id ?? '';
  if (selection.kind === 'link') {
    const cut = cutLinks.filter((link) => selection.nodes.every((node) => link.includes(node)));
    const [only] = cut.length === 1 ? cut : [];
    const status = only ? `is cut from ${nameOf(only[0])} to ${nameOf(only[1])}` : cut.length > 0 ? 'is cut' : 'is up';
    return [`The link between ${selection.nodes.map(nameOf).join(' and ')}`, status];
  }
  if (selection.kind === 'message') {
    const { label = '', sender, receiver } = diagram.arrows[selection.arrow] ?? {};
    const message = messages.find(({ index }) => index === selection.arrow);
    const status = message ? (message.isLost ? ', lost' : '') : ', no longer on its way';
    return [label, `from ${nameOf(sender)} to ${nameOf(receiver)}${status}`];
  }
  const { role = '', eraName = '', timeout, faulty } = nodes[selection.node] ?? {};
  const parts = [
    role,
    eraName,
    timeout && `${timeout.label} in ${timeout.leftMs} ms`,
    faulty && `Byzantine: ${faulty}`,
  ];
  return [nameOf(selection.node), parts.filter(Boolean).join(' · ')];
}

/** Lists a node's fields, and what its disk has where that differs. */
function NodeFields({
  index,
  node,
  row,
}: Pick<InspectorProps, 'index' | 'row'> & { readonly node: number }): JSX.Element {
  const { state, disk } = index.at(node, row);
  return (
    <dl class="inspector-fields" translate={false}>
      {Object.keys({ ...state, ...disk }).map((name) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <Value value={state[name]} />
            {name in disk && JSON.stringify(disk[name]) !== JSON.stringify(state[name]) && (
              <span class="is-on-disk">
                {' '}
                on disk <Value value={disk[name]} />
              </span>
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}
