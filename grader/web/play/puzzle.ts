import type { Schedule } from '../../harness/cluster/schedule.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { Cause } from '../../harness/suite/outcome.ts';
import type { PlayPosition } from '../../play/position.ts';
import { causeView, type CauseView } from '../../report/views/cause-view.ts';
import { parOf, type PuzzleView } from '../../workbook/puzzle.ts';
import { html } from '../viewer/elements.ts';
import type { EngineResult } from './engine-thread.ts';
import type { PlayHost } from './play-host.ts';

/** How many steps of the solution each hint reveals. */
const STEPS_PER_HINT = 4;

/**
 * Shows the goal, step count and hints of a puzzle, in which the user schedules events to make buggy code violate a
 * rule. "Par" is the length of the shortest known solution.
 */
export class PuzzlePanel {
  readonly element: HTMLElement;
  /** The success message, displayed next to the violation. */
  readonly solved = html('section', { 'class': 'solved', 'role': 'status', 'aria-label': 'Result' });
  readonly #puzzle: PuzzleView;
  readonly #host: PlayHost;
  readonly #score = html('p');
  readonly #hints = html('ol', { 'aria-live': 'polite' });
  readonly #hintButton = html('button', { 'type': 'button', 'aria-keyshortcuts': '?' }, [html('kbd', {}, '?'), 'Hint']);
  /** Runs a prefix of the solution, to get the label of its next step. */
  readonly #runSchedule: (schedule: Schedule) => Promise<EngineResult>;
  /** How many steps of the solution have been revealed, including the fixed initial steps (`opening`). */
  #revealed: number;

  constructor(
    puzzle: PuzzleView,
    host: PlayHost,
    runSchedule: (schedule: Schedule) => Promise<EngineResult>,
    onHint: () => void,
  ) {
    this.#puzzle = puzzle;
    this.#host = host;
    this.#runSchedule = runSchedule;
    this.#revealed = puzzle.opening;
    this.#hintButton.addEventListener('click', onHint);
    this.element = html('section', { 'class': 'puzzle', 'aria-label': 'Puzzle' }, [
      html('p', {}, [puzzle.wrong, ' ', html('strong', {}, puzzle.goal)]),
      html('div', { class: 'tools' }, [this.#score, this.#hintButton]),
      this.#hints,
    ]);
  }

  /** `encodedRun` is the value for `grade replay --schedule`. */
  show({ schedule, ending }: PlayPosition, encodedRun: string): void {
    const { name, opening } = this.#puzzle;
    const par = parOf(this.#puzzle);
    const steps = schedule.length - opening;
    const best = this.#host.bestStepCount(name);
    this.#score.textContent = `Par ${par} (shortest known solution) · ${stepsText(steps)}${best === undefined ? '' : ` · solved in ${best}`}`;
    const isSolved = ending?.rule !== undefined;
    this.solved.hidden = !isSolved;
    this.#hints.hidden = this.#hintButton.hidden = isSolved;
    if (!isSolved) return;
    this.#host.saveBest(name, Math.min(steps, best ?? steps));
    const praise =
      steps < par
        ? 'That is shorter than the best known solution.'
        : steps === par
          ? 'That matches the best known solution.'
          : 'A shorter solution exists.';
    this.solved.replaceChildren(
      html('p', {}, [html('strong', {}, `Solved: par ${par}, you took ${steps}.`), ` ${praise}`]),
      ...this.#host.afterSolving(encodedRun),
    );
  }

  /** Shows the next hint: the rule, then the symptom, then the solution a few steps at a time. */
  async hint(): Promise<void> {
    const { rule, symptom, schedule } = this.#puzzle;
    const [first, second] = [`Rule to violate: ${rule}.`, `${symptom} ${this.#describeCrashes()}`];
    const text = [first, second][this.#hints.childElementCount] ?? (await this.#nextSteps());
    if (text !== '') this.#hints.append(html('li', {}, text));
    this.#hintButton.disabled = this.#revealed === schedule.length;
  }

  #describeCrashes(): string {
    const { schedule, opening } = this.#puzzle;
    const crashed = schedule.slice(opening).flatMap(({ choice }) => (choice.do === 'crash' ? [choice.node] : []));
    return `In the known solution, ${crashed.length === 0 ? 'no server crashes' : `${[...new Set(crashed)].join(' and ')} crashes`}.`;
  }

  async #nextSteps(): Promise<string> {
    const { schedule, opening } = this.#puzzle;
    const from = this.#revealed;
    this.#revealed = Math.min(from + STEPS_PER_HINT, schedule.length);
    const labels: string[] = [];
    for (const [i, step] of schedule.slice(from, this.#revealed).entries()) {
      const result = await this.#runSchedule(schedule.slice(0, from + i));
      const { options = [], faults = [] } = 'position' in result ? result.position : {};
      const option = [...options, ...faults].find((one) => isEqual(one.step, step));
      if (option) labels.push(`${option.node} ${option.label}`);
    }
    return labels.length === 0 ? '' : `${from === opening ? 'First steps' : 'Next steps'}: ${labels.join('; ')}.`;
  }
}

/** Describes the faulty call of a puzzle, whose code is not the learner's. */
export function puzzleCauseView(cause: Cause): CauseView {
  const view = causeView(cause);
  return {
    ...view,
    facts: view.facts.map((fact) => (fact.label === 'Your code' ? { ...fact, label: 'The bug' } : fact)),
  };
}

function stepsText(steps: number): string {
  return steps === 1 ? '1 step taken' : `${steps} steps taken`;
}
