import { EditorSelection, type Line } from '@codemirror/state';
import { EditorView, type Panel } from '@codemirror/view';
import type { PathView } from '../../../report/views/path-view.ts';
import { html } from '../../viewer/elements.ts';
import { linksOf, type ChainLink } from './chain-lines.ts';
import { lineAt } from './line-at.ts';
import { setChain, setPath, shownValues, type Chain, type ShownValues } from './shown-values.ts';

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

/** Shows a path, and scrolls to `line`, or else to the path's middle. */
export function showPath(
  view: EditorView,
  path: PathView | null,
  line: number | undefined = path?.rows[Math.floor(path.rows.length / 2)]?.line,
): void {
  view.dispatch({ effects: setPath.of(path) });
  if (line !== undefined) scrollTo(view, line);
}

function scrollTo(view: EditorView, line: number): void {
  view.dispatch({ effects: EditorView.scrollIntoView(lineAt(view, line).from, { y: 'center' }) });
}

/** The bar that says whose values the editor shows, and switches between the chain and a path. */
export function titlePanel(view: EditorView): Panel {
  const title = html('span', { role: 'status' });
  const links = html('span', { class: 'cm-chain-links' });
  // One button serves both directions, so that it keeps the focus.
  const toggle = button('', () => {
    const { chain, shown } = view.state.field(shownValues);
    if (chain && shown === 'chain') showPath(view, chain.wholePath, linksOf(chain).at(-1)?.line);
    else showChain(view, chain);
  });
  const hide = button('Hide', () => {
    showPath(view, null);
    view.focus();
  });
  const fill = (values: ShownValues): void => {
    const { chain, shown } = values;
    title.textContent = titleOf(values);
    links.replaceChildren(...(chain && shown === 'chain' ? linksOf(chain).map((link) => linkButton(view, link)) : []));
    toggle.textContent = shown === 'chain' ? 'Whole path' : 'Back to the failure';
    toggle.hidden = !chain || (shown === 'chain' && !chain.wholePath);
  };
  fill(view.state.field(shownValues));
  return {
    top: true,
    dom: html('div', { class: 'cm-path-title' }, [title, links, toggle, hide]),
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
