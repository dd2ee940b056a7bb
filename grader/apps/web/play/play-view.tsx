import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useState, useRef } from 'preact/hooks';
import { escapeText } from '../../../base/text/escape.ts';
import type { Cause } from '../../../explain/findings.ts';
import type { Choice } from '../../../harness/cluster/schedule.ts';
import { isEqual } from '../../../harness/kernel/plain.ts';
import type { Action } from '../../../learning/play/offered-actions.ts';
import type { PlaySetup, StartingPoint } from '../../../learning/play/play-setup.ts';
import { CODE_NAMES } from '../../../learning/report/views/code-names.ts';
import { causeView } from '../../../learning/report/views/failure/cause-view.ts';
import type { PathView } from '../../../learning/report/views/failure/path-view.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import type { CodeLinks, ShownCause } from '../cluster/caption.tsx';
import { ClusterView } from '../cluster/cluster-view.tsx';
import { leaderIn, nodeAt } from '../cluster/frame.ts';
import { useChanges } from '../cluster/hooks.ts';
import { useCodeMarks, useEventPath } from './code-hooks.ts';
import { PathPanel } from './path-panel.tsx';
import type { PlayHost } from './play-host.ts';
import type { PlaySession } from './play-session.ts';
import { sessionNotice, standstillNotice } from './session-notice.tsx';

const STAND_IN_CAVEAT =
  "The reference stands in for the functions that you haven't written. Two correct designs need not fit together, so this may be no mistake of yours.";

export const PREVIOUS_RUN = 'Previous run';

export interface PlayViewProps {
  readonly session: PlaySession;
  readonly setup: Pick<PlaySetup, 'runsLearnerCode' | 'isComparableWithReference' | 'standIns' | 'puzzle'>;
  /** The failed run that was opened, if any. */
  readonly failed?: StartingPoint['failed'];
  readonly codeLinks?: CodeLinks | undefined;
  readonly linkToElective?: PlayHost['linkToElective'];
  readonly ownsPageKeys?: boolean;
  readonly hasDivider?: boolean;
  /** A message that stays until the cursor moves. */
  readonly notice?: ComponentChildren;
  /** Shown above any other message. */
  readonly saveNotice?: ComponentChildren;
  readonly keys?: Readonly<Record<string, () => void>>;
  /** Shows an event's path in the page's editor. Without it, the view lists the lines itself. */
  readonly onPath?: (path: PathView | null) => void;
  readonly onStartOver: () => void;
  /** Set if the player has left a run by starting over. */
  readonly onPreviousRun?: (() => void) | undefined;
  /** Further links in the last line. */
  readonly children?: ComponentChildren;
}

/** The cluster view of a run that the learner can interfere with. */
export function PlayView({
  session,
  setup,
  failed,
  notice,
  saveNotice,
  keys,
  linkToElective,
  onPath,
  onStartOver,
  onPreviousRun,
  children,
  ...view
}: PlayViewProps): JSX.Element {
  const { playback, cause, hasClock } = session;
  useChanges(playback);
  const { runsLearnerCode, isComparableWithReference, standIns, puzzle } = setup;
  const { index, cursor, position } = playback;
  const [comparison, setComparison] = useState<{ readonly position: string; readonly text: string }>();
  // While the code is `opening`, the event to show is not known yet.
  const [code, setCode] = useState<'hidden' | 'opening' | 'shown'>('hidden');
  const showsCode = code !== 'hidden';
  const { marks, isPending } = useCodeMarks(playback, runsLearnerCode && session.status ? session : undefined);
  const path = useEventPath(playback, code === 'shown' ? session : undefined);
  useEffect(() => {
    if (code !== 'opening' || (isPending && !playback.isRunning)) return;
    const { row } = playback.cursor;
    const marked = marks.next(row + 1, -1, playback.firstRow) ?? marks.next(row, 1, playback.firstRow);
    if (marked !== undefined && !playback.isRunning) playback.goTo(marked);
    setCode('shown');
  }, [code, isPending, playback.isRunning]);
  useEffect(() => onPath?.(path ?? null), [path]);
  const toggleCode = (): void => {
    playback.goTo(cursor.row);
    setCode(showsCode ? 'hidden' : 'opening');
  };
  const canCompare = runsLearnerCode && isComparableWithReference === true;
  const compare = async (): Promise<void> => {
    playback.goTo(cursor.row);
    await session.settle();
    const compared = playback.position;
    setComparison({ position: compared, text: 'Comparing with the reference…' });
    const text = describeComparison(await session.compare(session.stepCount));
    setComparison((shown) => (shown?.position === compared ? { position: compared, text } : shown));
  };
  const isAtEndOfFailure =
    failed && !index.diagram.ending && cursor.row === index.last && cursor.row < playback.stepwiseUntil;
  const shownNotice =
    sessionNotice(session) ??
    (comparison?.position === position ? <p>{comparison.text}</p> : notice) ??
    (code === 'shown' && marks.isComplete && marks.next(-1, 1, 0) === undefined ? (
      <p>None of your code has run yet. Let the cluster run on, or cause an event that needs it.</p>
    ) : undefined) ??
    (!isAtEndOfFailure ? (
      standstillNotice(session, runsLearnerCode, linkToElective)
    ) : failed.isStall && isEqual(session.schedule, failed.schedule) ? (
      <p class="cluster-wrong">In the grading, this run failed here: {failed.summary}</p>
    ) : (
      <p>These steps violate no rule.</p>
    ));
  if (!session.status)
    return (
      <div class="cluster-view">
        <div class="cluster-notice" role="status">
          {shownNotice || <p>{TEXT.startingCluster}</p>}
        </div>
      </div>
    );
  return (
    <div class="play-view" data-hash={session.status.hash} data-steps={session.stepCount}>
      <ClusterView
        {...view}
        playback={playback}
        label="Cluster"
        hasClock={hasClock}
        marks={runsLearnerCode ? marks : undefined}
        showsCode={showsCode}
        onJumpToCode={() => setCode('shown')}
        menuOf={session.menuOf}
        keys={{ ...keys, ...(canCompare && { '=': () => void compare() }) }}
        notice={
          <div class="cluster-notice" role="status">
            {saveNotice}
            {shownNotice}
          </div>
        }
        cause={
          cause && index.diagram.ending && cursor.row === index.last
            ? shownCauseOf(cause, puzzle !== undefined)
            : undefined
        }
        afterEnding={standIns && <p>{STAND_IN_CAVEAT}</p>}
      >
        {hasClock && <QuickActions session={session} />}
        <p class="play-footer">
          {runsLearnerCode && (
            <button
              type="button"
              title="The lines that ran in the last event that reached your code"
              onClick={toggleCode}
            >
              {showsCode ? 'Hide code' : 'Show code'}
            </button>
          )}
          <span>Click a server, link or message.</span>
          {onPreviousRun && (
            <button type="button" class="cluster-link" onClick={onPreviousRun}>
              {PREVIOUS_RUN}
            </button>
          )}
          <button type="button" class="cluster-link" onClick={onStartOver}>
            {TEXT.startOver}
          </button>
          {canCompare && (
            <button
              type="button"
              class="cluster-link"
              aria-keyshortcuts="="
              title="Compare the last step with the reference solution (=)"
              onClick={() => void compare()}
            >
              Compare
            </button>
          )}
          {children}
        </p>
      </ClusterView>
      {showsCode && !onPath && <PathPanel playback={playback} marks={marks} path={path} />}
    </div>
  );
}

