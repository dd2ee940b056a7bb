import type { Diagram } from '../../results/diagram.ts';
import { html } from './elements.ts';
import { eraClass, computeLayout, SequenceDiagram, SCROLLBAR_WIDTH, type Layout } from './sequence-diagram.ts';
import { DiagramIndex } from '../cluster/diagram-index.ts';
import { renderStateTable } from './states.ts';
import { renderTranscriptLines, renderFailure } from './transcript.ts';

/** Row heights in pixels. Runs with more than `manySteps` steps use `long`. */
const ROW_HEIGHTS = { short: 32, long: 25, manySteps: 26 };
/** An unfocused viewer handles keys only if this many pixels are visible, enough for its controls and transcript. */
const VISIBLE_HEIGHT_MIN = 150;

/** Maps each key to the step that it selects. `faultStep` is the faulty call, or else the last step. */
const keys: Readonly<Record<string, (step: number, last: number, faultStep: number) => number>> = {
  ArrowLeft: (step) => step - 1,
  ArrowRight: (step) => step + 1,
  k: (step) => step - 1,
  j: (step) => step + 1,
  Home: () => 0,
  End: (_, last) => last,
  // Toggles between the faulty call and the resulting failure.
  v: (step, last, faultStep) => (step === faultStep ? last : faultStep),
};

/**
 * Lets the user step through a run, showing the transcript, the sequence diagram and every node's state. Each step is
 * one row ("moment") of the diagram.
 */
