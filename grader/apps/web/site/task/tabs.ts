/** Calls `select` when a tab in `parent` is clicked, or reached by an arrow key. */
export function listenToTabs(parent: HTMLElement, select: (tab: HTMLElement) => void): void {
  parent.addEventListener('click', ({ target }) => {
    const tab = (target as Element).closest<HTMLElement>('[role=tab]');
    if (tab) select(tab);
  });
  parent.addEventListener('keydown', (event) => {
    const tabs = tabsIn(parent).filter(isDisplayed);
    const from = tabs.indexOf(event.target as HTMLElement);
    const to = { ArrowLeft: from - 1, ArrowRight: (from + 1) % tabs.length, Home: 0, End: -1 }[event.key];
    const tab = from < 0 || to === undefined || event.altKey ? undefined : tabs.at(to);
    if (!tab) return;
    event.preventDefault();
    select(tab);
    tab.focus();
  });
}

export function markSelected(tab: HTMLElement, isSelected: boolean): void {
  tab.setAttribute('aria-selected', String(isSelected));
  tab.tabIndex = isSelected ? 0 : -1;
}

export function isDisplayed(tab: HTMLElement): boolean {
  return getComputedStyle(tab).display !== 'none';
}

function tabsIn(parent: HTMLElement): readonly HTMLElement[] {
  return [...parent.querySelectorAll<HTMLElement>('[role=tab]')];
}

/** Makes the tabs in `parent` work. Each shows the element that it controls. */
export class Tabs {
  readonly #parent: HTMLElement;
  #selected = '';

  constructor(parent: HTMLElement) {
    this.#parent = parent;
    listenToTabs(parent, ({ id }) => this.select(id));
  }

  /** The id of the selected tab. */
  get selected(): string {
    return this.#selected;
  }

  /** Selects the first tab if none has this id. */
  select(id: string): void {
    const tabs = tabsIn(this.#parent);
    const chosen = tabs.find((tab) => tab.id === id) ?? tabs[0];
    this.#selected = chosen?.id ?? '';
    for (const tab of tabs) {
      markSelected(tab, tab === chosen);
      this.#parent.querySelector(`#${tab.getAttribute('aria-controls')}`)?.toggleAttribute('hidden', tab !== chosen);
    }
  }
}
