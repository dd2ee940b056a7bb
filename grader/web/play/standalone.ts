import type { PlaySetup } from '../../play/play-setup.ts';
import { shortId } from '../../workbook/task-id.ts';
import { html } from '../viewer/elements.ts';
import { EngineThread } from './engine-thread.ts';
import { PlayController } from './play-controller.ts';

/** Entry point of the `grade play` page, in which the user schedules a cluster's events by hand. */
export function start(setup: PlaySetup): void {
  const code = JSON.parse(document.querySelector('#engine')?.textContent ?? '""') as string;
  const replay = `npx grade replay ${shortId(setup.task)} --schedule`;
  new PlayController(setup, new EngineThread(code), {
    container: document.querySelector('main') ?? document.body,
    adviceAfterFailure: 'Undo to try a different step. Or save the run to replay it in the terminal or a debugger.',
    savedNotice: () =>
      html('p', {}, ['Saved as run.json. To replay it in the terminal: ', html('code', {}, `${replay} run.json`)]),
    explainsPuzzles: false,
    bestStepCount,
    saveBest,
    afterSolving: (encodedRun) => [
      html('p', {}, 'Run this command in your terminal. It shows where the bug is and records the puzzle as solved.'),
      renderCopyableCommand(`${replay}=${encodedRun}`),
    ],
  }).begin();
}

/** Renders a command with a copy button. */
function renderCopyableCommand(line: string): HTMLElement {
  const copy = html('button', { type: 'button' }, 'Copy');
  const code = html('code', { 'tabindex': 0, 'role': 'region', 'aria-label': 'Terminal command' }, line);
  copy.addEventListener('click', () => {
    navigator.clipboard.writeText(line).then(
      () => (copy.textContent = 'Copied'),
      // Without clipboard access, select the text for manual copying.
      () => window.getSelection()?.selectAllChildren(code),
    );
  });
  return html('div', { class: 'tools' }, [copy, code]);
}

const STORAGE_KEY = 'the-consensus puzzles';

/** The best step count stored in this browser. Some browsers have no storage for `file:` pages. */
function bestStepCount(name: string): number | undefined {
  return readBest().get(name);
}

function saveBest(name: string, steps: number): void {
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify([...readBest().set(name, steps)]));
  } catch {
    // Storage is optional: `grade replay` records the result too.
  }
}

function readBest(): Map<string, number> {
  try {
    return new Map(JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '[]') as [string, number][]);
  } catch {
    return new Map();
  }
}
