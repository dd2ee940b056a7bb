import { h, render } from 'preact';
import type { NamedDiagram } from '../../../explain/diagram/diagram.ts';
import { html } from './elements.ts';
import { EmbeddedRun } from './embedded-run.tsx';
import { drawHistories, renderHistory } from './history.ts';

/** Entry point of the HTML report's script: adds a cluster view for each run embedded in the page. */
for (const data of document.querySelectorAll<HTMLScriptElement>('script.run')) {
  try {
    show(data);
  } catch (error) {
    // Stored diagram data may be damaged. The transcript is still readable.
    console.error(error);
  }
}
drawHistories(document);

function show(data: HTMLScriptElement): void {
  const [first, second] = JSON.parse(data.text) as readonly NamedDiagram[];
  if (!first) return;
  // Replace the plain-text history with a graphical one.
  const textHistory = data.previousElementSibling;
  if (first.history && textHistory instanceof HTMLPreElement) textHistory.replaceWith(renderHistory(first.history));
  const transcript = data.nextElementSibling;
  const showTranscript = (isOpen: boolean): void => {
    if (transcript instanceof HTMLDetailsElement) transcript.open = isOpen;
  };
  const onError = (error: unknown): void => {
    console.error(error);
    showTranscript(true);
  };
  const viewer = html('div', { class: 'viewer' });
  data.after(viewer);
  showTranscript(false);
  render(h(EmbeddedRun, { first, second, onError }), viewer);
}
