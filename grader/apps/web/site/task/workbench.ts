import type { PathView } from '../../../../learning/report/views/failure/path-view.ts';
import { isConclusive } from '../../../../grading/results/verdicts.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { MissingFeatureError } from '../../features/browser-support.ts';
import { html } from '../../viewer/elements.ts';
import { starterOf, taskOf, tasksOf, type Book, type Sources } from '../book.ts';
import { createEditor, type Editor, type LineMark } from '../editor/editor.ts';
import { openGrader, type TaskGrader } from '../grading/task-grader.ts';
import { createHistoryPanel } from '../storage/history-panel.ts';
import { createSaveStatus, createStorageNotice } from '../storage/storage-status.ts';
import type { Grading } from '../storage/workspace-types.ts';
import { openWorkspace, type Workspace } from '../storage/workspace.ts';
import { createClusterPane, type ClusterPane } from './cluster-pane.ts';
import { createDialog } from './dialog.ts';
import { gradeAndDiagnose } from './grade-and-diagnose.ts';
import { HintPanel, stepWithWalkthrough } from './hints.ts';
import type { Panes } from './panes.ts';
import { ResultPanel } from './result-panel.ts';
import { resultView, storedGradeOf, type ResultView, type StoredGrade } from './result-view.ts';
import { retryNotice } from './retry-notice.ts';
import { takeVisitToSolution } from './solution-visit.ts';
import { solvedLinks } from './solved-links.ts';
import { stepLinks } from './step-marks.ts';
import { Toolbar } from './toolbar.ts';
import { messageOf } from '../../../../base/text/message-of.ts';
import { digestOf } from '../../../../harness/trace/trace.ts';
import { withStepHistory } from '../../../../learning/progress/step-arrival.ts';

const CRASHED =
  'Your last grading did not finish, because this tab crashed or the browser was forced to quit. A tab usually crashes when code runs out of memory. Before you grade again, look for a very large array or string, or one that grows without end. Your code and points are unchanged.';

const NOT_GRADED = 'Your code was not graded, and your points are unchanged.';

const PATH_OUTDATED = 'You have changed the code since it ran. Run it again to see its values.';

/** Fills the panes with the editor, the task's last result and the cluster. */
export async function openWorkbench(panes: Panes, book: Book, taskId: string): Promise<void> {
  const workbench = new Workbench(panes, book, taskOf(book, taskId), await openWorkspace());
  await workbench.showLastGrading();
  if (takeVisitToSolution()) workbench.returnToHints();
  await workbench.reportCrash();
}

/** Returns 0 if there is none. */
function firstStubLine(source: string): number {
  return source.split('\n').findIndex((line) => line.includes('notWritten(')) + 1;
}

class Workbench {
  readonly #panes: Panes;
  readonly #book: Book;
  readonly #task: Task;
  readonly #starter: string;
  readonly #workspace: Workspace;
  readonly #toolbar: Toolbar;
  readonly #editor: Editor;
  readonly #panel: ResultPanel;
  readonly #cluster: ClusterPane;
  readonly #grader: TaskGrader;
  #versions: HTMLDialogElement | undefined;
  #storedGrade: StoredGrade | undefined;
  #currentRun: AbortController | undefined;
  #shown: (Grading & { readonly marks: readonly LineMark[] }) | undefined;

