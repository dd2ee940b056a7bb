import type { Schedule } from '../../harness/cluster/schedule.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { Cause } from '../../harness/suite/outcome.ts';
import type { Place, PlaySetup } from '../../play/compile-play.ts';
import { placeOfRun, readPlayedRun, type PlayedRun, type RunPlace } from '../../progress/played-run.ts';
import type { Position } from '../../play/position.ts';
import { causeView } from '../../report/views/cause-view.ts';
import { html } from '../viewer/elements.ts';
import { packed, unpacked } from './address.ts';
import { Board } from './board.ts';
import { Choices, FAULTS_KEY } from './choices.ts';
import type { Asked } from './engine.ts';
import { EngineThread, type Answer } from './engine-thread.ts';
import { Line } from './line.ts';
import { PuzzlePanel } from './puzzle.ts';
import { BEFORE_FAILURE, GREETING, Told } from './told.ts';

export function start(setup: PlaySetup): void {
  const code = JSON.parse(document.querySelector('#engine')?.textContent ?? '""') as string;
  new Game(setup, new EngineThread(code)).begin();
}

/** So many steps the run takes by itself. */
const STEPS = 25;

type Action = () => void | Promise<void>;

/** What somebody does in the page leads to another way, and that to another position. */
class Game {
  readonly #setup: PlaySetup;
  readonly #engine: EngineThread;
  #place: Place;
  #line: Line;
  readonly #board = new Board((atMs) => this.#do(() => this.#go(() => this.#line.goToTime(atMs))));
  readonly #choices = new Choices(this.#board, ({ step }) => this.#do(() => this.#go(() => this.#line.choose(step))));
  readonly #told = new Told();
  /** By key. */
  readonly #actions: Readonly<Record<string, Action>> = {
    '+': () => this.#letRun(),
    '-': () => this.#go(() => this.#line.hasRun && this.#line.takeBack()),
    ArrowLeft: () => this.#go(() => this.#line.go(-1)),
    Backspace: () => this.#go(() => this.#line.go(-1)),
    ArrowRight: () => this.#go(() => this.#line.go(1)),
    Home: () => this.#go(() => this.#line.goTo(0)),
    'Ctrl S': () => this.#save(),
    [FAULTS_KEY]: () => this.#choices.toggleFaults(),
    '=': () => this.#askReference(),
    '?': () => this.#puzzle?.hint(),
  };
  readonly #puzzle: PuzzlePanel | undefined;
  readonly #back = this.#button('◀ Back', 'ArrowLeft');
  readonly #forward = this.#button('Forward ▶', 'ArrowRight');
  readonly #takeBack = this.#button('Take that back', '-');
  readonly #reference = this.#button('And the reference?', '=');
  /** Each time, it goes on another way. */
  #seed = 0;
  /** One thing is done after the other, however fast somebody types. */
  #doing: Promise<void> = Promise.resolve();

  constructor(setup: PlaySetup, engine: EngineThread) {
    this.#setup = setup;
    this.#engine = engine;
    engine.onSilence = (stuck) => {
      this.#told.silence(stuck, this.#choices);
      this.#back.disabled = false;
    };
    [this.#place] = setup.places;
    this.#line = new Line(this.#place.opening);
    this.#takeBack.hidden = true;
    this.#reference.hidden = !setup.isYours;
    this.#puzzle =
      setup.puzzle &&
      new PuzzlePanel(
        setup.puzzle,
        (schedule) => this.#ask({ schedule }),
        () => this.#do(() => this.#puzzle?.hint()),
      );
    const controls = html('div', { 'class': 'controls', 'role': 'group', 'aria-label': 'Where you are' }, [
      this.#back,
      this.#forward,
      this.#button('Let it run', '+'),
      this.#takeBack,
      this.#reference,
      this.#button('Begin again', 'Home'),
      this.#button('Save', 'Ctrl S'),
    ]);
    document
      .querySelector('main')
      ?.replaceChildren(
        html('section', { 'class': 'run', 'aria-label': 'What has happened' }, [
          ...(this.#puzzle ? [this.#puzzle.element] : []),
          controls,
          this.#told.element,
          this.#board.element,
        ]),
        this.#choices.element,
      );
    if (this.#puzzle) this.#choices.element.prepend(this.#puzzle.solved);
    document.addEventListener('keydown', (event) => this.#press(event));
    window.addEventListener('hashchange', () => this.#do(() => this.#followAddress()));
  }

  begin(): void {
    this.#do(() => this.#followAddress());
  }

  #do(action: Action): void {
    // Whoever does something else has waited long enough.
    if (this.#engine.giveUp()) return;
    this.#doing = this.#doing
      .then(action)
      .catch((error: unknown) => this.#told.warn(`This page can’t go on: ${String(error)}. Load it once more.`));
  }

  #button(text: string, key: string): HTMLButtonElement {
    const button = html(
      'button',
      { 'type': 'button', 'title': `Key: ${key}`, 'aria-keyshortcuts': key.replace('Ctrl ', 'Control+') },
      text,
    );
    button.addEventListener('click', () => this.#do(() => this.#actions[key]?.()));
    return button;
  }

  #press(event: KeyboardEvent): void {
    const { key, ctrlKey, metaKey, altKey } = event;
    const isSave = (ctrlKey || metaKey) && key === 's';
    if (!isSave && (ctrlKey || metaKey || altKey)) return;
    const isChoice = /^[\da-z]$/.test(key);
    const action = isSave ? this.#actions['Ctrl S'] : isChoice ? () => this.#choose(key) : this.#actions[key];
    if (!action) return;
    event.preventDefault();
    this.#do(action);
  }

  #choose(key: string): Promise<void> | undefined {
    const option = this.#choices.optionAt(key);
    return option && this.#go(() => this.#line.choose(option.step));
  }

  /** Moves along the way, or to another one, and shows where that leads. */
  async #go(move: () => unknown): Promise<void> {
    move();
    await this.#hear(await this.#ask({ schedule: this.#line.taken }));
  }

  #ask(asked: Asked): Promise<Answer> {
    return this.#engine.play({ stage: this.#place.stage, ...asked });
  }

  async #letRun(): Promise<void> {
    this.#seed += 1;
    const answer = await this.#ask({ schedule: this.#line.taken, more: { steps: STEPS, seed: this.#seed } });
    if ('position' in answer) this.#line.letRun(answer.position.schedule);
    await this.#hear(answer);
  }

  #hear(answer: Answer): void | Promise<void> {
    if ('position' in answer) return this.#arrive(answer.position);
    if ('fault' in answer) return this.#told.warn(`Your file can’t be loaded: ${answer.fault}`);
    if ('stuck' in answer) return this.#goBackFrom(answer.stuck);
  }

  async #arrive(position: Position): Promise<void> {
    this.#line.keep(position.schedule);
    // Packing takes a while: it comes first, so that picture, address and puzzle change together.
    const kept = await packed(JSON.stringify(this.#kept()));
    this.#show(position);
    history.replaceState(null, '', this.#line.isAtStart && !this.#place.failed ? '#' : `#${kept}`);
    this.#puzzle?.show(position, kept);
    const cause = position.ending && (await this.#besideReference());
    if (cause) this.#choices.blame(causeView(cause));
  }

  /** Which call does something else than the reference would; null where none does, and undefined where it can't be told. */
  async #besideReference(): Promise<Cause | null | undefined> {
    if (!this.#setup.isYours) return undefined;
    const answer = await this.#ask({ schedule: this.#line.taken, isBesideReference: true });
    return 'cause' in answer ? answer.cause : undefined;
  }

  async #askReference(): Promise<void> {
    if (this.#reference.hidden || this.#reference.disabled) return;
    const other = await this.#besideReference();
    this.#told.beside(other);
  }

  /** From the step before, there are other ways. */
  async #goBackFrom(stuck: Schedule): Promise<void> {
    const choice = stuck.at(-1)?.choice;
    if (!choice || choice.do === 'start') return;
    this.#line.follow(stuck);
    await this.#go(() => this.#line.go(-1));
  }

  async #followAddress(): Promise<void> {
    const { places } = this.#setup;
    const text = location.hash.slice(1);
    const named = text === '' ? places[0] : places.find(({ name }) => name === text);
    if (named) return this.#begin(named);
    const run = await unpacked(text);
    const { stage } = placeOfRun(run);
    this.#enter(places.find((place) => isEqual(place.stage ?? null, stage ?? null)) ?? places[0]);
    const kept = readPlayedRun(run, 'What follows # in the address', this.#runPlace);
    await this.#go(() => this.#line.follow(typeof kept === 'string' ? this.#place.opening : kept));
    if (typeof kept === 'string') this.#told.warn(kept);
  }

  #enter(place: Place): void {
    this.#place = place;
    this.#line = new Line(place.opening);
  }

  async #begin(place: Place): Promise<void> {
    this.#enter(place);
    const { failed } = place;
    await this.#go(() => {
      if (!failed) return;
      this.#line.follow(failed.schedule);
      this.#line.go(-1);
    });
    if (failed) this.#told.tell([failed.summary, BEFORE_FAILURE]);
  }

  /** A puzzle says by itself where it is played. */
  get #runPlace(): RunPlace {
    const { task, puzzle } = this.#setup;
    const { nodes, stage } = this.#place;
    return { task, nodes, ...(puzzle ? { puzzle } : { stage }) };
  }

  #kept(): PlayedRun {
    const { task, puzzle, stage } = this.#runPlace;
    return { task, ...(puzzle && { puzzle: puzzle.name }), ...(stage && { stage }), schedule: this.#line.taken };
  }

  #save(): void {
    const url = URL.createObjectURL(new Blob([`${JSON.stringify(this.#kept())}\n`], { type: 'application/json' }));
    html('a', { href: url, download: 'run.json' }).click();
    URL.revokeObjectURL(url);
    this.#told.saved(this.#setup.task);
  }

  #show(position: Position): void {
    const { diagram, lines, ending, hash } = position;
    this.#board.show(diagram);
    this.#board.element.dataset['hash'] = hash;
    this.#back.disabled = this.#line.isAtStart;
    this.#reference.disabled = this.#line.isAtStart || position.ending !== undefined;
    this.#forward.disabled = this.#line.isAtEnd;
    this.#takeBack.hidden = !this.#line.hasRun;
    this.#told.tell(this.#line.isAtStart && !ending ? [GREETING] : [...lines, ...this.#missedIn(position)]);
    this.#choices.show(position);
  }
  /** What should have come about by the end of a failed run, where no rule breaks by hand. */
  #missedIn({ schedule, ending }: Position): readonly string[] {
    const { failed } = this.#place;
    return failed && !ending && isEqual(schedule, failed.schedule) ? [failed.summary] : [];
  }
}
