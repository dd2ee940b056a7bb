import { EditorSelection, type Line } from '@codemirror/state';
import { EditorView, type Panel } from '@codemirror/view';
import { spansLine } from '../../../harness/localize/path/statements.ts';
import type { PathView } from '../../../report/views/path-view.ts';
import { html } from '../../viewer/elements.ts';
import { linksOf, type ChainLink } from './chain-lines.ts';
import { lineAt } from './line-at.ts';
import {
  chainEndInPath,
  setChain,
  setPartIndex,
  setPath,
  shownRows,
  shownValues,
  type Chain,
  type ShownValues,
} from './shown-values.ts';

/** A chain's line that is at most this far from its last one is scrolled into view with it. */
const NEARBY_LINES = 20;
/** Leaves room for a note that wraps below its line. */
const SCROLL_MARGIN_PX = 64;

/** Shows a chain, and scrolls to its last line. */
export function showChain(view: EditorView, chain: Chain | null): void {
  const lines = chain ? linksOf(chain).map(({ line }) => lineAt(view, line)) : [];
  view.dispatch({ effects: setChain.of(chain) });
  const last = lines.at(-1);
  if (!last) return;
  const distanceOf = ({ number }: Line): number => Math.abs(number - last.number);
  const [farthest = last] = lines
    .filter((line) => distanceOf(line) <= NEARBY_LINES)
    .sort((a, b) => distanceOf(b) - distanceOf(a));
  // If the range doesn't fit, CodeMirror shows its head.
  const range = EditorSelection.range(farthest.from, last.to);
  view.dispatch({ effects: EditorView.scrollIntoView(range, { y: 'center', yMargin: SCROLL_MARGIN_PX }) });
}

export function showPath(view: EditorView, path: PathView | null): void {
  view.dispatch({ effects: setPath.of(path) });
  scrollToPath(view);
}

/** Scrolls to the chain's last line if it is shown, or else to the middle of the shown lines. */
function scrollToPath(view: EditorView): void {
  const values = view.state.field(shownValues);
  const rows = shownRows(values);
  const end = chainEndInPath(values)?.line;
  const line = rows.some((row) => spansLine(row, end)) ? end : rows[Math.floor(rows.length / 2)]?.line;
  if (line !== undefined) scrollTo(view, line);
}

function scrollTo(view: EditorView, line: number): void {
  view.dispatch({ effects: EditorView.scrollIntoView(lineAt(view, line).from, { y: 'center' }) });
}

/** The bar that says whose values the editor shows, and switches between the chain and a path. */
export function titlePanel(view: EditorView): Panel {
  const title = html('span', { role: 'status' });
  const links = html('span', { class: 'cm-chain-links' });
  const parts = html('select', { 'class': 'cm-path-action', 'aria-label': 'Part of the path' });
  parts.title = 'A function was called more than once. Each part shows one of its calls.';
  parts.addEventListener('change', () => {
    view.dispatch({ effects: setPartIndex.of(parts.selectedIndex) });
    scrollToPath(view);
  });
  // One button serves both directions, so that it keeps the focus.
  const toggle = button('', () => {
    const { chain, shown } = view.state.field(shownValues);
    if (chain && shown === 'chain') showPath(view, chain.wholePath);
    else showChain(view, chain);
  });
  const hide = button('Hide', () => {
    showPath(view, null);
    view.focus();
  });
  const fill = (values: ShownValues): void => {
    const { chain, shown, pathParts, partIndex } = values;
    title.textContent = titleOf(values);
    links.replaceChildren(...(chain && shown === 'chain' ? linksOf(chain).map((link) => linkButton(view, link)) : []));
    parts.replaceChildren(...pathParts.map((_, i) => html('option', {}, `Part ${i + 1} of ${pathParts.length}`)));
    parts.selectedIndex = partIndex;
    parts.hidden = pathParts.length < 2;
    toggle.textContent = shown === 'chain' ? 'Whole path' : 'Back to the failure';
    toggle.hidden = !chain || (shown === 'chain' && !chain.wholePath);
  };
  fill(view.state.field(shownValues));
  return {
    top: true,
    dom: html('div', { class: 'cm-path-title' }, [title, links, parts, toggle, hide]),
    update: ({ state, startState }) => {
      if (state.field(shownValues) !== startState.field(shownValues)) fill(state.field(shownValues));
    },
  };
}

function titleOf({ chain, shown }: ShownValues): string {
  if (shown !== 'chain') return shown ? `${shown.title}${shown.isShortened ? ' (shortened)' : ''}` : '';
  const [first, second] = chain?.parts ?? [];
  return first && !second ? `${first.title}:` : 'What led to the failure, in order:';
}

function linkButton(view: EditorView, { number, line, title, isStressed }: ChainLink): HTMLElement {
  const element = button(String(number), () => scrollTo(view, line));
  element.className = `cm-chain-number${isStressed ? ' cm-chain-end' : ''}`;
  element.title = `${title}, line ${line}`;
  element.ariaLabel = `${number}: ${element.title}`;
  return element;
}

function button(label: string, onClick: () => void): HTMLButtonElement {
  const element = html('button', { type: 'button', class: 'cm-path-action' }, label);
  element.addEventListener('click', onClick);
  return element;
}
