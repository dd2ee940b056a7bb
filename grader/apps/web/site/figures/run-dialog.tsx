import { render, type JSX } from 'preact';
import { useErrorBoundary, useLayoutEffect, useState } from 'preact/hooks';
import type { NamedDiagram } from '../../../../explain/diagram/diagram.ts';
import { DiagramIndex } from '../../../../explain/diagram/diagram-index.ts';
import { prefersReducedMotion } from '../../cluster/hooks.ts';
import { Playback } from '../../cluster/playback.ts';
import { RecordedRun } from '../../cluster/recorded-run.tsx';
import { html } from '../../viewer/elements.ts';
import { loadStyleSheet } from '../load-style-sheet.ts';

const STYLES_ASSET = 'run-dialog.css';

interface Run {
  readonly name: string;
  readonly playback: Playback;
}

export interface RunDialogOptions {
  /** What the run belongs to, such as `figure`. */
  readonly owner: string;
  readonly description: string;
  /** The row at which the first run starts to play. */
  readonly firstRow?: number;
}

/** Plays recorded runs in a dialog. Resolves when it closes. Rejects if they are damaged. */
export async function showRunDialog(
  diagrams: readonly NamedDiagram[],
  { owner, description, firstRow }: RunDialogOptions,
): Promise<void> {
  await loadStyleSheet(STYLES_ASSET);
  const runs = diagrams.map(({ name, diagram }) => ({ name, playback: new Playback(new DiagramIndex(diagram)) }));
  const [first] = runs;
  if (!first) throw new Error(`The ${owner} has no run.`);
  if (firstRow !== undefined) first.playback.moveTo(firstRow);
  const dialog = html('dialog', { 'class': 'run-dialog', 'aria-label': `The ${owner}'s run` });
  document.body.append(dialog);
  try {
    await new Promise((resolve, reject) => {
      dialog.addEventListener('close', resolve);
      dialog.showModal();
      const props = { runs, first, owner, description, onClose: () => dialog.close(), onError: reject };
      render(<RunDialog {...props} />, dialog);
      dialog.querySelector<HTMLElement>('.time-run')?.focus();
    });
  } finally {
    render(null, dialog);
    dialog.remove();
  }
}

interface RunDialogProps extends RunDialogOptions {
  readonly runs: readonly Run[];
  readonly first: Run;
  readonly onClose: () => void;
  readonly onError: (error: unknown) => void;
}

function RunDialog({ runs, first, owner, description, onClose, onError }: RunDialogProps): JSX.Element | null {
  const [error] = useErrorBoundary(onError) as readonly unknown[];
  const [{ name, playback }, choose] = useState(first);
  useLayoutEffect(() => {
    if (!prefersReducedMotion()) playback.run();
  }, [playback]);
  if (error !== undefined) return null;
  const hasUndelivered = playback.index.diagram.arrows.some(({ to, fate }) => to === undefined && fate === undefined);
  return (
    <>
      <div class="run-dialog-bar">
        <p>{description}</p>
        <button type="button" onClick={onClose}>
          Back to the {owner}
        </button>
      </div>
      {runs.length > 1 && (
        <div class="run-dialog-choice" role="group" aria-label="Run">
          {runs.map((run) => (
            <button key={run.name} type="button" aria-pressed={run.name === name} onClick={() => choose(run)}>
              {run.name}
            </button>
          ))}
        </div>
      )}
      <div class="run-dialog-view">
        <RecordedRun key={name} playback={playback} label={name || 'Cluster'}>
          {hasUndelivered && <p>Messages that don't matter here disappear without arriving.</p>}
        </RecordedRun>
      </div>
    </>
  );
}
