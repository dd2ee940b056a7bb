// Opens the folds around the target of a link or of the address.
function unfold(element) {
  for (let fold = element.closest('details'); fold; fold = fold.parentElement.closest('details')) fold.open = true;
}

function unfoldTarget(hash) {
  const target = document.getElementById(hash.slice(1));
  if (target) unfold(target);
  return target;
}

// A link to the current address changes no hash. The browser scrolls after this handler has run.
addEventListener('click', ({ target }) => unfoldTarget(target.closest('a[href^="#"]')?.hash ?? ''));
// The browser has scrolled already, perhaps to the end of a shorter page.
addEventListener('hashchange', () => unfoldTarget(location.hash)?.scrollIntoView());
unfoldTarget(location.hash);
