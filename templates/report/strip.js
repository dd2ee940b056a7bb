// Makes the strip of tasks one Tab stop, at the current task. The arrow keys, Home and End move within it.
const stripLinks = Array.from(document.querySelectorAll('.strip a'));

function setStripStop(stop) {
  for (const link of stripLinks) link.tabIndex = link === stop ? 0 : -1;
}

document
  .querySelector('.strip')
  ?.setAttribute('aria-description', 'The left and right arrow keys move between the tasks.');
setStripStop(stripLinks.find((link) => link.hasAttribute('aria-current')) ?? stripLinks[0]);
for (const [i, link] of stripLinks.entries()) {
  link.addEventListener('focus', () => setStripStop(link));
  link.addEventListener('keydown', (event) => {
    const index = { ArrowLeft: i - 1, ArrowRight: i + 1, Home: 0, End: stripLinks.length - 1 }[event.key];
    if (index === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    stripLinks[index]?.focus();
  });
}
