import type { Extension, Text } from '@codemirror/state';
import { Decoration, EditorView, showPanel, type DecorationSet } from '@codemirror/view';
import { spansLine } from '../../../harness/localize/path/statements.ts';
import type { PathView } from '../../../report/views/path-view.ts';
import { html } from '../../viewer/elements.ts';
import { decorateChain } from './chain-lines.ts';
import { noteBeside } from './notes.ts';
import { shownValues } from './shown-values.ts';
import { titlePanel } from './values-title.ts';

/** A line that ran repeatedly shows its last few executions. */
const NOTES_PER_LINE_MAX = 3;

function renderValues(text: string): HTMLElement {
  return html('span', { class: 'cm-path-note' }, text);
}

const dimmed = Decoration.line({ class: 'cm-path-skipped' });
const executed = Decoration.line({ class: 'cm-path-line' });

function decoratePath({ rows }: PathView, doc: Text): DecorationSet {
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

/** Shows a failure's chain, or one call's path: values beside the lines that ran, and the other lines dimmed. */
export const executedLines: Extension = [
  shownValues,
  EditorView.decorations.compute([shownValues], (state) => {
    const { chain, shown } = state.field(shownValues);
    if (shown === 'chain') return chain ? decorateChain(chain, state.doc) : Decoration.none;
    return shown?.rows.length ? decoratePath(shown, state.doc) : Decoration.none;
  }),
  showPanel.from(shownValues, ({ shown }) => shown && titlePanel),
];
