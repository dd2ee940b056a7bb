import type { Schedule } from '../../harness/cluster/schedule.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { Position } from '../../play/position.ts';
import { parOf, type ShownPuzzle } from '../../workbook/puzzle.ts';
import { shortId } from '../../workbook/task-id.ts';
import { html } from '../viewer/elements.ts';
import type { Answer } from './engine-thread.ts';

/** So much of the known way is told at a time. */
const TOLD_STEPS = 4;

/** Says what is to be broken, counts the steps, and helps a little at a time. */
export class PuzzlePanel {
  readonly element: HTMLElement;
  /** Stands beside what has broken. */
  readonly solved = html('section', { 'class': 'solved', 'role': 'status', 'aria-label': 'How you did' });
  readonly #puzzle: ShownPuzzle;
  readonly #tally = html('p');
  readonly #hints = html('ol', { 'aria-live': 'polite' });
  readonly #more = html('button', { 'type': 'button', 'aria-keyshortcuts': '?' }, [html('kbd', {}, '?'), 'Hint']);
  /** Where a part of the known way leads. */
  readonly #look: (schedule: Schedule) => Promise<Answer>;
  /** So far the known way is told. */
  #told: number;

  constructor(puzzle: ShownPuzzle, look: (schedule: Schedule) => Promise<Answer>, onHint: () => void) {
    this.#puzzle = puzzle;
    this.#look = look;
    this.#told = puzzle.opening;
    this.#more.addEventListener('click', onHint);
    this.element = html('section', { 'class': 'puzzle', 'aria-label': 'The puzzle' }, [
      html('p', {}, [puzzle.wrong, ' ', html('strong', {}, puzzle.goal)]),
      html('div', { class: 'tools' }, [this.#tally, this.#more]),
      this.#hints,
    ]);
  }

  /** `kept` is the run as text, for the terminal. */
  show({ schedule, ending }: Position, kept: string): void {
    const { name, task, opening } = this.#puzzle;
    const par = parOf(this.#puzzle);
    const steps = schedule.length - opening;
    const best = bestOf(name);
    this.#tally.textContent = `Par ${par} · ${stepsText(steps)}${best === undefined ? '' : ` · solved in ${best}`}`;
    const isSolved = ending?.rule !== undefined;
    this.solved.hidden = !isSolved;
    this.#hints.hidden = this.#more.hidden = isSolved;
    if (!isSolved) return;
    keepBest(name, Math.min(steps, best ?? steps));
    const praise =
      steps < par
        ? 'No way so short was known to us.'
        : steps === par
          ? 'That is as short as any way we know.'
          : 'Is there a shorter way?';
    this.solved.replaceChildren(
      html('p', {}, [html('strong', {}, `You broke it: par ${par}, you took ${steps}.`), ` ${praise}`]),
      html(
        'p',
        {},
        'Paste this into your terminal: it tells where the code goes wrong, and remembers that you have solved it.',
      ),
      lineToCopy(`npx grade replay ${shortId(task)} --schedule=${kept}`),
    );
  }

  /** The next one: which rule, what to look for, and then the known way, a few steps at a time, until its end. */
  async hint(): Promise<void> {
    const { rule, symptom, schedule } = this.#puzzle;
    const [first, second] = [`The rule to break: ${rule}.`, `${symptom} ${this.#faults()}`];
    const text = [first, second][this.#hints.childElementCount] ?? (await this.#nextSteps());
    if (text !== '') this.#hints.append(html('li', {}, text));
    this.#more.disabled = this.#told === schedule.length;
  }

  #faults(): string {
    const { schedule, opening } = this.#puzzle;
    const crashed = schedule.slice(opening).flatMap(({ choice }) => (choice.do === 'crash' ? [choice.node] : []));
    return `In the way that we know, ${crashed.length === 0 ? 'nobody crashes' : `${[...new Set(crashed)].join(' and ')} crashes`}.`;
  }

  async #nextSteps(): Promise<string> {
    const { schedule, opening } = this.#puzzle;
    const from = this.#told;
    this.#told = Math.min(from + TOLD_STEPS, schedule.length);
    const told: string[] = [];
    for (const [i, step] of schedule.slice(from, this.#told).entries()) {
      const answer = await this.#look(schedule.slice(0, from + i));
      const { options = [], faults = [] } = 'position' in answer ? answer.position : {};
      const option = [...options, ...faults].find((one) => isEqual(one.step, step));
      if (option) told.push(`${option.node} ${option.label}`);
    }
    return told.length === 0
      ? ''
      : `${from === opening ? 'A way begins like this' : 'It goes on'}: ${told.join('; ')}.`;
  }
}

/** Too long to be typed. */
function lineToCopy(line: string): HTMLElement {
  const copy = html('button', { type: 'button' }, 'Copy');
  const code = html('code', { 'tabindex': 0, 'role': 'region', 'aria-label': 'The line for your terminal' }, line);
  copy.addEventListener('click', () => {
    navigator.clipboard.writeText(line).then(
      () => (copy.textContent = 'Copied'),
      // Where a page may not do that, the keyboard may.
      () => window.getSelection()?.selectAllChildren(code),
    );
  });
  return html('div', { class: 'tools' }, [copy, code]);
}

function stepsText(steps: number): string {
  return steps === 1 ? '1 step taken' : `${steps} steps taken`;
}

const STORE = 'the-consensus puzzles';

/** The fewest steps in which this browser has seen it solved. Some keep nothing for pages from the disk. */
function bestOf(name: string): number | undefined {
  return readBest().get(name);
}

function keepBest(name: string, steps: number): void {
  try {
    localStorage.setItem(STORE, JSON.stringify([...readBest().set(name, steps)]));
  } catch {
    // The terminal remembers it.
  }
}

function readBest(): Map<string, number> {
  try {
    return new Map(JSON.parse(localStorage.getItem(STORE) ?? '[]') as [string, number][]);
  } catch {
    return new Map();
  }
}
