/** Calls `reveal` with the element that the page's address points to: now, and before a link within the page is followed. */
export function listenToLinks(reveal: (target: HTMLElement) => void): void {
  const revealAt = (hash: string): void => {
    const target = document.getElementById(hash.slice(1));
    if (target) reveal(target);
  };
  revealAt(location.hash);
  addEventListener('hashchange', () => revealAt(location.hash));
  // A link to the current address causes no `hashchange`.
  addEventListener('click', ({ target }) => {
    const link = target instanceof Element ? target.closest('a[href^="#"]') : null;
    if (link instanceof HTMLAnchorElement) revealAt(link.hash);
  });
}
