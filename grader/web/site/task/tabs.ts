/** Makes the tabs in `parent` work. Each shows the element that it controls. */
export class Tabs {
  readonly #parent: HTMLElement;
  #selected = '';

  constructor(parent: HTMLElement) {
    this.#parent = parent;
    parent.addEventListener('click', ({ target }) => {
      const tab = (target as Element).closest('[role=tab]');
      if (tab) this.select(tab.id);
    });
    parent.addEventListener('keydown', (event) => this.#moveByKey(event));
  }

  /** The id of the selected tab. */
  get selected(): string {
    return this.#selected;
  }

  /** Selects the first tab if none has this id. */
  select(id: string): void {
    const tabs = this.#tabs();
    const chosen = tabs.find((tab) => tab.id === id) ?? tabs[0];
    this.#selected = chosen?.id ?? '';
    for (const tab of tabs) {
      tab.setAttribute('aria-selected', String(tab === chosen));
      tab.tabIndex = tab === chosen ? 0 : -1;
      this.#parent.querySelector(`#${tab.getAttribute('aria-controls')}`)?.toggleAttribute('hidden', tab !== chosen);
    }
  }

  #tabs(): readonly HTMLElement[] {
    return [...this.#parent.querySelectorAll<HTMLElement>('[role=tab]')];
  }

  #moveByKey(event: KeyboardEvent): void {
    const tabs = this.#tabs();
    const from = tabs.indexOf(event.target as HTMLElement);
    const to = { ArrowLeft: from - 1, ArrowRight: (from + 1) % tabs.length, Home: 0, End: -1 }[event.key];
    const tab = from < 0 || to === undefined || event.altKey ? undefined : tabs.at(to);
    if (!tab) return;
    event.preventDefault();
    this.select(tab.id);
    tab.focus();
  }
}