/** A puzzle's code is not the learner's. */
function shownCauseOf(cause: Cause, isPuzzle: boolean): ShownCause {
  const { place, facts } = causeView(cause, isPuzzle ? CODE_NAMES.puzzle : undefined);
  return { place, facts: facts.map(({ label, text }) => [label, text]) };
}

/** `difference` is null if the reference would do the same, and undefined if that is unknown. */
function describeComparison(difference: Cause | null | undefined): string {
  if (difference === undefined) return "The reference can't be compared at this step.";
  if (difference === null) return 'The reference would do the same here.';
  const { did, should } = difference;
  if (did === undefined || should === undefined)
    return 'The reference behaves differently here. Your code may still be correct.';
  return `${causeView(difference).place}: ${escapeText(did)}. The reference: ${escapeText(should)}. This may not be a bug, because correct solutions can differ.`;
}

/** The most common actions, which need no selection and don't stop the run. */
function QuickActions({ session }: { readonly session: PlaySession }): JSX.Element {
  const { playback, status, workload } = session;
  const { index, cursor, timeMs } = playback;
  const { canRequest = false, canCrash = false, hasLeader = false, rotatesProposer = false } = status?.abilities ?? {};
  const nodes = index.diagram.nodes.map((_, node) => nodeAt(index, node, { row: cursor.row, timeMs }));
  const isOver = index.diagram.ending !== null && cursor.row === index.last;
  const leader = leaderIn(nodes);
  // The button keeps the protocol's word while nobody leads.
  const leaderRole = useRef('leader');
  if (leader) leaderRole.current = leader.role;
  const cutNodes = new Set(index.cutLinksAt(cursor.row).flat());
  const repairs = nodes.flatMap(({ id: node, condition }, i): readonly Choice[] => [
    ...(cutNodes.has(i) ? [{ do: 'heal', node } as const] : []),
    ...(condition === 'down' ? [{ do: 'restart', node } as const] : []),
  ]);
  const choose = (choices: readonly Choice[]): Action | false => choices.length > 0 && { do: 'choose', choices };
  const leaderCutCount = index.cutLinksAt(cursor.row).filter(([from]) => nodes[from] === leader).length;
  const canHitLeader = leader && (canCrash || leaderCutCount < nodes.filter(({ isClient }) => !isClient).length - 1);
  const button = (label: string, action: Action | false): JSX.Element => {
    const isDisabled = isOver || !action;
    const act = (): void => void (action && session.act(action));
    return (
      <button type="button" aria-disabled={isDisabled} onClick={isDisabled ? undefined : act}>
        {label}
      </button>
    );
  };
  const toggle = (label: string, setting: keyof typeof workload): JSX.Element => (
    <label>
      <input
        type="checkbox"
        checked={workload[setting]}
        onChange={({ currentTarget }) => void session.setWorkload({ ...workload, [setting]: currentTarget.checked })}
      />
      {label}
    </label>
  );
  return (
    <>
      <div class="quick-buttons">
        {rotatesProposer
          ? button(
              'Crash the next proposer',
              nodes.some(({ condition }) => condition === 'up') && { do: 'crash-next-proposer' },
            )
          : hasLeader &&
            button(
              `${canCrash ? 'Crash' : 'Cut off'} the ${leaderRole.current}`,
              choose(canHitLeader ? [{ do: canCrash ? 'crash' : 'cut', node: leader.id }] : []),
            )}
        {button('Repair', choose(repairs))}
        {canRequest && button(TEXT.sendWrite, { do: 'request' })}
      </div>
      <div class="quick-toggles">
        {canRequest && toggle('Clients write', 'hasRequests')}
        {toggle('Random faults', 'hasFaults')}
      </div>
    </>
  );
}
