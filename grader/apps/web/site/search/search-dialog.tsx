import { render, type JSX } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import {
  createSearch,
  type Search,
  type SearchHit,
  type SearchResult,
} from '../../../../learning/study/search/create-search.ts';
import { excerptOf } from '../../../../learning/study/search/search-results.ts';
import type { GlossaryNames } from '../../../../learning/study/search/search-entry.ts';
import { termsOf } from '../../../../learning/study/search/terms.ts';
import { noAnswerText } from '../../../../learning/report/views/no-answer-text.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson, siteUrl } from '../assets.ts';
import { loadStyleSheet } from '../load-style-sheet.ts';
import { GLOSSARY_NAMES_ASSET, SEARCH_ASSET, type SiteEntry } from './search-data.ts';

const HITS_MAX = 30;

let loadedSearch: Search<SiteEntry> | undefined;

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
  if (loadedSearch) return;
  const [entries, glossary] = await Promise.all([
    fetchJson<readonly SiteEntry[]>(SEARCH_ASSET),
    fetchJson<GlossaryNames>(GLOSSARY_NAMES_ASSET),
  ]);
  loadedSearch = createSearch(entries, glossary);
}

interface SearchDialogProps {
  /** Undefined while the entries load. */
  readonly search: Search<SiteEntry> | undefined;
  readonly onClose: () => void;
}

function SearchDialog({ search, onClose }: SearchDialogProps): JSX.Element {
  const [{ query, selected }, setState] = useState({ query: '', selected: 0 });
  const result = useMemo(() => search?.(query), [search, query]);
  const shown = result?.hits.slice(0, HITS_MAX) ?? [];
  useLayoutEffect(() => {
    document.getElementById(hitId(selected))?.scrollIntoView({ block: 'nearest' });
  }, [result, selected]);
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
          placeholder="quorum, ctx.persist, or a question"
          autocapitalize="off"
          autocomplete="off"
          spellcheck={false}
          maxLength={200}
          onInput={({ currentTarget }) => setState({ query: currentTarget.value.trim(), selected: 0 })}
          onKeyDown={handleKey}
        />
        <button type="button" onClick={onClose}>
          Close
        </button>
      </div>
      <p class="aside" role="status">
        {result ? describeResult(query, result) : 'Loading…'}
      </p>
      <div id="search-hits" role="listbox" aria-label="Results" hidden={shown.length === 0}>
        {shown.map((hit, i) => (
          <a
            key={hit.entry.link + hit.entry.title}
            id={hitId(i)}
            role="option"
            aria-selected={i === selected}
            href={addressOf(hit.entry)}
            onClick={onClose}
          >
            <strong>{hit.entry.title}</strong> <span class="aside">{hit.entry.place}</span>
            <Excerpt {...hit} />
          </a>
        ))}
      </div>
    </>
  );
}

function Excerpt(hit: SearchHit<SiteEntry>): JSX.Element {
  if (!hit.entry.text) return <p>The answer stays hidden until you open it.</p>;
  const isMatch = (part: string): boolean => termsOf(part).some((term) => hit.terms.includes(term));
  const parts = excerptOf(hit).split(/([\p{L}\p{N}]+)/u);
  return <p>{parts.map((part, i) => (isMatch(part) ? <mark key={i}>{part}</mark> : part))}</p>;
}

function describeResult(query: string, { hits, unknownWords }: SearchResult<SiteEntry>): string {
  if (query === '') return 'Search the lessons, the cards and the references. Results never quote a folded answer.';
  if (hits.length === 0) return `Nothing mentions “${query}”. Try other words.`;
  const count = `${hits.length > HITS_MAX ? `The first ${HITS_MAX} of ` : ''}${plural(hits.length, 'result')}`;
  const noAnswer = noAnswerText(hits[0], unknownWords);
  if (noAnswer !== null) return `${noAnswer} ${TEXT.partialMatches}.`;
  return hits[0]?.coverage === 0 ? `${count} with a similar spelling` : count;
}

/** A link within this page is only an anchor, so that `listenToLinks` brings its pane forward. */
function addressOf({ link }: SiteEntry): string {
  const { pathname, hash, href } = siteUrl(link);
  return pathname === location.pathname && hash !== '' ? hash : href;
}

function hitId(index: number): string {
  return `search-hit-${index}`;
}
