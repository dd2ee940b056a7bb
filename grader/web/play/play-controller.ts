import type { Schedule } from '../../harness/cluster/schedule.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { Cause } from '../../harness/suite/outcome.ts';
import type { StartingPoint, PlaySetup } from '../../play/play-setup.ts';
import { readRunSetup, readPlayedRun, type PlayedRun, type ReplayTarget } from '../../progress/played-run.ts';
import type { PlayPosition } from '../../play/position.ts';
import { causeView } from '../../report/views/cause-view.ts';
import { html } from '../viewer/elements.ts';
import { encodeFragment, decodeFragment } from './url-fragment.ts';
import { Board } from './board.ts';
import { ChoicesPanel, FAULTS_KEY } from './choices.ts';
import type { EngineRequest } from './engine.ts';
import type { EngineThread, EngineResult } from './engine-thread.ts';
import { FullState } from './full-state.ts';
import type { PlayHost } from './play-host.ts';
import { StepHistory } from './step-history.ts';
import { puzzleCauseView, PuzzlePanel } from './puzzle.ts';
import { BEFORE_FAILURE, GREETING, StatusPanel } from './status-panel.ts';

/** How many random steps "Autoplay" takes. */
const AUTOPLAY_STEPS = 25;

type Action = () => void | Promise<void>;

/**
 * The page's controller. It turns user input into schedules (lists of steps), runs them in the engine (the simulator's
 * web worker) and displays the results.
 */
