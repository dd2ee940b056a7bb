import { plural } from '../../../support/plural.ts';
import { html } from '../../viewer/elements.ts';
import { listenToLinks } from '../layout/listen-to-links.ts';

interface Entry {
  /** The entry's heading, its text, and its link in the table of contents. */
  readonly elements: readonly Element[];
  /** The term, its synonyms and its rules, in lower case. */
  readonly names: string;
  readonly text: string;
}

function entryAt(heading: Element): Entry {
  const parts = [heading];
  for (let next = heading.nextElementSibling; next && next.tagName !== 'H2'; next = next.nextElementSibling)
    parts.push(next);
  const text = parts.map(({ textContent }) => textContent).join('\n');
  const otherNames = text.match(/(?<=^(?:Also|Rules): ).*/gm) ?? [];
  return {
    elements: [...parts, ...document.querySelectorAll(`.contents a[href="#${heading.id}"]`)],
    names: [heading.textContent, ...otherNames].join(' ').toLowerCase(),
    text: text.toLowerCase(),
  };
}

const entries = [...document.querySelectorAll('.prose > h2')].map(entryAt);
const preface = document.querySelectorAll('.prose > :not(h2, h2 ~ *)');
const input = html('input', { type: 'search', id: 'term-filter', placeholder: 'A term or a rule, such as quorum' });
const status = html('p', { class: 'aside', role: 'status' });

/** Searches the definitions only if no name matches, because they use one another's terms. */
function applyFilter(): void {
  const query = input.value.trim();
  const words = query.toLowerCase().split(/\s+/);
  const matching = (part: 'names' | 'text'): readonly Entry[] =>
    entries.filter((entry) => words.every((word) => entry[part].includes(word)));
  const named = matching('names');
  const shown = named.length > 0 ? named : matching('text');
  for (const entry of entries)
    for (const element of entry.elements) element.toggleAttribute('hidden', !shown.includes(entry));
  for (const element of preface) element.toggleAttribute('hidden', query !== '');
  if (shown.length === 0) status.textContent = `No entry mentions “${query}”. Try a shorter word.`;
  else status.textContent = query === '' ? '' : `${shown.length} of ${plural(entries.length, 'term')}`;
}

input.addEventListener('input', applyFilter);
// A link may lead to an entry that the filter hides.
listenToLinks((target) => {
  if (!target.hidden) return;
  input.value = '';
  applyFilter();
  target.scrollIntoView();
});
document
  .querySelector('h1')
  ?.after(
    html('div', { class: 'term-filter', role: 'search' }, [html('label', { for: input.id }, 'Filter'), input, status]),
  );