export class Viewer {
  readonly element = html('div', { class: 'viewer', role: 'group', 'aria-label': 'Run viewer' });
  readonly #diagram: Diagram;
  readonly #slider: HTMLInputElement;
  readonly #count = html('span', { class: 'count' });
  readonly #faultButton: HTMLButtonElement;
  readonly #transcript = html('div', {
    'class': 'told',
    'aria-live': 'polite',
    'tabindex': 0,
    'role': 'region',
    'aria-label': 'Transcript',
  });
  readonly #headers = html('div', { 'class': 'heads', 'translate': 'no', 'aria-hidden': 'true' });
  readonly #rows = html('div', {
    class: 'rows',
    tabindex: 0,
    role: 'region',
    'aria-label': 'Sequence diagram',
  });
  readonly #states = html('div');
  readonly #frame = html(
    'div',
    { class: 'frame-of-run', tabindex: 0, role: 'region', 'aria-label': 'Diagram and node states' },
    [this.#headers, this.#rows, this.#states],
  );
  readonly #screen: HTMLElement;
  readonly #rowHeight: number;
  readonly #faultStep: number;
  #cachedRun: DiagramIndex | undefined;
  #layout: Layout | undefined;
  #sequenceDiagram: SequenceDiagram | undefined;
  #step: number;
  #isActivated = false;

  /** `removed` detaches the viewer's listeners from the page. */
  constructor(diagram: Diagram, removed = new AbortController().signal) {
    this.#diagram = diagram;
    const last = diagram.moments.length - 1;
    this.#faultStep = diagram.fault?.moment ?? last;
    this.#step = this.#faultStep;
    this.#rowHeight = last > ROW_HEIGHTS.manySteps ? ROW_HEIGHTS.long : ROW_HEIGHTS.short;
    this.#faultButton = html('button', {
      type: 'button',
      class: diagram.fault && 'to-wrong',
      title: 'Go to the failure (v)',
    });
    this.#slider = html('input', { 'type': 'range', 'min': 0, 'max': last, 'value': this.#step, 'aria-label': 'Step' });
    this.#screen = html('div', { class: 'screen' }, [this.#controls(), this.#transcript, this.#frame]);
    this.element.append(this.#screen, legend());
    this.#rows.addEventListener('scroll', () => this.#drawVisible(), { passive: true });
    this.#rows.addEventListener('click', (event) => this.#selectClickedRow(event));
    this.#slider.addEventListener('input', () => this.goTo(Number(this.#slider.value)));
    document.addEventListener('keydown', (event) => this.#handleKey(event), { signal: removed });
    new ResizeObserver(() => this.#updateLayout()).observe(this.#frame);
    // A page may have many runs, so draw each only when it nears the viewport.
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && this.#activate(observer),
      { rootMargin: '100%' },
    );
    observer.observe(this.element);
    window.addEventListener(
      'beforeprint',
      () => {
        this.#activate(observer);
        this.#sequenceDiagram?.draw(0, this.#run.last);
      },
      { signal: removed },
    );
  }

  get step(): number {
    return this.#step;
  }

  get #run(): DiagramIndex {
    return (this.#cachedRun ??= new DiagramIndex(this.#diagram));
  }

  #activate(observer: IntersectionObserver): void {
    observer.disconnect();
    this.#isActivated = true;
    this.#updateLayout();
  }

  goTo(step: number): void {
    this.#step = Math.max(0, Math.min(this.#run.last, step));
    this.#show();
  }

  #controls(): HTMLElement {
    const button = (symbol: string, name: string, key: string): HTMLButtonElement => {
      const element = html('button', { 'type': 'button', 'aria-label': name, 'title': `${name} (${key})` }, symbol);
      element.addEventListener('click', () => this.#applyKey(key));
      return element;
    };
    this.#faultButton.addEventListener('click', () => this.#applyKey('v'));
    return html('div', { class: 'controls' }, [
      button('|◀', 'First step', 'Home'),
      button('◀', 'Previous step', 'ArrowLeft'),
      button('▶', 'Next step', 'ArrowRight'),
      this.#slider,
      this.#faultButton,
      this.#count,
    ]);
  }

  #applyKey(key: string): boolean {
    const step = keys[key]?.(this.#step, this.#run.last, this.#faultStep);
    if (step !== undefined) this.goTo(step);
    return step !== undefined;
  }

  #handleKey(event: KeyboardEvent): void {
    if (
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      !this.#isKeyTarget(event.target as Element) ||
      !this.#applyKey(event.key)
    )
      return;
    event.preventDefault();
    this.#screen.scrollIntoView({ block: 'nearest' });
  }

  /** Keys go to the focused viewer, or else to the most visible one, unless a form field has the focus. */
  #isKeyTarget(target: Element): boolean {
    const focused = target.closest('.viewer');
    if (focused) return focused.contains(this.element) && this.#screen.checkVisibility();
    if (target.matches('input, select, textarea')) return false;
    const [mostVisible] = [...document.querySelectorAll('.screen')].sort((a, b) => visibleHeight(b) - visibleHeight(a));
    return mostVisible === this.#screen && visibleHeight(mostVisible) > VISIBLE_HEIGHT_MIN;
  }

  #selectClickedRow(event: MouseEvent): void {
    const sequenceDiagram = this.#sequenceDiagram as SequenceDiagram;
    const rowIndex = sequenceDiagram.rowAt(event.clientY - sequenceDiagram.element.getBoundingClientRect().top);
    if (rowIndex <= this.#run.last) this.goTo(rowIndex);
  }

  /** Recomputes the layout for the available width. */
  #updateLayout(): void {
    const availableWidth = this.#isActivated ? this.#frame.clientWidth : 0;
    if (availableWidth === 0) return;
    const layout = computeLayout(availableWidth, this.#run.diagram.nodes.length, this.#rowHeight);
    if (layout.width === this.#layout?.width) return this.#scrollToStep();
    this.#layout = layout;
    this.#sequenceDiagram = new SequenceDiagram(this.#run, layout);
    this.#rows.style.width = `${layout.width + SCROLLBAR_WIDTH}px`;
    this.#rows.replaceChildren(this.#sequenceDiagram.element);
    this.#states.style.minHeight = '';
    this.#show();
  }

  #show(): void {
    if (!this.#sequenceDiagram || !this.#layout) return;
    const { moments, ending, fault } = this.#run.diagram;
    const [step, last] = [this.#step, this.#run.last];
    const { at = 0, number, lines = [] } = moments[step] ?? {};
    const event = number === undefined ? '' : `, event ${number}`;
    this.#slider.value = String(step);
    this.#slider.setAttribute('aria-valuetext', `Step ${step} of ${last}${event}, ${at} ms`);
    this.#count.textContent = `${step} of ${last}${event}, ${at} ms`;
    this.#faultButton.textContent =
      ending === null
        ? 'Last step'
        : step !== this.#faultStep && fault
          ? 'Go to cause'
          : ending.isEvent
            ? 'Go to violation'
            : 'Go to end';
    this.#transcript.replaceChildren(
      ...(ending && step === last
        ? renderFailure(ending.summary, [
            ['Got', ending.got],
            ['Expected', ending.expected],
            ['Rule', ending.rule],
          ])
        : []),
      ...(fault && step === fault.moment
        ? renderFailure(`Where it goes wrong: ${fault.place}`, [
            ['Your code', fault.did],
            ['Reference', fault.should],
          ])
        : []),
      ...renderTranscriptLines(lines),
    );
    this.#transcript.scrollTop = 0;
    this.#headers.replaceChildren(...this.#renderHeaders(this.#layout));
    this.#states.replaceChildren(renderStateTable(this.#run, step, this.#layout));
    // Never shrink the table, so that the layout doesn't jump when fields disappear.
    this.#states.style.minHeight = `${this.#states.offsetHeight}px`;
    this.#sequenceDiagram.goTo(step);
    this.#scrollToStep();
  }

  #renderHeaders({ gutter, column }: Layout): readonly HTMLElement[] {
    const { nodes } = this.#run.diagram;
    return nodes.map(({ id, faulty }, node) => {
      const { eraRole, condition } = this.#run.at(node, this.#step);
      const status = condition === 'up' ? eraRole?.text : condition;
      const classes = eraRole && condition === 'up' ? `standing ${eraClass(eraRole.era)} ${eraRole.role}` : 'standing';
      return html(
        'div',
        { style: `width: ${column}px; ${node === 0 ? `margin-left: ${gutter}px` : ''}`, title: faulty },
        [
          html('strong', {}, id),
          ...(faulty === undefined ? [] : [html('span', { class: 'faulty' }, 'faulty')]),
          html('span', { class: classes }, status ?? ''),
        ],
      );
    });
  }

  #drawVisible(): void {
    const { scrollTop, clientHeight } = this.#rows;
    this.#sequenceDiagram?.draw(
      this.#sequenceDiagram.rowAt(scrollTop),
      this.#sequenceDiagram.rowAt(scrollTop + clientHeight),
    );
  }

  /** Scrolls the current step and its neighbours into view. */
  #scrollToStep(): void {
    if (!this.#sequenceDiagram || !this.#layout) return;
    const { gutter, column, row } = this.#layout;
    const { scrollTop, clientHeight } = this.#rows;
    const y = this.#sequenceDiagram.topOf(this.#step);
    if (y < scrollTop + row || y > scrollTop + clientHeight - 3 * row) this.#rows.scrollTop = y - clientHeight / 2;
    const { node } = this.#run.diagram.moments[this.#step] ?? {};
    // Rows without a node have their label at the left edge.
    this.#frame.scrollLeft = node === undefined ? 0 : gutter + (node + 0.5) * column - this.#frame.clientWidth / 2;
    this.#drawVisible();
  }
}

/**
 * The element's height within the viewport, in pixels. Collapsed elements still have a bounding box, hence the
 * visibility check.
 */
function visibleHeight(element: Element): number {
  if (!element.checkVisibility()) return 0;
  const { top, bottom } = element.getBoundingClientRect();
  return Math.min(bottom, window.innerHeight) - Math.max(top, 0);
}

function legend(): HTMLElement {
  return html(
    'p',
    { class: 'key-to-run' },
    'Time runs downwards. A thick line marks a leader. Dark arrows led to the selected step; pale arrows did not. A dashed arrow was never delivered. Keys: ← and → step, Home and End jump, v goes to the failure.',
  );
}
