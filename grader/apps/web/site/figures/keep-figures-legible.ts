/** A figure's text has 13 px, so it keeps 11. */
const SCALE_MIN = 0.85;

/** Limits how far figures shrink, also those that are added later. One that is then too wide scrolls in its frame. */
export function keepFiguresLegible(): void {
  const frames = new ResizeObserver((entries) => {
    for (const { target } of entries) {
      // The keyboard must reach a frame that scrolls. The attribute also shows the note in `figure.css`.
      if (target.scrollWidth > target.clientWidth) target.setAttribute('tabindex', '0');
      else target.removeAttribute('tabindex');
    }
  });
  const limit = (image: EventTarget | null): void => {
    if (!(image instanceof HTMLImageElement) || !image.parentElement?.matches('.figure-frame')) return;
    image.style.setProperty('--legible-width', `${image.naturalWidth * SCALE_MIN}px`);
    frames.observe(image.parentElement);
  };
  for (const image of document.images) if (image.complete) limit(image);
  document.addEventListener('load', ({ target }) => limit(target), { capture: true });
}
