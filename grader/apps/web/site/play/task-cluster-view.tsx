import { render, type ComponentChildren, type JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { historyView } from '../../../../learning/report/views/failure/history-view.ts';
import type { TestResult } from '../../../../grading/results/model.ts';
import { titleOf } from '../../../../grading/results/test-title.ts';
import { lineOfFunction } from '../../../../base/source/line-of-function.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { useChanges } from '../../cluster/hooks.ts';
import { RecordedRun } from '../../cluster/recorded-run.tsx';
import { savedRunOf } from '../../play/open-run.ts';
import { PlayView, PREVIOUS_RUN } from '../../play/play-view.tsx';
import { useRunSaver } from '../../play/save-run.tsx';
import { useCodeMarks, useEventPath } from '../../play/code-hooks.ts';
import { renderHistory } from '../../viewer/history.ts';
import { TaskCluster, type LiveCluster, type RecordedFailure, type TaskClusterOptions } from './task-cluster.ts';
import { electiveLink } from './elective-link.tsx';
import { REPLAY_LEAD } from './replay-lead.ts';

export function showTaskCluster(element: HTMLElement, options: TaskClusterOptions): TaskCluster {
  const cluster = new TaskCluster(options);
  element.replaceChildren();
  render(<TaskClusterView cluster={cluster} />, element);
  return cluster;
}

function TaskClusterView({ cluster }: { readonly cluster: TaskCluster }): JSX.Element {
  useChanges(cluster);
  const { content } = cluster;
  const heading = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // The button that led here is gone.
    if (document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, [content]);
  return (
    <div ref={heading} class="task-cluster" tabIndex={-1}>
      {content.kind === 'recorded' ? (
        <Failure key={content} cluster={cluster} failure={content} />
      ) : content.kind === 'live' ? (
        <Live key={content} cluster={cluster} live={content} />
      ) : (
        <div class="task-cluster-start" role="status">
          {content.kind === 'compiling' && <p>{TEXT.compilingCode}</p>}
          {!cluster.isPlayable && <p>There is no failing run to show.</p>}
          {content.kind === 'waiting' && cluster.isPlayable && (
            <p>
              Watch your code run in a cluster, and break it by hand. The reference stands in for what you haven't
              written.
            </p>
          )}
          {content.kind === 'problem' && (
            <>
              <p>The cluster can't start. {content.problem.message}</p>
              {content.problem.frame !== undefined && (
                <pre class="frame" tabIndex={0} translate={false}>
                  {content.problem.frame}
                </pre>
              )}
            </>
          )}
          {content.kind !== 'compiling' && cluster.isPlayable && (
            <button type="button" onClick={() => void cluster.watchCode()}>
              Run your code
            </button>
          )}
          {content.kind === 'problem' && cluster.hasPreviousRun && (
            <Link onClick={() => cluster.returnToPreviousRun()}>{PREVIOUS_RUN}</Link>
          )}
        </div>
      )}
    </div>
  );
}

function Link({
  onClick,
  children,
}: {
  readonly onClick: () => unknown;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <button type="button" class="cluster-link" onClick={() => void onClick()}>
      {children}
    </button>
  );
}

function Failure({
  cluster,
  failure,
}: {
  readonly cluster: TaskCluster;
  readonly failure: RecordedFailure;
}): JSX.Element {
  const { test, playback, replay, source, paths } = failure;
  useChanges(playback);
  const isAtEnd = playback.cursor.row === playback.index.last;
  // The code that runs at a violation is often correct. Only a learner who steps there gets that code.
  const [hasJumpedToEnd, setHasJumpedToEnd] = useState(isAtEnd);
  useEffect(() => setHasJumpedToEnd((hasJumped) => hasJumped && isAtEnd), [isAtEnd]);
  const placeRow = rowOfPlace(failure);
  const row = isAtEnd && hasJumpedToEnd ? (placeRow ?? playback.cursor.row) : playback.cursor.row;
  const path = useEventPath(playback, paths, row);
  const { marks, isPending } = useCodeMarks(playback, paths);
  // A replayed path doesn't know that it is the deciding one, which the editor opens at the summary's key line.
  useEffect(
    () => cluster.options.showPath(path ? { ...path, isDeciding: path.isDeciding || row === placeRow } : null, source),
    [path],
  );
  const schedule = replay?.failed?.[0]?.schedule;
  return (
    <>
      <p class="task-cluster-title">
        <span>
          <b>Failed test:</b> {titleOf(test)}
        </span>
        {source !== cluster.currentSource && replay && schedule && (
          <Link onClick={() => cluster.replayWithCurrentCode(replay, schedule)}>Replay it with your new code</Link>
        )}
      </p>
      <div class="task-cluster-view">
        <RecordedRun
          key={playback}
          playback={playback}
          label="Failing run"
          hasDivider
          marks={isPending || marks.isComplete ? marks : undefined}
          onGoToEnding={() => setHasJumpedToEnd(true)}
          onTakeOver={replay && (() => void cluster.takeOver(failure))}
        >
          {cluster.isPlayable && <Link onClick={() => cluster.watchCode()}>New cluster</Link>}
        </RecordedRun>
      </div>
      <History test={test} />
    </>
  );
}

/** Returns the row of the call that the summary lists, if the failure has a place. */
function rowOfPlace({ test, playback }: RecordedFailure): number | undefined {
  const { fault, rows } = playback.index.diagram;
  const event = test.failure?.place?.number;
  const row = event === undefined ? -1 : rows.findIndex(({ number }) => number === event);
  return fault?.row ?? (row < 0 ? undefined : row);
}

/** Shows the clients' operations, if they are not linearizable. */
function History({ test }: { readonly test: TestResult }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const { history } = test.failure ?? {};
  useLayoutEffect(
    () => element.current?.replaceChildren(...(history ? [renderHistory(historyView(history))] : [])),
    [history],
  );
  return <div ref={element} class="task-cluster-history" />;
}

function Live({ cluster, live }: { readonly cluster: TaskCluster; readonly live: LiveCluster }): JSX.Element {
  const { session, setup, options, source, description } = live;
  const [point] = setup.startingPoints;
  const { failed } = point;
  const saver = useRunSaver(session, () => savedRunOf(setup, point, session.schedule), REPLAY_LEAD);
  // The steps of a failure are worth taking again. Any other run just starts anew.
  const runNewCode = (): Promise<void> =>
    failed || session.playback.index.diagram.ending
      ? cluster.replayWithCurrentCode(options, session.schedule)
      : cluster.watchCode();
  return (
    <>
      <p class="task-cluster-title">
        {source === cluster.currentSource ? (
          <span>{description}</span>
        ) : (
          <>
            <span>You have changed the code since this run began.</span>
            <Link onClick={runNewCode}>Run the new code</Link>
          </>
        )}
      </p>
      <div class="task-cluster-view">
        <PlayView
          session={session}
          setup={setup}
          failed={failed}
          saveNotice={saver.notice}
          hasDivider
          linkToElective={(id) => electiveLink(cluster.options.book, id)}
          codeLinks={{
            lineOf: (name) => lineOfFunction(cluster.currentSource, name),
            goToLine: cluster.options.goToLine,
          }}
          onPath={(path) => cluster.options.showPath(path, source)}
          onStartOver={() => void cluster.watchCode()}
          onPreviousRun={cluster.hasPreviousRun ? () => void cluster.returnToPreviousRun() : undefined}
        >
          <Link onClick={saver.save}>Save run</Link>
        </PlayView>
      </div>
    </>
  );
}
