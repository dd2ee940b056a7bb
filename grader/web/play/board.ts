import type { Diagram } from '../../results/diagram.ts';
import { html } from '../viewer/elements.ts';
import { eraClass, layoutIn, Picture, SCROLLBAR } from '../viewer/picture.ts';
import { Run } from '../viewer/run.ts';
import { statesAt } from '../viewer/states.ts';

const ROW = 32;

/** The run so far: who said what to whom, and below it what each node has now. */
export class Board {
  readonly element = html('div', { class: 'board' });
  readonly #steps = html('div', {
    'class': 'steps',
    'tabindex': 0,
    'role': 'region',
    'aria-label': 'The run so far, from top to bottom',
  });
  readonly #onPick: (atMs: number) => void;
  #run: Run | undefined;
  #picture: Picture | undefined;

  /** `onPick` is told the time of a moment that somebody points at. */
  constructor(onPick: (atMs: number) => void) {
    this.#onPick = onPick;
    new ResizeObserver(() => this.#draw()).observe(this.element);
    this.#steps.addEventListener('scroll', () => this.#drawSeen(), { passive: true });
  }

  show(diagram: Diagram | null): void {
    this.#run = diagram ? new Run(diagram) : undefined;
    if (diagram) this.#draw();
    else this.element.replaceChildren(html('p', {}, 'This run can’t be drawn.'));
  }

  /** What a node takes itself to be. */
  standingOf(node: string): { readonly text: string; readonly look: string } {
    const run = this.#run;
    const column = run?.diagram.nodes.findIndex(({ id }) => id === node) ?? -1;
    if (!run || column < 0) return { text: '', look: '' };
    const { standing, condition } = run.at(column, run.last);
    if (condition !== 'up') return { text: condition, look: '' };
    return standing
      ? { text: standing.text, look: `${eraClass(standing.era)} ${standing.role}` }
      : { text: '', look: '' };
  }

  #draw(): void {
    const run = this.#run;
    const room = this.element.clientWidth;
    if (!run || room === 0) return;
    const { nodes, moments } = run.diagram;
    const layout = layoutIn(room, nodes.length, ROW);
    const picture = (this.#picture = new Picture(run, layout));
    picture.goTo(run.last);
    picture.element.addEventListener('click', (event) => {
      const moment = moments[picture.momentAt(event.clientY - picture.element.getBoundingClientRect().top)];
      if (moment) this.#onPick(moment.at);
    });
    const heads = nodes.map(({ id }) => html('div', { style: `width: ${layout.column}px` }, [html('strong', {}, id)]));
    this.#steps.style.width = `${layout.width + SCROLLBAR}px`;
    this.#steps.replaceChildren(picture.element);
    this.element.replaceChildren(
      html('div', { 'class': 'names', 'aria-hidden': 'true', 'style': `padding-left: ${layout.gutter}px` }, heads),
      this.#steps,
      statesAt(run, run.last, layout),
    );
    this.#steps.scrollTop = this.#steps.scrollHeight;
    this.#drawSeen();
  }

  #drawSeen(): void {
    const { scrollTop, clientHeight } = this.#steps;
    this.#picture?.draw(this.#picture.momentAt(scrollTop), this.#picture.momentAt(scrollTop + clientHeight));
  }
}
