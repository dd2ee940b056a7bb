// Lists the parts of the report that have all the words in the search box, best first. It needs folds.js.
// Without JavaScript, the box stays hidden and everything opens by a click.
const PARTS = '.focus, .ending, .task-list > li, .own-mistakes > li, .entry, .comparison, .term';
const BLOCKS =
  'p, li, dt, dd, th, td, pre, h2, h3, summary, .line > span, .task-row > span, .path > div, .standing-lines > span';
const EXCERPT_MARGIN = 70;
const WORD_START = '(?:(?<![\\p{L}\\d])|(?<=\\p{Ll})(?=\\p{Lu}))';

const searchBox = document.querySelector('nav input');
const matchCount = document.querySelector('nav output');
const found = document.querySelector('#found');
let parts;

/** Returns a part's blocks of text. A drawn run is left out, because its text changes as it plays. */
function blocksOf(part) {
  const texts = new Map();
  const walker = document.createTreeWalker(part, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement, data } = walker.currentNode;
    if (parentElement.closest('script, [hidden], .viewer, .task-steps, .copy-status')) continue;
    const block = parentElement.closest(BLOCKS) ?? part;
    texts.set(block, (texts.get(block) ?? '') + data);
  }
  return Array.from(texts, ([element, text]) => ({ element, text: text.replace(/\s+/g, ' ').trim() }));
}

function indexPart(part) {
  const chapter = part.closest('.shelf, .chapter')?.querySelector('h2, h3').firstChild.textContent.trim();
  const title = part.querySelector('.task-title') ?? part.querySelector('h2, strong, summary');
  const titleText = Array.from(title.childNodes, (node) => (node.matches?.('.note') ? '' : node.textContent)).join('');
  return { chapter: chapter ?? 'Summary', title, titleText, blocks: blocksOf(part) };
}

function createElement(name, className, ...children) {
  const element = Object.assign(document.createElement(name), { className });
  element.append(...children);
  return element;
}

/** Matches text from the start of a word. In a name such as `commitIndex`, each capital starts one too. */
function fromWordStart(text) {
  // The flag for ignoring case would also hide the capitals from `WORD_START`.
  const letters = Array.from(text, (character) => {
    const [lower, upper] = [character.toLowerCase(), character.toUpperCase()];
    return lower === upper ? RegExp.escape(character) : `(?:${lower}|${upper})`;
  });
  return (/^[\p{L}\d]/u.test(text) ? WORD_START : '') + letters.join('');
}

function parseQuery(text) {
  const words = text.split(/\s+/).filter(Boolean);
  const phrase = fromWordStart(words.join(' '));
  const sources = words.toSorted((a, b) => b.length - a.length).map(fromWordStart);
  return {
    exact: new RegExp(`${phrase}(?![\\p{L}\\d])`, 'u'),
    phrase: new RegExp(phrase, 'u'),
    words: sources.map((source) => new RegExp(source, 'u')),
    anyWord: new RegExp(sources.join('|'), 'u'),
  };
}

/** An exact phrase ranks first, then one whose last word goes on, and then the block with the most words. */
function scoreOf({ element, text }, { exact, phrase, words }) {
  const count = words.filter((word) => word.test(text)).length;
  return count + Number(phrase.test(text)) + Number(exact.test(text)) - (closedHint(element) ? 0.5 : 0);
}

/** What to mark in a text: the whole phrase if it is there. */
function patternIn(text, { phrase, anyWord }) {
  return phrase.test(text) ? phrase : anyWord;
}

function withMarks(text, query) {
  const pattern = new RegExp(`(${patternIn(text, query).source})`, 'u');
  return text.split(pattern).map((piece, i) => (i % 2 === 1 ? createElement('mark', '', piece) : piece));
}

function excerptOf({ text }, query) {
  const at = text.search(patternIn(text, query));
  const start = at > EXCERPT_MARGIN ? text.indexOf(' ', at - EXCERPT_MARGIN - 1) + 1 : 0;
  const end = text.indexOf(' ', at + 2 * EXCERPT_MARGIN);
  const from = start > at ? at : start;
  return (from > 0 ? '… ' : '') + (end < 0 ? text.slice(from) : `${text.slice(from, end)} …`);
}

/** Returns the outermost closed hint around an element. A result neither quotes nor opens one. */
function closedHint(element) {
  const hint = element.closest('.hint:not([open])');
  return hint && (closedHint(hint.parentElement) ?? hint);
}

/** Returns the part with its best block and that block's score, or nothing if it lacks a word. */
function matchOf(part, query) {
  if (!query.words.every((word) => part.blocks.some(({ text }) => word.test(text)))) return [];
  const scores = part.blocks.map((block) => scoreOf(block, query));
  const score = scores.reduce((best, other) => Math.max(best, other));
  return { ...part, score, block: part.blocks[scores.indexOf(score)] };
}

function resultItem({ chapter, title, titleText, block }, query) {
  const hint = closedHint(block.element);
  const button = createElement('button', '', ...withMarks(titleText, query));
  button.addEventListener('click', () => {
    clearSearch();
    goTo(hint?.firstElementChild ?? block.element, hint?.parentElement ?? block.element);
  });
  const excerpt = hint
    ? ['Found in a hint.']
    : block.element.contains(title)
      ? []
      : withMarks(excerptOf(block, query), query);
  return createElement(
    'li',
    '',
    createElement('p', 'aside', chapter),
    createElement('div', '', button, createElement('p', '', ...excerpt)),
  );
}

function search() {
  const query = parseQuery(searchBox.value);
  parts ??= Array.from(document.querySelectorAll(PARTS), indexPart);
  const matches = query.words.length > 0 ? parts.flatMap((part) => matchOf(part, query)) : [];
  matches.sort((a, b) => b.score - a.score);
  found.querySelector('ol').replaceChildren(...matches.map((match) => resultItem(match, query)));
  found.hidden = query.words.length === 0;
  matchCount.value = found.hidden ? '' : `${matches.length} found`;
  if (!found.hidden) scrollTo(0, 0);
}

function clearSearch() {
  if (!searchBox?.value) return;
  searchBox.value = '';
  search();
}

function goTo(element, unfolded) {
  unfold(unfolded);
  // An open task hides the lines of its row that its result repeats.
  const target = element.getClientRects().length > 0 ? element : element.closest('summary');
  if (!target.matches('summary')) target.tabIndex = -1;
  document.querySelector('.is-found')?.classList.remove('is-found');
  target.classList.add('is-found');
  target.focus({ preventScroll: true });
  target.scrollIntoView({ block: 'center' });
}

if (searchBox) {
  searchBox.form.hidden = false;
  searchBox.addEventListener('input', search);
  searchBox.form.addEventListener('submit', (event) => {
    event.preventDefault();
    found.querySelector('button')?.focus();
  });
  searchBox.addEventListener('keydown', ({ key }) => key === 'Escape' && clearSearch());
  // The browser may restore the search text after back navigation.
  if (searchBox.value !== '') search();
}

// The results hide the rest of the page, and so the target of a link.
for (const link of document.querySelectorAll('a[href^="#"]')) link.addEventListener('click', clearSearch);
addEventListener('hashchange', clearSearch, { capture: true });
if (location.hash !== '') clearSearch();
