import type { Diagram } from '../../results/diagram.ts';
import { html } from './elements.ts';
import { eraClass, layoutIn, Picture, SCROLLBAR, type Layout } from './picture.ts';
import { Run } from './run.ts';
import { statesAt } from './states.ts';
import { toldLines, wrong } from './told.ts';

/** Heights of a row, in a short run and in one of more than so many steps. */
const ROWS = { short: 32, long: 25, manySteps: 26 };
/** Of a run that hears keys, controls and what happened can be seen at least. */
const SEEN_MIN = 150;

/** The keys, and the step that each leads to from another. `wrong` is the call that went wrong, or else the last step. */
const keys: Readonly<Record<string, (step: number, last: number, wrong: number) => number>> = {
  ArrowLeft: (step) => step - 1,
  ArrowRight: (step) => step + 1,
  k: (step) => step - 1,
  j: (step) => step + 1,
  Home: () => 0,
  End: (_, last) => last,
  // From there, on to what came of it.
  v: (step, last, wrong) => (step === wrong ? last : wrong),
};

/** One run that somebody steps through: what happened at the step, the picture, and every node's state after it, all on one screen. */
export class Viewer {
  readonly element = html('div', { class: 'viewer', role: 'group', 'aria-label': 'The run, step by step' });
  readonly #diagram: Diagram;
  readonly #slider: HTMLInputElement;
  readonly #count = html('span', { class: 'count' });
  readonly #toWrong: HTMLButtonElement;
  readonly #told = html('div', {
    'class': 'told',
    'aria-live': 'polite',
    'tabindex': 0,
    'role': 'region',
    'aria-label': 'What happened',
  });
  readonly #heads = html('div', { 'class': 'heads', 'aria-hidden': 'true' });
  readonly #rows = html('div', {
    class: 'rows',
    tabindex: 0,
    role: 'region',
    'aria-label': 'The picture, from top to bottom',
  });
  readonly #states = html('div');
  readonly #frame = html(
    'div',
    { class: 'frame-of-run', tabindex: 0, role: 'region', 'aria-label': 'Nodes, side by side' },
    [this.#heads, this.#rows, this.#states],
  );
  readonly #screen: HTMLElement;
  readonly #row: number;
  readonly #wrong: number;
  #workedOut: Run | undefined;
  #layout: Layout | undefined;
  #picture: Picture | undefined;
  #step: number;
  #isOpen = false;

  constructor(diagram: Diagram) {
    this.#diagram = diagram;
    const last = diagram.moments.length - 1;
    this.#wrong = diagram.fault?.moment ?? last;
    this.#step = this.#wrong;
    this.#row = last > ROWS.manySteps ? ROWS.long : ROWS.short;
    this.#toWrong = html('button', {
      type: 'button',
      class: diagram.fault && 'to-wrong',
      title: 'What went wrong (v)',
    });
    this.#slider = html('input', { 'type': 'range', 'min': 0, 'max': last, 'value': this.#step, 'aria-label': 'Step' });
    this.#screen = html('div', { class: 'screen' }, [this.#controls(), this.#told, this.#frame]);
    this.element.append(this.#screen, legend());
    this.#rows.addEventListener('scroll', () => this.#drawSeen(), { passive: true });
    this.#rows.addEventListener('click', (event) => this.#pick(event));
    this.#slider.addEventListener('input', () => this.goTo(Number(this.#slider.value)));
    document.addEventListener('keydown', (event) => this.#press(event));
    new ResizeObserver(() => this.#arrange()).observe(this.#frame);
    // Of many runs in a page, those that nobody has scrolled to cost nothing.
    const opening = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && this.#open(opening),
      { rootMargin: '100%' },
    );
    opening.observe(this.element);
    window.addEventListener('beforeprint', () => {
      this.#open(opening);
      this.#picture?.draw(0, this.#run.last);
    });
  }

  get step(): number {
    return this.#step;
  }

  get #run(): Run {
    return (this.#workedOut ??= new Run(this.#diagram));
  }

  #open(opening: IntersectionObserver): void {
    opening.disconnect();
    this.#isOpen = true;
    this.#arrange();
  }

  goTo(step: number): void {
    this.#step = Math.max(0, Math.min(this.#run.last, step));
    this.#show();
  }

  #controls(): HTMLElement {
    const button = (sign: string, name: string, key: string): HTMLButtonElement => {
      const element = html('button', { 'type': 'button', 'aria-label': name, 'title': `${name} (${key})` }, sign);
      element.addEventListener('click', () => this.#follow(key));
      return element;
    };
    this.#toWrong.addEventListener('click', () => this.#follow('v'));
    return html('div', { class: 'controls' }, [
      button('|◀', 'First step', 'Home'),
      button('◀', 'Step back', 'ArrowLeft'),
      button('▶', 'Step on', 'ArrowRight'),
      this.#slider,
      this.#toWrong,
      this.#count,
    ]);
  }

  #follow(key: string): boolean {
    const step = keys[key]?.(this.#step, this.#run.last, this.#wrong);
    if (step !== undefined) this.goTo(step);
    return step !== undefined;
  }

  #press(event: KeyboardEvent): void {
    if (
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      !this.#isMeant(event.target as Element) ||
      !this.#follow(event.key)
    )
      return;
    event.preventDefault();
    this.#screen.scrollIntoView({ block: 'nearest' });
  }

  /** Keys are for the run that has the focus; else for the one that most is to be seen of, unless somebody types. */
  #isMeant(target: Element): boolean {
    const focused = target.closest('.viewer');
    if (focused) return focused.contains(this.element) && this.#screen.checkVisibility();
    if (target.matches('input, select, textarea')) return false;
    const [most] = [...document.querySelectorAll('.screen')].sort((a, b) => seenOf(b) - seenOf(a));
    return most === this.#screen && seenOf(most) > SEEN_MIN;
  }

  #pick(event: MouseEvent): void {
    const picture = this.#picture as Picture;
    const moment = picture.momentAt(event.clientY - picture.element.getBoundingClientRect().top);
    if (moment <= this.#run.last) this.goTo(moment);
  }

  /** Fits everything to the room that there is. */
  #arrange(): void {
    const room = this.#isOpen ? this.#frame.clientWidth : 0;
    if (room === 0) return;
    const layout = layoutIn(room, this.#run.diagram.nodes.length, this.#row);
    if (layout.width === this.#layout?.width) return this.#keepInSight();
    this.#layout = layout;
    this.#picture = new Picture(this.#run, layout);
    this.#rows.style.width = `${layout.width + SCROLLBAR}px`;
    this.#rows.replaceChildren(this.#picture.element);
    this.#states.style.minHeight = '';
    this.#show();
  }

  #show(): void {
    if (!this.#picture || !this.#layout) return;
    const { moments, ending, fault } = this.#run.diagram;
    const [step, last] = [this.#step, this.#run.last];
    const { at = 0, number, lines = [] } = moments[step] ?? {};
    const event = number === undefined ? '' : `, event ${number}`;
    this.#slider.value = String(step);
    this.#slider.setAttribute('aria-valuetext', `Step ${step} of ${last}${event}, ${at} ms`);
    this.#count.textContent = `${step} of ${last}${event}, ${at} ms`;
    this.#toWrong.textContent =
      ending === null
        ? 'Last step'
        : step !== this.#wrong && fault
          ? 'Where it goes wrong'
          : ending.isEvent
            ? 'What broke'
            : 'How it ended';
    this.#told.replaceChildren(
      ...(ending && step === last
        ? wrong(ending.summary, [
            ['Got', ending.got],
            ['Expected', ending.expected],
            ['Rule', ending.rule],
          ])
        : []),
      ...(fault && step === fault.moment
        ? wrong(`Where it goes wrong: ${fault.place}`, [
            ['It did', fault.did],
            ['Correct', fault.should],
          ])
        : []),
      ...toldLines(lines),
    );
    this.#told.scrollTop = 0;
    this.#heads.replaceChildren(...this.#headsIn(this.#layout));
    this.#states.replaceChildren(statesAt(this.#run, step, this.#layout));
    // Fields come and go; what is above them stays where it is.
    this.#states.style.minHeight = `${this.#states.offsetHeight}px`;
    this.#picture.goTo(step);
    this.#keepInSight();
  }

  #headsIn({ gutter, column }: Layout): readonly HTMLElement[] {
    const { nodes } = this.#run.diagram;
    return nodes.map(({ id, faulty }, node) => {
      const { standing, condition } = this.#run.at(node, this.#step);
      const now = condition === 'up' ? standing?.text : condition;
      const look = standing && condition === 'up' ? `standing ${eraClass(standing.era)} ${standing.role}` : 'standing';
      return html(
        'div',
        { style: `width: ${column}px; ${node === 0 ? `margin-left: ${gutter}px` : ''}`, title: faulty },
        [
          html('strong', {}, id),
          ...(faulty === undefined ? [] : [html('span', { class: 'faulty' }, 'faulty')]),
          html('span', { class: look }, now ?? ''),
        ],
      );
    });
  }

  #drawSeen(): void {
    const { scrollTop, clientHeight } = this.#rows;
    this.#picture?.draw(this.#picture.momentAt(scrollTop), this.#picture.momentAt(scrollTop + clientHeight));
  }

  /** The step with what is around it. */
  #keepInSight(): void {
    if (!this.#picture || !this.#layout) return;
    const { gutter, column, row } = this.#layout;
    const { scrollTop, clientHeight } = this.#rows;
    const y = this.#picture.topOf(this.#step);
    if (y < scrollTop + row || y > scrollTop + clientHeight - 3 * row) this.#rows.scrollTop = y - clientHeight / 2;
    const { node } = this.#run.diagram.moments[this.#step] ?? {};
    // What concerns no node alone is written from the left.
    this.#frame.scrollLeft = node === undefined ? 0 : gutter + (node + 0.5) * column - this.#frame.clientWidth / 2;
    this.#drawSeen();
  }
}

/** How much of it is in the window, in pixels. What is folded has a place, too. */
function seenOf(element: Element): number {
  if (!element.checkVisibility()) return 0;
  const { top, bottom } = element.getBoundingClientRect();
  return Math.min(bottom, window.innerHeight) - Math.max(top, 0);
}

function legend(): HTMLElement {
  return html(
    'p',
    { class: 'key-to-run' },
    'Time runs down. Thick line: leads. Dark arrows led to the step that is chosen, pale ones did not; a broken one never arrived. ← → step, Home and End, v: what went wrong.',
  );
}
