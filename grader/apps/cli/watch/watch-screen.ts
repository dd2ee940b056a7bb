import { stripVTControlCharacters } from 'node:util';
import {
  blankLine,
  linesOf,
  paragraphBlocks,
  type Block,
  type PagedReport,
} from '../../../learning/report/terminal/layout/blocks.ts';
import { pagesOf, rowsOf, type WindowSize } from '../../../learning/report/terminal/layout/pages.ts';
import { listPages } from '../../../learning/report/terminal/watch-lines.ts';
import { widthOf, wrap, wrapAfter } from '../../../learning/report/terminal/layout/wrap.ts';
import type { WatchContext } from './watch-context.ts';

export const BACK_HELP = 'Esc goes back.';

/** The output of a key, such as a hint. It is formatted again when the window is resized. */
export interface KeyResponse {
  /** Names it if the window is too short for it. */
  readonly name: string;
  readonly lines: (width: number) => readonly string[];
  /** The next key is its answer, so the screen offers no other keys. */
  readonly isQuestion?: true;
}

export interface TaskList {
  /** Repeated on each page. */
  readonly title: readonly string[];
  readonly body: readonly string[];
  /** The line of `body` that shows the current task. */
  readonly currentRow: string | undefined;
}

/** Draws watch mode's report so that it fits the window. */
export interface WatchScreen {
  readonly showReport: (report: () => Promise<PagedReport>, response?: KeyResponse) => Promise<void>;
  /** Shows the report with this response below it, in place of any earlier one. */
  readonly respond: (response: KeyResponse) => Promise<void>;
  /** Shows a list of tasks in place of the report, from the page with the current task. */
  readonly showList: (list: TaskList) => Promise<void>;
  /** Shows the next page of the report or list. After the last one, shows the report's first page. */
  readonly turnPage: () => Promise<void>;
  /** Shows the report's first page without a response, whatever the screen shows now. */
  readonly goBack: () => Promise<void>;
  /** Fits the report or list to the window's new size, unless other output has replaced it. */
  readonly onResize: () => Promise<void>;
  /** Dims the page that was shown last, below a notice that says why. */
  readonly markAsOld: (notice: string) => void;
  /** Clears the screen for other output. */
  readonly clear: () => void;
}

/** Returns a response of fixed lines. One that is wider than the window is wrapped, and loses its colours. */
export function message(lines: readonly string[]): KeyResponse {
  return { name: 'the message', lines: (width) => lines.flatMap((line) => wrapIfWide(line, width)) };
}

function wrapIfWide(line: string, width: number): readonly string[] {
  const text = stripVTControlCharacters(line);
  if (widthOf(text) <= width) return [line];
  const words = text.trimStart();
  return wrapAfter(text.slice(0, text.length - words.length), words, width);
}

export function question(lines: readonly string[]): KeyResponse {
  return { ...message(lines), isQuestion: true };
}

export function createWatchScreen(
  { context: { terminal }, hasKeys }: Pick<WatchContext, 'context' | 'hasKeys'>,
  keyHelp: () => readonly string[],
): WatchScreen {
  let report = (): Promise<PagedReport> => Promise.resolve({ blocks: [], unabridged: [] });
  let response: KeyResponse | undefined;
  let list: TaskList | undefined;
  /** Null while the screen shows something else. */
  let page: number | null = null;
  let shownLines: readonly string[] = [];

  const show = (pages: readonly (readonly string[])[], wanted: number): void => {
    page = wanted % pages.length;
    shownLines = pages[page] ?? [];
    terminal.clear();
    terminal.print(shownLines);
  };

  // The cursor takes the last row.
  const pageSize = (): WindowSize | undefined =>
    hasKeys && terminal.size ? { ...terminal.size, rows: terminal.size.rows - 1 } : undefined;

  const drawList = async (shown: TaskList, wanted: number): Promise<void> => {
    const size = pageSize() ?? { columns: Infinity, rows: Infinity };
    const pages = listPages({ ...shown, footer: keyHelp() }, shown.currentRow, size, terminal.paint);
    if (wanted >= pages.length) return draw(0);
    list = shown;
    show(pages, wanted);
  };

  const draw = async (wanted: number): Promise<void> => {
    list = undefined;
    const offersKeys = hasKeys && !response?.isQuestion;
    const { blocks, unabridged } = await report();
    const below: readonly Block[] = [
      ...(response
        ? [
            { kind: 'response', lines: [''] } as const,
            ...paragraphBlocks(response.lines(terminal.width), 'response', response.name),
          ]
        : []),
      ...(offersKeys ? [blankLine(), { kind: 'keys', section: 'the keys', lines: keyHelp() } as const] : []),
    ];
    const size = pageSize();
    const whole = [...unabridged, ...below];
    const options = { canTurn: offersKeys, unabridged: whole };
    show(size ? pagesOf([...blocks, ...below], size, terminal.paint, options) : [linesOf(whole)], wanted);
  };

  const redraw = (wanted: number): Promise<void> => (list ? drawList(list, wanted) : draw(wanted));

  return {
    showReport: (newReport, newResponse) => {
      [report, response] = [newReport, newResponse];
      return draw(0);
    },
    respond: (newResponse) => {
      response = newResponse;
      return draw(0);
    },
    showList: (newList) => drawList(newList, 0),
    turnPage: () => (page === null ? draw(0) : redraw(page + 1)),
    goBack: () => {
      response = undefined;
      return draw(0);
    },
    onResize: async () => {
      if (page !== null) await redraw(0);
    },
    markAsOld: (notice) => {
      const { width, paint } = terminal;
      const old = shownLines.map((line) => paint.dim(stripVTControlCharacters(line)));
      const lines = [...wrap(notice, width).map(paint.warn), ...old];
      const size = pageSize();
      while (size && lines.length > 1 && rowsOf(lines, size) > size.rows) lines.pop();
      terminal.clear();
      terminal.print(lines);
    },
    clear: () => {
      page = null;
      terminal.clear();
    },
  };
}
