import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { shortId } from '../../../grading/workbook/task-names.ts';

interface ReplayCommandProps {
  readonly task: string;
  /** An encoded run, or the path of a saved one. */
  readonly run: string;
}

/** Shows the terminal command that replays a run, with a button that copies it. */
export function ReplayCommand({ task, run }: ReplayCommandProps): JSX.Element {
  // An encoded run may begin with a hyphen.
  const line = `npx grade replay ${shortId(task)} --schedule=${run}`;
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
    <div class="replay-command">
      <button type="button" onClick={() => void copy()}>
        {isCopied ? 'Copied' : 'Copy'}
      </button>
      <code ref={code} tabIndex={0} role="region" aria-label="Terminal command" translate={false}>
        {line}
      </code>
    </div>
  );
}
