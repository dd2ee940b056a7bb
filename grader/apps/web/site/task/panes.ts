import { addDivider, type Divider } from '../../viewer/divider.ts';
import { tryOrNull } from '../../viewer/try-or-null.ts';
import { listenToLinks } from '../layout/listen-to-links.ts';
import { isDisplayed, listenToTabs, markSelected } from './tabs.ts';

const NAMES = ['lesson', 'result', 'code', 'cluster'] as const;
export type PaneName = (typeof NAMES)[number];

/**
 * Switches between the panes of a task's page. `panes.css` decides which of them have a column of their own, and
 * hides their tabs. Of the others, the one that was used last is visible.
 */
export class Panes {
  readonly #listeners: (() => void)[] = [];
  /** The pane that was used last comes first. */
  #byLastUse: readonly PaneName[] = NAMES;
  #visible: readonly PaneName[] = [];

  constructor() {
    listenToTabs(tabOf('lesson').parentElement as HTMLElement, (tab) => {
      for (const name of NAMES) if (tabOf(name) === tab) this.show(name);
    });
    listenToLinks((target) => {
      for (const name of NAMES) if (this.element(name).contains(target)) this.show(name);
    });
    addEventListener('resize', () => {
      // The pane that has the focus stays visible when the window gets narrower.
      const focused = this.#focused();
      if (focused) this.#noteUse(focused);
      this.#update();
    });
    this.#update();
  }

  element(name: PaneName): HTMLElement {
    return document.getElementById(tabOf(name).getAttribute('aria-controls') ?? '') as HTMLElement;
  }

  /** Brings a pane forward, and adds its tab if it had none. It takes the focus only from a pane that it covers. */
  show(name: PaneName): void {
    const focused = this.#focused();
    tabOf(name).hidden = false;
    this.#noteUse(name);
    this.#update();
    if (focused && !this.#visible.includes(focused)) this.element(name).focus({ preventScroll: true });
  }

  /** Calls `listener` now, and whenever the pane is shown or hidden. */
  followVisibility(name: PaneName, listener: (isVisible: boolean) => void): void {
    let wasVisible: boolean | undefined;
    const notify = (): void => {
      const isVisible = this.#visible.includes(name);
      if (isVisible !== wasVisible) listener((wasVisible = isVisible));
    };
    this.#listeners.push(notify);
    notify();
  }

  /** Puts a short text on the Result tab, for a learner who is looking at another pane. */
  setResultBadge(text: string): void {
    tabOf('result').querySelector('.badge')?.replaceChildren(text);
  }

  #focused(): PaneName | undefined {
    return this.#visible.find((name) => this.element(name).contains(document.activeElement));
  }

  #noteUse(name: PaneName): void {
    this.#byLastUse = [name, ...this.#byLastUse.filter((other) => other !== name)];
  }

  #update(): void {
    const selected = this.#byLastUse.find((name) => isDisplayed(tabOf(name)));
    const columns = NAMES.filter((name) => !tabOf(name).hidden && !isDisplayed(tabOf(name)));
    this.#visible = NAMES.filter((name) => name === selected || columns.includes(name));
    for (const name of NAMES) {
      markSelected(tabOf(name), name === selected);
      this.element(name).classList.toggle('is-selected', name === selected);
      this.element(name).setAttribute('role', columns.includes(name) ? 'region' : 'tabpanel');
    }
    for (const notify of this.#listeners) notify();
  }
}

function tabOf(name: PaneName): HTMLElement {
  return document.getElementById(`tab-${name}`) as HTMLElement;
}

const DIVIDERS: readonly (Divider & { readonly paneId: string })[] = [
  { name: 'lesson', label: 'Width of the lesson', paneId: 'content', edge: 'right' },
  // The editor has one width beside one column, and another beside two.
  { name: 'code', label: 'Width of the editor', paneId: 'workbench', edge: 'left' },
  { name: 'third-column', label: 'Width of the editor', paneId: 'workbench', edge: 'left' },
  { name: 'requirement', label: 'Height of the requirement', paneId: 'requirement', edge: 'top' },
];

/** Lets the learner resize the panes of a task's page, by pointer or keyboard. The browser remembers the sizes. */
export function addDividers(): void {
  for (const divider of DIVIDERS) addDivider(document.getElementById(divider.paneId) as HTMLElement, divider);
}

/** Restores an element's scroll position after a reload or the Back button, as browsers do only for the whole page. */
export function keepScrollPosition(element: HTMLElement): void {
  const key = `consensus-scroll:${location.pathname}`;
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const top = navigation?.type === 'navigate' ? null : tryOrNull(() => sessionStorage.getItem(key));
  const restore = (): void => element.scrollTo({ top: Number(top) });
  // Figures change the element's height while they load.
  if (top && document.readyState === 'complete') restore();
  else if (top) addEventListener('load', restore);
  addEventListener('pagehide', () => tryOrNull(() => sessionStorage.setItem(key, String(element.scrollTop))));
}
