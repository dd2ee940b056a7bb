import type { JSX } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { eraClass } from '../../../learning/report/diagram/era-class.ts';
import type { FrameNode, Frame, FrameMessage } from './frame.ts';
import { useSize } from './hooks.ts';
import {
  chooseDots,
  layOutRing,
  layOutRows,
  placeMessages,
  separateMessages,
  type LabelSide,
  type PlacedMessage,
  type Point,
  type RingLayout,
} from './ring-layout.ts';
import type { Selection } from './inspector.tsx';

/** With more messages than fit, they become dots, and a line counts them. */
const PIXELS_PER_LABELLED_MESSAGE = 11_000;
/** With less room, only the roles that stand out are written beside the nodes. */
const PIXELS_PER_LABELLED_NODE = 19_000;
const MESSAGES_DRAWN_MAX = 150;
/** A node shows only the last word of a longer era name. */
const ERA_LENGTH_MAX = 8;
const TOKEN_LENGTH_MAX = 18;
/** A share of the link's length. Links cross at their middles. */
const CUT_LABEL_POSITION = 0.42;
const OUTSIDE_CLIENT_CENTRE: Point = { x: 50, y: 72 };

/** A client that is no node of the run, because its request goes straight into a server. */
export interface OutsideClient {
  readonly server: string;
  readonly status: string;
  /** Whether the server's reply violates a rule. Both are then marked. */
  readonly isWrong?: boolean;
}

interface RingProps {
  readonly client: OutsideClient | undefined;
  readonly frame: Frame;
  /** The node that the sentence is about. */
  readonly actor: number | undefined;
  readonly selection: Selection | undefined;
  /** Messages that move can't take the keyboard's focus. */
  readonly isMoving: boolean;
  readonly onSelect: (selection: Selection | undefined) => void;
}

/** Draws the nodes in a ring, with their links and the messages on them. */
export function Ring({ frame, client, actor, selection, isMoving, onSelect }: RingProps): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(element);
  const { nodes, messages, hasPassiveServers } = frame;
  const clientFlags = nodes.map(({ isClient }) => isClient);
  const layout = useMemo(
    () => (hasPassiveServers ? layOutRows : layOutRing)(clientFlags, width, height),
    [clientFlags.join(), hasPassiveServers, width, height],
  );
  const isCramped = width * height < nodes.length * PIXELS_PER_LABELLED_NODE;
  const labelled = messages.filter(({ token }) => token.kind !== 'heartbeat');
  const isCrowded = labelled.length > (width * height) / PIXELS_PER_LABELLED_MESSAGE;
  const isDot = ({ token }: FrameMessage): boolean => isCrowded || token.kind === 'heartbeat';
  const onLinks = placeMessages(messages.slice(-MESSAGES_DRAWN_MAX), layout, isDot);
  // Moving messages would jump about.
  const placedMessages = isMoving ? onLinks : separateMessages(onLinks, layout, isDot);
  const dots = chooseDots(placedMessages, isDot);
  return (
    <div
      ref={element}
      class={`ring-area${isMoving ? '' : ' is-still'}${isCramped ? ' is-cramped' : ''}`}
      style={{ '--radius': `${layout.radius}px` }}
      translate={false}
      onClick={({ target }) => (target as Element).matches('.ring-links') && onSelect(undefined)}
    >
      {width > 0 && (
        <>
          {client?.isWrong && (
            <p class="ring-client is-wrong">
              <b>Client</b> {client.status}
            </p>
          )}
          {client && !client.isWrong && (
            <Client
              status={client.status}
              server={layout.centres[nodes.findIndex(({ id }) => id === client.server)] as Point}
            />
          )}
          <Links frame={frame} layout={layout} selection={selection} onSelect={onSelect} />
          {nodes.map((node, i) => (
            <NodeButton
              key={node.id}
              node={node}
              labelSide={layout.labelSides[i] as LabelSide}
              centre={layout.centres[i] as Point}
              isActor={i === actor}
              isWrong={client?.isWrong === true && client.server === node.id}
              isSelected={selection?.kind === 'node' && selection.node === i}
              onClick={() => onSelect({ kind: 'node', node: i })}
            />
          ))}
          {placedMessages.map((placed) => (
            <MessageButton
              key={placed.message.index}
              placed={placed}
              nodes={nodes}
              isDot={dots.has(placed.message)}
              isMoving={isMoving}
              isSelected={selection?.kind === 'message' && selection.arrow === placed.message.index}
              onSelect={() => onSelect({ kind: 'message', arrow: placed.message.index })}
            />
          ))}
          <p class="ring-traffic">{countMessages(messages.filter(isDot))}</p>
        </>
      )}
    </div>
  );
}

function Client({ status, server }: { readonly status: string; readonly server: Point }): JSX.Element {
  const { x, y } = OUTSIDE_CLIENT_CENTRE;
  return (
    <>
      <svg class="ring-client-link" aria-hidden="true">
        <line x1={x} y1={y} x2={server.x} y2={server.y} />
      </svg>
      <p class="ring-client" style={{ left: `${x}px`, top: `${y}px` }}>
        <b>Client</b> {status}
      </p>
    </>
  );
}

interface LinksProps extends Pick<RingProps, 'frame' | 'selection' | 'onSelect'> {
  readonly layout: RingLayout;
}

