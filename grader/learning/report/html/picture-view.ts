import type { EntryStatus, GridEntry } from '../../../explain/diagram/grid-model.ts';
import type { PictureLogs, RunPicture, ValueList } from '../../../explain/diagram/picture.ts';
import { eraClass } from '../diagram/era-class.ts';
import { historyLines } from '../terminal/history-lines.ts';
import { plain } from '../terminal/layout/paint.ts';
import { pictureLines } from '../terminal/picture-lines.ts';
import type { CounterexampleView } from '../views/failure/counterexample-view.ts';
import type { FailureView } from '../views/failure/failure-view.ts';
import type { TaskView, TestView } from '../views/view.ts';

/** The widths of drawings in text. That of a counterexample fits the result pane of the site. */
const COLUMNS = { counterexample: 64, failure: 96 } as const;

/** A task's view with the drawings that pages show. Also built in the browser. */
export interface DrawnTask extends TaskView {
  readonly counterexample: DrawnCounterexample | null;
  readonly results: readonly DrawnTest[];
  /** The title of the most likely mistake, or empty. */
  readonly mistake: string;
}

export interface DrawnTest extends TestView {
  /** `picture` is the history as text, or empty. */
  readonly failure: (FailureView & { readonly picture: readonly string[] }) | null;
}

type WithPieces<Line> = Line & { readonly pieces: readonly TextPiece[] };

interface DrawnCounterexample extends CounterexampleView {
  readonly steps: readonly WithPieces<CounterexampleView['steps'][number]>[];
  readonly facts: readonly WithPieces<CounterexampleView['facts'][number]>[];
  /** The picture or the history as text. */
  readonly pictureLines: readonly string[];
  readonly table: PictureTable | null;
  /** The history as JSON, which the page's script draws, or empty. */
  readonly historyData: string;
}

/** One row for each group of nodes that look alike. */
export interface PictureTable {
  readonly isLog: boolean;
  /** The heading of the nodes' names, such as `index`, or empty. */
  readonly corner: string;
  readonly columns: readonly string[];
  readonly hasRemarks: boolean;
  readonly rows: readonly PictureRow[];
  readonly legend: string;
  /** A sample of each kind of log entry in the table. */
  readonly key: readonly PictureItem[];
}

export interface PictureRow {
  readonly name: string;
  /** A cell has several items if its value is a list. */
  readonly cells: readonly (readonly PictureItem[])[];
  readonly remark: string;
}

export interface PictureItem {
  readonly text: string;
  /** The CSS classes that draw it, or empty for plain text. */
  readonly classes: string;
  /** What the look of a log entry means, or empty. */
  readonly meaning: string;
}

export function drawnTask(view: TaskView): DrawnTask {
  const { counterexample, results } = view;
  return {
    ...view,
    counterexample: counterexample && drawnCounterexample(counterexample),
    results: results.map(drawnTest),
    mistake: view.diagnoses[0]?.title ?? '',
  };
}

function withPieces<Line extends { readonly text: string }>(line: Line): WithPieces<Line> {
  return { ...line, pieces: piecesOf(line.text) };
}

function drawnCounterexample(view: CounterexampleView): DrawnCounterexample {
  const { picture, history, steps, facts } = view;
  return {
    ...view,
    steps: steps.map(withPieces),
    facts: facts.map(withPieces),
    pictureLines: pictureLines(view, { width: COLUMNS.counterexample, paint: plain }),
    table: picture && pictureTable(picture),
    historyData: history ? JSON.stringify(history) : '',
  };
}

function drawnTest({ failure, ...test }: TestView): DrawnTest {
  const picture = failure?.history ? historyLines(failure.history, { width: COLUMNS.failure, paint: plain }) : [];
  return { ...test, failure: failure && { ...failure, picture } };
}

export function pictureTable(picture: RunPicture): PictureTable {
  const { header, rows, legend, logs } = picture;
  return {
    isLog: logs !== undefined,
    corner: header[0] ?? '',
    columns: header.slice(1, -1).map((name) => name.trim()),
    hasRemarks: rows.some((row) => row.at(-1) !== ''),
    rows: rows.map((row, i) => ({ name: row[0] ?? '', cells: cellsOf(picture, i), remark: row.at(-1) ?? '' })),
    legend: logs?.legend ?? legend,
    key: logs ? keyOf(logs) : [],
  };
}

function cellsOf({ header, rows, logs, lists }: RunPicture, row: number): PictureRow['cells'] {
  if (logs) return (logs.entries[row] ?? []).map((entry) => (entry ? [entryItem(entry, logs)] : []));
  return header.slice(1, -1).map((name, i) => {
    const list: ValueList = lists?.[row]?.[name] ?? [{ text: rows[row]?.[i + 1] ?? '' }];
    return list.map(({ text, era }) => ({
      text,
      classes: era === undefined ? '' : `era-cell ${eraClass(era)}`,
      meaning: '',
    }));
  });
}

function meaningsOf({ committedName }: PictureLogs): Readonly<Record<EntryStatus, string>> {
  return {
    committed: committedName,
    uncommitted: `not ${committedName}`,
    unwritten: 'not on disk',
    snapshot: 'in a snapshot',
    omitted: 'not shown',
  };
}

function entryItem({ text, era, status }: GridEntry, logs: PictureLogs): PictureItem {
  return { text, classes: `log-entry is-${status} ${eraClass(era)}`.trim(), meaning: meaningsOf(logs)[status] };
}

function keyOf(logs: PictureLogs): readonly PictureItem[] {
  const statuses = Object.keys(meaningsOf(logs)) as readonly EntryStatus[];
  return statuses
    .filter((status) => logs.entries.flat().some((entry) => entry?.status === status))
    .map((status) => entryItem({ text: '', era: undefined, status }, logs));
}

/** A part of a sentence. A page moves a list to the next line as a whole. */
export interface TextPiece {
  readonly text: string;
  readonly isList: boolean;
}

/** A short list such as the log `[1 1 2]`, with the punctuation that touches it. A long one may wrap. */
const SHORT_LIST = /([({]*\[[^[\]\s]{1,20} [^[\]\n]{1,30}\][)},.;]*)/;

function piecesOf(text: string): readonly TextPiece[] {
  return text.split(SHORT_LIST).flatMap((piece, i) => (piece === '' ? [] : { text: piece, isList: i % 2 === 1 }));
}