export class PlayController {
  readonly #setup: PlaySetup;
  readonly #engine: EngineThread;
  readonly #host: PlayHost;
  #startingPoint: StartingPoint;
  #history: StepHistory;
  readonly #board = new Board((atMs) => this.#enqueue(() => this.#navigate(() => this.#history.goToTime(atMs))));
  readonly #choices: ChoicesPanel;
  readonly #status = new StatusPanel();
  readonly #fullState = new FullState();
  /** Actions by keyboard shortcut. */
  readonly #actions: Readonly<Record<string, Action>> = {
    '+': () => this.#autoplay(),
    '-': () => this.#navigate(() => this.#history.hasAutoplay && this.#history.undoAutoplay()),
    ArrowLeft: () => this.#navigate(() => this.#history.moveBy(-1)),
    Backspace: () => this.#navigate(() => this.#history.moveBy(-1)),
    ArrowRight: () => this.#navigate(() => this.#history.moveBy(1)),
    Home: () => this.#navigate(() => this.#history.goTo(0)),
    'Ctrl S': () => this.#save(),
    [FAULTS_KEY]: () => this.#choices.toggleFaults(),
    '=': () => this.#showComparison(),
    '?': () => this.#puzzle?.hint(),
  };
  readonly #puzzle: PuzzlePanel | undefined;
  readonly #back = this.#button('Undo', 'ArrowLeft');
  readonly #forward = this.#button('Redo', 'ArrowRight');
  readonly #undoAutoplay = this.#button('Undo autoplay', '-');
  readonly #compareButton = this.#button('Compare with reference', '=');
  /** Incremented for each autoplay, so that each makes different choices. */
  #seed = 0;
  /** Runs actions one at a time, in input order. */
  #queue: Promise<void> = Promise.resolve();

  constructor(setup: PlaySetup, engine: EngineThread, host: PlayHost) {
    this.#setup = setup;
    this.#engine = engine;
    this.#host = host;
    this.#choices = new ChoicesPanel(this.#board, host.adviceAfterFailure, ({ step }) =>
      this.#enqueue(() => this.#navigate(() => this.#history.choose(step))),
    );
    engine.onTimeout = (stuck) => {
      this.#status.showTimeout(stuck, this.#choices);
      this.#back.disabled = false;
    };
    [this.#startingPoint] = setup.startingPoints;
    this.#history = new StepHistory(this.#startingPoint.initialSteps);
    this.#undoAutoplay.hidden = true;
    this.#compareButton.hidden = !setup.runsLearnerCode || setup.isWholeNode === true;
    this.#puzzle =
      setup.puzzle &&
      new PuzzlePanel(
        setup.puzzle,
        host,
        (schedule) => this.#request({ schedule }),
        () => this.#enqueue(() => this.#puzzle?.hint()),
      );
    const controls = html('div', { 'class': 'controls', 'role': 'group', 'aria-label': 'Run controls' }, [
      this.#back,
      this.#forward,
      this.#button('Autoplay', '+'),
      this.#undoAutoplay,
      this.#compareButton,
      this.#button('Restart run', 'Home'),
      this.#button('Save run', 'Ctrl S'),
    ]);
    host.container.classList.add('play-area');
    host.container.replaceChildren(
      html('section', { 'class': 'run', 'aria-label': 'Current run' }, [
        ...(this.#puzzle ? [this.#puzzle.element] : []),
        controls,
        this.#status.element,
        this.#board.element,
        this.#fullState.element,
      ]),
      this.#choices.element,
    );
    if (this.#puzzle) this.#choices.element.prepend(this.#puzzle.solved);
    document.addEventListener('keydown', (event) => this.#handleKey(event));
    window.addEventListener('hashchange', () => {
      // A link within the page, such as a skip link, must keep the run. Showing it again restores the URL.
      const isLinkInPage = document.getElementById(location.hash.slice(1)) !== null;
      this.#enqueue(() => (isLinkInPage ? this.#navigate(() => undefined) : this.#loadFromUrl()));
    });
  }

  begin(): void {
    this.#enqueue(() => this.#loadFromUrl());
  }

  #enqueue(action: Action): void {
    // If a step has timed out, any input aborts it instead of performing its action.
    if (this.#engine.abortIfHung()) return;
    this.#queue = this.#queue
      .then(action)
      .catch((error: unknown) => this.#status.warn(`This page failed: ${String(error)}. Reload it.`));
  }

  #button(text: string, key: string): HTMLButtonElement {
    const button = html(
      'button',
      { 'type': 'button', 'title': `Key: ${key}`, 'aria-keyshortcuts': key.replace('Ctrl ', 'Control+') },
      text,
    );
    button.addEventListener('click', () => this.#enqueue(() => this.#actions[key]?.()));
    return button;
  }

  #handleKey(event: KeyboardEvent): void {
    const { key, ctrlKey, metaKey, altKey } = event;
    if (event.target instanceof HTMLSelectElement || event.target instanceof HTMLInputElement) return;
    const isSave = (ctrlKey || metaKey) && key === 's';
    if (!isSave && (ctrlKey || metaKey || altKey)) return;
    const isChoice = /^[\da-z]$/.test(key);
    const action = isSave ? this.#actions['Ctrl S'] : isChoice ? () => this.#choose(key) : this.#actions[key];
    if (!action) return;
    event.preventDefault();
    this.#enqueue(action);
  }

  #choose(key: string): Promise<void> | undefined {
    const option = this.#choices.optionAt(key);
    return option && this.#navigate(() => this.#history.choose(option.step));
  }

  /** Applies a change to the history, then runs and displays the resulting schedule. */
  async #navigate(move: () => unknown): Promise<void> {
    move();
    await this.#handleResult(await this.#request({ schedule: this.#history.taken }));
  }

  #request(request: EngineRequest): Promise<EngineResult> {
    return this.#engine.play({ stage: this.#startingPoint.stage, ...request });
  }

  async #autoplay(): Promise<void> {
    this.#seed += 1;
    const result = await this.#request({
      schedule: this.#history.taken,
      randomSteps: { steps: AUTOPLAY_STEPS, seed: this.#seed },
    });
    if ('position' in result) this.#history.recordAutoplay(result.position.schedule);
    await this.#handleResult(result);
  }

  #handleResult(result: EngineResult): void | Promise<void> {
    if ('position' in result) return this.#applyPosition(result.position);
    if ('fault' in result) return this.#status.warn(`Your file can’t be loaded: ${result.fault}`);
    if ('stuck' in result) return this.#goBackFrom(result.stuck);
  }

  async #applyPosition(position: PlayPosition): Promise<void> {
    this.#history.reconcile(position.schedule);
    // Encoding is asynchronous. Do it first, so that the diagram, URL and puzzle update together.
    const saved = await encodeFragment(JSON.stringify(this.#toSavedRun()));
    this.#show(position);
    history.replaceState(null, '', this.#history.isAtStart && !this.#startingPoint.failed ? '#' : `#${saved}`);
    this.#puzzle?.show(position, saved);
    const cause = position.ending && (await this.#compareWithReference());
    if (cause) this.#choices.showCause(this.#puzzle ? puzzleCauseView(cause) : causeView(cause));
  }

  /** Returns the call that differs from the reference solution: null if none does, undefined if unknown. */
  async #compareWithReference(): Promise<Cause | null | undefined> {
    if (!(this.#puzzle ? this.#host.explainsPuzzles : this.#setup.runsLearnerCode)) return undefined;
    const result = await this.#request({ schedule: this.#history.taken, isComparison: true });
    return 'cause' in result ? result.cause : undefined;
  }

  async #showComparison(): Promise<void> {
    if (this.#compareButton.hidden || this.#compareButton.disabled) return;
    const difference = await this.#compareWithReference();
    this.#status.showComparison(difference);
  }

  /** Returns to the position before a step that hung. */
  async #goBackFrom(stuck: Schedule): Promise<void> {
    const choice = stuck.at(-1)?.choice;
    if (!choice || choice.do === 'start') return;
    this.#history.load(stuck);
    await this.#navigate(() => this.#history.moveBy(-1));
  }

  /** Loads the URL fragment, which either names a starting point or encodes a saved run. */
  async #loadFromUrl(): Promise<void> {
    const { startingPoints } = this.#setup;
    const text = location.hash.slice(1);
    const named = text === '' ? startingPoints[0] : startingPoints.find(({ name }) => name === text);
    if (named) return this.#begin(named);
    const run = await decodeFragment(text);
    const { stage } = readRunSetup(run);
    this.#enter(
      startingPoints.find((startingPoint) => isEqual(startingPoint.stage ?? null, stage ?? null)) ?? startingPoints[0],
    );
    const saved = readPlayedRun(run, 'The text after # in the URL', this.#replayTarget, this.#host.adviceForDamagedRun);
    await this.#navigate(() =>
      this.#history.load(typeof saved === 'string' ? this.#startingPoint.initialSteps : saved),
    );
    if (typeof saved === 'string') this.#status.warn(saved);
  }

  #enter(startingPoint: StartingPoint): void {
    this.#startingPoint = startingPoint;
    this.#history = new StepHistory(startingPoint.initialSteps);
  }

  async #begin(startingPoint: StartingPoint): Promise<void> {
    this.#enter(startingPoint);
    const { failed } = startingPoint;
    await this.#navigate(() => {
      if (!failed) return;
      this.#history.load(failed.schedule);
      this.#history.moveBy(-1);
    });
    if (failed) this.#status.show([failed.summary, BEFORE_FAILURE]);
  }

  /** Omits the cluster settings (`stage`) for a puzzle, whose name implies them. */
  get #replayTarget(): ReplayTarget {
    const { task, puzzle } = this.#setup;
    const { nodes, stage } = this.#startingPoint;
    return { task, nodes, ...(puzzle ? { puzzle } : { stage }) };
  }

  #toSavedRun(): PlayedRun {
    const { task, puzzle, stage } = this.#replayTarget;
    return { task, ...(puzzle && { puzzle: puzzle.name }), ...(stage && { stage }), schedule: this.#history.taken };
  }

  #save(): void {
    const url = URL.createObjectURL(
      new Blob([`${JSON.stringify(this.#toSavedRun())}\n`], { type: 'application/json' }),
    );
    html('a', { href: url, download: 'run.json' }).click();
    URL.revokeObjectURL(url);
    this.#status.showNotice(this.#host.savedNotice());
  }

  #show(position: PlayPosition): void {
    const { diagram, lines, ending, hash } = position;
    this.#fullState.show(position);
    this.#board.show(diagram);
    this.#board.element.dataset['hash'] = hash;
    this.#back.disabled = this.#history.isAtStart;
    this.#compareButton.disabled = this.#history.isAtStart || position.ending !== undefined;
    this.#forward.disabled = this.#history.isAtEnd;
    this.#undoAutoplay.hidden = !this.#history.hasAutoplay;
    if (this.#history.isAtStart && !ending) this.#status.show([GREETING]);
    else this.#status.showStep([...lines, ...this.#unmetExpectation(position)]);
    this.#choices.show(position);
  }
  /**
   * Returns the original failure message at the end of a failed run that violates no rule, such as a liveness failure.
   */
  #unmetExpectation({ schedule, ending }: PlayPosition): readonly string[] {
    const { failed } = this.#startingPoint;
    return failed && !ending && isEqual(schedule, failed.schedule) ? [failed.summary] : [];
  }
}
