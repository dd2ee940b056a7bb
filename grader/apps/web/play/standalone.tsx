import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { PlaySetup } from '../../../learning/play/play-setup.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { showPlayPage } from './play-page.tsx';

/** Entry point of the page that `grade play` writes. */
export function start(setup: PlaySetup): void {
  const engineScript = JSON.parse(document.querySelector('#engine')?.textContent ?? '""') as string;
  const replay = `npx grade replay ${shortId(setup.task)} --schedule`;
  showPlayPage(document.querySelector('main') ?? document.body, setup, engineScript, {
    afterSaving: (
      <>
        To replay it in the terminal: <code>{replay} run.json</code>
      </>
    ),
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
        <CopyableCommand line={`${replay}=${encodedRun}`} />
      </>
    ),
  });
}

function CopyableCommand({ line }: { readonly line: string }): JSX.Element {
  const code = useRef<HTMLElement>(null);
  const [isCopied, setCopied] = useState(false);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(line);
      setCopied(true);
    } catch {
      // Without clipboard access, select the text for manual copying.
      if (code.current) window.getSelection()?.selectAllChildren(code.current);
    }
  };
  return (
    <div class="puzzle-command">
      <button type="button" onClick={() => void copy()}>
        {isCopied ? 'Copied' : 'Copy'}
      </button>
      <code ref={code} tabIndex={0} role="region" aria-label="Terminal command" translate={false}>
        {line}
      </code>
    </div>
  );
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