  constructor(panes: Panes, book: Book, task: Task, workspace: Workspace) {
    this.#panes = panes;
    this.#book = book;
    this.#task = task;
    this.#starter = starterOf(book.tasks, task.id);
    this.#workspace = workspace;
    this.#toolbar = new Toolbar(task.manifest.file, createSaveStatus(workspace), {
      grade: () => void this.#grade(),
      reset: () => this.#reset(),
      versions: () => this.#showVersions(),
    });
    const goToLine = (line: number): void => {
      panes.show('code');
      this.#editor.goToLine(line);
    };
    const hints = new HintPanel(task, workspace, book.allowsReveal === true);
    this.#panel = new ResultPanel(panes.element('result'), task, {
      goToLine,
      showExcerpt: (excerpt) => {
        if (this.#shown?.source === this.#editor.getSource()) this.#editor.showExcerpt(excerpt);
      },
      showPath: (path) => {
        panes.show('code');
        this.#showPath(path, this.#shown?.source);
      },
      openHints: (element, result) => void hints.open(element, result),
      showTakenHints: (element, result) => void hints.showTaken(element, result),
      watchFailure: (testIndex) => {
        panes.show('cluster');
        if (this.#shown) this.#cluster.showFailure(this.#shown, testIndex);
      },
      watchCode: () => {
        panes.show('cluster');
        this.#cluster.watchCode();
      },
    });
    const editorPane = html('div', { class: 'editor-pane', translate: 'no' });
    editorPane.addEventListener('click', (event) => this.#panel.followOrigin(event));
    panes.element('code').replaceChildren(this.#toolbar.element, createStorageNotice(workspace), editorPane);
    // A screen reader would ignore it in a hidden pane.
    panes.element('code').after(this.#panel.announcer);
    this.#editor = createEditor({
      parent: editorPane,
      task,
      source: this.#storedSource(),
      onChange: (source) => {
        workspace.saveSource(task, source);
        this.#followSource();
      },
      onGrade: () => void this.#grade(),
    });
    this.#editor.revealLine(firstStubLine(this.#storedSource()));
    this.#cluster = createClusterPane({
      book,
      task,
      workspace,
      currentSources: () => this.#sources(),
      goToLine,
      showPath: (path, source) => this.#showPath(path, source),
    });
    panes.element('cluster').append(this.#cluster.element);
    panes.followVisibility('cluster', (isVisible) => this.#cluster.setVisible(isVisible));
    this.#grader = openGrader(book, task.id);
    // The first grading tries again, and reports the error.
    this.#grader.preload(this.#sources()).catch(() => undefined);
    this.#showStoredGrade();
    this.#listen();
  }

  /** Shows the stored points, and their result and its notes if this browser has it. */
  async showLastGrading(): Promise<void> {
    const shown = this.#shown;
    const last = await this.#workspace.lastGrading(this.#task.id).catch(() => undefined);
    // A grading has ended meanwhile.
    if (this.#shown && this.#shown !== shown) return;
    this.#showStoredGrade();
    try {
      if (last) this.#revealFailure(this.#show(last), last.source);
    } catch {
      // The stored result is damaged. The next grading replaces it.
    }
    if (!this.#panel.isRunning) this.#showPoints();
  }

  returnToHints(): void {
    if (this.#currentRun) return;
    this.#panes.show('result');
    this.#panel.openHints();
  }

  async reportCrash(): Promise<void> {
    if (!(await this.#workspace.takeGradingCrash(this.#task.id)) || this.#currentRun) return;
    this.#panel.failRun(CRASHED, html('p', { class: 'notice bad' }, CRASHED));
    this.#panes.show('result');
  }

  #listen(): void {
    const gradedHash = (): string | undefined => this.#workspace.progress()[this.#task.id]?.sourceHash;
    let knownHash = gradedHash();
    this.#workspace.subscribe(({ kind }) => {
      if (kind !== 'records' || (this.#shown && gradedHash() === knownHash)) return;
      knownHash = gradedHash();
      void this.showLastGrading();
    });
    this.#workspace.subscribe((change) => {
      if (change.kind !== 'source' || change.taskId !== this.#task.id) return;
      this.#editor.setSource(this.#storedSource());
      this.#editor.markLines([]);
      this.#followSource();
    });
    document.addEventListener('keydown', (event) => {
      const isShortcut = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
      // On a link, the keys open a new tab.
      if (!isShortcut || (event.target as Element).closest('a, dialog')) return;
      event.preventDefault();
      void this.#grade();
    });
  }

  #storedSource(): string {
    return this.#workspace.sources()[this.#task.id] ?? this.#starter;
  }

  #sources(): Sources {
    return { ...this.#workspace.sources(), [this.#task.id]: this.#editor.getSource() };
  }

  /** Updates everything that depends on the editor's text. */
  #followSource(): void {
    this.#cluster.followSource();
    this.#compareWithResult();
  }

  #compareWithResult(): void {
    const source = this.#editor.getSource();
    const shown = this.#shown;
    this.#toolbar.withdrawUndo();
    if (!shown)
      return this.#panel.setOutdated(
        this.#storedGrade !== undefined && this.#workspace.changedTasks().includes(this.#task.id),
      );
    this.#panel.setOutdated(source !== shown.source);
    if (source === shown.source) this.#editor.markLines(shown.marks);
  }

  /** Shows a path in the editor, if that still has the `source` that ran. */
  #showPath(path: PathView | null, source: string | undefined): void {
    const isCurrent = source === this.#editor.getSource();
    this.#editor.showPath(isCurrent ? path : path && { ...path, title: PATH_OUTDATED, isShortened: false, rows: [] });
  }

  /** Scrolls the editor to a failure's excerpt or marked line, if it still has the `source` that ran. */
  #revealFailure({ excerpt, marks: [mark] }: ResultView, source: string): void {
    if (source !== this.#editor.getSource()) return;
    if (excerpt) this.#editor.showExcerpt(excerpt);
    else if (mark) this.#editor.revealLine(mark.line);
  }

  #showVersions(): void {
    this.#versions ??= createDialog('versions', 'Versions', [createHistoryPanel(this.#workspace, this.#task)]);
    this.#versions.showModal();
  }

  #reset(): void {
    const previous = this.#editor.getSource();
    if (previous === this.#starter) return;
    this.#workspace.resetSource(this.#task);
    this.#toolbar.offerUndo(() => {
      this.#workspace.saveSource(this.#task, previous);
      this.#editor.setSource(previous);
      this.#followSource();
      this.#editor.focus();
    });
  }

  async #grade(): Promise<void> {
    this.#currentRun?.abort();
    const run = (this.#currentRun = new AbortController());
    const source = this.#editor.getSource();
    const status = this.#panel.startRun(
      () => run.abort(),
      (view) => this.#revealFailure(view, source),
    );
    // Only the start of a grading switches panes. The learner may be reading or typing when it ends.
    this.#panes.show('result');
    this.#panes.setResultBadge('…');
    const endGrading = this.#workspace.markGrading(this.#task.id);
    try {
      const stored = this.#workspace.progress()[this.#task.id];
      const request = { sources: this.#sources(), stored, signal: run.signal };
      const finished = await gradeAndDiagnose(this.#grader, this.#task, request, status);
      if (run !== this.#currentRun) return;
      if (!finished) return this.#panel.stopRun(status);
      const grading = { source, result: withStepHistory(finished.result, stored, digestOf(source)) };
      void this.#workspace.recordGrading(tasksOf(this.#book), grading);
      const view = this.#show(grading, finished.graderError);
      this.#panel.endRun();
      this.#cluster.followGrading(grading);
      this.#revealFailure(view, source);
    } catch (error) {
      if (run !== this.#currentRun) return;
      if (error instanceof MissingFeatureError) return this.#stopForMissingFeature(run, error);
      const message = `Your code was not graded. ${messageOf(error)}`;
      this.#panel.failRun(
        message,
        retryNotice(message, () => void this.#grade()),
      );
    } finally {
      endGrading();
      if (run === this.#currentRun) this.#showPoints();
    }
  }

  /** Stops the run, and shows the missing feature in place of any failure that the run has already reported. */
  #stopForMissingFeature(run: AbortController, { message }: MissingFeatureError): void {
    run.abort();
    this.#editor.showExcerpt(null);
    const paragraphs = [message, NOT_GRADED];
    const notice = html(
      'div',
      { class: 'notice missing-feature' },
      paragraphs.map((text) => html('p', {}, text)),
    );
    this.#panel.failRun(paragraphs.join(' '), notice);
  }

  #showStoredGrade(): void {
    const isStarter = this.#storedSource() === this.#starter;
    this.#shown = undefined;
    this.#storedGrade = isStarter ? undefined : storedGradeOf(this.#task, this.#workspace.progress());
    this.#panel.showWithoutResult(isStarter, this.#storedGrade);
    this.#editor.markLines([]);
    this.#compareWithResult();
  }

  #show({ source, result }: Grading, graderError?: string): ResultView {
    const task = this.#task;
    const view = resultView(result, {
      task,
      solved: solvedLinks(this.#book, task, this.#workspace.progress()),
      graderError,
      stepLinks: stepLinks(),
      hasWalkthrough: stepWithWalkthrough(result, task) !== undefined,
    });
    this.#panel.showResult(result, view);
    this.#shown = { source, result, marks: view.marks };
    this.#editor.showExcerpt(null);
    this.#editor.markLines([]);
    this.#compareWithResult();
    return view;
  }

  #showPoints(): void {
    const result = this.#shown?.result;
    const score = result ? isConclusive(result) && result : this.#storedGrade;
    this.#panes.setResultBadge(score ? `${score.points}/${score.maxPoints}` : '');
  }
}