/** A server's inspector has the same actions as its links, for the keyboard. */
function Links({
  frame: { nodes, cutLinks, hasPassiveServers },
  layout: { centres },
  selection,
  onSelect,
}: LinksProps): JSX.Element {
  const servers = nodes.flatMap(({ isClient }, i) => (isClient ? [] : [i]));
  const clients = nodes.flatMap(({ isClient }, i) => (isClient ? [i] : []));
  const pairs = servers.flatMap((a) =>
    (hasPassiveServers ? clients : servers.filter((b) => b > a)).map((b) => [a, b] as const),
  );
  return (
    <svg class="ring-links" aria-hidden="true">
      {pairs.map(([a, b]) => {
        const [from, to] = [centres[a] as Point, centres[b] as Point];
        const cutCount = cutLinks.filter((link) => link.includes(a) && link.includes(b)).length;
        const isSelected = selection?.kind === 'link' && selection.nodes[0] === a && selection.nodes[1] === b;
        const ends = { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
        return (
          <g
            key={`${a} ${b}`}
            class={`ring-link${cutCount > 0 ? ' is-cut' : ''}${isSelected ? ' is-selected' : ''}`}
            data-link={`${nodes[a]?.id ?? ''} ${nodes[b]?.id ?? ''}`}
            onClick={() => onSelect({ kind: 'link', nodes: [a, b] })}
          >
            <line class="ring-link-target" {...ends} />
            <line {...ends} />
            {cutCount > 0 && (
              <text x={from.x + (to.x - from.x) * CUT_LABEL_POSITION} y={from.y + (to.y - from.y) * CUT_LABEL_POSITION}>
                {cutCount === 1 ? '✕ one way' : '✕ cut'}
              </text>
            )}
          </g>
        );
      })}
    </svg>
  );
}

interface NodeButtonProps {
  readonly node: FrameNode;
  readonly labelSide: LabelSide;
  readonly centre: Point;
  readonly isActor: boolean;
  readonly isWrong: boolean;
  readonly isSelected: boolean;
  readonly onClick: () => void;
}

function NodeButton({ node, labelSide, centre, isActor, isWrong, isSelected, onClick }: NodeButtonProps): JSX.Element {
  const { id, role, standing, condition, era, eraName, timeout, isClient, isWriting, faulty } = node;
  const lastPart = eraName.slice(eraName.lastIndexOf(',') + 1).trim();
  const shortEra = lastPart.length <= ERA_LENGTH_MAX ? lastPart : lastPart.slice(lastPart.indexOf(' ') + 1);
  const caption =
    faulty === undefined ? role : standing === 'follows' && condition === 'up' ? 'Byzantine' : `Byzantine ${role}`;
  const classes = [
    `is-${standing}`,
    `is-${condition}`,
    eraClass(era),
    isClient && 'is-client',
    isActor && 'is-actor',
    isWrong && 'is-wrong',
    faulty !== undefined && 'is-faulty',
  ];
  return (
    <button
      type="button"
      class={`ring-node ${classes.filter(Boolean).join(' ')}`}
      style={{ left: `${centre.x}px`, top: `${centre.y}px` }}
      data-node={id}
      aria-expanded={isSelected}
      onClick={onClick}
    >
      {timeout && !isClient && (
        <svg class="ring-timeout" viewBox="-50 -50 100 100" aria-hidden="true">
          <circle r="46" pathLength="100" stroke-dasharray={`${(timeout.share * 100).toFixed(1)} 100`} />
        </svg>
      )}
      <b>{id}</b> {shortEra !== '' && <small>{shortEra}</small>}{' '}
      <span class={`ring-role is-${labelSide}`}>{caption}</span>{' '}
      {isWriting && <span class="ring-writing">writing</span>}
    </button>
  );
}

interface MessageButtonProps {
  readonly placed: PlacedMessage;
  readonly nodes: readonly FrameNode[];
  readonly isDot: boolean;
  readonly isMoving: boolean;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
}

function MessageButton({ placed, nodes, isDot, isMoving, isSelected, onSelect }: MessageButtonProps): JSX.Element {
  const { message, x, y, angle } = placed;
  const { arrow, token, era, isLost } = message;
  const text = token.text.length > TOKEN_LENGTH_MAX ? `${token.text.slice(0, TOKEN_LENGTH_MAX - 1)}…` : token.text;
  const route = `from ${nodes[arrow.sender]?.id ?? ''} to ${nodes[arrow.receiver]?.id ?? ''}`;
  const name = `${isDot ? '' : `${text}: `}${arrow.label} ${route}${isLost ? ', lost' : ''}`;
  return (
    <button
      type="button"
      class={`ring-message is-${token.kind} ${eraClass(era)}${isDot ? ' is-dot' : ''}${isLost ? ' is-lost' : ''}`}
      style={{
        transform: `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px) translate(-50%, -50%)`,
        '--angle': `${Math.round(angle)}deg`,
      }}
      tabIndex={isMoving ? -1 : 0}
      aria-label={name}
      aria-expanded={isSelected}
      // A moving message would leave the pointer before the click ends.
      onPointerDown={() => isMoving && onSelect()}
      onClick={onSelect}
    >
      {isDot ? '' : text}
    </button>
  );
}

/** Says what the dots are, as in `heartbeat × 4`. */
function countMessages(messages: readonly FrameMessage[]): string {
  const counts = new Map<string, number>();
  for (const { token } of messages) counts.set(token.text, (counts.get(token.text) ?? 0) + 1);
  const parts = [...counts].map(([text, count]) => `${text} × ${count}`);
  return parts.length === 0 ? '' : `Arrowheads: ${parts.join(', ')}`;
}
