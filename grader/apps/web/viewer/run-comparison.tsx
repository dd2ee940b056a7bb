import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Diagram, NamedDiagram } from '../../../explain/diagram/diagram.ts';
import type { Playback } from '../cluster/playback.ts';

interface RunComparisonProps {
  /** At first, it shows the first run. */
  readonly playback: Playback;
  readonly first: NamedDiagram;
  readonly second: NamedDiagram;
}

/** Switches a playback between two runs of the same seed, and keeps its row. */
export function RunComparison({ playback, first, second }: RunComparisonProps): JSX.Element {
  const [shown, setShown] = useState(first);
  const difference = useMemo(() => findFirstDifference(first.diagram, second.diagram), [first, second]);
  const show = (run: NamedDiagram): void => {
    playback.index.apply({ ...run.diagram, firstRow: 0, firstArrow: 0 });
    playback.goTo(playback.cursor.row);
    setShown(run);
  };
  return (
    <div class="viewer-choice" role="group" aria-label="Select a run">
      {[first, second].map((run) => (
        <button type="button" aria-pressed={run === shown} onClick={() => show(run)}>
          {run.name}
        </button>
      ))}
      {difference === undefined ? (
        'The runs are identical.'
      ) : (
        <button type="button" onClick={() => playback.goTo(difference)}>
          First difference
        </button>
      )}
    </div>
  );
}

/** Returns the first row in which two diagrams differ. */
function findFirstDifference(a: Diagram, b: Diagram): number | undefined {
  const length = Math.max(a.rows.length, b.rows.length);
  for (let i = 0; i < length; i++) if (JSON.stringify(a.rows[i]) !== JSON.stringify(b.rows[i])) return i;
  return undefined;
}
