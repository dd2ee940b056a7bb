import type { TestLine } from '../../../../harness/suite/outcome.ts';
import { describeTestProgress } from '../../../../learning/report/views/test-progress.ts';
import type { Task, TaskResult } from '../../../../grading/results/model.ts';
import { titleNamed } from '../../../../grading/results/test-title.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { render } from './render.ts';
import { showRequirement, stepLinks } from './step-marks.ts';
import { resultView, type ResultView } from './result-view.ts';

const SLOW_START_MS = 15_000;
const SLOW_START =
  'Starting is taking longer than usual; the device or the connection may be slow. You can keep waiting, or reload the page and grade again.';

/** Shows a run's progress, and its explained failure as soon as that is known. */
export class RunStatus {
  readonly element = html('div', { class: 'run-status' });
  readonly #task: Task;
  readonly #onFailure: (view: ResultView) => void;
  readonly #heading = html('h2', {}, 'Grading');
  readonly #activity = html('p', {}, 'Starting the tests…');
  readonly #stop = html('button', { type: 'button' }, 'Stop');
  readonly #bar: HTMLProgressElement;
  /** Test names. A capstone may run a test more than once. */
  readonly #ended = new Set<string>();
  readonly #slowStart = html('p', { role: 'status' }, SLOW_START);
  readonly #slowStartTimer = setTimeout(() => this.element.append(this.#slowStart), SLOW_START_MS);
  #currentTest: string | undefined;

  constructor(task: Task, stop: () => void, onFailure: (view: ResultView) => void) {
    this.#stop.addEventListener('click', stop);
    this.#task = task;
    this.#onFailure = onFailure;
    this.#bar = html('progress', { 'max': task.manifest.tests.length, 'aria-label': 'Tests done' });
    this.element.append(html('div', { class: 'score' }, [this.#heading, this.#activity, this.#stop]), this.#bar);
  }

  showProgress(line: TestLine): void {
    const { tests } = this.#task.manifest;
    this.#endStart();
    if (line.kind === 'end') this.#ended.add(line.test);
    this.#currentTest = line.kind === 'end' ? undefined : titleNamed(line.test, tests);
    this.#bar.value = this.#ended.size;
    this.#heading.textContent = `${this.#ended.size} of ${plural(tests.length, 'test')} done`;
    if (this.#ended.size === tests.length) this.#activity.textContent = 'Finishing…';
    else if (this.#currentTest) this.#activity.textContent = `${this.#currentTest}${describeTestProgress(line)}`;
  }

  showFailure(partial: TaskResult): void {
    const element = html('div', { class: 'first-failure' });
    const view = resultView(partial, { task: this.#task, stepLinks: stepLinks() });
    render(element, 'explanation', view);
    showRequirement(view.lessonStep?.url);
    this.element.append(element);
    this.#onFailure(view);
  }

  showDiagnosing(): void {
    this.#endStart();
    this.#activity.textContent = 'Looking for the cause…';
  }

  /** Returns the sentences that it shows. */
  showStopped(): string {
    this.#endStart();
    const during = this.#currentTest === undefined ? '' : `The test “${this.#currentTest}” was running. `;
    this.#heading.textContent = 'Stopped';
    this.#activity.textContent = `${during}${TEXT.pointsUnchanged}`;
    this.#bar.remove();
    this.#stop.remove();
    return `Stopped. ${this.#activity.textContent}`;
  }

  #endStart(): void {
    clearTimeout(this.#slowStartTimer);
    this.#slowStart.remove();
  }
}
