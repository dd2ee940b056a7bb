import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { releasedTasks } from '../lessons/released-tasks.ts';

/** A faulty solution. Its graded result and its screen lie beside it, and `npm run update` rewrites both. */
export interface Draft {
  readonly name: string;
  /** The id of its task. */
  readonly task: string;
  readonly faultyLines: readonly number[];
  /** A file beside the result, or the number of the lesson's step whose starting checkpoint it is. */
  readonly source: { readonly file: string } | { readonly step: number };
  readonly resultFile: string;
  readonly screenFile: string;
}

type Bugs = Readonly<Record<string, readonly { readonly lines: readonly number[] }[]>>;

const bugs = parse(readFileSync(join(import.meta.dirname, 'bugs.yaml'), 'utf8')) as Bugs;

function draftAt(path: string, task: string, faultyLines: readonly number[]): Draft {
  const base = join(import.meta.dirname, path);
  return {
    name: path.replace(/^drafts\//, ''),
    task,
    faultyLines,
    source: { file: `${base}.ts.txt` },
    resultFile: `${base}.result.json`,
    screenFile: `${base}.screen.txt`,
  };
}

/** The drafts in `bugs.yaml`, on which the gallery's accuracy is measured. */
export const labelledDrafts: readonly Draft[] = Object.entries(bugs).map(([name, list]) =>
  draftAt(
    `drafts/${name}`,
    name.slice(0, name.indexOf('/')),
    list.flatMap(({ lines }) => lines),
  ),
);

/** The draft whose screen README.md quotes. */
export const readmeDraft: Draft = draftAt('readme/waits-before-appending', 'task-08-no-op', [5]);

/** The lessons' planned failures. Every learner sees these screens. */
export const plannedDrafts: readonly Draft[] = releasedTasks.flatMap(({ id, manifest: { steps = [] } }) =>
  steps.flatMap(({ question }, i) =>
    question === undefined ? [] : { ...draftAt(`planned/${id}-step-${i + 1}`, id, []), source: { step: i + 1 } },
  ),
);

export const allDrafts: readonly Draft[] = [...labelledDrafts, ...plannedDrafts, readmeDraft];
