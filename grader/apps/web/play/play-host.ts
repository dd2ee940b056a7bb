import type { ComponentChildren } from 'preact';

/** What differs between the page that `grade play` writes and the site's page. */
export interface PlayHost {
  /** Replaces the default advice for a run in the URL that can't be read. */
  readonly adviceForDamagedRun?: string;
  /** Introduces the command that replays a saved run. */
  readonly replayLead: string;
  /** Renders a sentence that leads to an elective's cluster. */
  readonly linkToElective: (id: string) => ComponentChildren;
  /** Whether a solved puzzle shows where its bug is. The engine then needs the task's reference solution. */
  readonly explainsPuzzles: boolean;
  readonly bestStepCount: (puzzle: string) => number | undefined;
  readonly saveBest: (puzzle: string, steps: number) => void;
  /** Renders what to do after solving a puzzle. `encodedRun` is the value for `grade replay --schedule`. */
  readonly afterSolving: (encodedRun: string) => ComponentChildren;
}
