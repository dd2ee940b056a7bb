import type { PathView } from '../../../../learning/report/views/failure/path-view.ts';
import { stepsView } from '../../../../learning/report/views/steps-view.ts';
import { anchorOf } from '../../../../learning/report/views/view.ts';
import type { Task, TaskResult } from '../../../../grading/results/model.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import type { Excerpt } from '../editor/shown-values.ts';
import { render } from './render.ts';
import type { ResultView, StoredGrade } from './result-view.ts';
import { RunStatus } from './run-status.ts';
import { showStepMarks } from './step-marks.ts';
import { Tabs } from './tabs.ts';
import { GRADE_SHORTCUT } from './toolbar.ts';

export interface ResultActions {
  readonly goToLine: (line: number) => void;
  readonly showExcerpt: (excerpt: Excerpt) => void;
  readonly showPath: (path: PathView) => void;
  readonly openHints: (parent: HTMLElement, result: TaskResult) => void;
  readonly showTakenHints: (parent: HTMLElement, result: TaskResult) => void;
  readonly watchFailure: (testIndex: number) => void;
  readonly watchCode: () => void;
}

const OUTDATED = `You have changed the code since this result. ${TEXT.gradeAgain}`;

/** Fills the Result pane. Its `data-state` is `idle`, `running`, `stopped` or `done`. */
export class ResultPanel {
  readonly element: HTMLElement;
  /** Announces outcomes to a screen reader. */
  readonly announcer = html('p', { 'class': 'unseen announcer', 'aria-live': 'polite' });
  readonly #task: Task;
  readonly #actions: ResultActions;
  readonly #run = html('div');
  readonly #outdated = html('p', { class: 'outdated', hidden: '' }, OUTDATED);
  readonly #content = html('div');
  readonly #tabs = new Tabs(this.#content);
  /** Marks the place of the hints above the failure. */
  readonly #hintsAnchor = new Comment();
  #shown: { readonly result: TaskResult; readonly view: ResultView } | undefined;

  constructor(element: HTMLElement, task: Task, actions: ResultActions) {
    this.element = element;
    element.classList.add('result');
    element.dataset['state'] = 'idle';
    this.#task = task;
    this.#actions = actions;
    this.element.append(this.#run, this.#outdated, this.#content);
    this.element.addEventListener('click', (event) => this.#handleClick(event));
  }

  get isRunning(): boolean {
    return this.element.dataset['state'] === 'running';
  }

  /** Shows the first step if the file is still the starter, or else the stored points, if any. */
  showWithoutResult(isStarter: boolean, grade: StoredGrade | undefined): void {
    const { steps: all = [] } = this.#task.manifest;
    const steps = isStarter ? stepsView({ steps: all, tests: [] }) : null;
    this.#shown = undefined;
    showStepMarks(steps?.rows ?? grade?.stepMarks ?? all.map(() => ({ status: 'untested', isCurrent: false })));
    render(this.#content, 'noResult', {
      isStarter,
      grade,
      shortcut: GRADE_SHORTCUT,
      steps: steps && { ...steps, isOpen: true },
    });
  }

  showResult(result: TaskResult, view: ResultView): void {
    this.#shown = { result, view };
    // A learner who debugs with prints wants to see them after every run.
    const staysOnPrints = this.#tabs.selected === 'tab-printed' && view.printed.length > 0 && !view.solved;
    render(this.#content, 'result', view);
    if (view.stepMarks) showStepMarks(view.stepMarks);
    this.#tabs.select(staysOnPrints ? 'tab-printed' : 'tab-summary');
    if (!view.hasHints) return;
    // Hints that the learner didn't just ask for must not push the failure out of sight.
    this.#hints.before(this.#hintsAnchor);
    this.#hints.parentElement?.append(this.#hints);
    this.#actions.showTakenHints(this.#hints, result);
  }

  /** Does what the Hint button does, if the result has one. */
  openHints(): void {
    if (!this.#shown?.view.hasHints) return;
    this.#tabs.select('tab-summary');
    this.element.scrollTop = 0;
    this.#hintsAnchor.after(this.#hints);
    this.#actions.openHints(this.#hints, this.#shown.result);
  }

  get #hints(): HTMLElement {
    return this.#content.querySelector('.hints') as HTMLElement;
  }

  setOutdated(isOutdated: boolean): void {
    this.#outdated.hidden = !isOutdated;
  }

  startRun(stop: () => void, onFailure: (view: ResultView) => void): RunStatus {
    const status = new RunStatus(this.#task, stop, onFailure);
    this.#enter('running', 'Grading.', status.element);
    return status;
  }

  endRun(): void {
    this.#enter('done', this.#shown?.view.announcement ?? '');
  }

  stopRun(status: RunStatus): void {
    // The Stop button is about to be removed.
    this.#keepFocus();
    this.#enter('stopped', status.showStopped(), status.element);
  }

  /** Reports that the grader could not run at all. */
  failRun(message: string, notice: HTMLElement): void {
    this.#enter('stopped', message, notice);
  }

  #enter(state: 'running' | 'stopped' | 'done', announcement: string, ...run: readonly HTMLElement[]): void {
    this.#keepFocus();
    // The learner may already be reading the failure that the result repeats.
    const keepsPosition = state === 'done' && this.#run.querySelector('.first-failure') !== null;
    this.#run.replaceChildren(...run);
    this.#content.hidden = state === 'running';
    this.element.dataset['state'] = state;
    if (!keepsPosition) this.element.scrollTop = 0;
    this.announcer.textContent = announcement;
  }

  /** Call it before the focused element may be removed or hidden. */
  #keepFocus(): void {
    if (this.element.contains(document.activeElement)) this.element.focus();
  }

  /** Goes to the line that wrote a value, and shows what ran with it if the result has that. Returns false for any other click. */
  followOrigin({ target }: MouseEvent): boolean {
    const link = (target as Element).closest<HTMLElement>('.origin-link');
    if (!link) return false;
    const { paths = [], originPaths = [] } = this.#shown?.view.counterexample ?? {};
    const path = [...paths, ...originPaths].find(({ anchor }) => anchor === link.dataset['anchor']);
    if (path) this.#actions.showPath(path);
    this.#actions.goToLine(Number(link.dataset['line']));
    return true;
  }

  #handleClick(event: MouseEvent): void {
    if (this.followOrigin(event)) return;
    const control = (event.target as Element).closest<HTMLElement>('button, a');
    if (!control) return;
    const { line, path, run, watchCode, hint } = control.dataset;
    // The learner may have hidden the excerpt.
    const excerpt = this.#shown?.view.excerpt;
    if (excerpt && control.closest('.counterexample .excerpt')) this.#actions.showExcerpt(excerpt);
    if (line !== undefined) this.#actions.goToLine(Number(line));
    if (!this.#shown) return;
    const { result, view } = this.#shown;
    // A path without a number, such as that of a completed write, is known by its title.
    const paths = [...(view.counterexample?.paths ?? []), ...(view.counterexample?.originPaths ?? [])];
    const titled = paths.filter(({ title }) => path === '' && title === control.title);
    const chosen =
      titled.find(({ isDeciding }) => isDeciding) ?? titled[0] ?? paths.find(({ number }) => String(number) === path);
    if (chosen) this.#actions.showPath(chosen);
    if (run !== undefined)
      this.#actions.watchFailure(result.tests.findIndex((_, i) => anchorOf(result.task, i) === run));
    if (watchCode !== undefined) this.#actions.watchCode();
    if (hint !== undefined) this.openHints();
  }
}
