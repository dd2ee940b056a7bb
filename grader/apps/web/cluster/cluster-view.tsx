import type { ComponentChildren, JSX, RefObject } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Caption, type CodeLinks, type ShownCause } from './caption.tsx';
import type { CodeMarks } from './code-marks.tsx';
import { frameAt } from './frame.ts';
import { gridInputsAt } from '../../../explain/diagram/grid-model.ts';
import { prefersReducedMotion, useChanges, usePrinting } from './hooks.ts';
import { Inspector, type Selection, type SelectionMenu } from './inspector.tsx';
import { isReservedKey, noteFocus, PRESSABLE, timeActionFor } from './keys.ts';
import { LogGrid } from './log-grid.tsx';
import { PictureKey } from './picture-key.tsx';
import type { Playback } from './playback.ts';
import { RecentEvents } from './recent-events.tsx';
import { Ring, type OutsideClient } from './ring.tsx';
import { SequenceTab } from './sequence-tab.tsx';
import { TimeControls } from './time-controls.tsx';
import { rowToDescribe } from './importance.ts';
import { addDivider, type Divider } from '../viewer/divider.ts';

const EMPTY_MENU: SelectionMenu = { commands: [], details: [] };
const DETAILS_DIVIDER: Divider = { name: 'details', label: 'Height of the logs and the explanation', edge: 'top' };
const TABS = ['Ring', 'Timeline', 'Key'] as const;

export interface ClusterViewProps {
  readonly playback: Playback;
  /** Names the view for a screen reader. */
  readonly label: string;
  /** False in a puzzle, where time moves only by the player's steps. */
  readonly hasClock?: boolean;
  /** Fetches what can be done to an object at the cursor. Without it, objects can only be inspected. */
  readonly menuOf?: ((selection: Selection) => Promise<SelectionMenu>) | undefined;
  /** Set if the run has the learner's own code. */
  readonly marks?: CodeMarks | undefined;
  /** Whether the page shows the code of the row at which the run stands still. */
  readonly showsCode?: boolean;
  /** Called when the user goes to the next or the previous of the marks. */
  readonly onJumpToCode?: () => void;
  readonly codeLinks?: CodeLinks | undefined;
  /** Whether the view takes the keys that are pressed anywhere on the page, and not only within it. */
  readonly ownsPageKeys?: boolean | undefined;
  /** Whether a divider resizes the picture. Only one view of a page may have it. */
  readonly hasDivider?: boolean;
  readonly client?: OutsideClient | undefined;
  /** Receives the view's element. */
  readonly elementRef?: RefObject<HTMLDivElement | null>;
  /** Further actions by key, which take precedence over the keys for time. */
  readonly keys?: Readonly<Record<string, () => void>>;
  /** Shown above the caption. */
  readonly notice?: ComponentChildren;
  /** The faulty call to show at the cursor. */
  readonly cause?: ShownCause | undefined;
  /** Shown below the failure that ends the run. */
  readonly afterEnding?: ComponentChildren;
  /** The buttons below the time controls. */
  readonly children?: ComponentChildren;
}

