import type { Diagram } from '../../results/diagram.ts';
import { html } from '../viewer/elements.ts';
import { eraClass, computeLayout, SequenceDiagram, SCROLLBAR_WIDTH } from '../viewer/sequence-diagram.ts';
import { DiagramIndex } from '../viewer/diagram-index.ts';
import { renderStateTable } from '../viewer/states.ts';

const ROW_HEIGHT = 32;

/** Shows the sequence diagram of the run so far, with each node's current state below it. */
export class Board {
  readonly element = html('div', { class: 'board' });
  readonly #steps = html('div', {
    'class': 'steps',
    'tabindex': 0,
    'role': 'region',
    'aria-label': 'Sequence diagram',
  });
  readonly #onPick: (atMs: number) => void;
  #run: DiagramIndex | undefined;
  #sequenceDiagram: SequenceDiagram | undefined;

  /** `onPick` receives the simulated time of a clicked diagram row. */
  constructor(onPick: (atMs: number) => void) {
    this.#onPick = onPick;
    new ResizeObserver(() => this.#draw()).observe(this.element);
    this.#steps.addEventListener('scroll', () => this.#drawVisible(), { passive: true });
  }

  show(diagram: Diagram | null): void {
    this.#run = diagram ? new DiagramIndex(diagram) : undefined;
    if (diagram) this.#draw();
    else this.element.replaceChildren(html('p', {}, 'This run can’t be drawn.'));
  }

  /** Returns a node's current role or condition. */
  statusOf(node: string): { readonly text: string; readonly cssClasses: string } {
    const run = this.#run;
    const column = run?.diagram.nodes.findIndex(({ id }) => id === node) ?? -1;
    if (!run || column < 0) return { text: '', cssClasses: '' };
    const { eraRole, condition } = run.at(column, run.last);
    if (condition !== 'up') return { text: condition, cssClasses: '' };
    return eraRole
      ? { text: eraRole.text, cssClasses: `${eraClass(eraRole.era)} ${eraRole.role}` }
      : { text: '', cssClasses: '' };
  }

  #draw(): void {
    const run = this.#run;
    const availableWidth = this.element.clientWidth;
    if (!run || availableWidth === 0) return;
    const { nodes, moments } = run.diagram;
    const layout = computeLayout(availableWidth, nodes.length, ROW_HEIGHT);
    const sequenceDiagram = (this.#sequenceDiagram = new SequenceDiagram(run, layout));
    sequenceDiagram.goTo(run.last);
    sequenceDiagram.element.addEventListener('click', (event) => {
      const row = moments[sequenceDiagram.rowAt(event.clientY - sequenceDiagram.element.getBoundingClientRect().top)];
      if (row) this.#onPick(row.at);
    });
    const headers = nodes.map(({ id }) =>
      html('div', { style: `width: ${layout.column}px` }, [html('strong', {}, id)]),
    );
    this.#steps.style.width = `${layout.width + SCROLLBAR_WIDTH}px`;
    this.#steps.replaceChildren(sequenceDiagram.element);
    this.element.replaceChildren(
      html(
        'div',
        { 'class': 'names', 'translate': 'no', 'aria-hidden': 'true', 'style': `padding-left: ${layout.gutter}px` },
        headers,
      ),
      this.#steps,
      renderStateTable(run, run.last, layout),
    );
    this.#steps.scrollTop = this.#steps.scrollHeight;
    this.#drawVisible();
  }

  #drawVisible(): void {
    const { scrollTop, clientHeight } = this.#steps;
    this.#sequenceDiagram?.draw(
      this.#sequenceDiagram.rowAt(scrollTop),
      this.#sequenceDiagram.rowAt(scrollTop + clientHeight),
    );
  }
}
