import { html, htmlButton } from '../../viewer/elements.ts';

export const GRADE_SHORTCUT = navigator.userAgent.includes('Mac') ? '⌘ Enter' : 'Ctrl-Enter';

type Command = 'grade' | 'reset' | 'versions';

/** The commands above the editor. */
export class Toolbar {
  readonly element: HTMLElement;
  readonly #undoOffer = html('div', { class: 'undo-offer', role: 'status' });

  constructor(file: string, saveStatus: HTMLElement, commands: Readonly<Record<Command, () => void>>) {
    const button = (command: Command, label: string): HTMLButtonElement =>
      htmlButton(label, commands[command], { 'data-command': command });
    const grade = button('grade', 'Grade');
    grade.setAttribute('aria-keyshortcuts', 'Control+Enter Meta+Enter');
    grade.append(html('kbd', { 'aria-hidden': 'true' }, GRADE_SHORTCUT));
    this.element = html('div', { class: 'toolbar' }, [
      grade,
      html('span', { class: 'file' }, [html('code', {}, file), saveStatus]),
      button('versions', 'Versions'),
      button('reset', 'Reset'),
      this.#undoOffer,
    ]);
  }

  withdrawUndo(): void {
    this.#undoOffer.replaceChildren();
  }

  offerUndo(undo: () => void): void {
    const button = htmlButton('Undo', undo, { class: 'line-link' });
    this.#undoOffer.replaceChildren('The starter is back. Your code is kept under Versions. ', button);
  }
}