/** Shows a run at its cursor: a ring or a timeline, the logs, a sentence about the last event, and the time controls. */
export function ClusterView(props: ClusterViewProps): JSX.Element {
  const { playback, label, hasClock = true, menuOf, marks, codeLinks, notice, afterEnding, children } = props;
  useChanges(playback);
  const ownRef = useRef<HTMLDivElement>(null);
  const element = props.elementRef ?? ownRef;
  const [tab, setTab] = useState<(typeof TABS)[number]>('Ring');
  const { selection, menu, select } = useSelection(playback, element, menuOf);
  const isPrinting = usePrinting();
  const [isMotionReduced] = useState(prefersReducedMotion);
  const { index, cursor, isMoving, stepwiseUntil } = playback;
  const { row } = cursor;
  const { version, diagram } = index;

  useEffect(() => {
    const observer = new IntersectionObserver((entries) =>
      playback.hold('off-screen', entries.at(-1)?.isIntersecting === false),
    );
    if (element.current) observer.observe(element.current);
    return () => {
      observer.disconnect();
      playback.pause();
    };
  }, [playback]);

  const details = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const divider = props.hasDivider && details.current ? addDivider(details.current, DETAILS_DIVIDER) : undefined;
    return () => divider?.remove();
  }, [props.hasDivider]);

  // A menu's actions are valid only at the event for which they were fetched.
  const closeMenu = (): void => {
    if (menuOf) select(undefined);
  };

  const jumpToCode = (direction: -1 | 1): void => {
    const target = marks?.next(playback.cursor.row, direction, playback.firstRow);
    if (target === undefined) return;
    closeMenu();
    playback.goTo(target);
    props.onJumpToCode?.();
  };

  const handleKey = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || isReservedKey(event)) return;
    const { key } = event;
    const timeAction = timeActionFor(event, playback, hasClock);
    const node = diagram.nodes.findIndex(({ id }) => id === `S${key}`);
    if (key === 'Escape' && selection) select(undefined);
    else if (node >= 0) select({ kind: 'node', node });
    else if (marks && (key === '[' || key === ']')) jumpToCode(key === '[' ? -1 : 1);
    else if (props.keys?.[key]) props.keys[key]();
    else if (timeAction && key === ' ') {
      if (!playback.isRunning) select(undefined);
      timeAction();
      // This key has given the button a focus ring, so the next Space would press it.
      if (document.activeElement?.matches(PRESSABLE)) element.current?.focus({ preventScroll: true });
    } else if (timeAction) {
      closeMenu();
      timeAction();
    } else return;
    event.preventDefault();
  };
  const latestKeyHandler = useRef(handleKey);
  latestKeyHandler.current = handleKey;
  useLayoutEffect(() => {
    const target = props.ownsPageKeys ? document.documentElement : element.current;
    const listener = (event: KeyboardEvent): void => latestKeyHandler.current(event);
    target?.addEventListener('keydown', listener);
    target?.addEventListener('focusin', noteFocus);
    return () => {
      target?.removeEventListener('keydown', listener);
      target?.removeEventListener('focusin', noteFocus);
    };
  }, [props.ownsPageKeys]);

  const [fraction, timeMs] = isMotionReduced ? [0, diagram.rows[row]?.at ?? 0] : [cursor.fraction, playback.timeMs];
  const frame = frameAt(index, { row, fraction, timeMs, stepwiseUntil });
  // After a pause between two events, the sentence stays the one that the viewer was reading, unless it must match the code.
  const areEventsTooFastToRead =
    row >= stepwiseUntil && (props.showsCode ? isMoving : playback.isRunning || cursor.fraction > 0);
  const describedRow = areEventsTooFastToRead ? rowToDescribe(index, row, timeMs) : row;
  const wrongReply = row === index.last ? diagram.ending?.wrongReply : undefined;
  // Beside the violation, the names of functions would read as an accusation.
  const isAfterFault = describedRow === index.last && (diagram.fault?.row ?? index.last) < index.last;
  // These parts change only from one row to the next, and the ring changes with each frame.
  const grid = useMemo(() => <LogGrid index={index} row={row} />, [index, ...gridInputsAt(index, row)]);
  const recentEvents = useMemo(
    () => <RecentEvents index={index} marks={marks} beforeRow={describedRow} />,
    [index, version, marks?.version, describedRow],
  );
  const timeline = useMemo(
    () => (
      <SequenceTab
        index={index}
        version={version}
        marks={marks}
        row={row}
        onPick={(picked) => {
          closeMenu();
          playback.goTo(picked);
        }}
        onSelect={select}
      />
    ),
    [playback, version, marks?.version, row, selection],
  );
  return (
    <div ref={element} class="cluster-view" role="group" aria-label={label} tabIndex={-1}>
      <div class="cluster-layout">
        <div class="cluster-picture">
          <div class="cluster-tabs" role="group" aria-label="Picture">
            {TABS.map((name) => (
              <button
                key={name}
                type="button"
                title={name === 'Key' ? 'What the symbols mean' : undefined}
                aria-label={name}
                aria-pressed={name === tab}
                onClick={() => setTab(name)}
              >
                {name === 'Key' ? '?' : name}
              </button>
            ))}
          </div>
          {tab === 'Timeline' || isPrinting ? (
            timeline
          ) : tab === 'Key' ? (
            <PictureKey />
          ) : (
            <Ring
              frame={frame}
              client={
                props.client ??
                (wrongReply && {
                  server: wrongReply.server,
                  status: `✗ gets ${wrongReply.text} from ${wrongReply.server}`,
                  isWrong: true,
                })
              }
              actor={diagram.rows[describedRow]?.node}
              selection={selection}
              isMoving={isMoving}
              onSelect={select}
            />
          )}
        </div>
        <div ref={details} class="cluster-details" {...(props.hasDivider && { id: 'cluster-details' })}>
          {grid}
          {notice}
          <Caption
            index={index}
            row={row}
            describedRow={describedRow}
            timeMs={timeMs}
            isMoving={isMoving}
            calls={(!isAfterFault && marks?.functionsAt(describedRow)) || []}
            codeLinks={codeLinks}
            cause={props.cause}
            afterEnding={afterEnding}
          />
          {!selection && recentEvents}
          {selection && (
            <Inspector
              key={selection}
              index={index}
              row={row}
              frame={frame}
              selection={selection}
              menu={menu}
              pausesRun={playback.isRunning}
              onClose={() => select(undefined)}
            />
          )}
        </div>
        <div class="cluster-controls">
          <TimeControls
            playback={playback}
            hasClock={hasClock}
            marks={marks}
            onMove={closeMenu}
            onJumpToCode={jumpToCode}
          />
          {children && <div class="cluster-actions">{children}</div>}
        </div>
      </div>
    </div>
  );
}

interface SelectionState {
  readonly selection: Selection | undefined;
  readonly menu: SelectionMenu | undefined;
  readonly select: (selection: Selection | undefined) => void;
}

/** Time stands still while something is selected. Afterwards the focus returns to where it was. */
function useSelection(
  playback: Playback,
  view: { readonly current: HTMLElement | null },
  menuOf: ClusterViewProps['menuOf'],
): SelectionState {
  const [state, setState] = useState<{ readonly selection?: Selection; readonly menu?: SelectionMenu }>({});
  const opener = useRef<Element | null>(null);
  const current = playback.isHeldFor('selection') ? state.selection : undefined;
  const select = (selection: Selection | undefined): void => {
    if (JSON.stringify(selection) === JSON.stringify(current)) return;
    const isFocusInside = document.activeElement?.closest('.inspector') instanceof Element;
    if (!isFocusInside) opener.current = document.activeElement;
    playback.hold('selection', selection !== undefined);
    setState(selection ? { selection, ...(!menuOf && { menu: EMPTY_MENU }) } : {});
    if (selection)
      return void menuOf?.(selection).then((menu) =>
        setState((now) => (now.selection === selection ? { selection, menu } : now)),
      );
    // A message may be gone in a moment.
    const target = opener.current?.closest<HTMLElement>('.ring-node') ?? view.current;
    if (isFocusInside) target?.focus({ preventScroll: true });
  };
  return { selection: current, menu: state.menu, select };
}
