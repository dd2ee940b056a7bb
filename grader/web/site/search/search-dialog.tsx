import { render, type JSX } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { plural } from '../../../support/plural.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson, siteUrl } from '../assets.ts';
import { loadStyleSheet } from '../load-style-sheet.ts';
import { createSearch, type Search, type SearchHit } from './create-search.ts';
import { SEARCH_ASSET, type SearchEntry } from './search-entry.ts';

const HITS_MAX = 30;
const EXCERPT_CHARACTERS = { beforeMatch: 40, total: 260 };

let loadedSearch: Search | undefined;

/** Resolves when the dialog closes. Rejects if its styles or entries can't be loaded. */
export async function showSearchDialog(): Promise<void> {
  await loadStyleSheet('search-dialog.css');
  const dialog = html('dialog', { 'class': 'search-dialog', 'aria-label': 'Search', 'closedby': 'any' });
  const update = (): void => render(<SearchDialog search={loadedSearch} onClose={() => dialog.close()} />, dialog);
  const closed = new Promise((resolve) => dialog.addEventListener('close', resolve));
  // The page behind it has shortcuts of its own.
  dialog.addEventListener('keydown', (event) => event.stopPropagation());
  document.body.append(dialog);
  try {
    update();
    dialog.showModal();
    await Promise.race([closed, loadSearch()]);
    update();
    await closed;
  } finally {
    render(null, dialog);
    dialog.remove();
  }
}

async function loadSearch(): Promise<void> {
  loadedSearch ??= createSearch(await fetchJson<readonly SearchEntry[]>(SEARCH_ASSET));
}

interface SearchDialogProps {
  /** Undefined while the entries load. */
  readonly search: Search | undefined;
  readonly onClose: () => void;
}

function SearchDialog({ search, onClose }: SearchDialogProps): JSX.Element {
  const [{ query, selected }, setState] = useState({ query: '', selected: 0 });
  const hits = useMemo(() => search?.(query) ?? [], [search, query]);
  const shown = hits.slice(0, HITS_MAX);
  useLayoutEffect(() => {
    document.getElementById(hitId(selected))?.scrollIntoView({ block: 'nearest' });
  }, [hits, selected]);
  const move = (by: number): void =>
    setState({ query, selected: Math.max(0, Math.min(selected + by, shown.length - 1)) });
  const keys: Readonly<Record<string, () => void>> = {
    ArrowDown: () => move(1),
    ArrowUp: () => move(-1),
    Enter: () => document.getElementById(hitId(selected))?.click(),
  };
  const handleKey = (event: KeyboardEvent): void => {
    if (event.isComposing || !(event.key in keys)) return;
    event.preventDefault();
    keys[event.key]?.();
  };
  return (
    <>
      <div class="search-bar">
        <input
          type="text"
          role="combobox"
          aria-label="Search"
          aria-controls="search-hits"
          aria-expanded={shown.length > 0}
          aria-activedescendant={shown.length > 0 ? hitId(selected) : undefined}
          placeholder="quorum, ctx.persist, …"
          autocapitalize="off"
          autocomplete="off"
          spellcheck={false}
          maxLength={100}
          onInput={({ currentTarget }) => setState({ query: currentTarget.value.trim(), selected: 0 })}
          onKeyDown={handleKey}
        />
        <button type="button" onClick={onClose}>
          Close
        </button>
      </div>
      <p class="aside" role="status">
        {search ? describeHits(query, hits) : 'Loading…'}
      </p>
      <div id="search-hits" role="listbox" aria-label="Results" hidden={shown.length === 0}>
        {shown.map((hit, i) => (
          <a
            key={hit.link}
            id={hitId(i)}
            role="option"
            aria-selected={i === selected}
            href={addressOf(hit)}
            onClick={onClose}
          >
            <strong>{hit.title}</strong> <span class="aside">{hit.place}</span>
            <Excerpt {...hit} />
          </a>
        ))}
      </div>
    </>
  );
}

/** Shows a definition from its start, and other text from just before its first match. */
function Excerpt({ text, terms, names }: SearchHit): JSX.Element {
  const pattern = new RegExp(String.raw`\b((?:${terms.join('|')})+)\b`, 'i');
  const start = names.length > 0 ? 0 : text.lastIndexOf(' ', text.search(pattern) - EXCERPT_CHARACTERS.beforeMatch) + 1;
  const parts = text.slice(start, start + EXCERPT_CHARACTERS.total).split(pattern);
  return (
    <p>
      {start > 0 && '… '}
      {parts.map((part, i) => (i % 2 === 1 ? <mark key={i}>{part}</mark> : part))}
    </p>
  );
}

function describeHits(query: string, hits: readonly SearchHit[]): string {
  if (query === '') return 'Search the lessons, the glossary and the references. Folded answers are left out.';
  if (hits.length === 0) return `Nothing mentions “${query}”. Try fewer or shorter words.`;
  const count = `${hits.length > HITS_MAX ? `The first ${HITS_MAX} of ` : ''}${plural(hits.length, 'result')}`;
  return hits[0]?.isApproximate ? `${count} with a similar spelling` : count;
}

/** A link within this page is only an anchor, so that `listenToLinks` brings its pane forward. */
function addressOf({ link }: SearchHit): string {
  const { pathname, hash, href } = siteUrl(link);
  return pathname === location.pathname ? hash : href;
}

function hitId(index: number): string {
  return `search-hit-${index}`;
}
