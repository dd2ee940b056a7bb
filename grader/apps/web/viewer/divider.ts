import { tryOrNull } from './try-or-null.ts';
import { html } from './elements.ts';

/*
 * A divider sets the CSS variable `--<name>-size`, a percentage of the window. The style sheets have the default sizes
 * and the limits, and decide which dividers a layout has.
 */

/** For each edge of a pane: the keys that shrink and enlarge it, and the direction in which it grows. */
const EDGES = {
  left: { shrinkKey: 'ArrowRight', growKey: 'ArrowLeft', sign: -1 },
  right: { shrinkKey: 'ArrowLeft', growKey: 'ArrowRight', sign: 1 },
  top: { shrinkKey: 'ArrowDown', growKey: 'ArrowUp', sign: -1 },
} as const;

export interface Divider {
  readonly name: string;
  readonly label: string;
  readonly edge: keyof typeof EDGES;
}

const KEY_STEP_PERCENT = 3;

/** Puts a divider at an edge of a pane, which needs an id, and returns it. */
export function addDivider(pane: HTMLElement, { name, label, edge }: Divider): HTMLElement {
  const { shrinkKey, growKey, sign } = EDGES[edge];
  const element = html('div', {
    'id': `${name}-divider`,
    'class': 'divider',
    'role': 'separator',
    'tabindex': 0,
    'title': 'Drag, or use the arrow keys. Double-click or press Enter to reset.',
    'aria-label': label,
    'aria-controls': pane.id,
    'aria-orientation': edge === 'top' ? 'horizontal' : 'vertical',
  });
  pane.insertAdjacentElement(edge === 'right' ? 'afterend' : 'beforebegin', element);

  const percentOf = (x: number, y: number): number => 100 * (edge === 'top' ? y / innerHeight : x / innerWidth);
  const shownSize = (): number => percentOf(pane.offsetWidth, pane.offsetHeight);
  const resize = rememberedSize(name, pane.parentElement as HTMLElement);
  new ResizeObserver(() => element.setAttribute('aria-valuenow', shownSize().toFixed(0))).observe(pane);

  let dragStart = { size: 0, x: 0, y: 0 };
  element.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    // A drag must not select text, or take the focus from the editor.
    event.preventDefault();
    dragStart = { size: shownSize(), x: event.x, y: event.y };
    element.setPointerCapture(event.pointerId);
  });
  element.addEventListener('pointermove', ({ pointerId, x, y }) => {
    if (element.hasPointerCapture(pointerId))
      resize(dragStart.size + sign * percentOf(x - dragStart.x, y - dragStart.y));
  });
  element.addEventListener('dblclick', () => resize(null));
  element.addEventListener('keydown', (event) => {
    const size = {
      [shrinkKey]: shownSize() - KEY_STEP_PERCENT,
      [growKey]: shownSize() + KEY_STEP_PERCENT,
      Home: 0,
      End: 100,
      Enter: null,
    }[event.key];
    if (size === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    resize(size);
  });
  return element;
}

/** Applies the stored size, and returns the function that changes it. Null stands for the default size. */
function rememberedSize(name: string, { style }: HTMLElement): (percent: number | null) => void {
  const key = `consensus-pane:${name}`;
  const variable = `--${name}-size`;
  const stored = Number.parseFloat(tryOrNull(() => localStorage.getItem(key)) ?? '');
  if (Number.isFinite(stored)) style.setProperty(variable, String(stored));
  return (percent) => {
    const text = percent?.toFixed(2) ?? null;
    style.setProperty(variable, text);
    tryOrNull(() => (text === null ? localStorage.removeItem(key) : localStorage.setItem(key, text)));
  };
}
