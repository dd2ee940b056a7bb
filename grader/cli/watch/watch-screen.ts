import { blankLine, linesOf, paragraphBlocks, type Block } from '../../report/terminal/blocks.ts';
import { pagesOf } from '../../report/terminal/pages.ts';
import type { WatchContext } from './watch-context.ts';

/** The output of a key, such as a hint. It is formatted again when the window is resized. */
export interface KeyResponse {
  /** Names it if the window is too short for it. */
  readonly name: string;
  readonly lines: () => readonly string[];
  /** The next key is its answer, so the screen offers no other keys. */
  readonly isQuestion?: true;
}

/** Draws watch mode's report so that it fits the window. */
export interface WatchScreen {
  readonly showReport: (report: () => Promise<readonly Block[]>, response?: KeyResponse) => Promise<void>;
  /** Shows the report with this response below it, in place of any earlier one. */
  readonly respond: (response: KeyResponse) => Promise<void>;
  /** Shows the next page of the report, or its first page again. */
  readonly turnPage: () => Promise<void>;
  /** Fits the report to the window's new size, unless other output has replaced it. */
  readonly onResize: () => Promise<void>;
  /** Clears the screen for other output. */
  readonly clear: () => void;
}

/** Returns a response whose lines don't depend on the window's width. */
export function message(lines: readonly string[]): KeyResponse {
  return { name: 'the message', lines: () => lines };
}

export function question(lines: readonly string[]): KeyResponse {
  return { ...message(lines), isQuestion: true };
}

export function createWatchScreen(
  { session: { terminal }, hasKeys }: Pick<WatchContext, 'session' | 'hasKeys'>,
  keyHelp: () => readonly string[],
): WatchScreen {
  let report = (): Promise<readonly Block[]> => Promise.resolve([]);
  let response: KeyResponse | undefined;
  /** Null while the screen shows something else. */
  let page: number | null = null;

  const draw = async (wanted: number): Promise<void> => {
    const offersKeys = hasKeys && !response?.isQuestion;
    const blocks: readonly Block[] = [
      ...(await report()),
      ...(response
        ? [{ kind: 'response', lines: [''] } as const, ...paragraphBlocks(response.lines(), 'response', response.name)]
        : []),
      ...(offersKeys ? [blankLine(), { kind: 'keys', section: 'the keys', lines: keyHelp() } as const] : []),
    ];
    const { size, paint } = terminal;
    // The cursor takes the last row.
    const pages =
      hasKeys && size ? pagesOf(blocks, { ...size, rows: size.rows - 1 }, paint, offersKeys) : [linesOf(blocks)];
    page = wanted % pages.length;
    terminal.clear();
    terminal.print(pages[page] ?? []);
  };

  return {
    showReport: (newReport, newResponse) => {
      [report, response] = [newReport, newResponse];
      return draw(0);
    },
    respond: (newResponse) => {
      response = newResponse;
      return draw(0);
    },
    turnPage: () => draw(page === null ? 0 : page + 1),
    onResize: async () => {
      if (page !== null) await draw(0);
    },
    clear: () => {
      page = null;
      terminal.clear();
    },
  };
}
