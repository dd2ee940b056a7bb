import { useEffect, useMemo, useReducer } from 'preact/hooks';
import { CodeMarks } from '../cluster/code-marks.ts';
import { useChanges } from '../cluster/hooks.ts';
import type { Playback } from '../cluster/playback.ts';
import type { CodeSource } from './code-recorder.ts';

/** Stepping through events must not replay the run for each of them. */
export const REPLAY_DELAY_MS = 120;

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
