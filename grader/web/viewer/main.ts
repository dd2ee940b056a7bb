import type { Picture } from '../../results/diagram.ts';
import { Beside } from './beside.ts';
import { historyPicture } from './history.ts';
import { Viewer } from './viewer.ts';

for (const data of document.querySelectorAll<HTMLScriptElement>('script.run')) {
  try {
    show(data);
  } catch (error) {
    // What was kept of an earlier run may have been damaged since; its words are there all the same.
    console.error(error);
  }
}

function show(data: HTMLScriptElement): void {
  const pictures = JSON.parse(data.text) as readonly Picture[];
  const [first, second] = pictures;
  if (!first) return;
  // What is drawn in letters there can be drawn better here.
  const letters = data.previousElementSibling;
  if (first.history && letters instanceof HTMLPreElement) letters.replaceWith(historyPicture(first.history));
  const viewer = second ? new Beside(first, second) : new Viewer(first.diagram);
  data.after(viewer.element);
  // The run in words stays, for whoever wants to read it.
  const words = viewer.element.nextElementSibling;
  if (words instanceof HTMLDetailsElement) words.open = false;
}
