import { html, htmlButton } from '../../viewer/elements.ts';

/** Adds a closed dialog to the page. */
export function createDialog(name: string, title: string, content: readonly Node[]): HTMLDialogElement {
  const close = htmlButton('Close', () => dialog.close(), { autofocus: '' });
  const dialog = html('dialog', { 'class': `dialog ${name}-dialog`, 'aria-label': title }, [
    html('div', { class: 'dialog-bar' }, [html('h2', {}, title), close]),
    ...content,
  ]);
  document.body.append(dialog);
  return dialog;
}
