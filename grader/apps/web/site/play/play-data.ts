import type { Puzzle } from '../../../../grading/workbook/puzzle.ts';

export const ENGINE_ASSET = 'play-engine.bin';
export const PLAY_INDEX_ASSET = 'play.json';
/** A packed list of `CodeChange`s. */
export const CODE_CHANGES_ASSET = 'code-changes.bin';

/** The global variable that holds the engine's exports in its worker. */
export const ENGINE_GLOBAL = '$engine';

export interface PlayIndex {
  /** Ids of the tasks that can be played. */
  readonly tasks: readonly string[];
  readonly puzzles: readonly ListedPuzzle[];
}

export interface ListedPuzzle extends Pick<Puzzle, 'task' | 'name' | 'wrong' | 'goal' | 'level' | 'mistake'> {
  readonly par: number;
}

/** Names the asset that has a task's `Puzzle`s. Their `code` is compiled like a learner's file. */
export function puzzlesAsset(task: string): string {
  return `puzzles-${task}.bin`;
}

/** Names the asset that has a `CodeChange`'s run, as `NamedDiagram`s. It exists if the change has events. */
export function changeRunAsset(name: string): string {
  return `change-${name}.json`;
}
