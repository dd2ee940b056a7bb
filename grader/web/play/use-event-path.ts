import { useEffect, useState } from 'preact/hooks';
import type { CallPath } from '../../harness/localize/path/call-path.ts';
import { pathView, type PathView } from '../../report/views/path-view.ts';
import { useChanges } from '../cluster/hooks.ts';
import type { Playback } from '../cluster/playback.ts';

/** Stepping through events must not replay the run for each of them. */
const DELAY_MS = 120;

/** Returns an event's path, or undefined if it can't be recorded. */
export type FindPath = (event: number) => Promise<CallPath | undefined>;

/** Returns the path of the event at which a run is paused. It is undefined while the run moves or the path loads. */
export function useEventPath(playback: Playback, findPath: FindPath | undefined): PathView | undefined {
  useChanges(playback);
  const { index, cursor, isMoving } = playback;
  const { moments, nodes } = index.diagram;
  const { node: column = -1 } = moments[cursor.row] ?? {};
  const node = nodes[column]?.id;
  // A write or a delayed message belongs to its node's last event.
  const number =
    isMoving || !findPath
      ? undefined
      : moments.findLast((row, i) => i <= cursor.row && row.node === column && row.number !== undefined)?.number;
  const key = `${index.version} ${number}`;
  const [found, setFound] = useState<{ readonly key: string; readonly view: PathView }>();
  useEffect(() => {
    if (number === undefined || node === undefined || !findPath) return undefined;
    let isCurrent = true;
    const load = async (): Promise<void> => {
      const path = await findPath(number).catch(() => undefined);
      const empty = { number, node, functions: [], lines: [] };
      const isSameEvent = path !== undefined && (path.node ?? node) === node;
      const view = isSameEvent
        ? pathView({ ...empty, ...path })
        : { ...pathView(empty), title: `The code of event #${number} could not be recorded` };
      if (isCurrent) setFound({ key, view });
    };
    const timer = setTimeout(() => void load(), DELAY_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [playback, key]);
  return found?.key === key ? found.view : undefined;
}
