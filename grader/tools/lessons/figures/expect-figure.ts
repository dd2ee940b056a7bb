import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { runFileOf } from '../../../teaching/handout/figure-files.ts';
import type { NamedDiagram } from '../../../explain/diagram/diagram.ts';

// Draw messages with `LessonRun`, logs or tables with `gridFigure`, and freely placed boxes with `sketchFigure`. A
// `LessonRun` also stores `<name>.run.json`, which the site plays. It includes the nodes and messages that the figure
// leaves out. To end it with a violation's explanation, name that rule in `checkers`.

export const FIGURES_FOLDER = join(import.meta.dirname, '../../../../tasks/figures');

/** A figure and the runs that it was drawn from. */
export interface RecordedFigure {
  readonly svg: string;
  readonly runs: readonly NamedDiagram[];
}

/** Fails if `tasks/figures/<name>.svg` or the run file beside it is out of date. */
export async function expectFigure(name: string, figure: string | RecordedFigure): Promise<void> {
  const file = join(FIGURES_FOLDER, `${name}.svg`);
  const runFile = runFileOf(file);
  await expect(typeof figure === 'string' ? figure : figure.svg).toMatchFileSnapshot(file);
  if (typeof figure === 'string') expect(existsSync(runFile), `${runFile} is obsolete. Delete it.`).toBe(false);
  else await expect(formatRuns(figure.runs)).toMatchFileSnapshot(runFile);
}

/** Returns JSON with a line for each row and each arrow, so that its diffs are readable. */
function formatRuns(runs: readonly NamedDiagram[]): string {
  const list = (items: readonly unknown[]): string => `[\n${items.map((item) => JSON.stringify(item)).join(',\n')}\n]`;
  const texts = runs.map(({ name, diagram: { rows, arrows, ...rest } }) => {
    const fields = [JSON.stringify(rest).slice(1, -1), `"rows":${list(rows)}`, `"arrows":${list(arrows)}`];
    return `{"name":${JSON.stringify(name)},"diagram":{\n${fields.join(',\n')}}}`;
  });
  return `[${texts.join(',\n')}]\n`;
}
