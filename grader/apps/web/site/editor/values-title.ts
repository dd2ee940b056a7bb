import type { EditorState } from '@codemirror/state';
import { EditorView, type Panel } from '@codemirror/view';
import { spansLine } from '../../../../explain/recorder/statements.ts';
import type { PathView } from '../../../../learning/report/views/failure/path-view.ts';
import { html, htmlButton } from '../../viewer/elements.ts';
import { lineAt } from './line-at.ts';
import {
  labelParts,
  setExcerpt,
  setPartIndex,
  setPath,
  shownKeyRow,
  shownRows,
  shownValues,
  type Excerpt,
  type ShownValues,
} from './shown-values.ts';

/** A shown line that is at most this far from the key line is scrolled into view with it. */
const NEARBY_LINES = 10;

export function showExcerpt(view: EditorView, excerpt: Excerpt | null): void {
  view.dispatch({ effects: setExcerpt.of(excerpt) });
  scrollToValues(view);
}

export function showPath(view: EditorView, path: PathView | null): void {
  view.dispatch({ effects: setPath.of(path) });
  scrollToValues(view);
}

/** Scrolls to the lines around the excerpt's key line if that is shown, and otherwise to the middle of the shown lines. */
function scrollToValues(view: EditorView): void {
  const values = view.state.field(shownValues);
  const rows = shownRows(values);
  const lines = rows.map(({ line }) => line);
  const key = shownKeyRow(values)?.line;
  const hasKey = key !== undefined && rows.some((row) => spansLine(row, key));
  const near = hasKey ? [key, ...lines.filter((line) => Math.abs(line - key) <= NEARBY_LINES)] : [];
  const middle = hasKey ? Math.round((Math.min(...near) + Math.max(...near)) / 2) : lines[Math.floor(lines.length / 2)];
  if (middle !== undefined)
    view.dispatch({ effects: EditorView.scrollIntoView(lineAt(view, middle).from, { y: 'center' }) });
}

/** The bar that says whose values the editor shows, and switches between the excerpt and a path. */
export function titlePanel(view: EditorView): Panel {
  const title = html('span', { role: 'status' });
  const parts = html('select', { 'class': 'cm-path-action', 'aria-label': 'Part of the path' });
  parts.title = 'A function was called more than once. Each part shows one of its calls.';
  parts.addEventListener('change', () => {
    view.dispatch({ effects: setPartIndex.of(parts.selectedIndex) });
    scrollToValues(view);
  });
  // One button serves both directions, so that it keeps the focus.
  const toggle = button('', () => {
    const { excerpt, shown } = view.state.field(shownValues);
    if (excerpt && shown === 'excerpt') showPath(view, excerpt.wholePath);
    else showExcerpt(view, excerpt);
  });
  const hide = button('Hide', () => {
    showPath(view, null);
    view.focus();
  });
  const fill = (state: EditorState): void => {
    const values = state.field(shownValues);
    const { excerpt, shown, pathParts, partIndex } = values;
    title.textContent = titleOf(values);
    parts.replaceChildren(...labelParts(pathParts, state).map((label) => html('option', {}, label)));
    parts.selectedIndex = partIndex;
    parts.hidden = pathParts.length < 2;
    toggle.textContent = shown === 'excerpt' ? 'Whole path' : 'Back to the failure';
    toggle.hidden = !excerpt || (shown === 'excerpt' && !excerpt.wholePath);
  };
  fill(view.state);
  return {
    top: true,
    dom: html('div', { class: 'cm-path-title' }, [title, parts, toggle, hide]),
    update: ({ state, startState }) => {
      if (state.field(shownValues) !== startState.field(shownValues)) fill(state);
    },
  };
}

function titleOf({ excerpt, shown }: ShownValues): string {
  if (shown !== 'excerpt') return shown ? `${shown.title}${shown.isShortened ? ' (shortened)' : ''}` : '';
  return `${excerpt?.parts[0]?.title ?? ''}:`;
}

function button(label: string, onClick: () => void): HTMLButtonElement {
  return htmlButton(label, onClick, { class: 'cm-path-action' });
}
