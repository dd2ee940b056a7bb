import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { releasedTasks } from '../lessons/released-tasks.ts';

/** A faulty solution. Its graded result and its screen lie beside it, and `npm run update` rewrites both. */
export interface Draft {
  readonly name: string;
  /** The id of its task. */
  readonly task: string;
  readonly bugs: readonly Bug[];
  /** A file beside the result, or the number of the lesson's step whose starting checkpoint it is. */
  readonly source: { readonly file: string } | { readonly step: number };
  readonly resultFile: string;
  readonly screenFile: string;
}

interface Bug {
  readonly lines: readonly number[];
}

type Bugs = Readonly<Record<string, readonly Bug[]>>;

const bugsByDraft = parse(readFileSync(join(import.meta.dirname, 'bugs.yaml'), 'utf8')) as Bugs;

function draftAt(path: string, task: string, bugs: readonly Bug[]): Draft {
  const base = join(import.meta.dirname, path);
  return {
    name: path.replace(/^drafts\//, ''),
    task,
    bugs,
    source: { file: `${base}.ts.txt` },
    resultFile: `${base}.result.json`,
    screenFile: `${base}.screen.txt`,
  };
}

/** The drafts in `bugs.yaml`, on which the gallery's accuracy is measured. */
export const labelledDrafts: readonly Draft[] = Object.entries(bugsByDraft).map(([name, list]) =>
  draftAt(`drafts/${name}`, name.slice(0, name.indexOf('/')), list),
);

/** The draft whose screen README.md quotes. */
export const readmeDraft: Draft = draftAt('readme/waits-before-appending', 'task-08-no-op', [{ lines: [5] }]);

/** The lessons' planned failures. Every learner sees these screens. */
export const plannedDrafts: readonly Draft[] = releasedTasks.flatMap(({ id, manifest: { steps = [] } }) =>
  steps.flatMap(({ question }, i) =>
    question === undefined ? [] : { ...draftAt(`planned/${id}-step-${i + 1}`, id, []), source: { step: i + 1 } },
  ),
);

export const allDrafts: readonly Draft[] = [...labelledDrafts, ...plannedDrafts, readmeDraft];
