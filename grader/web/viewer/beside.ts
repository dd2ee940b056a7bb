import type { Diagram, Picture } from '../../results/diagram.ts';
import { html } from './elements.ts';
import { Viewer } from './viewer.ts';

/** Two runs of one seed: one of them is shown, at the step at which the other was left. */
export class Beside {
  readonly element: HTMLElement;
  readonly #viewers: readonly Viewer[];
  readonly #buttons: readonly HTMLButtonElement[];
  readonly #parting: number;
  #shown = 0;

  constructor(first: Picture, second: Picture) {
    const pictures = [first, second];
    this.#parting = partingOf(first.diagram, second.diagram);
    this.#viewers = pictures.map(({ diagram }) => new Viewer(diagram));
    this.#buttons = pictures.map(({ name }, i) => {
      const button = html('button', { type: 'button' }, name);
      button.addEventListener('click', () => this.#show(i));
      return button;
    });
    const parting = html('button', { type: 'button' }, 'Where they part');
    parting.addEventListener('click', () => this.#viewers[this.#shown]?.goTo(this.#parting));
    const isSame = this.#parting > Math.max(...pictures.map(({ diagram }) => diagram.moments.length - 1));
    const controls = html('div', { 'class': 'controls', 'role': 'group', 'aria-label': 'Which run' }, [
      ...this.#buttons,
      isSame ? 'Both do the same.' : parting,
    ]);
    this.element = html('div', { class: 'viewer' }, [controls, ...this.#viewers.map(({ element }) => element)]);
    this.#show(0);
  }

  #show(which: number): void {
    const step = this.#viewers[this.#shown]?.step ?? 0;
    for (const [i, { element }] of this.#viewers.entries()) element.hidden = i !== which;
    for (const [i, button] of this.#buttons.entries()) button.setAttribute('aria-pressed', String(i === which));
    if (which !== this.#shown) this.#viewers[which]?.goTo(step);
    this.#shown = which;
  }
}

/** The first step that is not the same in both. */
function partingOf(a: Diagram, b: Diagram): number {
  const length = Math.max(a.moments.length, b.moments.length);
  for (let i = 0; i < length; i++) if (JSON.stringify(a.moments[i]) !== JSON.stringify(b.moments[i])) return i;
  return length;
}
