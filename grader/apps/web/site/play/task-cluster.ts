import type { Schedule } from '../../../../harness/cluster/schedule.ts';
import { playableTasks } from '../../../../protocols/index.ts';
import { failedRuns } from '../../../../learning/play/failed-runs.ts';
import { describeCode, playSetupOf, type PlayOptions, type PlaySetup } from '../../../../learning/play/play-setup.ts';
import { shownDiagram } from '../../../../learning/report/diagram/shown-diagram.ts';
import type { PathView } from '../../../../learning/report/views/failure/path-view.ts';
import { anchorOf } from '../../../../learning/report/views/view.ts';
import type { LoadProblem, Task, TestResult } from '../../../../grading/results/model.ts';
import { messageOf } from '../../../../base/text/message-of.ts';
import type { Playback } from '../../cluster/playback.ts';
import { playbackOf } from '../../cluster/recorded-run.tsx';
import { EngineThread } from '../../play/engine-thread.ts';
import { LeftRuns } from '../../play/left-runs.ts';
import { openRun, openSnapshot, snapshotOf, startRun, type RunSnapshot } from '../../play/open-run.ts';
import { PlaySession } from '../../play/play-session.ts';
import { rememberSettings } from '../../play/tab-memory.ts';
import { starterOf, type Book, type Sources } from '../book.ts';
import type { Grading, Workspace } from '../storage/workspace.ts';
import { engineScriptFor, compileLearnerCode } from './engine-script.ts';
import { FailurePaths } from './failure-paths.ts';

export interface TaskClusterOptions {
  readonly book: Book;
  readonly task: Task;
  readonly workspace: Workspace;
  readonly currentSources: () => Sources;
  readonly goToLine: (line: number) => void;
  /** Shows in the editor what this text of the file did. */
  readonly showPath: (path: PathView | null, source: string) => void;
}

/** A failing run as its result stored it. `replay` is set if the learner can take it over. */
export interface RecordedFailure {
  readonly kind: 'recorded';
  readonly source: string;
  readonly test: TestResult;
  readonly playback: Playback;
  readonly paths: FailurePaths;
  readonly replay: PlayOptions | undefined;
  /** Whether the lesson plans this failure, so that its cause is left to the hints. */
  readonly isPlanned: boolean;
}

export interface LiveCluster {
  readonly kind: 'live';
  readonly source: string;
  readonly session: PlaySession;
  readonly setup: PlaySetup;
  readonly options: PlayOptions;
  readonly findsCauses: boolean;
  /** Says which code runs. */
  readonly description: string;
}

interface LeftRun extends Pick<LiveCluster, 'source' | 'options' | 'findsCauses'> {
  readonly snapshot: RunSnapshot;
}

export type ClusterContent =
  | { readonly kind: 'waiting' | 'compiling' }
  | { readonly kind: 'problem'; readonly problem: Pick<LoadProblem, 'message' | 'frame'> }
  | RecordedFailure
  | LiveCluster;

/** What the Cluster tab of a task's page shows: the editor's code at work, or a failing run. */
export class TaskCluster {
  readonly options: TaskClusterOptions;
  #content: ClusterContent = { kind: 'waiting' };
  #isVisible = true;
  readonly #leftRuns = new LeftRuns<LeftRun>();
  readonly #listeners = new Set<() => void>();

  constructor(options: TaskClusterOptions) {
    this.options = options;
  }

  get content(): ClusterContent {
    return this.#content;
  }

  get isPlayable(): boolean {
    return playableTasks().includes(this.options.task.id);
  }

  get hasPreviousRun(): boolean {
    return !this.#leftRuns.isEmpty;
  }

