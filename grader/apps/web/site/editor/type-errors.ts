import { linter, lintKeymap } from '@codemirror/lint';
import { StateEffect, StateField, type Extension } from '@codemirror/state';
import { keymap, showPanel, type Panel } from '@codemirror/view';
import { html } from '../../viewer/elements.ts';
import { askWorker, setEditorSource } from '../language/connection.ts';
import { withCodeSpans } from '../code-spans.ts';

/** Long enough not to underline a word that is still being typed. */
const PAUSE_MS = 500;

const setFailed = StateEffect.define<boolean>();

const hasFailed = StateField.define<boolean>({
  create: () => false,
  update: (value, { effects }) => effects.find((effect) => effect.is(setFailed))?.value ?? value,
  provide: (field) => showPanel.from(field, (failed) => (failed ? failureNotice : null)),
});

function failureNotice(): Panel {
  const text = 'The types could not be checked. You can still edit and grade; the next edit tries again.';
  return { dom: html('div', { class: 'cm-notice', role: 'status' }, text) };
}

/** Underlines TypeScript's errors and lint warnings. F8 moves to the next one, and Ctrl-Shift-M lists them. */
export function typeErrors(path: string): Extension {
  return [
    hasFailed,
    keymap.of(lintKeymap),
    linter(
      async (view) => {
        const { doc } = view.state;
        const source = doc.toString();
        setEditorSource(source);
        // Requests pile up while TypeScript loads, and only the last one matters.
        const errors = await askWorker(source, async (worker) =>
          view.state.doc === doc ? worker.errors({ path, source }) : [],
        ).catch(() => undefined);
        if (view.state.doc === doc) view.dispatch({ effects: setFailed.of(!errors) });
        return (
          errors?.map((error) => ({
            ...error,
            severity: 'error',
            renderMessage: () => html('span', {}, withCodeSpans(error.message)),
          })) ?? []
        );
      },
      { delay: PAUSE_MS },
    ),
  ];
}
