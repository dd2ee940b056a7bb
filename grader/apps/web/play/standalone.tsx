import type { PlaySetup } from '../../../learning/play/play-setup.ts';
import { showPlayPage } from './play-page.tsx';
import { ReplayCommand } from './replay-command.tsx';

/** Entry point of the page that `grade play` writes. */
export function start(setup: PlaySetup): void {
  const engineScript = JSON.parse(document.querySelector('#engine')?.textContent ?? '""') as string;
  showPlayPage(document.querySelector('main') ?? document.body, setup, engineScript, {
    replayLead: 'To replay it in the terminal:',
    linkToElective: (id) => (
      <>
        An elective overcomes this: <code>npx grade play {id}</code>
      </>
    ),
    explainsPuzzles: false,
    bestStepCount,
    saveBest,
    afterSolving: (encodedRun) => (
      <>
        <p>To record the puzzle as solved, run this command in your terminal.</p>
        <ReplayCommand task={setup.task} run={encodedRun} />
      </>
    ),
  });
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
