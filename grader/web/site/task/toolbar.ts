import { html } from '../../viewer/elements.ts';

export const GRADE_SHORTCUT = navigator.userAgent.includes('Mac') ? '⌘ Enter' : 'Ctrl-Enter';

type Command = 'grade' | 'stop' | 'reset' | 'versions';

/** The commands above the editor. */
export class Toolbar {
  readonly element: HTMLElement;
  readonly #undoOffer = html('div', { class: 'undo-offer', role: 'status' });
  readonly #grade: HTMLButtonElement;
  readonly #stop: HTMLButtonElement;

  constructor(file: string, saveStatus: HTMLElement, commands: Readonly<Record<Command, () => void>>) {
    const button = (command: Command, label: string): HTMLButtonElement => {
      const element = html('button', { type: 'button', 'data-command': command }, label);
      element.addEventListener('click', commands[command]);
      return element;
    };
    this.#grade = button('grade', 'Grade');
    this.#grade.setAttribute('aria-keyshortcuts', 'Control+Enter Meta+Enter');
    this.#grade.append(html('kbd', { 'aria-hidden': 'true' }, GRADE_SHORTCUT));
    this.#stop = button('stop', 'Stop');
    this.element = html('div', { class: 'toolbar' }, [
      this.#grade,
      this.#stop,
      html('span', { class: 'file' }, [html('code', {}, file), saveStatus]),
      button('versions', 'Versions'),
      button('reset', 'Reset'),
      this.#undoOffer,
    ]);
    this.setRunning(false);
  }

  withdrawUndo(): void {
    this.#undoOffer.replaceChildren();
  }

  offerUndo(undo: () => void): void {
    const button = html('button', { type: 'button', class: 'line-link' }, 'Undo');
    button.addEventListener('click', undo);
    this.#undoOffer.replaceChildren('The starter is back. Your code is kept under Versions. ', button);
  }

  setRunning(isRunning: boolean): void {
    // A disabled button would lose the focus.
    if (!isRunning && document.activeElement === this.#stop) this.#grade.focus();
    this.#stop.disabled = !isRunning;
  }
}
