// Lists the parts of the report that have all the words in the search box, and opens the targets of links. Without
// JavaScript, the box stays hidden and everything opens by a click.
const PARTS = '.focus, .ending, .task-list > li, .own-mistakes > li, .entry, .comparison, .term';
const BLOCKS =
  'p, li, dt, dd, th, td, pre, h2, h3, summary, .line > span, .task-row > span, .path > div, .standing-lines > span';
const EXCERPT_MARGIN = 70;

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
  return Array.from(texts, ([element, text]) => {
    const line = text.replace(/\s+/g, ' ').trim();
    return { element, text: line, lowerCase: line.toLowerCase() };
  });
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

function withMarks(text, words) {
  const pattern = new RegExp(`(${words.map((word) => word.replace(/[^\p{L}\d]/gu, '\\$&')).join('|')})`, 'i');
  return text.split(pattern).map((piece, i) => (i % 2 === 1 ? createElement('mark', '', piece) : piece));
}

function excerptOf({ text, lowerCase }, words) {
  const at = Math.min(...words.map((word) => lowerCase.indexOf(word)).filter((index) => index >= 0));
  const start = at > EXCERPT_MARGIN ? text.indexOf(' ', at - EXCERPT_MARGIN - 1) + 1 : 0;
  const end = text.indexOf(' ', at + 2 * EXCERPT_MARGIN);
  const from = start > at ? at : start;
  return (from > 0 ? '… ' : '') + (end < 0 ? text.slice(from) : `${text.slice(from, end)} …`);
}

/** The learner opens hints one at a time, so a result neither quotes nor opens one. */
function outermostHint(element) {
  const hint = element.closest('.hint');
  return hint && (outermostHint(hint.parentElement) ?? hint);
}

function resultItem({ chapter, title, titleText, blocks }, words) {
  const score = ({ element, lowerCase }) =>
    words.filter((word) => lowerCase.includes(word)).length - (outermostHint(element) ? 0.5 : 0);
  const block = blocks.reduce((best, other) => (score(other) > score(best) ? other : best));
  const hint = outermostHint(block.element);
  const button = createElement('button', '', ...withMarks(titleText, words));
  button.addEventListener('click', () => {
    clearSearch();
    goTo(hint?.firstElementChild ?? block.element, hint?.parentElement ?? block.element);
  });
  const excerpt = hint
    ? ['Found in a hint.']
    : block.element.contains(title)
      ? []
      : withMarks(excerptOf(block, words), words);
  return createElement(
    'li',
    '',
    createElement('p', 'aside', chapter),
    createElement('div', '', button, createElement('p', '', ...excerpt)),
  );
}

function search() {
  const words = searchBox.value.toLowerCase().split(/\s+/).filter(Boolean);
  parts ??= Array.from(document.querySelectorAll(PARTS), indexPart);
  const hasWords = ({ blocks }) => words.every((word) => blocks.some(({ lowerCase }) => lowerCase.includes(word)));
  const matches = words.length > 0 ? parts.filter(hasWords) : [];
  found.querySelector('ol').replaceChildren(...matches.map((part) => resultItem(part, words)));
  found.hidden = words.length === 0;
  matchCount.value = found.hidden ? '' : `${matches.length} found`;
  if (!found.hidden) scrollTo(0, 0);
}

function clearSearch() {
  if (!searchBox?.value) return;
  searchBox.value = '';
  search();
}

function unfold(element) {
  for (let fold = element.closest('details'); fold; fold = fold.parentElement.closest('details')) fold.open = true;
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

function reveal(hash) {
  const target = document.getElementById(hash.slice(1));
  if (!target) return;
  // The results hide the rest of the page.
  clearSearch();
  unfold(target);
}

// The browser scrolls after this handler has run.
for (const link of document.querySelectorAll('a[href^="#"]')) link.addEventListener('click', () => reveal(link.hash));
reveal(location.hash);
