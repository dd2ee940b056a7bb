import { StateEffect, StateField, type Extension, type Text } from '@codemirror/state';
import { Decoration, EditorView, showPanel, type DecorationSet, type Panel } from '@codemirror/view';
import { spansLine } from '../../../harness/localize/path/statements.ts';
import type { PathView } from '../../../report/views/path-view.ts';
import { html } from '../../viewer/elements.ts';
import { noteBeside } from './notes.ts';

/** A line that ran repeatedly shows its last few executions. */
const NOTES_PER_LINE_MAX = 3;

export const setPath = StateEffect.define<PathView | null>();

/** An edit ends the display, because the values came from the earlier code. */
export const shownPath = StateField.define<PathView | null>({
  create: () => null,
  update: (path, { effects, docChanged }) => {
    const given = effects.findLast((effect) => effect.is(setPath));
    return given ? given.value : docChanged ? null : path;
  },
});

function renderValues(text: string): HTMLElement {
  return html('span', { class: 'cm-path-note' }, text);
}

const dimmed = Decoration.line({ class: 'cm-path-skipped' });
const executed = Decoration.line({ class: 'cm-path-line' });

function decorate({ rows }: PathView, doc: Text): DecorationSet {
  const ranges = Array.from({ length: doc.lines }, (_, i) => doc.line(i + 1)).flatMap((line) => {
    const { number, from } = line;
    if (!rows.some((row) => spansLine(row, number))) return [dimmed.range(from)];
    const notes = new Set(
      rows.flatMap(({ lastLine, note }) => (lastLine === number && note !== '' ? [`← ${note}`] : [])),
    );
    const text = [...notes].slice(-NOTES_PER_LINE_MAX).join('\n');
    return [executed.range(from), ...(notes.size > 0 ? [noteBeside(line, { text, render: renderValues })] : [])];
  });
  return Decoration.set(ranges, true);
}

function titlePanel({ title, isShortened }: PathView, view: EditorView): Panel {
  const hide = html('button', { type: 'button' }, 'Hide');
  hide.addEventListener('click', () => {
    view.dispatch({ effects: setPath.of(null) });
    view.focus();
  });
  const text = `${title}${isShortened ? ' (shortened)' : ''}`;
  return { top: true, dom: html('div', { class: 'cm-path-title' }, [html('span', { role: 'status' }, text), hide]) };
}

/** Shows one call's path: values beside the lines that ran, and the other lines dimmed. */
export const executedLines: Extension = [
  shownPath,
  EditorView.decorations.compute([shownPath], (state) => {
    const path = state.field(shownPath);
    return path?.rows.length ? decorate(path, state.doc) : Decoration.none;
  }),
  showPanel.from(shownPath, (path) => path && ((view) => titlePanel(path, view))),
];
