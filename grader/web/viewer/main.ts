import type { NamedDiagram } from '../../results/diagram.ts';
import { RunComparison } from './run-comparison.ts';
import { renderHistory } from './history.ts';
import { Viewer } from './viewer.ts';

/** Entry point of the HTML report's script: adds an interactive viewer for each run embedded in the page. */
for (const data of document.querySelectorAll<HTMLScriptElement>('script.run')) {
  try {
    show(data);
  } catch (error) {
    // Stored diagram data may be damaged. The transcript is still readable.
    console.error(error);
  }
}

function show(data: HTMLScriptElement): void {
  const diagrams = JSON.parse(data.text) as readonly NamedDiagram[];
  const [first, second] = diagrams;
  if (!first) return;
  // Replace the plain-text timeline with a graphical one.
  const textTimeline = data.previousElementSibling;
  if (first.history && textTimeline instanceof HTMLPreElement) textTimeline.replaceWith(renderHistory(first.history));
  const viewer = second ? new RunComparison(first, second) : new Viewer(first.diagram);
  data.after(viewer.element);
  // Collapse the transcript now that the diagram is shown.
  const transcript = viewer.element.nextElementSibling;
  if (transcript instanceof HTMLDetailsElement) transcript.open = false;
}
