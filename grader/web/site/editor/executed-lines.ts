import type { Extension, Text } from '@codemirror/state';
import { Decoration, EditorView, showPanel, type DecorationSet } from '@codemirror/view';
import { spansLine } from '../../../harness/localize/path/statements.ts';
import { html } from '../../viewer/elements.ts';
import { decorateChain } from './chain-lines.ts';
import { noteBeside } from './notes.ts';
import { chainEndInPath, shownRows, shownValues, type ShownValues } from './shown-values.ts';
import { titlePanel } from './values-title.ts';

/** A line that ran repeatedly shows its last few executions. */
const NOTES_PER_LINE_MAX = 3;

function renderValues(text: string): HTMLElement {
  return html('span', { class: 'cm-path-note' }, text);
}

const dimmed = Decoration.line({ class: 'cm-path-skipped' });
const executed = Decoration.line({ class: 'cm-path-line' });
const stressed = Decoration.line({ class: 'cm-path-line cm-chain-end' });

function decoratePath(values: ShownValues, doc: Text): DecorationSet {
  const rows = shownRows(values);
  if (rows.length === 0) return Decoration.none;
  const end = chainEndInPath(values);
  const ranges = Array.from({ length: doc.lines }, (_, i) => doc.line(i + 1)).flatMap((line) => {
    const { number, from } = line;
    if (!rows.some((row) => spansLine(row, number))) return [dimmed.range(from)];
    const isEnd = number === end?.line;
    const own = rows.filter(({ lastLine }) => lastLine === number);
    // A long statement's values stand at its end. The chain has those of one inner line, but of only one execution.
    const hasRunOnce = isEnd && values.pathParts.flat().filter((row) => spansLine(row, number)).length === 1;
    const noted = hasRunOnce && own.length === 0 ? [end] : own;
    const notes = new Set(noted.flatMap(({ note }) => (note === '' ? [] : [`← ${note}`])));
    const text = [...notes].slice(-NOTES_PER_LINE_MAX).join('\n');
    const highlight = (isEnd ? stressed : executed).range(from);
    return [highlight, ...(notes.size > 0 ? [noteBeside(line, { text, render: renderValues })] : [])];
  });
  return Decoration.set(ranges, true);
}

/** Shows a failure's chain, or one call's path: values beside the lines that ran, and the other lines dimmed. */
export const executedLines: Extension = [
  shownValues,
  EditorView.decorations.compute([shownValues], (state) => {
    const values = state.field(shownValues);
    const { chain, shown } = values;
    if (shown === 'chain') return chain ? decorateChain(chain, state.doc) : Decoration.none;
    return decoratePath(values, state.doc);
  }),
  showPanel.from(shownValues, ({ shown }) => shown && titlePanel),
];