  get currentSource(): string {
    return this.options.currentSources()[this.options.task.id] ?? '';
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  refresh(): void {
    for (const listener of this.#listeners) listener();
  }

  /** A hidden cluster stands still. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    this.#holdIfHidden();
    if (isVisible && this.#content.kind === 'waiting') void this.#watchIfTrusted();
  }

  #holdIfHidden(): void {
    const content = this.#content;
    const playback =
      content.kind === 'live' ? content.session.playback : content.kind === 'recorded' && content.playback;
    if (playback) playback.hold('hidden-tab', !this.#isVisible);
  }

  /** Runs the code unasked only if it was graded here. It may have been imported, and opening a tab must not run that. */
  async #watchIfTrusted(): Promise<void> {
    const { book, task, workspace, currentSources } = this.options;
    for (const { id } of [task, ...(task.own ?? [])]) {
      const source = currentSources()[id];
      const isUnchanged = source === undefined || source === starterOf(book.tasks, id);
      if (!isUnchanged && source !== (await workspace.lastGrading(id))?.source) return;
    }
    if (this.#content.kind === 'waiting' && this.isPlayable) await this.watchCode();
  }

  async watchCode(): Promise<void> {
    const left = this.#liveRun();
    if (left) this.#leftRuns.add(left);
    const live = await this.#start(this.currentSource, {});
    if (live) await startRun(live.session, live.setup, live.setup.startingPoints[0]);
  }

  /** Opens the run that a new cluster has replaced, with the code that it had. */
  async returnToPreviousRun(): Promise<void> {
    const previous = this.#leftRuns.exchange(this.#liveRun());
    if (!previous) return;
    const { source, options, findsCauses, snapshot } = previous;
    const live = await this.#start(source, options, { findsCauses });
    if (live) await openSnapshot(live.session, live.setup, snapshot);
    else this.#leftRuns.add(previous);
  }

  #liveRun(): LeftRun | undefined {
    if (this.#content.kind !== 'live' || !this.#content.session.status) return undefined;
    const { source, options, findsCauses, session, setup } = this.#content;
    return { source, options, findsCauses, snapshot: snapshotOf(session, setup.startingPoints[0]) };
  }

  /** Takes the steps of the shown run again, with the editor's code. */
  async replayWithCurrentCode(options: PlayOptions, schedule: Schedule): Promise<void> {
    const live = await this.#start(this.currentSource, options);
    if (live) await openRun(live.session, live.setup, live.setup.startingPoints[0], schedule);
  }

  showFailure({ source, result }: Grading, testIndex: number): void {
    const test = result.tests[testIndex];
    if (!test?.diagram) return;
    const failed = failedRuns(result).filter(({ name }) => name === anchorOf(result.task, testIndex));
    const replay = this.isPlayable && failed.length > 0 ? { failed } : undefined;
    const { book, task, currentSources } = this.options;
    const paths = new FailurePaths(book, task, { ...currentSources(), [task.id]: source }, test.failure);
    const playback = playbackOf(shownDiagram(test.diagram, result));
    const isPlanned = result.isPlannedFailure === true;
    this.#show({ kind: 'recorded', source, test, paths, playback, replay, isPlanned });
  }

  /** Closes a failing run, recorded or taken over, once a grading has passed its test. */
  closeFixedFailure({ result }: Grading): void {
    const content = this.#content;
    const isShown = ({ name }: TestResult, i: number): boolean =>
      content.kind === 'recorded'
        ? name === content.test.name
        : content.kind === 'live' && content.options.failed?.[0]?.name === anchorOf(result.task, i);
    if (result.tests.find(isShown)?.verdict === 'pass') this.#show({ kind: 'waiting' });
  }

  /** Replays the failure with the code that failed, and stops at the event that was shown. */
  async takeOver({ source, playback: { index, cursor }, replay = {}, isPlanned }: RecordedFailure): Promise<void> {
    const event = index.diagram.rows.slice(0, cursor.row + 1).findLast((row) => row.number !== undefined)?.number;
    const live = await this.#start(source, replay, { findsCauses: !isPlanned });
    if (!live) return;
    const { session, setup } = live;
    const [point] = setup.startingPoints;
    await openRun(session, setup, point, point.failed?.schedule ?? []);
    const { diagram, last } = session.playback.index;
    const row = event === undefined ? 0 : diagram.rows.findIndex(({ number }) => number === event);
    // Nothing can be done after the step that fails.
    const lastOpenRow = diagram.ending ? session.rowAfter(session.schedule.length - 1) : last;
    session.playback.goTo(row < 0 ? lastOpenRow : Math.min(row, lastOpenRow));
  }

  /** Returns undefined if the code doesn't compile, or something else has been shown meanwhile. */
  async #start(source: string, options: PlayOptions, { findsCauses = true } = {}): Promise<LiveCluster | undefined> {
    const { book, task, currentSources } = this.options;
    const compiling = { kind: 'compiling' } as const;
    this.#show(compiling);
    let content: ClusterContent;
    try {
      const code = await compileLearnerCode(book, task, { ...currentSources(), [task.id]: source });
      if ('message' in code) content = { kind: 'problem', problem: code };
      else {
        const setup = playSetupOf(task, code, options);
        const engine = new EngineThread(await engineScriptFor(task, code));
        const session = new PlaySession(engine, setup.runsLearnerCode && findsCauses);
        rememberSettings(session, task.id);
        const description = describeCode(task, code, {});
        content = { kind: 'live', source, session, setup, options, findsCauses, description };
      }
    } catch (error) {
      content = { kind: 'problem', problem: { message: messageOf(error) } };
    }
    const live = content.kind === 'live' ? content : undefined;
    if (this.#content !== compiling) {
      live?.session.close();
      return undefined;
    }
    this.#show(content);
    return live;
  }

  #show(content: ClusterContent): void {
    if (this.#content.kind === 'live') this.#content.session.close();
    if (this.#content.kind === 'recorded') this.#content.paths.close();
    this.#content = content;
    this.#holdIfHidden();
    this.refresh();
  }
}
