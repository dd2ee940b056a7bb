import type { Choice } from '../../harness/cluster/schedule.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { Option, Position } from '../../play/position.ts';
import type { CauseView } from '../../report/views/cause-view.ts';
import { html } from '../viewer/elements.ts';
import { factList, wrong } from '../viewer/told.ts';
import type { Board } from './board.ts';

/** Each choice has one, in this order. */
const KEYS = '1234567890abcdefghijklmnopqrstuvwxyz';

/** Shows what else can go wrong in the place of what usually happens. */
export const FAULTS_KEY = '.';

/** What can happen next, node by node; or how the run has ended. */
export class Choices {
  readonly element: HTMLElement;
  readonly #question = html('h2', { id: 'next' });
  readonly #faults = html('button', { 'type': 'button', 'hidden': '', 'aria-keyshortcuts': FAULTS_KEY }, [
    html('kbd', {}, FAULTS_KEY),
    'Faults',
  ]);
  readonly #next = html('div', { class: 'choices', tabindex: -1 });
  readonly #board: Board;
  readonly #onChoice: (option: Option) => void;
  #position: Position | undefined;
  #areFaultsShown = false;

  constructor(board: Board, onChoice: (option: Option) => void) {
    this.#board = board;
    this.#onChoice = onChoice;
    this.#faults.addEventListener('click', () => this.toggleFaults());
    this.element = html('section', { 'class': 'what-next', 'aria-labelledby': 'next' }, [
      html('div', { class: 'question' }, [this.#question, this.#faults]),
      this.#next,
    ]);
  }

  show(position: Position): void {
    this.#position = position;
    this.#areFaultsShown = false;
    this.#draw();
  }

  /** Where the run has ended: the call at fault. */
  blame({ place, facts }: CauseView): void {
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

  optionAt(key: string): Option | undefined {
    return key.length === 1 ? this.#options[KEYS.indexOf(key)] : undefined;
  }

  optionFor(choice: Choice): Option | undefined {
    const { options = [], faults = [] } = this.#position ?? {};
    return [...options, ...faults].find(({ step }) => isEqual(step.choice, choice));
  }

  get #options(): readonly Option[] {
    const { options = [], faults = [] } = this.#position ?? {};
    return this.#areFaultsShown ? faults : options;
  }

  #draw(): void {
    const { ending } = this.#position ?? {};
    const hadFocus = this.#next.contains(document.activeElement);
    this.#question.textContent = ending
      ? ending.rule
        ? 'This breaks a rule'
        : 'The code can’t go on'
      : this.#areFaultsShown
        ? 'What goes wrong?'
        : 'What happens next?';
    this.#faults.hidden = ending !== undefined;
    this.#faults.setAttribute('aria-pressed', String(this.#areFaultsShown));
    this.#next.replaceChildren(...(ending ? [endingOf(ending)] : this.#sections()));
    if (hadFocus) this.#next.focus({ preventScroll: true });
  }

  #sections(): readonly HTMLElement[] {
    return [...new Set(this.#options.map(({ node }) => node))].map((node) => {
      const { text, look } = this.#board.standingOf(node);
      const buttons = this.#options.flatMap((option, place) =>
        option.node === node ? [html('li', {}, this.#button(option, KEYS[place]))] : [],
      );
      return html('section', {}, [
        html('h3', {}, [node, ' ', html('span', { class: `stands ${look}` }, text)]),
        html('ul', {}, buttons),
      ]);
    });
  }

  #button(option: Option, key: string | undefined): HTMLButtonElement {
    const { label, step } = option;
    const button = html('button', { type: 'button', class: step.choice.do }, [
      ...(key === undefined ? [] : [html('kbd', {}, key)]),
      label,
    ]);
    button.addEventListener('click', () => this.#onChoice(option));
    return button;
  }
}

function endingOf({ summary, rule, got, expected }: NonNullable<Position['ending']>): HTMLElement {
  return html('div', { class: 'ending', role: 'alert' }, [
    ...wrong(summary, [
      ['Rule', rule && `${rule.name}, ${rule.source}`],
      ['Got', got],
      ['Expected', expected],
    ]),
    html(
      'p',
      { class: 'advice' },
      'Go back, and choose another way; or save the run, and see it again in the terminal or a debugger.',
    ),
  ]);
}
