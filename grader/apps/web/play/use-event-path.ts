import { useEffect, useState } from 'preact/hooks';
import { stepsOfRows } from '../../../explain/diagram/row-steps.ts';
import { pathView, type PathView } from '../../../learning/report/views/path-view.ts';
import { useChanges } from '../cluster/hooks.ts';
import type { Playback } from '../cluster/playback.ts';
import type { CodeSource } from './code-recorder.ts';
import { REPLAY_DELAY_MS } from './use-code-marks.ts';

const NO_LINES = { functions: [], lines: [] };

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
  if (!steps || node === undefined) return { ...pathView(NO_LINES), title: 'There is no code to show for this event' };
  const path = await source.pathOf(steps).catch(() => undefined);
  return path && (path.node ?? node) === node
    ? pathView({ ...path, node })
    : { ...pathView(NO_LINES), title: 'The code of this event could not be recorded' };
}
