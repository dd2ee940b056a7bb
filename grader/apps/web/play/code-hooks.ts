import { useEffect, useMemo, useReducer, useState } from 'preact/hooks';
import { stepsOfRows } from '../../../explain/diagram/diagram.ts';
import type { PathView } from '../../../learning/report/views/failure/path-view.ts';
import { CodeMarks } from '../cluster/code-marks.tsx';
import { useChanges } from '../cluster/hooks.ts';
import type { Playback } from '../cluster/playback.ts';
import type { CodeSource } from './code-recorder.ts';

/** Stepping through events must not replay the run for each of them. */
const REPLAY_DELAY_MS = 120;

export interface CodeMarksState {
  readonly marks: CodeMarks;
  /** Whether a replay may still add marks. */
  readonly isPending: boolean;
}

/** Marks the events in which the learner's code ran. The marks are completed whenever the run is paused. */
export function useCodeMarks(playback: Playback, source: CodeSource | undefined): CodeMarksState {
  useChanges(playback);
  const { index, isRunning } = playback;
  const { version } = index;
  const marks = useMemo(() => new CodeMarks(index), [index]);
  const [triedVersion, setTriedVersion] = useReducer((_: number, tried: number) => tried, -1);
  const isPending = source !== undefined && !marks.isComplete && triedVersion !== version;
  useEffect(() => {
    if (!isPending || isRunning) return undefined;
    let isCurrent = true;
    const replay = async (): Promise<void> => {
      const rows = [...index.diagram.rows];
      const active = await source.activeSteps().catch(() => undefined);
      if (!isCurrent) return;
      if (active) marks.add(rows, active);
      setTriedVersion(version);
    };
    const timer = setTimeout(() => void replay(), REPLAY_DELAY_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [marks, version, isRunning, isPending]);
  return { marks, isPending };
}

const NO_LINES: Omit<PathView, 'title'> = {
  number: null,
  anchor: null,
  line: null,
  isDeciding: false,
  isShortened: false,
  rows: [],
  foldedCount: 0,
  prints: [],
};

/** Returns the path of a row, by default the one at which the run is paused. It is undefined while the run moves or the path loads. */
export function useEventPath(
  playback: Playback,
  source: CodeSource | undefined,
  chosenRow?: number,
): PathView | undefined {
  useChanges(playback);
  const { index, cursor, isMoving } = playback;
  const row = chosenRow ?? cursor.row;
  const key = isMoving || !source ? undefined : `${index.version} ${row}`;
  const [found, setFound] = useState<{ readonly key: string; readonly view: PathView }>();
  useEffect(() => {
    if (key === undefined || !source) return undefined;
    let isCurrent = true;
    const load = async (): Promise<void> => {
      const view = await viewOfRow(playback, row, source);
      if (isCurrent) setFound({ key, view });
    };
    const timer = setTimeout(() => void load(), REPLAY_DELAY_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [playback, key]);
  return found?.key === key ? found?.view : undefined;
}

async function viewOfRow({ index: { diagram } }: Playback, row: number, source: CodeSource): Promise<PathView> {
  const node = diagram.nodes[diagram.rows[row]?.node ?? -1]?.id;
  const steps = stepsOfRows(diagram.rows)[row];
  if (!steps || node === undefined) return { ...NO_LINES, title: 'There is no code to show for this event' };
  const [path, views] = await Promise.all([
    source.pathOf(steps),
    // A cluster that runs the reference, such as the home page's, never needs this module.
    import('../../../learning/report/views/failure/path-view.ts'),
  ]).catch(() => []);
  return path && (path.node ?? node) === node
    ? views.pathView({ ...path, node })
    : { ...NO_LINES, title: 'The code of this event could not be recorded' };
}
