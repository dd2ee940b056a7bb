import type { Choice } from '../../harness/cluster/schedule.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { StepOption, PlayPosition } from '../../play/position.ts';
import type { CauseView } from '../../report/views/cause-view.ts';
import { html } from '../viewer/elements.ts';
import { factList, renderFailure } from '../viewer/transcript.ts';
import type { Board } from './board.ts';

/** Keyboard shortcuts, assigned to the choices in order. */
const KEYS = '1234567890abcdefghijklmnopqrstuvwxyz';

/** Toggles between ordinary steps and faults. */
export const FAULTS_KEY = '.';

/** The panel that lists each node's possible next steps, or the failure that ended the run. */
export class ChoicesPanel {
  readonly element: HTMLElement;
  readonly #question = html('h2', { id: 'next' });
  readonly #faults = html('button', { 'type': 'button', 'hidden': '', 'aria-keyshortcuts': FAULTS_KEY }, [
    html('kbd', {}, FAULTS_KEY),
    'Faults',
  ]);
  readonly #next = html('div', { class: 'choices', tabindex: -1 });
  readonly #board: Board;
  readonly #adviceAfterFailure: string;
  readonly #onChoice: (option: StepOption) => void;
  #position: PlayPosition | undefined;
  #areFaultsShown = false;

  constructor(board: Board, adviceAfterFailure: string, onChoice: (option: StepOption) => void) {
    this.#board = board;
    this.#adviceAfterFailure = adviceAfterFailure;
    this.#onChoice = onChoice;
    this.#faults.addEventListener('click', () => this.toggleFaults());
    this.element = html('section', { 'class': 'what-next', 'aria-labelledby': 'next' }, [
      html('div', { class: 'question' }, [this.#question, this.#faults]),
      this.#next,
    ]);
  }

  show(position: PlayPosition): void {
    this.#position = position;
    this.#areFaultsShown = false;
    this.#draw();
  }

  /** Adds the function call that caused the displayed failure. `place` is its location in the learner's code. */
  showCause({ place, facts }: CauseView): void {
    const { element } = this;
    element
      .querySelector('.advice')
      ?.before(
        html('p', { class: 'wrong' }, `Where it goes wrong: ${place}`),
        ...factList(facts.map(({ label, text }) => [label, text])),
      );
  }

  toggleFaults(): void {
    if (!this.#position || this.#position.ending) return;
    this.#areFaultsShown = !this.#areFaultsShown;
    this.#draw();
  }

  optionAt(key: string): StepOption | undefined {
    return key.length === 1 ? this.#options[KEYS.indexOf(key)] : undefined;
  }

  optionFor(choice: Choice): StepOption | undefined {
    const { options = [], faults = [] } = this.#position ?? {};
    return [...options, ...faults].find(({ step }) => isEqual(step.choice, choice));
  }

  get #options(): readonly StepOption[] {
    const { options = [], faults = [] } = this.#position ?? {};
    return this.#areFaultsShown ? faults : options;
  }

  #draw(): void {
    const { ending } = this.#position ?? {};
    const hadFocus = this.#next.contains(document.activeElement);
    this.#question.textContent = ending
      ? ending.rule
        ? 'Rule violated'
        : 'The code failed'
      : this.#areFaultsShown
        ? 'Choose a fault'
        : 'Choose the next step';
    this.#faults.hidden = ending !== undefined;
    this.#faults.setAttribute('aria-pressed', String(this.#areFaultsShown));
    // A failure has no buttons, but must still be scrollable by keyboard.
    this.#next.tabIndex = ending ? 0 : -1;
    this.#next.replaceChildren(...(ending ? [renderEnding(ending, this.#adviceAfterFailure)] : this.#sections()));
    if (hadFocus) this.#next.focus({ preventScroll: true });
  }

  #sections(): readonly HTMLElement[] {
    return [...new Set(this.#options.map(({ node }) => node))].map((node) => {
      const { text, cssClasses } = this.#board.statusOf(node);
      const buttons = this.#options.flatMap((option, index) =>
        option.node === node ? [html('li', {}, this.#button(option, KEYS[index]))] : [],
      );
      return html('section', {}, [
        html('h3', {}, [node, ' ', html('span', { class: `stands ${cssClasses}` }, text)]),
        html('ul', {}, buttons),
      ]);
    });
  }

  #button(option: StepOption, key: string | undefined): HTMLButtonElement {
    const { label, step } = option;
    const button = html('button', { type: 'button', class: step.choice.do }, [
      ...(key === undefined ? [] : [html('kbd', {}, key)]),
      label,
    ]);
    button.addEventListener('click', () => this.#onChoice(option));
    return button;
  }
}

function renderEnding(
  { summary, rule, got, expected }: NonNullable<PlayPosition['ending']>,
  advice: string,
): HTMLElement {
  return html('div', { class: 'ending', role: 'alert' }, [
    ...renderFailure(summary, [
      ['Rule', rule && `${rule.name}, ${rule.source}`],
      ['Got', got],
      ['Expected', expected],
    ]),
    html('p', { class: 'advice' }, advice),
  ]);
}
