import {
  RangeSet,
  StateEffect,
  StateField,
  type EditorState,
  type Extension,
  type Transaction,
} from '@codemirror/state';
import { Decoration, EditorView, gutter, GutterMarker, type DecorationSet } from '@codemirror/view';
import { spansLine } from '../../../harness/localize/path/statements.ts';
import { html } from '../../viewer/elements.ts';
import { withCodeSpans } from '../code-spans.ts';
import { noteBelow } from './notes.ts';
import { shownRows, shownValues } from './shown-values.ts';

export interface LineMark {
  /** 1-based. */
  readonly line: number;
  readonly message: string;
  /** Replaces the message while a chain or path shows the values of the line's statement. */
  readonly withoutValues?: string;
}

export const setSuspectLines = StateEffect.define<readonly LineMark[]>();

export const lineMarks = StateField.define<readonly LineMark[]>({
  create: () => [],
  update: (marks, transaction) => {
    const given = transaction.effects.findLast((effect) => effect.is(setSuspectLines))?.value;
    if (given) return given.filter(({ line }) => line >= 1 && line <= transaction.newDoc.lines);
    return transaction.docChanged ? marks.flatMap((mark) => followEdit(mark, transaction)) : marks;
  },
});

/** Moves a mark with its line, or drops it if the line's code has changed. Indentation may change. */
function followEdit(mark: LineMark, { startState, newDoc, changes }: Transaction): readonly LineMark[] {
  const { from, to, text } = startState.doc.line(mark.line);
  const start = from + text.length - text.trimStart().length;
  const moved = newDoc.lineAt(changes.mapPos(start, 1));
  const isDeleted = changes.mapPos(start, 1) >= changes.mapPos(to, -1);
  return moved.text.trim() === text.trim() && !isDeleted ? [{ ...mark, line: moved.number }] : [];
}

function renderMessage(message: string): HTMLElement {
  return html('div', { class: 'cm-suspect-message' }, withCodeSpans(message));
}

class SuspectMarker extends GutterMarker {
  override toDOM(): HTMLElement {
    return html('span', { class: 'cm-suspect-mark' }, '▶');
  }
}

const marker = new SuspectMarker();
const highlight = Decoration.line({ class: 'cm-suspect-line' });

/** Returns the marks, each with the message to show now. */
export function shownMarks(state: EditorState): readonly LineMark[] {
  const rowsWithValues = shownRows(state.field(shownValues)).filter(({ note }) => note !== '');
  return state.field(lineMarks).map(({ line, message, withoutValues = message }) => ({
    line,
    message: rowsWithValues.some((row) => spansLine(row, line)) ? withoutValues : message,
  }));
}

function decorate(state: EditorState): DecorationSet {
  const ranges = shownMarks(state).flatMap(({ line: number, message }) => {
    const line = state.doc.line(number);
    const notes = message === '' ? [] : [noteBelow(state.doc, line, { text: message, render: renderMessage })];
    return [highlight.range(line.from), ...notes];
  });
  return Decoration.set(ranges, true);
}

/** Highlights the lines that a grading suspects, with a mark in the gutter and the message below. */
export const suspectLines: Extension = [
  lineMarks,
  shownValues,
  EditorView.decorations.compute([lineMarks, shownValues], decorate),
  gutter({
    class: 'cm-suspect-gutter',
    markers: ({ state }) => {
      const lines = new Set(state.field(lineMarks).map(({ line }) => line));
      return RangeSet.of(
        [...lines].map((line) => marker.range(state.doc.line(line).from)),
        true,
      );
    },
  }),
];
