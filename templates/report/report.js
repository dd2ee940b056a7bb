// Filters the report's entries by the words in the search box, and opens the targets of links. Without JavaScript, the
// box stays hidden and everything opens by a click.
const searchBox = document.querySelector('nav input');
const matchCount = document.querySelector('nav output');
const chapters = [...document.querySelectorAll('#questions, #comparisons, #concepts')];
const entries = chapters.flatMap((chapter) => [...chapter.querySelectorAll('.entry, .comparison, .term')]);
const texts = new Map(entries.map((entry) => [entry, entry.textContent.toLowerCase()]));

function applyFilter() {
  const words = searchBox.value.toLowerCase().split(/\s+/).filter(Boolean);
  const isFiltering = words.length > 0;
  for (const entry of entries) entry.hidden = !words.every((word) => texts.get(entry).includes(word));
  for (const group of document.querySelectorAll('#questions .group')) {
    group.hidden = !group.querySelector('.entry:not([hidden])');
    group.open = isFiltering;
  }
  for (const chapter of chapters) {
    chapter.hidden = !entries.some((entry) => !entry.hidden && chapter.contains(entry));
    chapter.open = isFiltering;
  }
  document.body.classList.toggle('is-finding', isFiltering);
  matchCount.value = isFiltering ? `${entries.filter((entry) => !entry.hidden).length} found` : '';
}

function clearSearch() {
  if (!searchBox?.value) return;
  searchBox.value = '';
  applyFilter();
}

if (searchBox && entries.length > 0) {
  searchBox.closest('form').hidden = false;
  searchBox.addEventListener('input', applyFilter);
  searchBox.form.addEventListener('submit', (event) => event.preventDefault());
  searchBox.addEventListener('keydown', ({ key }) => key === 'Escape' && clearSearch());
  // The browser may restore the search text after back navigation.
  if (searchBox.value !== '') applyFilter();
}

function reveal(hash) {
  const target = document.getElementById(hash.slice(1));
  if (!target) return;
  // The filter may hide the target.
  clearSearch();
  for (let part = target.closest('details'); part; part = part.parentElement.closest('details')) part.open = true;
}

// The browser scrolls after this handler has run.
for (const link of document.querySelectorAll('a[href^="#"]')) link.addEventListener('click', () => reveal(link.hash));
reveal(location.hash);
