// Filters the report's entries by the words in the search box. Without JavaScript, the box stays hidden and all entries
// are shown.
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
  for (const chapter of chapters) chapter.hidden = !entries.some((entry) => !entry.hidden && chapter.contains(entry));
  document.body.classList.toggle('is-finding', isFiltering);
  matchCount.value = isFiltering ? `${entries.filter((entry) => !entry.hidden).length} found` : '';
}

function clearSearch() {
  searchBox.value = '';
  applyFilter();
}

if (searchBox && entries.length > 0) {
  searchBox.closest('form').hidden = false;
  searchBox.addEventListener('input', applyFilter);
  searchBox.form.addEventListener('submit', (event) => event.preventDefault());
  searchBox.addEventListener('keydown', ({ key }) => key === 'Escape' && clearSearch());
  // Clear the filter on navigation, because the target chapter may be hidden.
  for (const link of document.querySelectorAll('nav a')) link.addEventListener('click', clearSearch);
  // The browser may restore the search text after back navigation.
  if (searchBox.value !== '') applyFilter();
}
