/** A figure's text has 13 px, so it keeps 11. */
const SCALE_MIN = 0.85;

/** Limits how far figures shrink, also those that are added later. One that is then too wide scrolls in its frame. */
export function keepFiguresLegible(): void {
  const frames = new ResizeObserver((entries) => {
    for (const { target } of entries) markIfScrolling(target);
  });
  const limit = (image: EventTarget | null): void => {
    if (!(image instanceof HTMLImageElement) || !image.parentElement?.matches('.figure-frame')) return;
    image.style.setProperty('--legible-width', `${image.naturalWidth * SCALE_MIN}px`);
    // The observer would add the note a frame later, and so move a scroll position that was just restored.
    markIfScrolling(image.parentElement);
    frames.observe(image.parentElement);
  };
  for (const image of document.images) if (image.complete) limit(image);
  document.addEventListener('load', ({ target }) => limit(target), { capture: true });
}

/** The keyboard must reach a frame that scrolls. The attribute also shows the note in `figure.css`. */
function markIfScrolling(frame: Element): void {
  if (frame.scrollWidth > frame.clientWidth) frame.setAttribute('tabindex', '0');
  else frame.removeAttribute('tabindex');
}
